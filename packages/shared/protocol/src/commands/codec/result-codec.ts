import { fromByteString, toByteString } from "@holdfast/base";
import { type AnyResult, BATCH_FORMATS, formatOf, type OperationResult } from "../command.ts";
import { type ApplyFailure, FAILURE_REASONS, type FailedResult } from "../failure.ts";
import {
  decoderOf,
  RESULT_OVERHEAD_BYTES,
  type ResultFormat,
  revisionResult,
} from "../operation-format.ts";
import type { RangeResult } from "../query.ts";
import { compactedRejection, futureRejection, type ReadRejection } from "../rejection.ts";
import { decodeMessage, encodeMessage, type MessageField, wholeNumber } from "./message-codec.ts";
import {
  bytesAt,
  choiceAt,
  countAt,
  type Fields,
  fieldsOf,
  integerAt,
  readEach,
} from "./message-fields.ts";
import { rangeFields, readRange } from "./pair-codec.ts";
import { hasPointForm, readPointResults } from "./point-codec.ts";

/** The result of one query. Only a rejection has a `kind`. */
export type RangeOutcome = RangeResult | ReadRejection;

const REJECTION_REASONS: readonly ReadRejection["reason"][] = ["compacted", "future-revision"];

const FAILED: ResultFormat<FailedResult> = {
  tag: 6,
  encode(tag, { revision, failure }) {
    const fields: MessageField[] = [
      tag,
      wholeNumber(revision),
      FAILURE_REASONS.indexOf(failure.reason),
    ];
    if (failure.reason === "compacted") fields.push(wholeNumber(failure.compactRevision));
    if (failure.reason === "too-many-leases" && failure.user !== undefined)
      fields.push(fromByteString(failure.user));
    if (failure.reason === "out-of-bounds")
      fields.push([wholeNumber(failure.position), wholeNumber(failure.value)]);
    return fields;
  },
  decode: (fields) => ({
    kind: "failed",
    revision: countAt(fields, 1, "revision"),
    failure: readFailure(fields),
  }),
  bytes: () => 0,
};

const ANSWER_GONE = revisionResult("answer-gone", 7);

const readFields = decoderOf<OperationResult>(
  [FAILED, ANSWER_GONE, ...BATCH_FORMATS.map(({ result }) => result)],
  "a batch has no result",
);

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
export function encodeRangeResults(responses: readonly RangeOutcome[]): Uint8Array {
  return encodeMessage(responses.map(responseFields));
}

/**
 * Decodes the results of queries. Keys and values are views of `bytes`.
 *
 * @throws MalformedCommandError on any other bytes
 */
export function decodeRangeResults(bytes: Uint8Array): readonly RangeOutcome[] {
  const fields = decodeMessage(bytes);
  return hasPointForm(fields)
    ? readPointResults(fields)
    : readEach(fields, "range result", readResponse);
}

export function isReadRejection(response: RangeOutcome): response is ReadRejection {
  return "kind" in response;
}

/**
 * The approximate encoded size of a result, in bytes. It decides which results sessions store, so
 * it is part of the state's format.
 */
export function resultBytes(result: AnyResult): number {
  return RESULT_OVERHEAD_BYTES + resultFormatOf(result).bytes(result);
}

export function resultFields(result: AnyResult): MessageField[] {
  const { tag, encode } = resultFormatOf(result);
  return encode(tag, result);
}

function resultFormatOf({ kind }: AnyResult): ResultFormat<AnyResult> {
  if (kind === "failed") return FAILED;
  return kind === "answer-gone" ? ANSWER_GONE : formatOf(kind).result;
}

function readResult(value: unknown): OperationResult {
  return readFields(fieldsOf(value, "result", 2, 4));
}

function readFailure(fields: Fields): ApplyFailure {
  fieldsOf(fields, "failure", 3, 4);
  const reason = choiceAt(fields, 2, "reason", FAILURE_REASONS);
  if (reason === "too-many-leases")
    return { reason, ...(fields.length > 3 && { user: toByteString(bytesAt(fields, 3, "user")) }) };
  if (reason === "out-of-bounds") {
    const details = fieldsOf(fields[3], "addition", 2);
    return {
      reason,
      position: countAt(details, 0, "position"),
      value: integerAt(details, 1, "value"),
    };
  }
  return reason === "compacted"
    ? { reason, compactRevision: integerAt(fields, 3, "compact revision") }
    : { reason };
}

export function responseFields(response: RangeOutcome): MessageField[] {
  if (!isReadRejection(response)) return rangeFields(response);
  const reason = REJECTION_REASONS.indexOf(response.reason);
  return response.reason === "compacted"
    ? [reason, wholeNumber(response.compactRevision)]
    : [reason];
}

function readResponse(value: unknown): RangeOutcome {
  const fields = fieldsOf(value, "range result", 1, 4);
  if (fields.length > 2) return readRange(fields);
  return choiceAt(fields, 0, "reason", REJECTION_REASONS) === "compacted"
    ? compactedRejection(integerAt(fields, 1, "compact revision"))
    : futureRejection();
}
