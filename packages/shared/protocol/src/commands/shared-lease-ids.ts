// Keys with a TTL share a lease whose id is their deadline on the TTL clock (decision 60).

/** Deadlines are rounded up to a multiple of this, in ms. */
export const DEADLINE_STEP_MS = 250;
/** This many steps reach to the year 2514. */
const STEPS = 2 ** 36;

export const FIRST_DEADLINE_ID: bigint = 0x7474_6c00_0000_0000n;
/** The first id after those of deadlines. */
export const DEADLINE_IDS_END: bigint = FIRST_DEADLINE_ID + BigInt(STEPS);
/** Before feature level 6, the id of a shared lease was this plus a revision. */
export const FIRST_LEGACY_SHARED_ID: bigint = 2n ** 52n;
/** A wider range would contain more of the random ids that earlier SDKs have granted. */
const LEGACY_IDS = 2 ** 34;

/** The id of the first deadline at or after a time. */
export function deadlineId(timeMs: number): bigint {
  return FIRST_DEADLINE_ID + BigInt(Math.min(Math.ceil(timeMs / DEADLINE_STEP_MS), STEPS - 1));
}

export function isDeadlineId(id: bigint): boolean {
  return id >= FIRST_DEADLINE_ID && id < DEADLINE_IDS_END;
}

/** The deadline in an id, in ms on the TTL clock. */
export function deadlineOf(id: bigint): number {
  return Number(id - FIRST_DEADLINE_ID) * DEADLINE_STEP_MS;
}

/** Whether an id is in one of the ranges from which keys with a TTL get their leases. */
export function isSharedLeaseId(id: bigint): boolean {
  const legacy = id - FIRST_LEGACY_SHARED_ID;
  return isDeadlineId(id) || (legacy >= 0 && legacy < LEGACY_IDS);
}
