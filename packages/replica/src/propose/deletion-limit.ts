import { HoldfastError } from "@holdfast/base";
import {
  type Operation,
  REVISION_DELETIONS_MAX,
  type TxnBranchOperation,
} from "@holdfast/protocol/commands";
import { isEmptyRange, keyRange, type StateMachine } from "@holdfast/state-machine";

class TooManyKeysError extends HoldfastError {
  readonly code = "TOO_MANY_KEYS";
  readonly outcome = "not-applied";
}

/**
 * Refuses operations whose deletions would not fit into this node's memory. In the log, they would
 * end every such member, and again at each start (decision 79). The count may miss two pages of the
 * key index for each range.
 */
export function deletionRefusal(
  operations: readonly Operation[],
  machine: StateMachine,
  keysMax: number,
): HoldfastError | undefined {
  if (keysMax >= REVISION_DELETIONS_MAX) return undefined;
  let hasFullLease = false;
  const count = (list: readonly (Operation | TxnBranchOperation)[]): number =>
    list.reduce((keys, one) => keys + deletedBy(one), 0);
  const deletedBy = (one: Operation | TxnBranchOperation): number => {
    if (one.kind === "txn") return Math.max(count(one.success), count(one.failure));
    // No member can refuse the end of a lease, so its size has the same limit.
    if (one.kind === "put" && one.lease !== 0n)
      hasFullLease ||= (machine.leases.find(one.lease)?.keys ?? 0) >= keysMax;
    if (one.kind !== "delete-range" || one.rangeEnd.length === 0) return 0;
    const range = keyRange(one);
    return isEmptyRange(range) ? 0 : machine.keyIndex.count(range, Number.POSITIVE_INFINITY).count;
  };
  if (count(operations) <= keysMax && !hasFullLease) return undefined;
  const remedy = hasFullLease
    ? "the lease has that many: use several leases"
    : "the request would delete more: delete smaller ranges";
  return new TooManyKeysError(
    `holdfast: this node has the memory to delete ${keysMax} keys at once, and ${remedy}, or give all nodes more memory`,
  );
}
