import { isClaimId, type Operation } from "@holdfast/protocol/commands";

/**
 * The number of claims that a keyspace accepts beyond its lease limits or during `NOSPACE`, so that
 * a client can take a lock to clean up (decision 81).
 */
export const RESERVED_CLAIMS_MAX = 1024;
/** The size of the key and the value of such a claim, in bytes. */
const CLAIM_BYTES_MAX = 1024;

/** Whether an operation has the form of one of the two writes of a claim. */
export function isClaim(operation: Operation): boolean {
  if (operation.kind === "lease-grant") return isClaimId(operation.id);
  if (operation.kind !== "put" || operation.ignoreValue) return false;
  const bytes = operation.key.length + operation.value.length;
  return isClaimId(operation.lease) && bytes <= CLAIM_BYTES_MAX;
}
