import type { LogIndex } from "@holdfast/base";
import type { ArchivePoint, Replica } from "@holdfast/replica";
import { LogCompactedError } from "@holdfast/storage";
import { hashEntries } from "./archive/archive-blocks.ts";
import type { ArchiveObject } from "./archive/archive-objects.ts";
import type { History } from "./archive/history.ts";
import type { BackupHost } from "./backup-host.ts";

/**
 * - `prefix`: the member has applied the archived entries.
 * - `different`: the history has entries that the cluster has not committed.
 * - `unknown`: the history ends before the member's log begins.
 */
export type Relation = "prefix" | "different" | "unknown";

/** How long a member waits until it has applied all committed entries, in ms. */
const BARRIER_MS = 10_000;

/**
 * Compares a history with the log of a member, by indexes and rolling hashes.
 *
 * @throws if the member does not serve, or finds no leader
 */
export async function compareHistory(
  history: History,
  replica: Replica,
  host: BackupHost,
): Promise<Relation> {
  const { newest } = history;
  if (newest === undefined) return "prefix";
  const isAhead = ({ index, revision }: ArchivePoint): boolean =>
    newest.last > index || newest.revision > revision;
  // Another leader may have archived committed entries that this member has not applied yet.
  if (isAhead(appliedBy(replica)))
    await replica.barrier({ deadline: host.clock.now() + BARRIER_MS });
  const point = appliedBy(replica);
  if (isAhead(point) || hasOtherEntries(history, replica)) return "different";
  if (replica.rollingHashAt(newest.last) !== undefined) return "prefix";
  try {
    const hash = await continuedHash(newest, point.index, replica, host);
    return hash === point.hash ? "prefix" : "different";
  } catch (error) {
    if (error instanceof LogCompactedError) return "unknown";
    throw error;
  }
}

/** Whether an object contradicts one of the hashes that the member still knows. */
export function hasOtherEntries({ objects }: History, replica: Replica): boolean {
  return objects.some(({ last, hash }) => (replica.rollingHashAt(last) ?? hash) !== hash);
}

/**
 * Returns the rolling hash of the archived entries, followed by the member's entries up to `to`.
 */
async function continuedHash(
  object: ArchiveObject,
  to: LogIndex,
  replica: Replica,
  { eventLoop }: BackupHost,
): Promise<number> {
  let { hash, last } = object;
  while (last < to) {
    const entries = await replica.entries(last + 1, to);
    hash = hashEntries(hash, entries);
    last += entries.length;
    await eventLoop.next();
  }
  return hash;
}

function appliedBy(replica: Replica): ArchivePoint {
  const point = replica.archivePoint();
  if (point === undefined)
    throw new Error("this node has not applied an entry in the current term");
  return point;
}

/**
 * Returns the history that a member's log continues; `undefined` if there is none.
 *
 * @param histories those of its cluster, the oldest first
 */
export async function findOwnHistory(
  histories: readonly History[],
  replica: Replica,
  host: BackupHost,
): Promise<History | undefined> {
  // An empty history fits every log, so the cluster takes it only if it has begun no other one
  // since.
  const candidates = histories.filter(
    (each) => each.newest !== undefined || each === histories.at(-1),
  );
  for (const history of candidates.reverse()) {
    if ((await compareHistory(history, replica, host)) === "prefix") return history;
  }
  return undefined;
}
