import type { ArchiveObject, BackupStore, History } from "@holdfast/backup";
import { byteCount, codeOf, countOf, HoldfastError, hexId, silentLogger } from "@holdfast/base";
import type { EndpointHash, NodeAccess, NodeUp, Scope } from "@holdfast/client";
import { EXIT, exitCodeOf } from "../exit-codes.ts";
import { endpointsOf, timeoutOf } from "../global-options.ts";
import type { ScopeOptions } from "../snapshot/keyspace-access.ts";
import { type Terminal, write } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";

interface BackupOptions extends ScopeOptions {
  readonly cluster?: string | undefined;
}

/**
 * Shows which states the continuous backups of a target can restore.
 *
 * @returns the exit status for the cluster that wrote last: 2 if its backup can restore nothing, 3
 * if not the newest state of each keyspace
 */
export async function backupStatus(
  terminal: Terminal,
  target: string,
  options: BackupOptions,
): Promise<number> {
  const { namedHistories } = await import("@holdfast/backup");
  const { noBackupAt, readTarget } = await import("../snapshot/backup-target.ts");
  const { store, histories, earlier, keyspaces } = await readTarget(target, options);
  const shown = lastWrittenFirst(namedHistories([...histories, ...earlier], options.cluster));
  const [latest, ...others] = shown;
  const named = options.keyspaceFrom === undefined ? await keyspaceBackups(store, latest) : [];
  const ofKeyspaces = named.map(({ name, histories: [history, ...former] }) => ({
    keyspace: name,
    restorable: [],
    ...(history && historyJson(history)),
    ...(former.length > 0 && { others: former.map(historyJson) }),
  }));
  const texts = [
    ...shown.map((each) => historyText(each, options.keyspace)),
    ...named.flatMap(({ name, histories: own }) =>
      own.length > 0
        ? own.map((each) => historyText(each, name))
        : `keyspace ${name} has no backup`,
    ),
  ];
  const text =
    options.output === "json"
      ? JSON.stringify({
          restorable: [],
          ...(latest && historyJson(latest)),
          others: others.map(historyJson),
          ...(keyspaces.length > 0 && { keyspaces }),
          ...(named.length > 0 && { ofKeyspaces }),
        })
      : texts.join("\n\n") || noBackupAt(target, options.keyspace);
  await write(terminal.out, `${text}\n`);
  const unshown = keyspaces.filter((each) => named.every(({ name }) => name !== each));
  if (unshown.length > 0)
    await write(
      terminal.err,
      `use --keyspace to select the other backups in the target: ${unshown.join(", ")}\n`,
    );
  if (latest === undefined || latest.intact.ranges().length === 0) return EXIT.notFound;
  const isComplete = latest.isComplete && named.every((each) => each.histories[0]?.isComplete);
  return isComplete ? EXIT.ok : EXIT.conflict;
}

/**
 * Finds the histories of each named keyspace that a cluster had at the end of its backup, the last
 * one first.
 */
async function keyspaceBackups(store: BackupStore, cluster: History | undefined) {
  if (cluster === undefined) return [];
  const { keyspaceStore, readHistories, readInventory } = await import("@holdfast/backup");
  const { keyspaces } = await readInventory(store, cluster, Number.POSITIVE_INFINITY);
  return Promise.all(
    keyspaces.map(async ({ name, id }) => {
      const histories = lastWrittenFirst(await readHistories(keyspaceStore(store, name), id));
      return { name, id, histories };
    }),
  );
}

function lastWrittenFirst(histories: readonly History[]): readonly History[] {
  const writtenAt = ({ newest, beganAt }: History): number => newest?.time ?? beganAt;
  // The dates may be wrong, but a history that another one follows has ended.
  const hasEnded = ({ id }: History): number =>
    Number(histories.some(({ origin }) => origin?.follows === id));
  return histories.toSorted((a, b) => hasEnded(a) - hasEnded(b) || writtenAt(b) - writtenAt(a));
}

function historyJson(history: History): object {
  const drill = history.all("drills").at(-1);
  return {
    cluster: history.cluster,
    history: history.id,
    name: history.origin?.clusterName,
    restoredFrom: history.origin?.restoredFrom,
    restorable: history.intact.ranges().map(({ from, to }) => ({ from: json(from), to: json(to) })),
    isComplete: history.isComplete,
    drill: drill && json(drill),
  };
}

