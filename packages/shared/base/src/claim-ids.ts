import { toByteString } from "./bytes.ts";
import type { Random } from "./random.ts";

const SLASH = 0x2f;
/** The 11 high bits of the lease ids of claims, the locks and leaderships of the SDK. */
const CLAIM_MARK = 0x486n;
const MARK_SHIFT = 52n;

/**
 * The 27 high bits of the ids from {@link localClaimId}. They begin with the mark of all claims.
 */
const LOCAL_MARK = 0x486_f6c6n;
const RANDOM_BITS = 36n;

/**
 * Returns a new id for the lease of a claim. The bit after the mark is 0, unlike in a local claim.
 */
export function claimId(random: Random): bigint {
  const high = BigInt(random.uint32() & 0x7_ffff);
  return (CLAIM_MARK << MARK_SHIFT) | (high << 32n) | BigInt(random.uint32());
}

/**
 * Returns a lease id for a claim of the application that runs the store's only member. The next
 * owner of the directory knows that such claims have no holder (decision 65).
 */
export function localClaimId(random: Random): bigint {
  return (
    (LOCAL_MARK << RANDOM_BITS) | (BigInt(random.uint32() & 0xf) << 32n) | BigInt(random.uint32())
  );
}

export function isLocalClaimId(id: bigint): boolean {
  return id >> RANDOM_BITS === LOCAL_MARK;
}

/** Whether a lease may use the reserve for claims (decision 81). */
export function isClaimId(id: bigint): boolean {
  return id >> MARK_SHIFT === CLAIM_MARK;
}

/**
 * Whether a key is `<name>/<its lease id>`. Other clients may write the id unsigned, padded or in
 * decimal.
 */
export function isClaimKey(key: Uint8Array, lease: bigint): boolean {
  if (lease === 0n) return false;
  const ids = [lease.toString(16), BigInt.asUintN(64, lease).toString(16), lease.toString()];
  const suffix = toByteString(key.subarray(key.lastIndexOf(SLASH) + 1));
  return ids.includes(suffix.toLowerCase().replace(/^0+/, ""));
}

/**
 * Whether a key belongs to a lock or an election of the SDK. The mark in the lease id tells such a
 * key from a service registration, which may be named after its lease too. The state machine uses
 * this rule, so changing it needs a new feature level.
 */
export function isSdkClaim(key: Uint8Array, lease: bigint): boolean {
  return lease !== 0n && isClaimId(lease) && isClaimKey(key, lease);
}
