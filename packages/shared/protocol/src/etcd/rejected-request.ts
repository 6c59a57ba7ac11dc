import { HoldfastError } from "@holdfast/base";
import { DEFAULT_OPERATION_LIMITS, type SortOrder, type SortTarget } from "../commands/index.ts";
import type { PutRequest__Output } from "../generated/etcdserverpb/PutRequest.ts";
import type { RangeRequest__Output } from "../generated/etcdserverpb/RangeRequest.ts";
import type { RequestOp__Output } from "../generated/etcdserverpb/RequestOp.ts";
import type { TxnRequest__Output } from "../generated/etcdserverpb/TxnRequest.ts";

/**
 * Errors that are found while a request is decoded. The status codec has etcd's closest message for
 * each.
 */
export type RejectedRequestCode =
  | "BAD_TRANSFER_TARGET"
  | "EMPTY_REQUEST_OP"
  | "INVALID_MEMBER_URLS"
  | "INVALID_SORT_OPTION"
  | "KEY_NOT_PROVIDED"
  | "LEASE_PROVIDED"
  | "MEMBER_NOT_FOUND"
  | "TOO_MANY_OPERATIONS"
  | "UNKNOWN_COMPARE"
  | "VALUE_PROVIDED";

/** A request of the etcd API is invalid. Nothing was proposed. */
export class RejectedRequestError extends HoldfastError {
  readonly code: RejectedRequestCode;
  readonly outcome = "not-applied";

  constructor(code: RejectedRequestCode, message: string) {
    super(message);
    this.code = code;
  }
}

/**
 * The first error that etcd would find in an invalid transaction; `undefined` if it would find
 * none.
 *
 * The state machine's validation finds most of these errors, but only after decoding, which may
 * already have failed with a different error. Clients compare the exact message.
 */
export function firstRejection(
  { compare, success, failure }: TxnRequest__Output,
  operationsMax: number = DEFAULT_OPERATION_LIMITS.txnOperationsMax,
): RejectedRequestCode | undefined {
  const operations = Math.max(compare.length, success.length, failure.length);
  if (operations > operationsMax) return "TOO_MANY_OPERATIONS";
  if (compare.some(({ key }) => key.length === 0)) return "KEY_NOT_PROVIDED";
  for (const step of [...success, ...failure]) {
    const rejected = firstOfStep(step, operationsMax - operations);
    if (rejected !== undefined) return rejected;
  }
  return undefined;
}

function firstOfStep(
  {
    request_range: range,
    request_put: put,
    request_delete_range: deletion,
    request_txn: txn,
  }: RequestOp__Output,
  operationsMax: number,
): RejectedRequestCode | undefined {
  if (put) return firstOfPut(put);
  if (txn) return firstRejection(txn, operationsMax);
  const keyed = range ?? deletion;
  if (!keyed) return "EMPTY_REQUEST_OP";
  if (keyed.key.length === 0) return "KEY_NOT_PROVIDED";
  return range && sortOptionsOf(range) === undefined ? "INVALID_SORT_OPTION" : undefined;
}

function firstOfPut(put: PutRequest__Output): RejectedRequestCode | undefined {
  if (put.key.length === 0) return "KEY_NOT_PROVIDED";
  if (put.ignore_value && put.value.length > 0) return "VALUE_PROVIDED";
  return put.ignore_lease && put.lease !== "0" ? "LEASE_PROVIDED" : undefined;
}

const SORT_ORDERS: Readonly<Record<string, SortOrder>> = {
  NONE: "none",
  ASCEND: "ascend",
  DESCEND: "descend",
};
const SORT_TARGETS: Readonly<Record<string, SortTarget>> = {
  KEY: "key",
  VERSION: "version",
  CREATE: "create",
  MOD: "mod",
  VALUE: "value",
};
/** The sort options of a range; `undefined` if one of them is unknown. */
export function sortOptionsOf({
  sort_order,
  sort_target,
}: Pick<RangeRequest__Output, "sort_order" | "sort_target">):
  | { readonly sortOrder: SortOrder; readonly sortTarget: SortTarget }
  | undefined {
  const sortOrder = SORT_ORDERS[sort_order];
  const sortTarget = SORT_TARGETS[sort_target];
  if (sortOrder === undefined || sortTarget === undefined) return undefined;
  return { sortOrder, sortTarget };
}
