import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { FIRST_GROUP, hexId, type MemberId, type Revision } from "@holdfast/base";
import type { ReplayedState } from "@holdfast/replica";
import { EarlierBuildError, isOfDevelopmentBuild } from "@holdfast/storage";
import { snapshotFileOf } from "../restored-state.ts";
import { withDirectory } from "../system-host.ts";
import { type LogConverter, withConvertedState } from "./converted-state.ts";
import { membersOf } from "./membership.ts";
import { corruptDirectory, NodeCopy } from "./node-copy.ts";

const READ_BYTES = 1024 * 1024;

/** Returns `path`, or the directories in it, if a development build has used them for a node. */
export async function developmentDirectories(path: string): Promise<readonly string[]> {
  if (await isOfDevelopmentBuild(path)) return [path];
  const found = [];
  for (const name of (await readdir(path)).sort())
    if (name !== "lost+found" && (await isOfDevelopmentBuild(join(path, name))))
      found.push(join(path, name));
  return found;
}

export interface DirectoriesRequest {
  /** From {@link developmentDirectories}. */
  readonly paths: readonly string[];
  /** The revision at which the operator expects the data to end. Required without a quorum. */
  readonly revision: Revision | undefined;
  /** Where the temporary files get a directory. */
  readonly parent: string;
}

/**
 * Calls `use` with the state of a stopped cluster as a snapshot file. It changes no directory.
 *
 * The state is what an election among these nodes would produce: the most up-to-date log, applied
 * to its end. If the nodes are a quorum, that log has every committed entry (Raft, section 5.4).
 *
 * @throws EarlierBuildError, DirectoryInUseError
 */
export function withConvertedDirectories<Result>(
  { paths, revision, parent }: DirectoriesRequest,
  use: (content: AsyncIterable<Uint8Array>) => Promise<Result>,
): Promise<Result> {
  return withDirectory(parent, async (copies) => {
    const nodes: NodeCopy[] = [];
    try {
      for (const [at, path] of paths.entries())
        nodes.push(await NodeCopy.open(path, join(copies, String(at))));
      const members = nodes.filter(({ log }) => log.head(FIRST_GROUP).clusterId !== undefined);
      const cluster = clusterOf(members);
      const source = members.reduce((one, other) => (isAhead(other, one) ? other : one));
      return await withConvertedState(
        { parent: copies },
        async (converter, write) => {
          for await (const rows of source.rows()) await write(converter.convert(rows));
        },
        async (state, log) => {
          await replay(source, state, log);
          checkIsComplete(state.point.revision, revision, missingVoters(source, members));
          return use(snapshotFileOf(state, { cluster }));
        },
      );
    } finally {
      for (const node of nodes) await node.close();
    }
  });
}

function clusterOf(members: readonly NodeCopy[]): string {
  const ids = members.map(({ log }) => hexId(log.head(FIRST_GROUP).clusterId ?? 0));
  const [first] = ids;
  if (first === undefined) throw new EarlierBuildError("no directory has the WAL of a member");
  if (ids.every((id) => id === first)) return first;
  const list = members.map(({ path }, at) => `${path}: ${ids[at]}`).join(", ");
  throw new EarlierBuildError(
    `the directories belong to different clusters (${list}): convert each cluster by itself`,
  );
}

function isAhead(one: NodeCopy, other: NodeCopy): boolean {
  const [a, b] = [lastEntry(one), lastEntry(other)];
  return (a.term - b.term || a.index - b.index) > 0;
}

function lastEntry({ log }: NodeCopy): { readonly term: number; readonly index: number } {
  const { head, termRuns, lastIndex } = log.outline(FIRST_GROUP);
  return { term: termRuns.at(-1)?.[1] ?? head.compacted.term, index: lastIndex };
}

function lastMembership({ log }: NodeCopy): ReturnType<typeof membersOf> {
  const { head, memberships } = log.outline(FIRST_GROUP);
  return membersOf(memberships.at(-1)?.payload ?? head.membership);
}

/** Returns the names of the voters without a directory; none if the others are a quorum. */
function missingVoters(source: NodeCopy, members: readonly NodeCopy[]): readonly string[] {
  const { voters, outgoing, profiles } = lastMembership(source);
  const absent = profiles.filter(({ storeId }) => members.every((one) => one.storeId !== storeId));
  const absentOf = (ids: readonly MemberId[]) => absent.filter(({ id }) => ids.includes(id));
  const hasQuorum = [voters, outgoing].every(
    (ids) => ids.length === 0 || 2 * absentOf(ids).length < ids.length,
  );
  const names = absentOf([...voters, ...outgoing]).map(({ name }) => name);
  return hasQuorum ? [] : names.sort();
}

async function replay(source: NodeCopy, state: ReplayedState, log: LogConverter): Promise<void> {
  const { head, lastIndex } = source.log.outline(FIRST_GROUP);
  if (state.applied < head.compacted.index)
    throw corruptDirectory(source.path, "its state ends before its WAL begins");
  while (state.applied < lastIndex) {
    const entries = await source.log.read(FIRST_GROUP, state.applied + 1, lastIndex, READ_BYTES);
    for (const entry of entries) await log.apply(entry, undefined);
  }
  const self = lastMembership(source).profiles.find(({ storeId }) => storeId === source.storeId);
  const hasDiverged = state.tables.alarms
    .all()
    .some(({ kind, member }) => kind === "corrupt" && Number(member) === self?.id);
  if (hasDiverged) throw corruptDirectory(source.path, "its cluster has a CORRUPT alarm for it");
}

function checkIsComplete(
  reached: Revision,
  expected: Revision | undefined,
  missing: readonly string[],
): void {
  if (expected === reached || (expected === undefined && missing.length === 0)) return;
  if (expected !== undefined)
    throw new EarlierBuildError(`the directories end at revision ${reached}, not at ${expected}`);
  throw new EarlierBuildError(
    `the directories of a majority of the voters are required, because only they have every write. Missing: ${missing.join(", ")}. ` +
      "Put all directories into one, and pass that. " +
      `If they are lost, accept the state at revision ${reached} with --revision ${reached}, and omit --bump-revision: clients may have seen later revisions`,
  );
}
