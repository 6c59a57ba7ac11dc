import { emptyBytes, type Revision } from "@holdfast/base";
import { type MessageField, wholeBigint, wholeNumber } from "../codec/message-codec.ts";
import {
  bigintAt,
  booleanAt,
  bytesAt,
  choiceAt,
  countAt,
  fieldsOf,
  listOf,
  optional,
  readEach,
} from "../codec/message-fields.ts";
import {
  addPrefix,
  decoderOf,
  type Formats,
  type OperationFormat,
  RESULT_OVERHEAD_BYTES,
  type RevisionResult,
} from "../operation-format.ts";
import type { RequestRejectionReason } from "../rejection.ts";
import { duplicateKeyOf } from "../validate/duplicate-keys.ts";
import {
  OPERATION_OVERHEAD_BYTES,
  type OperationLimits,
  TXN_DEPTH_MAX,
} from "../validate/operation-limits.ts";
import { DELETE_RANGE, type DeleteRangeOperation, type DeleteRangeResult } from "./delete-range.ts";
import { JOB_ADD, type JobAddOperation, type JobAddResult } from "./job-add.ts";
import { JOB_CLAIM, type JobClaimOperation } from "./job-claim.ts";
import { PUT, type PutOperation, type PutResult } from "./put.ts";
import { QUEUE, type QueueOperation, type QueueResult } from "./queue.ts";
import { RANGE, type RangeOperation, type RangeOperationResult } from "./range.ts";

export interface TxnOperation {
  readonly kind: "txn";
  readonly compares: readonly Compare[];
  readonly success: readonly TxnBranchOperation[];
  readonly failure: readonly TxnBranchOperation[];
}

/** An operation in a branch of a transaction. */
export type TxnBranchOperation =
  | PutOperation
  | DeleteRangeOperation
  | RangeOperation
  | TxnOperation
  | JobAddOperation
  | JobClaimOperation
  | QueueOperation;

export type CompareResult = "equal" | "greater" | "less" | "not-equal";

/** A comparison of a transaction. The target determines the type of the operand. */
export type Compare = {
  readonly key: Uint8Array;
  /** Empty: only `key`. Otherwise every key of the range must match. */
  readonly rangeEnd: Uint8Array;
  readonly result: CompareResult;
} & (
  | { readonly target: "version" | "create" | "mod" | "lease"; readonly operand: bigint }
  | { readonly target: "value"; readonly operand: Uint8Array }
  /**
   * The number of keys in the range. No comparison of etcd can detect that a key of a range was
   * deleted.
   */
  | { readonly target: "count"; readonly operand: bigint }
  /** The value, as an addition reads it. From feature level 6 on. */
  | { readonly target: "integer"; readonly operand: bigint }
);

export interface TxnResult {
  readonly kind: "txn";
  readonly revision: Revision;
  readonly succeeded: boolean;
  readonly responses: readonly (
    | PutResult
    | DeleteRangeResult
    | RangeOperationResult
    | TxnResult
    | JobAddResult
    | RevisionResult<"job-claim">
    | QueueResult
  )[];
}

type BranchResult = TxnResult["responses"][number];

/** The positions are the numbers in etcd's API, which has neither `count` nor `integer`. */
const COMPARE_TARGETS = ["version", "create", "mod", "value", "lease", "count", "integer"] as const;
const COMPARE_RESULTS: readonly CompareResult[] = ["equal", "greater", "less", "not-equal"];

const CHECKS_MAX = 2;
const NO_BYTES: Uint8Array = emptyBytes();

export const TXN: OperationFormat<TxnOperation, TxnResult> = {
  level: 1,
  tag: 3,
  encode: (tag, { compares, success, failure }) => [
    tag,
    compares.map(compareFields),
    success.map(operationFields),
    failure.map(operationFields),
  ],
  decode(fields) {
    fieldsOf(fields, "txn", 4);
    return {
      kind: "txn",
      compares: readEach(listOf(fields[1], "compares"), "compare", readCompare),
      success: readBranch(fields[2], "success"),
      failure: readBranch(fields[3], "failure"),
    };
  },
  validate: (txn, limits) =>
    txnRejection(txn, limits, limits.txnOperationsMax) ??
    (duplicateKeyOf(txn) === undefined ? undefined : "duplicate-key"),
  bytes({ compares, success, failure }) {
    let bytes = OPERATION_OVERHEAD_BYTES * (compares.length + success.length + failure.length);
    for (const { key, rangeEnd, operand } of compares) {
      bytes += key.length + rangeEnd.length + (typeof operand === "bigint" ? 0 : operand.length);
    }
    for (const inner of success) bytes += formatOf(inner).bytes(inner);
    for (const inner of failure) bytes += formatOf(inner).bytes(inner);
    return bytes;
  },
  result: {
    tag: 3,
    encode: (tag, { revision, succeeded, responses }) => [
      tag,
      wholeNumber(revision),
      succeeded,
      responses.map(resultFields),
    ],
    decode: (fields) => ({
      kind: "txn",
      revision: countAt(fields, 1, "revision"),
      succeeded: booleanAt(fields, 2, "succeeded"),
      responses: listOf(fields[3], "responses").map((one) =>
        readResult(fieldsOf(one, "result", 2, 4)),
      ),
    }),
    bytes: ({ responses }) =>
      responses.reduce(
        (sum, one) => sum + RESULT_OVERHEAD_BYTES + formatOf(one).result.bytes(one),
        0,
      ),
  },
  namespace: {
    addPrefix: ({ kind, compares, success, failure }, prefix) => ({
      kind,
      compares: compares.map((compare) => prefix.range(compare)),
      success: success.map((inner) => addPrefix(formatOf(inner), inner, prefix)),
      failure: failure.map((inner) => addPrefix(formatOf(inner), inner, prefix)),
    }),
    removePrefix: (result, prefix) => ({
      ...result,
      responses: result.responses.map(
        (inner) => formatOf(inner).namespace?.removePrefix(inner, prefix) ?? inner,
      ),
    }),
  },
};

