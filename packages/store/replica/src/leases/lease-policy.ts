// The policy of LeaseKeeper, as pure functions of one lease (decisions 13 and 76).
import type { Millis } from "@holdfast/base";
import { attachWindowMs, type Lease } from "@holdfast/state-machine";

/** The checkpoint interval. Leases with a shorter TTL need no checkpoints. */
export const CHECKPOINT_MS: Millis = 60_000;

export interface RenewalObservation {
  /** Whether the last logged renewal predates this leader's election. */
  readonly isInherited: boolean;
  /** Whether this leader has proposed an expiry or a checkpoint since the last logged renewal. */
  readonly hasProposal: boolean;
}

/**
 * Whether a renewal extends the deadline in memory, needs a log entry, or both. Memory alone is
 * enough only if the next leader would grant the full TTL too.
 */
export function renewalAction(
  {
    ttlSeconds,
    remainingSeconds,
    writtenAtMs,
    isShared,
  }: Pick<Lease, "ttlSeconds" | "remainingSeconds" | "writtenAtMs" | "isShared">,
  { isInherited, hasProposal }: RenewalObservation,
): "extend" | "log" | "extend-and-log" {
  if (isShared || writtenAtMs !== undefined || ttlSeconds === 0) return "log";
  // A former leader's checkpoint may still be in flight.
  if (isInherited || hasProposal) return "extend-and-log";
  return remainingSeconds === ttlSeconds ? "extend" : "extend-and-log";
}

/**
 * When to checkpoint a lease whose TTL starts now; `undefined` if it needs no checkpoint. The first
 * checkpoint closes a shared lease, so further keys must not postpone its scheduled `closesAt`.
 */
export function checkpointDueAt(
  { ttlSeconds, isOpen }: Pick<Lease, "ttlSeconds" | "isOpen">,
  { now, closesAt }: { readonly now: Millis; readonly closesAt: Millis | undefined },
): Millis | undefined {
  if (isOpen) return closesAt ?? now + attachWindowMs(ttlSeconds);
  return ttlSeconds * 1000 > CHECKPOINT_MS ? now + CHECKPOINT_MS : undefined;
}

/** The remaining TTL by the wall clock; infinite if the lease has no timestamp. */
export function wallRemainingMs({ writtenAtMs, ttlSeconds }: Lease, wallNow: number): Millis {
  return (writtenAtMs ?? Number.POSITIVE_INFINITY) + ttlSeconds * 1000 - wallNow;
}
