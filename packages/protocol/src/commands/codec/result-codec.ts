import type { ApplyFailure } from "../command.ts";
import type { KeyValue, RangeResult } from "../query.ts";
import { compactedRefusal, futureRefusal, type ReadRefusal } from "../refusal.ts";
import type { OperationResult, RangeOperationResult, TxnResult } from "../result.ts";
import { alarmResultFields, readAlarmResult } from "./alarm-codec.ts";
import { leaseResultFields, readLeaseResult } from "./lease-codec.ts";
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
  booleanAt,
  bytesAt,
  choiceAt,
  countAt,
  type Fields,
  fieldsOf,
  integerAt,
  listOf,
  optional,
  readEach,
} from "./message-fields.ts";
import { hasPointForm, readPointResults } from "./point-codec.ts";

/** The result of one query. Only a refusal has a `kind`. */
export type RangeAnswer = RangeResult | ReadRefusal;

type BranchResult = TxnResult["responses"][number];

const PUT = 0;
export const DELETE_RANGE = 1;
export const RANGE = 2;
export const TXN = 3;
const SESSION_OPEN = 4;
const SESSION_EXPIRE = 5;
const FAILED = 6;
const ANSWER_GONE = 7;
const COMPACT = 8;
const AUTH = 14;
const RAISE_REVISION = 15;
const SUM = 16;

/** Encoded as the position in this list, so new reasons are added at the end. */
const FAILURE_REASONS = [
  "lease-not-found",
  "key-not-found",
  "compacted",
  "future-revision",
  "session-expired",
  "too-many-sessions",
  "sequence-forgotten",
  "sequence-beyond-window",
  "malformed",
  "too-many-deletions",
  "lease-exists",
  "too-many-leases",
  "lease-full",
  "expiry-overtaken",
  "no-space",
  "corrupt",
  "too-many-alarms",
  "user-missing",
  "permission-denied",
  "no-root-user",
  "no-root-role",
  "invalid-auth-management",
  "user-exists",
  "user-not-found",
  "role-exists",
  "role-not-found",
  "role-not-granted",
  "permission-not-granted",
  "too-many-names",
  "foreign-session",
  "not-an-integer",
  "overflow",
  "too-many-copies",
] as const;
const REFUSAL_REASONS: readonly ReadRefusal["reason"][] = ["compacted", "future-revision"];

/** Encodes `Results` of docs/reference/formats/commands.md. */
export function encodeResults(results: readonly OperationResult[]): Uint8Array {
  return encodeMessage(results.map(resultFields));
}

/**
 * Decodes the results of a batch. Keys and values are views of `bytes`.
 *
 * @throws MalformedCommandError on any other bytes
 */
export function decodeResults(bytes: Uint8Array): readonly OperationResult[] {
  return readEach(decodeMessage(bytes), "result", readResult);
}

/** Encodes `RangeResults` of docs/reference/formats/commands.md. */
export function encodeRangeResults(answers: readonly RangeAnswer[]): Uint8Array {
  return encodeMessage(answers.map(answerFields));
}

/**
 * Decodes the results of queries. Keys and values are views of `bytes`.
 *
 * @throws MalformedCommandError on any other bytes
 */
export function decodeRangeResults(bytes: Uint8Array): readonly RangeAnswer[] {
  const fields = decodeMessage(bytes);
  return hasPointForm(fields)
    ? readPointResults(fields)
    : readEach(fields, "range result", readAnswer);
}

export function isReadRefusal(answer: RangeAnswer): answer is ReadRefusal {
  return "kind" in answer;
}

export function resultFields(result: OperationResult | RangeOperationResult): MessageField[] {
  switch (result.kind) {
    case "put":
      if (result.sum !== undefined)
        return [SUM, wholeNumber(result.revision), wholeNumber(result.sum)];
      return result.prevKv === undefined
        ? [PUT, wholeNumber(result.revision)]
        : [PUT, wholeNumber(result.revision), keyValueFields(result.prevKv)];
    case "delete-range": {
      const fields = [DELETE_RANGE, wholeNumber(result.revision), wholeNumber(result.deleted)];
      if (result.prevKvs.length === 0) return fields;
      return [...fields, result.prevKvs.map(keyValueFields)];
    }
    case "range":
      return [RANGE, rangeFields(result.range)];
    case "txn":
      return [
        TXN,
        wholeNumber(result.revision),
        result.succeeded,
        result.responses.map(resultFields),
      ];
    case "compact":
      return [COMPACT, wholeNumber(result.revision)];
    case "raise-revision":
      return [RAISE_REVISION, wholeNumber(result.revision)];
    case "session-open":
      return [SESSION_OPEN, wholeNumber(result.revision)];
    case "session-expire":
      return [SESSION_EXPIRE, wholeNumber(result.revision)];
    case "failed":
      return [FAILED, wholeNumber(result.revision), ...failureFields(result.failure)];
    case "answer-gone":
      return [ANSWER_GONE, wholeNumber(result.revision)];
    case "alarm":
      return alarmResultFields(result);
    case "auth":
      return [AUTH, wholeNumber(result.revision)];
    case "lease-grant":
    case "lease-revoke":
    case "lease-renew":
    case "lease-checkpoint":
      return leaseResultFields(result);
  }
}

