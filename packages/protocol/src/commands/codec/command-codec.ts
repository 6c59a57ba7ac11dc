import { emptyBytes, fromByteString, toByteString } from "@holdfast/base";
import type {
  CommandBatch,
  CompactOperation,
  Compare,
  CompareResult,
  DeleteRangeOperation,
  Operation,
  PutOperation,
  RaiseRevisionOperation,
  SessionEnd,
  SessionExpireOperation,
  SessionOpenOperation,
  TxnBranchOperation,
  TxnOperation,
} from "../command.ts";
import { RAISED_REVISION_MAX } from "../validate/operation-limits.ts";
import { alarmFields, readAlarmOperation } from "./alarm-codec.ts";
import { authFields, readAuthOperation } from "./auth-codec.ts";
import { decodeBatchHeader } from "./batch-header.ts";
import { leaseFields, readLeaseOperation } from "./lease-codec.ts";
import {
  decodeMessage,
  encodeMessage,
  MalformedCommandError,
  type MessageField,
  wholeBigint,
  wholeNumber,
} from "./message-codec.ts";
import {
  bigintAt,
  bytesAt,
  choiceAt,
  countAt,
  type Fields,
  fieldsOf,
  flagsAt,
  integerAt,
  listOf,
  optional,
  readEach,
} from "./message-fields.ts";
import { queryFields, readQuery } from "./query-codec.ts";

const PUT = 0;
const DELETE_RANGE = 1;
const RANGE = 2;
const TXN = 3;
const SESSION_OPEN = 4;
const SESSION_EXPIRE = 5;
const COMPACT = 6;
const BY_USER = 13;
const RAISE_REVISION = 14;

const PUT_PREV_KV = 1;
const PUT_IGNORE_VALUE = 2;
const PUT_IGNORE_LEASE = 4;
const PUT_FLAGS: number = PUT_PREV_KV | PUT_IGNORE_VALUE | PUT_IGNORE_LEASE;
const DELETE_PREV_KV = 1;

/** The positions are the numbers in etcd's API, which has no `count`. */
const COMPARE_TARGETS = ["version", "create", "mod", "value", "lease", "count"] as const;
const COMPARE_RESULTS: readonly CompareResult[] = ["equal", "greater", "less", "not-equal"];

const NO_BYTES: Uint8Array = emptyBytes();

/** Encodes a `CommandBatch` of docs/reference/formats/commands.md. */
export function encodeBatch(batch: CommandBatch): Uint8Array {
  const { session, firstSequence, ackedBelow, operations, user } = batch;
  const fields: MessageField[] = [
    session,
    wholeNumber(firstSequence),
    wholeNumber(ackedBelow),
    operations.map(userAndOperationFields),
  ];
  if (user !== undefined) fields.push(fromByteString(user));
  return encodeMessage(fields);
}

/**
 * Decodes a batch. Keys and values are views of `bytes`.
 *
 * It checks only the format, which is the same on every member; `validateBatch` checks the
 * contents. For bytes from clients, set `arraysMax` to {@link BATCH_ARRAYS_MAX} to reject oversized
 * batches early.
 *
 * @throws MalformedCommandError on invalid bytes
 */
export function decodeBatch(
  bytes: Uint8Array,
  bounds: { readonly arraysMax?: number } = {},
): CommandBatch {
  const fields = fieldsOf(decodeMessage(bytes, bounds.arraysMax), "batch", 4, 5);
  const header = decodeBatchHeader(bytes);
  if (header === undefined) {
    throw new MalformedCommandError(
      "header: expected a session id of 16 bytes, encoded in its shortest form, and a first sequence number below 2^53",
    );
  }
  const { session, firstSequence } = header;
  const encoded = listOf(fields[3], "operations");
  if (!Number.isSafeInteger(firstSequence + encoded.length)) {
    throw new MalformedCommandError("first sequence: the batch would reach beyond 2^53");
  }
  const operations = readEach(encoded, "operation", readOperation);
  const batch = {
    session,
    firstSequence,
    ackedBelow: countAt(fields, 2, "acked below"),
    operations,
  };
  return fields.length === 4 ? batch : { ...batch, user: toByteString(bytesAt(fields, 4, "user")) };
}

