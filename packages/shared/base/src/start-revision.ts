import type { Revision } from "./ids.ts";

/**
 * A restored cluster must not write more revisions than this in a millisecond, on average since its
 * restore.
 */
const REVISIONS_PER_MS = 200;
/**
 * The start of 2025. From then, revisions have at most 14 digits until 2040. Lua's JSON library
 * prints no more.
 */
const EPOCH: number = 1_735_689_600_000;
/**
 * More revisions than a cluster writes after its last snapshot, as etcd's documentation recommends.
 */
const MARGIN = 1_000_000_000;
/** Some days of the clock, in revisions. */
const SPREAD = 100_000_000_000;

/**
 * The year 2183. A clock that is further ahead would use up the revisions below 2^53 permanently.
 */
const BY_CLOCK_MAX = 1_000_000_000_000_000;

/**
 * Returns the revision at which a restored or recovered keyspace starts. It grows with the wall
 * clock faster than a cluster writes, so it is above all revisions of clusters that were restored
 * earlier, even if no backup knows of them (decision 43).
 *
 * @param highest the highest revision that is known to be used
 * @param now in ms since 1970
 */
export function startRevision(highest: Revision, now: number): Revision {
  const byClock = (now - EPOCH) * REVISIONS_PER_MS;
  if (byClock > highest && byClock < BY_CLOCK_MAX) return byClock;
  // This clock or that of an earlier restore is wrong. It still keeps two restores of this backup
  // apart.
  return highest + MARGIN + (now % (SPREAD / REVISIONS_PER_MS)) * REVISIONS_PER_MS;
}

/** A short burst of writes may exceed the average rate by this many revisions. */
const BURST_REVISIONS = 100_000;

/**
 * Whether a revision has grown by more than writes explain, as after {@link startRevision}.
 *
 * @param withinMs the time in which it has grown
 */
export function isRevisionJump(from: Revision, to: Revision, withinMs: number): boolean {
  return to - from > BURST_REVISIONS + (withinMs * REVISIONS_PER_MS) / 2;
}
