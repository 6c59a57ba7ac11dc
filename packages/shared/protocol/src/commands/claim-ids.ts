import type { Random } from "@holdfast/base";

/** The 11 high bits of the lease ids of claims, the locks and leaderships of the SDK. */
const CLAIM_MARK = 0x486n;
const MARK_SHIFT = 52n;

/**
 * Returns a new id for the lease of a claim. The bit after the mark is 0, unlike in a local claim.
 */
export function claimId(random: Random): bigint {
  const high = BigInt(random.uint32() & 0x7_ffff);
  return (CLAIM_MARK << MARK_SHIFT) | (high << 32n) | BigInt(random.uint32());
}

/** Whether a lease may use the reserve for claims (decision 81). */
export function isClaimId(id: bigint): boolean {
  return id >> MARK_SHIFT === CLAIM_MARK;
}