function failureFields(failure: ApplyFailure): MessageField[] {
  // This does not compile if the list lacks a reason.
  const reason = FAILURE_REASONS.indexOf(failure.reason);
  return failure.reason === "compacted" ? [reason, wholeNumber(failure.compactRevision)] : [reason];
}

export function answerFields(answer: RangeAnswer): MessageField[] {
  if (!isReadRefusal(answer)) return rangeFields(answer);
  const reason = REFUSAL_REASONS.indexOf(answer.reason);
  return answer.reason === "compacted" ? [reason, wholeNumber(answer.compactRevision)] : [reason];
}

function rangeFields(range: RangeResult): MessageField[] {
  const { revision, count, more, kvs } = range;
  return [wholeNumber(revision), wholeNumber(count), more, kvs.map(keyValueFields)];
}

export function keyValueFields(kv: KeyValue): MessageField[] {
  const fields: MessageField[] = [
    kv.key,
    kv.value,
    wholeNumber(kv.createRevision),
    wholeNumber(kv.modRevision),
    wholeNumber(kv.version),
  ];
  if (kv.lease !== 0n) fields.push(wholeBigint(kv.lease));
  return fields;
}

function readResult(value: unknown): OperationResult {
  const fields = fieldsOf(value, "result", 2, 4);
  switch (fields[0]) {
    case COMPACT:
      return { kind: "compact", revision: countAt(fields, 1, "revision") };
    case RAISE_REVISION:
      return { kind: "raise-revision", revision: countAt(fields, 1, "revision") };
    case SESSION_OPEN:
      return { kind: "session-open", revision: countAt(fields, 1, "revision") };
    case SESSION_EXPIRE:
      return { kind: "session-expire", revision: countAt(fields, 1, "revision") };
    case FAILED:
      return {
        kind: "failed",
        revision: countAt(fields, 1, "revision"),
        failure: readFailure(fields),
      };
    case AUTH:
      return { kind: "auth", revision: countAt(fields, 1, "revision") };
    case ANSWER_GONE:
      return { kind: "answer-gone", revision: countAt(fields, 1, "revision") };
    case RANGE:
      throw new MalformedCommandError("kind: a batch has no range results");
    default:
      return readAlarmResult(fields) ?? readLeaseResult(fields) ?? readWriteResult(fields);
  }
}

function readBranchResult(value: unknown): BranchResult {
  const fields = fieldsOf(value, "result", 2, 4);
  if (fields[0] === RANGE) return { kind: "range", range: readRange(fields[1]) };
  return readWriteResult(fields);
}

function readWriteResult(fields: Fields): Exclude<BranchResult, RangeOperationResult> {
  const revision = countAt(fields, 1, "revision");
  switch (fields[0]) {
    case PUT: {
      const prevKv = fields.length > 2 ? readKeyValue(fields[2]) : undefined;
      return { kind: "put", revision, prevKv };
    }
    case SUM:
      return { kind: "put", revision, prevKv: undefined, sum: integerAt(fields, 2, "sum") };
    case DELETE_RANGE: {
      const deleted = countAt(fields, 2, "deleted");
      const prevKvs = fields.length > 3 ? listOf(fields[3], "previous").map(readKeyValue) : [];
      return { kind: "delete-range", revision, deleted, prevKvs };
    }
    case TXN: {
      const succeeded = booleanAt(fields, 2, "succeeded");
      const responses = listOf(fields[3], "responses").map((one) => readBranchResult(one));
      return { kind: "txn", revision, succeeded, responses };
    }
    default:
      throw new MalformedCommandError(`kind: ${String(fields[0])} is not known`);
  }
}

function readFailure(fields: Fields): ApplyFailure {
  fieldsOf(fields, "failure", 3, 4);
  const reason = choiceAt(fields, 2, "reason", FAILURE_REASONS);
  return reason === "compacted"
    ? { reason, compactRevision: integerAt(fields, 3, "compact revision") }
    : { reason };
}

function readAnswer(value: unknown): RangeAnswer {
  const fields = fieldsOf(value, "range result", 1, 4);
  if (fields.length > 2) return readRange(fields);
  return choiceAt(fields, 0, "reason", REFUSAL_REASONS) === "compacted"
    ? compactedRefusal(integerAt(fields, 1, "compact revision"))
    : futureRefusal();
}

function readRange(value: unknown): RangeResult {
  const fields = fieldsOf(value, "range", 4);
  return {
    revision: countAt(fields, 0, "revision"),
    count: countAt(fields, 1, "count"),
    more: booleanAt(fields, 2, "more"),
    kvs: listOf(fields[3], "pairs").map(readKeyValue),
  };
}

function readKeyValue(value: unknown): KeyValue {
  const fields = fieldsOf(value, "pair", 5, 6);
  return {
    key: bytesAt(fields, 0, "key"),
    value: bytesAt(fields, 1, "value"),
    createRevision: countAt(fields, 2, "create revision"),
    modRevision: countAt(fields, 3, "mod revision"),
    version: countAt(fields, 4, "version"),
    lease: optional(bigintAt, fields, 5, "lease", 0n),
  };
}
