import { assert, pause, type Steps, toByteString } from "@holdfast/base";
import {
  type ApplyFailure,
  type DeleteRangeOperation,
  type FailedResult,
  isInRange,
  type JobAddOperation,
  type JobClaimOperation,
  type PutOperation,
  putsOf,
  type QueueOperation,
  type RangeOperation,
  type ReadRejection,
  type TxnBranchOperation,
  type TxnOperation,
  type TxnResult,
} from "@holdfast/protocol/commands";
import { AppendedKeys } from "../apply/appended-keys.ts";
import { exceedsDeletionLimit } from "../apply/revision-deletions.ts";
import type { RevisionWriter } from "../apply/revision-writer.ts";
import { VALUE_COPIES } from "../limits/revision-memory.ts";
import { type Needs, none, type OperationRules } from "../operation-rules.ts";
import { addCompareKeys } from "../read/compare-steps.ts";
import { readRange } from "../read/range-steps.ts";
import { type Revisions, txnRevisionRejection } from "../read/state-point.ts";
import { keyRange } from "../rows/row-layout.ts";
import { DELETE_RANGE, deleteRange, spares } from "./delete-range.ts";
import { addJob, JOB_ADD, jobAddFailure } from "./job-add.ts";
import { actOnClaim, claimFailure, isSmallFinish, JOB_CLAIM } from "./job-claim.ts";
import { additionFailure, copyFailure, PUT, putFailure, readValue, writePut } from "./put.ts";
import { changeQueue, QUEUE, queueFailure } from "./queue.ts";

/** Both branches count at every depth, as in etcd, because only `apply` chooses one. */
export const TXN: OperationRules<"txn"> = {
  keys({ compares, success, failure }, keys) {
    addCompareKeys(compares, keys);
    for (const inner of success) needsOf(inner).keys(inner, keys);
    for (const inner of failure) needsOf(inner).keys(inner, keys);
  },
  access({ compares, success, failure }, access) {
    for (const compare of compares) access.reads.push(keyRange(compare));
    for (const inner of success) needsOf(inner).access(inner, access);
    for (const inner of failure) needsOf(inner).access(inner, access);
  },
  needsNoUser: () => false,
  rejectedBy: (txn) =>
    (txn.success.some(needsSpace) || txn.failure.some(needsSpace)) && !isSmallFinish(txn)
      ? ["corrupt", "nospace"]
      : ["corrupt"],
  apply: (txn, { writer }) => applyTxn(txn, writer),
};

const RANGE: Needs<RangeOperation> = {
  keys: none,
  access: ({ query }, access) => access.reads.push(keyRange(query)),
  rejectedBy: () => [],
};

const BRANCH_NEEDS: { readonly [One in TxnBranchOperation as One["kind"]]: Needs<One> } = {
  put: PUT,
  "delete-range": DELETE_RANGE,
  range: RANGE,
  txn: TXN,
  "job-add": JOB_ADD,
  "job-claim": JOB_CLAIM,
  queue: QUEUE,
};

function needsOf({ kind }: TxnBranchOperation): Needs<TxnBranchOperation> {
  return BRANCH_NEEDS[kind];
}

function needsSpace(operation: TxnBranchOperation): boolean {
  return needsOf(operation).rejectedBy(operation).includes("nospace");
}

/** A transaction after its comparisons were evaluated, with the operations of the chosen branch. */
interface DecidedTxn {
  readonly kind: "decided";
  readonly succeeded: boolean;
  readonly operations: readonly (
    | PutOperation
    | DeleteRangeOperation
    | RangeOperation
    | JobAddOperation
    | JobClaimOperation
    | QueueOperation
    | DecidedTxn
  )[];
}

type BranchResult = TxnResult["responses"][number];

/**
 * Applies a transaction as etcd does. It evaluates all comparisons, including those of nested
 * transactions, on the state before the transaction. Then it checks the operations of the chosen
 * branches on that state: all claims, all queues, all puts, all ranges, the size of copied values,
 * all additions, and the number of deletions. Only then does it write.
 */
function* applyTxn(txn: TxnOperation, writer: RevisionWriter): Steps<TxnResult | FailedResult> {
  const decided = yield* decideBranches(txn, writer, new AppendedKeys(writer));
  if ("reason" in decided) return writer.failed(decided);
  const operations = operationsOf(decided);
  const copies = operations.filter(
    (one): one is PutOperation => one.kind === "put" && one.ignoreValue,
  );
  const attached = new Map<bigint, number>();
  const failure =
    failureOf(operations, (one) =>
      one.kind === "job-claim" ? claimFailure(one, writer) : undefined,
    ) ??
    failureOf(operations, (one) => roomFailureOf(one, writer)) ??
    failureOf(operations, (one) =>
      one.kind === "put" ? putFailure(one, writer, attached) : undefined,
    ) ??
    failureOf(operations, (operation) => rangeFailureOf(operation, writer)) ??
    (copies.length > 0 ? yield* copyFailure(copies, writer) : undefined);
  if (failure !== undefined) return writer.failed(failure);
  const rejected = yield* additionsFailure(txn, operations, writer);
  if (rejected !== undefined) return writer.failed(rejected);
  const deletions = operations.filter((operation) => operation.kind === "delete-range");
  if (yield* exceedsDeletionLimit(deletions, writer)) {
    return writer.failed({ reason: "too-many-deletions" });
  }
  if (operations.length > 1) writer.counts.txns++;
  return yield* execute(decided, writer);
}