function userAndOperationFields(operation: Operation): MessageField[] {
  const fields = operationFields(operation);
  return operation.user === undefined ? fields : [BY_USER, fromByteString(operation.user), fields];
}

function operationFields(operation: Operation | TxnBranchOperation): MessageField[] {
  switch (operation.kind) {
    case "put":
      return putFields(operation);
    case "delete-range":
      return deleteRangeFields(operation);
    case "range":
      return [RANGE, queryFields(operation.query)];
    case "txn":
      return [
        TXN,
        operation.compares.map(compareFields),
        operation.success.map(operationFields),
        operation.failure.map(operationFields),
      ];
    case "compact":
      return [COMPACT, wholeNumber(operation.revision)];
    case "raise-revision":
      return [RAISE_REVISION, wholeNumber(operation.revision)];
    case "session-open":
      return operation.appliedIndex === undefined
        ? [SESSION_OPEN]
        : [SESSION_OPEN, wholeNumber(operation.appliedIndex)];
    case "session-expire":
      return [SESSION_EXPIRE, operation.sessions.map(sessionEndFields)];
    case "alarm":
      return alarmFields(operation);
    case "auth":
      return authFields(operation);
    case "lease-grant":
    case "lease-revoke":
    case "lease-renew":
    case "lease-checkpoint":
      return leaseFields(operation);
  }
}

function sessionEndFields({ session, idleSince, closedBy }: SessionEnd): MessageField[] {
  const fields = [session, wholeNumber(idleSince)];
  return closedBy === undefined ? fields : [...fields, fromByteString(closedBy)];
}

function putFields(put: PutOperation): MessageField[] {
  const flags =
    (put.prevKv ? PUT_PREV_KV : 0) |
    (put.ignoreValue ? PUT_IGNORE_VALUE : 0) |
    (put.ignoreLease ? PUT_IGNORE_LEASE : 0);
  const { ttlSeconds, amount } = put;
  if (ttlSeconds !== undefined || amount !== undefined) {
    const fields = [
      PUT,
      put.key,
      put.value,
      flags,
      wholeBigint(put.lease),
      wholeNumber(ttlSeconds ?? 0),
    ];
    return amount === undefined ? fields : [...fields, wholeNumber(amount)];
  }
  if (put.lease !== 0n) return [PUT, put.key, put.value, flags, wholeBigint(put.lease)];
  return flags === 0 ? [PUT, put.key, put.value] : [PUT, put.key, put.value, flags];
}

