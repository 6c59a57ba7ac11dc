import type { KeyValue } from "@holdfast/protocol/commands";
import { isSdkClaim, type Random } from "@holdfast/protocol/runtime";

/**
 * The 27 high bits of the ids from {@link localClaimId}. They begin with the mark of all claims.
 */
const LOCAL_MARK = 0x486_f6c6n;
const RANDOM_BITS = 36n;

/** False for the key of a lock or an election of this SDK. */
export function isData({ key, lease }: Pick<KeyValue, "key" | "lease">): boolean {
  return !isSdkClaim(key, lease);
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