function* decideBranches(
  txn: TxnOperation,
  writer: RevisionWriter,
  appended: AppendedKeys,
): Steps<DecidedTxn | ApplyFailure> {
  const succeeded = yield* writer.compare(txn.compares);
  if (typeof succeeded !== "boolean") return { reason: succeeded };
  const operations: DecidedTxn["operations"][number][] = [];
  for (const operation of succeeded ? txn.success : txn.failure) {
    let decided: (typeof operations)[number] | ApplyFailure;
    if (operation.kind === "txn") decided = yield* decideBranches(operation, writer, appended);
    else if (operation.kind === "put" && operation.isAppend)
      decided = yield* appended.place(operation);
    else decided = operation;
    if ("reason" in decided) return decided;
    operations.push(decided);
  }
  return { kind: "decided", succeeded, operations };
}

function* additionsFailure(
  txn: TxnOperation,
  operations: readonly DecidedOperation[],
  writer: RevisionWriter,
): Steps<ApplyFailure | undefined> {
  // As in etcd, a deletion without an end may precede a put of one of its keys.
  const endless: DeleteRangeOperation[] = [];
  for (const operation of operations) {
    if (isEndlessDeletion(operation)) endless.push(operation);
    if (operation.kind !== "put" || operation.amount === undefined) continue;
    // Additions without bounds are checked on the earlier value, as in all logs before level 6.
    const isDeleted =
      operation.bounds && endless.some((range) => deletes(range, operation.key, writer));
    const value = isDeleted ? undefined : yield* readValue(operation, writer);
    const failure = additionFailure(operation, value);
    if (failure?.reason === "out-of-bounds")
      return { ...failure, position: putsOf(txn).indexOf(operation) };
    if (failure !== undefined) return failure;
  }
  return undefined;
}

function deletes(deletion: DeleteRangeOperation, key: Uint8Array, writer: RevisionWriter): boolean {
  const text = toByteString(key);
  return isInRange(deletion, key) && !spares(deletion, text, writer.find(text)?.lease ?? 0n);
}

function isEndlessDeletion(operation: DecidedOperation): operation is DeleteRangeOperation {
  return operation.kind === "delete-range" && keyRange(operation).to === undefined;
}

type DecidedOperation = Exclude<DecidedTxn["operations"][number], DecidedTxn>;

/** The first failure, in the order of the operations. */
function failureOf(
  operations: readonly DecidedOperation[],
  check: (operation: DecidedOperation) => ApplyFailure | undefined,
): ApplyFailure | undefined {
  for (const operation of operations) {
    const failure = check(operation);
    if (failure !== undefined) return failure;
  }
  return undefined;
}

function roomFailureOf(
  operation: DecidedOperation,
  writer: RevisionWriter,
): ApplyFailure | undefined {
  if (operation.kind === "queue") return queueFailure(operation, writer);
  return operation.kind === "job-add" ? jobAddFailure(operation, writer) : undefined;
}

function rangeFailureOf(operation: DecidedOperation, point: Revisions): ApplyFailure | undefined {
  if (operation.kind !== "range") return undefined;
  const rejection = txnRevisionRejection(operation.query, point);
  return rejection === undefined ? undefined : asFailure(rejection);
}

/** The operations in their order, with those of nested transactions in place. */
function operationsOf(
  decided: DecidedTxn,
  into: DecidedOperation[] = [],
): readonly DecidedOperation[] {
  // `flatMap` would copy the operations once for each level.
  for (const operation of decided.operations) {
    if (operation.kind === "decided") operationsOf(operation, into);
    else into.push(operation);
  }
  return into;
}

function asFailure(rejection: ReadRejection): ApplyFailure {
  return rejection.reason === "compacted"
    ? { reason: "compacted", compactRevision: rejection.compactRevision }
    : { reason: "future-revision" };
}

function* execute(decided: DecidedTxn, writer: RevisionWriter): Steps<TxnResult> {
  const responses: BranchResult[] = [];
  for (const operation of decided.operations) {
    responses.push(yield* executeOperation(operation, writer));
    if (writer.work.spend()) yield* pause();
  }
  const { succeeded } = decided;
  return { kind: "txn", revision: writer.revision, succeeded, responses };
}

function* executeOperation(
  operation: DecidedTxn["operations"][number],
  writer: RevisionWriter,
): Steps<BranchResult> {
  switch (operation.kind) {
    case "put":
      return yield* writePut(operation, writer);
    case "delete-range":
      return yield* deleteRange(operation, writer);
    case "range": {
      // The size of the values is unknown until they are in memory.
      if (operation.query.sortTarget === "value")
        yield* writer.reserve(VALUE_COPIES * writer.budget.search.bytesMax);
      const range = yield* readRange(operation.query, writer, writer);
      assert(!("kind" in range), "ranges in a transaction are checked before they are read");
      return { kind: "range", range };
    }
    case "job-add":
      return yield* addJob(operation, writer);
    case "job-claim":
      return yield* actOnClaim(operation, writer);
    case "queue":
      return yield* changeQueue(operation, writer);
    case "decided":
      return yield* execute(operation, writer);
  }
}
