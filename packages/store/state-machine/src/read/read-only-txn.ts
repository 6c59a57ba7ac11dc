import { assert, type ByteString, type Steps } from "@holdfast/base";
import type {
  RangeOperation,
  RangeOperationResult,
  ReadRejection,
  TxnBranchOperation,
  TxnOperation,
  TxnResult,
} from "@holdfast/protocol/commands";
import type { RowLayout } from "../rows/row-layout.ts";
import { addCompareKeys, compareSteps } from "./compare-steps.ts";
import { fetchRecords } from "./current-rows.ts";
import { readRange } from "./range-steps.ts";
import { ResponseBudget } from "./response-budget.ts";
import { type StatePoint, sourceAt, txnRevisionRejection } from "./state-point.ts";

/** A transaction without writes in either branch. It needs no log entry. */
export interface ReadOnlyTxn extends TxnOperation {
  readonly success: readonly RangeOperation[];
  readonly failure: readonly RangeOperation[];
}

/**
 * As in etcd, a nested transaction counts as a write. So does a numeric comparison, which can fail.
 */
export function isReadOnlyTxn(txn: TxnOperation): txn is ReadOnlyTxn {
  const isNumeric = txn.compares.some(({ target }) => target === "integer");
  return !isNumeric && txn.success.every(isRange) && txn.failure.every(isRange);
}

/**
 * Executes a read-only transaction at one point.
 *
 * @throws ResponseTooLargeError if its results together exceed `budget`
 */
export function* readOnlyTxnSteps(
  txn: ReadOnlyTxn,
  point: StatePoint,
  layout: RowLayout,
  budget: ResponseBudget = new ResponseBudget(),
): Steps<TxnResult | ReadRejection> {
  const source = sourceAt(point, layout, budget);
  const keys = new Set<ByteString>();
  addCompareKeys(txn.compares, keys);
  const records = yield* fetchRecords([...keys], source);
  const succeeded = yield* compareSteps(txn.compares, records, source);
  assert(typeof succeeded === "boolean", "a read-only transaction has no numeric comparison");
  const branch = succeeded ? txn.success : txn.failure;
  for (const { query } of branch) {
    const rejection = txnRevisionRejection(query, point);
    if (rejection !== undefined) return rejection;
  }
  const responses: RangeOperationResult[] = [];
  for (const { query } of branch) {
    const range = yield* readRange(query, point, source);
    budget.check();
    if ("kind" in range) return range;
    responses.push({ kind: "range", range });
  }
  return { kind: "txn", revision: point.revision, succeeded, responses };
}

function isRange(operation: TxnBranchOperation): operation is RangeOperation {
  return operation.kind === "range";
}