/** The part of the table of all operations that a branch may have. */
export const BRANCH_FORMATS: Formats<TxnBranchOperation, BranchResult> = {
  put: PUT,
  "delete-range": DELETE_RANGE,
  range: RANGE,
  txn: TXN,
  "job-add": JOB_ADD,
  "job-claim": JOB_CLAIM,
  queue: QUEUE,
};

const FORMATS = Object.values(BRANCH_FORMATS);
const readOperation = decoderOf<TxnBranchOperation>(FORMATS, "a transaction has no operation");
const readResult = decoderOf<BranchResult>(
  FORMATS.map(({ result }) => result),
  "a transaction has no result",
);

function formatOf({
  kind,
}: Pick<BranchResult, "kind">): OperationFormat<TxnBranchOperation, BranchResult> {
  return BRANCH_FORMATS[kind];
}

function operationFields(operation: TxnBranchOperation): MessageField[] {
  const { tag, encode } = formatOf(operation);
  return encode(tag, operation);
}

function resultFields(result: BranchResult): MessageField[] {
  const { tag, encode } = formatOf(result).result;
  return encode(tag, result);
}

function readBranch(value: unknown, what: string): readonly TxnBranchOperation[] {
  return listOf(value, what).map((operation) => readOperation(listOf(operation, "operation")));
}

function compareFields(compare: Compare): MessageField[] {
  const fields: MessageField[] = [
    COMPARE_TARGETS.indexOf(compare.target),
    COMPARE_RESULTS.indexOf(compare.result),
    compare.key,
    compare.target === "value" ? compare.operand : wholeBigint(compare.operand),
  ];
  if (compare.rangeEnd.length > 0) fields.push(compare.rangeEnd);
  return fields;
}

function readCompare(value: unknown): Compare {
  const fields = fieldsOf(value, "compare", 4, 5);
  const target = choiceAt(fields, 0, "target", COMPARE_TARGETS);
  const result = choiceAt(fields, 1, "result", COMPARE_RESULTS);
  const key = bytesAt(fields, 2, "key");
  const rangeEnd = optional(bytesAt, fields, 4, "range end", NO_BYTES);
  return target === "value"
    ? { key, rangeEnd, result, target, operand: bytesAt(fields, 3, "operand") }
    : { key, rangeEnd, result, target, operand: bigintAt(fields, 3, "operand") };
}

/**
 * The SDK adds checks of a revision (decision 83) and of a job's claim. They are not the user's.
 */
function isCheck(operation: TxnBranchOperation): boolean {
  if (operation.kind === "job-claim") return operation.action === "check";
  return operation.kind === "range" && operation.query.countOnly && !!operation.query.skipsCount;
}

function isQueueChange(operation: TxnBranchOperation): boolean {
  return operation.kind === "txn"
    ? operation.success.some(isQueueChange)
    : operation.kind === "queue";
}

function txnRejection(
  txn: TxnOperation,
  limits: OperationLimits,
  operationsMax: number,
  depth = 0,
): RequestRejectionReason | undefined {
  const checks = txn.success.slice(-CHECKS_MAX).filter(isCheck).length;
  const operations = Math.max(txn.compares.length, txn.success.length - checks, txn.failure.length);
  if (operations > operationsMax || depth > TXN_DEPTH_MAX) return "too-many-operations";
  // Each may move a page of jobs, and a transaction must fit in memory.
  if (txn.success.filter(isQueueChange).length > 1 || txn.failure.some(isQueueChange))
    return "too-many-operations";
  if (txn.compares.some(({ key }) => key.length === 0)) return "key-not-provided";
  const left = operationsMax - operations;
  for (const branch of [txn.success, txn.failure]) {
    for (const operation of branch) {
      const rejection =
        operation.kind === "txn"
          ? txnRejection(operation, limits, left, depth + 1)
          : formatOf(operation).validate(operation, limits);
      if (rejection !== undefined) return rejection;
    }
  }
  return undefined;
}
