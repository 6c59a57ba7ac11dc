import { assert, pause, type Revision, type Steps } from "@holdfast/base";
import type {
  ApplyFailure,
  DeleteRangeOperation,
  FailedResult,
  PutOperation,
  RangeOperation,
  ReadRefusal,
  TxnOperation,
  TxnResult,
} from "@holdfast/protocol/commands";
import { compareSteps } from "../read/compare-steps.ts";
import { readRange } from "../read/range-steps.ts";
import { type Revisions, txnRevisionRefusal } from "../read/state-point.ts";
import { deleteRange } from "./apply-delete-range.ts";
import { additionFailure, copyFailure, putFailure, writePut } from "./apply-put.ts";
import { exceedsDeletionLimit } from "./revision-deletions.ts";
import type { RevisionWriter } from "./revision-writer.ts";

/** A transaction after its comparisons were evaluated, with the operations of the chosen branch. */
interface DecidedTxn {
  readonly kind: "decided";
  readonly succeeded: boolean;
  readonly operations: readonly (
    | PutOperation
    | DeleteRangeOperation
    | RangeOperation
    | DecidedTxn
  )[];
}

type BranchResult = TxnResult["responses"][number];

/**
 * Applies a transaction as etcd does. It evaluates all comparisons, including those of nested
 * transactions, on the state before the transaction. Then it checks the operations of the chosen
 * branches on that state: all puts, all ranges, the size of copied values, all additions, and the
 * number of deletions. Only then does it write.
 */
export function* applyTxn(
  txn: TxnOperation,
  writer: RevisionWriter,
  compactRevision: Revision,
): Steps<TxnResult | FailedResult> {
  const decided = yield* decideBranches(txn, writer);
  const operations = operationsOf(decided);
  const point = { revision: writer.revision, compactRevision };
  const copies = operations.filter(
    (one): one is PutOperation => one.kind === "put" && one.ignoreValue,
  );
  const failure =
    failureOf(operations, (operation) => putFailureOf(operation, writer)) ??
    failureOf(operations, (operation) => rangeFailureOf(operation, point)) ??
    (copies.length > 0 ? yield* copyFailure(copies, writer) : undefined);
  if (failure !== undefined) return { kind: "failed", revision: writer.revision, failure };
  for (const operation of operations) {
    if (operation.kind !== "put" || operation.amount === undefined) continue;
    const refused = yield* additionFailure(operation, writer);
    if (refused !== undefined)
      return { kind: "failed", revision: writer.revision, failure: refused };
  }
  const deletions = operations.filter((operation) => operation.kind === "delete-range");
  if (yield* exceedsDeletionLimit(deletions, writer)) {
    const tooMany = { reason: "too-many-deletions" } as const;
    return { kind: "failed", revision: writer.revision, failure: tooMany };
  }
  return yield* execute(decided, writer, compactRevision);
}

function* decideBranches(txn: TxnOperation, writer: RevisionWriter): Steps<DecidedTxn> {
  const succeeded = yield* compareSteps(txn.compares, writer.records, writer);
  const operations: DecidedTxn["operations"][number][] = [];
  for (const operation of succeeded ? txn.success : txn.failure) {
    operations.push(
      operation.kind === "txn" ? yield* decideBranches(operation, writer) : operation,
    );
  }
  return { kind: "decided", succeeded, operations };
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

function putFailureOf(
  operation: DecidedOperation,
  writer: RevisionWriter,
): ApplyFailure | undefined {
  return operation.kind === "put" ? putFailure(operation, writer) : undefined;
}

function rangeFailureOf(operation: DecidedOperation, point: Revisions): ApplyFailure | undefined {
  if (operation.kind !== "range") return undefined;
  const refusal = txnRevisionRefusal(operation.query, point);
  return refusal === undefined ? undefined : asFailure(refusal);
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

function asFailure(refusal: ReadRefusal): ApplyFailure {
  return refusal.reason === "compacted"
    ? { reason: "compacted", compactRevision: refusal.compactRevision }
    : { reason: "future-revision" };
}

function* execute(
  decided: DecidedTxn,
  writer: RevisionWriter,
  compactRevision: Revision,
): Steps<TxnResult> {
  const responses: BranchResult[] = [];
  for (const operation of decided.operations) {
    responses.push(yield* executeOperation(operation, writer, compactRevision));
    if (writer.work.spend()) yield* pause();
  }
  const { succeeded } = decided;
  return { kind: "txn", revision: writer.revision, succeeded, responses };
}

function* executeOperation(
  operation: DecidedTxn["operations"][number],
  writer: RevisionWriter,
  compactRevision: Revision,
): Steps<BranchResult> {
  switch (operation.kind) {
    case "put":
      return yield* writePut(operation, writer);
    case "delete-range":
      return yield* deleteRange(operation, writer);
    case "range": {
      const range = yield* readRange(operation.query, { compactRevision }, writer);
      assert(!("kind" in range), "ranges in a transaction are checked before they are read");
      return { kind: "range", range };
    }
    case "decided":
      return yield* execute(operation, writer, compactRevision);
  }
}
