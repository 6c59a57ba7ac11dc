import { messageOf } from "@holdfast/base";
import type {
  CompactOperation,
  Compare,
  CompareResult,
  DeleteRangeOperation,
  PutOperation,
  RangeQuery,
  TxnBranchOperation,
  TxnOperation,
} from "../commands/index.ts";
import { TXN_DEPTH_MAX } from "../commands/validate/operation-limits.ts";
import type { CompactionRequest__Output } from "../generated/etcdserverpb/CompactionRequest.ts";
import type { Compare__Output } from "../generated/etcdserverpb/Compare.ts";
import type { DeleteRangeRequest__Output } from "../generated/etcdserverpb/DeleteRangeRequest.ts";
import type { PutRequest__Output } from "../generated/etcdserverpb/PutRequest.ts";
import type { RangeRequest__Output } from "../generated/etcdserverpb/RangeRequest.ts";
import type { RequestOp__Output } from "../generated/etcdserverpb/RequestOp.ts";
import type { TxnRequest__Output } from "../generated/etcdserverpb/TxnRequest.ts";
import { firstRejection, RejectedRequestError, sortOptionsOf } from "./rejected-request.ts";
import { bigintOf, lowerBoundOf, revisionOf, upperBoundOf, wholeNumberOf } from "./safe-integer.ts";

const NO_BYTES = new Uint8Array(0);

export const COMPARE_RESULTS: Readonly<Record<string, CompareResult>> = {
  EQUAL: "equal",
  GREATER: "greater",
  LESS: "less",
  NOT_EQUAL: "not-equal",
};

/** @throws RejectedRequestError if a sort option is unknown */
export function decodeRange(request: RangeRequest__Output): RangeQuery {
  const sort = sortOptionsOf(request);
  if (sort === undefined) {
    throw new RejectedRequestError(
      "INVALID_SORT_OPTION",
      `unknown sort options: order ${request.sort_order}, target ${request.sort_target}`,
    );
  }
  return {
    key: request.key,
    rangeEnd: request.range_end,
    limit: wholeNumberOf(request.limit),
    revision: revisionOf(request.revision),
    ...sort,
    keysOnly: request.keys_only,
    countOnly: request.count_only,
    minModRevision: lowerBoundOf(request.min_mod_revision),
    maxModRevision: upperBoundOf(request.max_mod_revision),
    minCreateRevision: lowerBoundOf(request.min_create_revision),
    maxCreateRevision: upperBoundOf(request.max_create_revision),
  };
}

export function decodePut(request: PutRequest__Output): PutOperation {
  return {
    kind: "put",
    key: request.key,
    value: request.value,
    lease: bigintOf(request.lease),
    prevKv: request.prev_kv,
    ignoreValue: request.ignore_value,
    ignoreLease: request.ignore_lease,
  };
}

export function decodeDeleteRange(request: DeleteRangeRequest__Output): DeleteRangeOperation {
  return {
    kind: "delete-range",
    key: request.key,
    rangeEnd: request.range_end,
    prevKv: request.prev_kv,
  };
}

export function decodeCompaction(request: CompactionRequest__Output): CompactOperation {
  return { kind: "compact", revision: Math.max(-1, revisionOf(request.revision)) };
}

/** @throws RejectedRequestError with the first error that etcd would find, in either branch */
export function decodeTxn(request: TxnRequest__Output): TxnOperation {
  try {
    return txnAt(request, 1);
  } catch (error) {
    const first = error instanceof RejectedRequestError ? firstRejection(request) : undefined;
    throw first === undefined ? error : new RejectedRequestError(first, messageOf(error));
  }
}

/**
 * Whether one member may answer a transaction from its applied state: all operations must be
 * serializable ranges. A transaction with comparisons only is not serializable, because only ranges
 * can request that.
 */
export function isSerializableTxn({ success, failure }: TxnRequest__Output): boolean {
  if (success.length + failure.length === 0) return false;
  return success.every(isSerializableRange) && failure.every(isSerializableRange);
}

function isSerializableRange(step: RequestOp__Output): boolean {
  return step.request_range?.serializable === true;
}

function txnAt(request: TxnRequest__Output, depth: number): TxnOperation {
  if (depth > TXN_DEPTH_MAX) {
    throw new RejectedRequestError(
      "TOO_MANY_OPERATIONS",
      `transactions are nested more than ${TXN_DEPTH_MAX} deep`,
    );
  }
  return {
    kind: "txn",
    compares: request.compare.map(decodeCompare),
    success: request.success.map((step) => decodeStep(step, depth)),
    failure: request.failure.map((step) => decodeStep(step, depth)),
  };
}

function decodeStep(step: RequestOp__Output, depth: number): TxnBranchOperation {
  if (step.request_put) return decodePut(step.request_put);
  if (step.request_range) return { kind: "range", query: decodeRange(step.request_range) };
  if (step.request_delete_range) return decodeDeleteRange(step.request_delete_range);
  if (step.request_txn) return txnAt(step.request_txn, depth + 1);
  throw new RejectedRequestError("EMPTY_REQUEST_OP", "a transaction operation is empty");
}

/** If the operand is missing or belongs to another target, it counts as 0 or empty. */
function decodeCompare(compare: Compare__Output): Compare {
  const result = COMPARE_RESULTS[compare.result];
  if (result === undefined) {
    throw new RejectedRequestError("UNKNOWN_COMPARE", `unknown compare result ${compare.result}`);
  }
  // The cases do not spread a common object, because that takes ten times as long (decision 44).
  const { key, range_end: rangeEnd } = compare;
  const ofNumber = (target: Exclude<Compare["target"], "value">, text = "0"): Compare => ({
    key,
    rangeEnd,
    result,
    target,
    operand: bigintOf(text),
  });
  switch (compare.target) {
    case "VERSION":
      return ofNumber("version", compare.version);
    case "CREATE":
      return ofNumber("create", compare.create_revision);
    case "MOD":
      return ofNumber("mod", compare.mod_revision);
    case "LEASE":
      return ofNumber("lease", compare.lease);
    case "VALUE":
      return { key, rangeEnd, result, target: "value", operand: compare.value ?? NO_BYTES };
    default:
      throw new RejectedRequestError(
        "UNKNOWN_COMPARE",
        `unknown compare target ${String(compare.target)}`,
      );
  }
}