function deleteRangeFields(operation: DeleteRangeOperation): MessageField[] {
  const { key, rangeEnd } = operation;
  if (operation.prevKv) return [DELETE_RANGE, key, rangeEnd, DELETE_PREV_KV];
  return rangeEnd.length === 0 ? [DELETE_RANGE, key] : [DELETE_RANGE, key, rangeEnd];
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

function readOperation(value: unknown): Operation {
  const fields = listOf(value, "operation");
  if (fields[0] !== BY_USER) return readPlainOperation(fields);
  fieldsOf(fields, "operation by a user", 3);
  const user = toByteString(bytesAt(fields, 1, "user"));
  return { ...readPlainOperation(listOf(fields[2], "operation")), user };
}

function readPlainOperation(fields: Fields): Operation {
  switch (fields[0]) {
    case PUT:
      return readPut(fields);
    case DELETE_RANGE:
      return readDeleteRange(fields);
    case TXN:
      return readTxn(fields);
    case COMPACT:
      return readCompact(fields);
    case RAISE_REVISION:
      return readRaiseRevision(fields);
    case SESSION_OPEN:
      return readSessionOpen(fieldsOf(fields, "session-open", 1, 2));
    case SESSION_EXPIRE:
      return readSessionExpire(fields);
    default: {
      const operation =
        readLeaseOperation(fields) ?? readAlarmOperation(fields) ?? readAuthOperation(fields);
      if (operation !== undefined) return operation;
      throw new MalformedCommandError(`kind: a batch has no operation ${String(fields[0])}`);
    }
  }
}

function readBranchOperation(value: unknown): TxnBranchOperation {
  const fields = listOf(value, "operation");
  switch (fields[0]) {
    case PUT:
      return readPut(fields);
    case DELETE_RANGE:
      return readDeleteRange(fields);
    case RANGE:
      fieldsOf(fields, "range", 2);
      return { kind: "range", query: readQuery(fields[1]) };
    case TXN:
      return readTxn(fields);
    default:
      throw new MalformedCommandError(`kind: a transaction has no operation ${String(fields[0])}`);
  }
}

function readPut(fields: Fields): PutOperation {
  fieldsOf(fields, "put", 3, 7);
  const flags = fields.length > 3 ? flagsAt(fields, 3, "flags", PUT_FLAGS) : 0;
  const put: PutOperation = {
    kind: "put",
    key: bytesAt(fields, 1, "key"),
    value: bytesAt(fields, 2, "value"),
    lease: optional(bigintAt, fields, 4, "lease", 0n),
    prevKv: (flags & PUT_PREV_KV) !== 0,
    ignoreValue: (flags & PUT_IGNORE_VALUE) !== 0,
    ignoreLease: (flags & PUT_IGNORE_LEASE) !== 0,
  };
  if (fields.length <= 5) return put;
  const ttlSeconds = countAt(fields, 5, "time to live");
  const timed = ttlSeconds === 0 ? put : { ...put, ttlSeconds };
  return fields.length === 6 ? timed : { ...timed, amount: integerAt(fields, 6, "amount") };
}

function readDeleteRange(fields: Fields): DeleteRangeOperation {
  fieldsOf(fields, "delete-range", 2, 4);
  return {
    kind: "delete-range",
    key: bytesAt(fields, 1, "key"),
    rangeEnd: optional(bytesAt, fields, 2, "range end", NO_BYTES),
    prevKv: flagsAt(fields, 3, "flags", DELETE_PREV_KV) !== 0,
  };
}

function readTxn(fields: Fields): TxnOperation {
  fieldsOf(fields, "txn", 4);
  return {
    kind: "txn",
    compares: readEach(listOf(fields[1], "compares"), "compare", readCompare),
    success: readBranch(fields[2], "success"),
    failure: readBranch(fields[3], "failure"),
  };
}

function readBranch(value: unknown, what: string): readonly TxnBranchOperation[] {
  return listOf(value, what).map((operation) => readBranchOperation(operation));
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

function readCompact(fields: Fields): CompactOperation {
  fieldsOf(fields, "compact", 2);
  return { kind: "compact", revision: countAt(fields, 1, "revision") };
}

function readRaiseRevision(fields: Fields): RaiseRevisionOperation {
  const revision = countAt(fieldsOf(fields, "raise-revision", 2), 1, "revision");
  if (revision <= RAISED_REVISION_MAX) return { kind: "raise-revision", revision };
  throw new MalformedCommandError(`revision: expected at most ${RAISED_REVISION_MAX}`);
}

function readSessionOpen(fields: Fields): SessionOpenOperation {
  if (fields.length === 1) return { kind: "session-open" };
  return { kind: "session-open", appliedIndex: countAt(fields, 1, "applied index") };
}

function readSessionExpire(fields: Fields): SessionExpireOperation {
  fieldsOf(fields, "session-expire", 2);
  const sessions = listOf(fields[1], "sessions").map((value) => {
    const one = fieldsOf(value, "idle session", 2, 3);
    const end = { session: bytesAt(one, 0, "session"), idleSince: countAt(one, 1, "idle since") };
    return one.length === 2
      ? end
      : { ...end, closedBy: toByteString(bytesAt(one, 2, "closed by")) };
  });
  return { kind: "session-expire", sessions };
}
