/** Thresholds for the used share of a quota, or of the size that a disk allows (decision 16). */
export const SPACE_LEVELS = {
  /** A forced compaction aims for this share. */
  target: 0.7,
  /** Members reclaim the space of deleted rows, and report their disks to the leader. */
  low: 0.8,
  /** The alarm clears below this share. The gap to `full` prevents flapping. */
  clear: 0.85,
  /** The leader compacts history, or transfers leadership if only a minority is affected. */
  critical: 0.9,
  /** The leader raises the alarm, unless a compaction can help. */
  full: 1,
} as const;

/**
 * Reclaiming copies a value file before it deletes it, so a small quota needs a fixed allowance.
 */
const OVERRUN = { share: 0.1, bytes: 32 * 1024 * 1024 };
/** Until writes are at stake, history stays unless it takes this share of the state. */
const WORTHWHILE_SHARE = 0.02;

/** The used share of the size that a disk allows a state. */
export function diskShare(
  stateBytes: number,
  roomBytes: number = Number.POSITIVE_INFINITY,
): number {
  return roomBytes === 0 ? SPACE_LEVELS.full : stateBytes / (stateBytes + roomBytes);
}

/**
 * Whether a state is so far over its quota that puts must stop even though a compaction can help.
 */
export function isOverrun(stateBytes: number, quotaBytes: number): boolean {
  return (
    quotaBytes >= 0 &&
    stateBytes - quotaBytes >= Math.max(OVERRUN.bytes, OVERRUN.share * quotaBytes)
  );
}

/** The share of the state that a compaction must free. */
export function shareToFree(usedShare: number): number {
  return 1 - SPACE_LEVELS.target / usedShare;
}

export function isWorthCompacting(freedShare: number, usedShare: number): boolean {
  return usedShare >= SPACE_LEVELS.full || freedShare >= WORTHWHILE_SHARE;
}