function historyText(history: History, keyspace: string | undefined): string {
  const title = `${keyspace === undefined ? "" : `keyspace ${keyspace}, `}cluster ${history.id} (${history.title})`;
  const ranges = history.intact.ranges();
  const corruption = history.objects
    .filter(({ isCorrupt }) => isCorrupt)
    .map((object) => `  corrupted: an object in ${object.kind}, of revision ${object.revision}`);
  if (ranges.length === 0) {
    const why =
      "no restorable state; if the leader cannot save a snapshot, run holdfast cluster events to see why";
    return [`${title} has ${history.intact.describe()}`, ...corruption, why].join("\n");
  }
  const lines = ranges.flatMap(({ from, to }, at) => [
    ...(at === 0 ? [] : ["  gap: the states in between cannot be restored"]),
    `  revision ${from.revision} of ${timeOf(from)} to revision ${to.revision} of ${timeOf(to)}, ${ageOf(to)} ago`,
  ]);
  if (!history.isComplete) {
    lines.push(
      `  gap: entries are missing, so the later states up to revision ${history.newest?.revision} cannot be restored`,
    );
  }
  const drill = history.all("drills").at(-1);
  const tested =
    drill === undefined
      ? "no restore drill has run yet"
      : `the last restore drill was ${ageOf(drill)} ago, at revision ${drill.revision}`;
  return [`${title}; every state can be restored from`, ...lines, ...corruption, tested].join("\n");
}

/** A drill has restored the backup, and found no cluster to compare it with. */
class NotComparedError extends HoldfastError {
  readonly code = "UNAVAILABLE";
  readonly outcome = "not-applied";
}

/**
 * Restores a continuous backup into a temporary directory, and compares the data with those of the
 * running cluster.
 */
export async function backupDrill(
  terminal: Terminal,
  target: string,
  options: BackupOptions,
): Promise<number> {
  const { queryScope } = await import("../snapshot/keyspace-access.ts");
  const { namedHistories } = await import("@holdfast/backup");
  const { readTarget } = await import("../snapshot/backup-target.ts");
  const { store, histories } = await readTarget(target, options);
  const scope = await queryScope(terminal, options);
  const [latest] = lastWrittenFirst(namedHistories(histories, options.cluster));
  let uncompared: unknown;
  const first = await drill(terminal, target, options, scope).catch((failure: unknown) => {
    if (!(failure instanceof NotComparedError)) throw failure;
    uncompared = failure;
  });
  const running = scope.placement?.keyspaces.map(({ name, id }) => ({ name, id: hexId(id) })) ?? [];
  const all = uncompared ? await keyspaceBackups(store, latest) : running;
  const keyspaces = [];
  const codes: number[] = [];
  for (const { name: keyspace, id } of scope.chosen === undefined ? all : []) {
    const result = await drill(
      terminal,
      target,
      { ...options, keyspace, cluster: id },
      scope,
    ).catch(async (failure: unknown) => {
      if (!(failure instanceof HoldfastError)) throw failure;
      codes.push(exitCodeOf(failure, "backup"));
      await write(terminal.err, `FAILED: keyspace ${keyspace}: ${failure.message}\n`);
      return { error: failure.message };
    });
    keyspaces.push({ keyspace, ...result });
  }
  if (codes.includes(EXIT.conflict) && uncompared) return EXIT.conflict;
  if (uncompared) throw uncompared;
  const json = { ...first, ...(keyspaces.length > 0 && { keyspaces }) };
  if (options.output === "json") await write(terminal.out, `${JSON.stringify(json)}\n`);
  return codes[0] ?? EXIT.ok;
}

