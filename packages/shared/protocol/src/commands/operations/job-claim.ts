import { emptyBytes } from "@holdfast/base";
import { wholeNumber } from "../codec/message-codec.ts";
import { bytesAt, choiceAt, countAt, fieldsOf, optional } from "../codec/message-fields.ts";
import { type OperationFormat, type RevisionResult, revisionResult } from "../operation-format.ts";
import { isWithin, JOB_ERROR_BYTES_MAX } from "../validate/queue-limits.ts";
import { queueFormat } from "./queue-format.ts";

/** Encoded as the position in this list. */
const ACTIONS = [
  /** Changes nothing. It fences the transaction that contains it. */
  "check",
  /** Reports that a suspect is about to run, so that a crash counts against it. */
  "start",
  "finish",
  /** Ends the attempt. The job is retried after a backoff, or is dead after its last attempt. */
  "fail",
  /** The job is dead at once. */
  "reject",
  /** Gives the job back to the front of the queue. No attempt is counted. */
  "return",
  /** Like `return`, but the job waits for a second. */
  "postpone",
] as const;

export type ClaimAction = (typeof ACTIONS)[number];

/** Acts on a running job. Fails with `claim-lost` unless the token's claim is valid. */
export interface JobClaimOperation {
  readonly kind: "job-claim";
  readonly queue: Uint8Array;
  readonly token: number;
  readonly action: ClaimAction;
  /** For `fail` and `reject`. */
  readonly error: Uint8Array;
}

const NO_BYTES: Uint8Array = emptyBytes();

export const JOB_CLAIM: OperationFormat<
  JobClaimOperation,
  RevisionResult<"job-claim">
> = queueFormat({
  tag: 19,
  encode(tag, { queue, token, action, error }) {
    const fields = [tag, queue, wholeNumber(token), ACTIONS.indexOf(action)];
    return error.length === 0 ? fields : [...fields, error];
  },
  decode: (fields): JobClaimOperation => ({
    kind: "job-claim",
    queue: bytesAt(fieldsOf(fields, "job-claim", 4, 5), 1, "queue"),
    token: countAt(fields, 2, "token"),
    action: choiceAt(fields, 3, "action", ACTIONS),
    error: optional(bytesAt, fields, 4, "error", NO_BYTES),
  }),
  validate: ({ token, error }) =>
    isWithin(token, 1, Number.MAX_SAFE_INTEGER) && error.length <= JOB_ERROR_BYTES_MAX
      ? undefined
      : "job-claim",
  bytes: ({ queue, error }) => queue.length + error.length,
  result: revisionResult("job-claim", 22),
});
