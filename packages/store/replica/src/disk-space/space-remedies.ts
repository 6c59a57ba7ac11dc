// The policy of QuotaMonitor, as pure functions from an observation to a remedy (decision 16).
import type { Millis } from "@holdfast/base";
import { isOverrun, SPACE_LEVELS } from "./space-policy.ts";

/** The minimum pause before routine work is repeated, in ms. */
const PAUSE_MS = 2_000;
/** Routine work also pauses this many times as long as it took, to leave the disk to clients. */
const PAUSE_FACTOR = 20;

/** `optional` spares the transfers that fault tolerance depends on. */
export type AbortScope = "optional" | "all";

export interface PinObservation {
  /** The used share of the disk, or of the size that it allows the state if that is higher. */
  readonly diskShare: number;
  /** The size of the obsolete files that open snapshots pin. */
  readonly pinnedBytes: number;
  readonly roomBytes: number;
  readonly deficitBytes: number;
  readonly isOverQuota: boolean;
}

/** Which snapshots must release their pinned files, so that puts keep succeeding. */
export function snapshotsToAbort(seen: PinObservation): AbortScope | undefined {
  const { diskShare, pinnedBytes, roomBytes, deficitBytes, isOverQuota } = seen;
  if (diskShare < SPACE_LEVELS.low) return undefined;
  // A needed transfer is given up only as a last resort, and only if that makes room.
  if (diskShare >= SPACE_LEVELS.critical && pinnedBytes > roomBytes + deficitBytes) return "all";
  // On a low disk, garbage stays in pinned files, where it counts against the quota.
  return pinnedBytes > (isOverQuota ? 0 : roomBytes) ? "optional" : undefined;
}

export interface ReclaimObservation {
  /** The highest used share of the quota, the memory for long keys and the disk. */
  readonly share: number;
  readonly hasAlarm: boolean;
  /** Whether files that were pinned during the last pass wait for deletion on a low disk. */
  readonly hasReleasedFiles: boolean;
  /** Whether history was collected since the last pass began. */
  readonly hasNewGarbage: boolean;
  readonly sinceLastPassMs: Millis;
  readonly lastPassMs: Millis;
}

/** Whether to compact the engine now, provided that a pass would free space. */
export function shouldReclaim(seen: ReclaimObservation): boolean {
  const { share, hasAlarm, hasReleasedFiles, hasNewGarbage, sinceLastPassMs, lastPassMs } = seen;
  if (share < SPACE_LEVELS.low && !hasAlarm && !hasReleasedFiles) return false;
  if (share < SPACE_LEVELS.critical && !hasAlarm) return sinceLastPassMs >= pauseAfter(lastPassMs);
  return hasNewGarbage || sinceLastPassMs >= PAUSE_MS;
}

/** The pause after routine work that took `tookMs`. */
export function pauseAfter(tookMs: Millis): Millis {
  return Math.max(PAUSE_MS, PAUSE_FACTOR * tookMs);
}

export interface AlarmObservation {
  /** Whether every quorum needs a voter with a full disk. */
  readonly hasFullQuorum: boolean;
  readonly stateBytes: number;
  readonly quotaBytes: number;
  readonly isOverQuota: boolean;
}

/** What the leader does with the NOSPACE alarm; `undefined` leaves it as it is. */
export function alarmAction(
  seen: AlarmObservation,
): "raise-for-disk" | "raise-for-quota" | "clear" | undefined {
  if (seen.hasFullQuorum) return "raise-for-disk";
  if (isOverrun(seen.stateBytes, seen.quotaBytes)) return "raise-for-quota";
  return seen.isOverQuota ? undefined : "clear";
}

export interface CompactionObservation {
  /** The used share of the quota, or of the memory for long keys if that is higher. */
  readonly quotaShare: number;
  /** The used share of the fullest disk in the quorum with the most space. */
  readonly quorumDiskShare: number;
  readonly isOverQuota: boolean;
  readonly hasAlarm: boolean;
  /** Whether the engine has freed the space of the last compaction, so its effect is known. */
  readonly isMeasured: boolean;
  /** Whether there are revisions that the last futile plan did not cover. */
  readonly hasNewHistory: boolean;
  /** Whether the pause after that plan is over. */
  readonly mayRetry: boolean;
}

export interface ForcedCompaction {
  readonly cause: "quota" | "disk";
  readonly usedShare: number;
}

/** Whether the leader should compact history beyond the configured retention, and why. */
export function forcedCompaction(seen: CompactionObservation): ForcedCompaction | undefined {
  const { quotaShare, isOverQuota, hasAlarm, isMeasured, hasNewHistory, mayRetry } = seen;
  const isQuotaTight = quotaShare >= SPACE_LEVELS.critical || (isOverQuota && hasAlarm);
  const cause = isQuotaTight && isMeasured ? "quota" : "disk";
  const usedShare = cause === "quota" ? quotaShare : seen.quorumDiskShare;
  if (cause === "disk" && usedShare < SPACE_LEVELS.critical) return undefined;
  const isDue = hasAlarm
    ? hasNewHistory
    : usedShare >= SPACE_LEVELS.full || (hasNewHistory && mayRetry);
  return isDue ? { cause, usedShare } : undefined;
}