/** Tests the backup of one keyspace, and returns the figures. */
async function drill(
  terminal: Terminal,
  target: string,
  options: BackupOptions,
  scope: Scope,
): Promise<object> {
  const backup = await import("@holdfast/backup");
  const { noBackupAt, readTarget } = await import("../snapshot/backup-target.ts");
  const { store, histories, ...others } = await readTarget(target, options);
  if (histories.length === 0 && others.earlier.length > 0) {
    throw new UsageError(
      "a development build before version 0.1.0 wrote this backup: test it with holdfast backup restore-cluster --dry-run",
    );
  }
  if (histories.length === 0)
    throw new backup.NotRestorableError(noBackupAt(target, options.keyspace));
  const host = backup.systemHost(store, silentLogger);
  const nodes = await askNodes(terminal, options, scope);
  const up = nodes
    .filter((node) => node.kind === "up")
    .sort((a, b) => Number(b.isLeader) - Number(a.isLeader));
  const [first] = up;
  if (first === undefined) {
    const revision = await backup.drillWithoutCluster(
      host,
      backup.chooseHistory(histories, options.cluster),
    );
    const reasons = nodes.flatMap((node) =>
      node.kind === "down" ? `${node.endpoint}: ${node.reason}` : [],
    );
    throw new NotComparedError(
      `the backup is intact and revision ${revision} can be restored, but no node responded for the data comparison: ${reasons.join("; ")}`,
    );
  }
  const named = lastWrittenFirst(backup.namedHistories(histories, options.cluster));
  const history = named.find(({ cluster }) => cluster === hexId(first.clusterId));
  if (history === undefined) {
    throw new UsageError(
      `${first.endpoint} belongs to cluster ${hexId(first.clusterId)}, which wrote none of these backups; check --endpoints and the target:\n${backup.listHistories(named)}`,
    );
  }
  const members = up.filter(({ clusterId }) => clusterId === first.clusterId);
  const hashAt = (revision: number) => hashOfCluster(members, revision, timeoutOf(options));
  const passed = await backup.runDrill(host, {
    history,
    revision: first.revision,
    index: first.raftAppliedIndex,
    hashAt,
  });
  const { revision, earlierRevision, objects, bytes, seconds } = passed;
  const earlier = earlierRevision === undefined ? "" : `, and so does revision ${earlierRevision}`;
  const of =
    scope.chosen === undefined && scope.placement
      ? `keyspace ${options.keyspace ?? "default"}: `
      : "";
  const text = `PASSED: ${of}revision ${revision} was restored and matches the cluster${earlier}; no corruption in ${countOf(objects, "object")} with ${byteCount(bytes)}; ${seconds.toFixed(1)} s\n`;
  if (options.output !== "json") await write(terminal.out, text);
  if (named.length > 1) {
    await write(
      terminal.err,
      `the drill tested cluster ${history.id}; the target also contains other backups: see holdfast backup status\n`,
    );
  }
  return { history: history.id, ...passed };
}

/**
 * Asks the nodes for their status in a keyspace. @throws a rejection if no node sends its status
 */
async function askNodes(terminal: Terminal, options: BackupOptions, scope: Scope) {
  const { EtcdEndpoint } = await import("@holdfast/client");
  const { inKeyspace, isRejection } = await import("@holdfast/client");
  const call = { timeoutMs: timeoutOf(options) };
  const ask = (endpoint: string) =>
    inKeyspace(options.keyspace, scope, endpoint, async (access) => {
      using node = new EtcdEndpoint(endpoint, access);
      const status = await node.status(call);
      // A node that demands a login has no status either.
      const failure =
        status.kind === "down" && (await node.hashKv(1, call).catch((thrown: unknown) => thrown));
      if (isRejection(failure) || codeOf(failure) === "KEYSPACE_NOT_FOUND") throw failure;
      return { ...status, access };
    });
  const responses = await Promise.allSettled(endpointsOf(options, terminal).map(ask));
  const nodes = responses.flatMap((each) => (each.status === "fulfilled" ? each.value : []));
  const rejected = responses.find((each) => each.status === "rejected");
  if (rejected !== undefined && nodes.every(({ kind }) => kind === "down")) throw rejected.reason;
  return nodes;
}

/**
 * Returns the hash that the first responding node has at a revision; `undefined` if it does not
 * have the revision any more, or not yet.
 */
async function hashOfCluster(
  nodes: readonly (NodeUp & { readonly access: NodeAccess })[],
  revision: number,
  timeoutMs: number,
): Promise<EndpointHash | undefined> {
  const { EtcdEndpoint } = await import("@holdfast/client");
  for (const [at, { endpoint, access }] of nodes.entries()) {
    using node = new EtcdEndpoint(endpoint, access);
    try {
      return await node.hashKv(revision, { timeoutMs });
    } catch (error) {
      if (["COMPACTED", "FUTURE_REVISION"].includes(codeOf(error))) return undefined;
      if (at === nodes.length - 1) throw error;
    }
  }
  return undefined;
}

function json(object: ArchiveObject): { readonly revision: number; readonly time: string } {
  return { revision: object.revision, time: timeOf(object) };
}

function timeOf({ time }: ArchiveObject): string {
  return new Date(time).toISOString();
}

/** Rounded down to the largest unit. */
function ageOf({ time }: ArchiveObject): string {
  const seconds = Math.max(0, (Date.now() - time) / 1000);
  if (seconds < 60) return `${seconds.toFixed(1)} s`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min`;
  return `${Math.floor(seconds / 3600)} h`;
}
