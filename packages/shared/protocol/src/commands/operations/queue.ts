import { type MessageField, wholeBigint, wholeNumber } from "../codec/message-codec.ts";
import {
  bytesAt,
  choiceAt,
  countAt,
  type Fields,
  fieldsOf,
  leaseIdAt,
  listOf,
} from "../codec/message-fields.ts";
import type { OperationFormat, RevisionResult } from "../operation-format.ts";
import type { RequestRejectionReason } from "../rejection.ts";
import { OPERATION_OVERHEAD_BYTES } from "../validate/operation-limits.ts";
import {
  ATTEMPTS_MAX,
  FINISHED_TOKENS_MAX,
  isWithin,
  JOB_FIELD_BYTES_MAX,
  JOB_MS_MAX,
  WORKER_SLOTS_MAX,
} from "../validate/queue-limits.ts";
import { queueFormat } from "./queue-format.ts";

/** How many jobs the cluster assigns to a worker, and what it does if they fail. */
export interface WorkerTerms {
  /** With 0, the worker gets no further jobs, and is removed after its last one. */
  readonly slots: number;
  readonly attemptsMax: number;
  /** The backoff after the first attempt. */
  readonly backoffMs: number;
  /** A claim fails after this time. */
  readonly timeoutMs: number;
}

export type QueueChange =
  /** Registers the worker with this lease, or changes its terms. */
  | ({ readonly action: "work"; readonly lease: bigint } & WorkerTerms)
  /** Returns the worker's claims with a token above `after` to the queue. No attempt is counted. */
  | { readonly action: "release"; readonly lease: bigint; readonly after: number }
  /** Finishes the jobs of those claims that are valid. It costs less than an operation for each. */
  | { readonly action: "finish"; readonly tokens: readonly number[] }
  | { readonly action: "pause" | "resume" }
  /** Limits the running jobs of all workers together; 0: no limit. */
  | { readonly action: "limit"; readonly runningMax: number }
  /** Acts on a page of the dead jobs with this id, or of all dead jobs if it is empty. */
  | { readonly action: "retry" | "delete"; readonly id: Uint8Array; readonly cursor: Uint8Array }
  /** Deletes a page of the ready and delayed jobs. */
  | { readonly action: "clear" };

export interface QueueOperation {
  readonly kind: "queue";
  readonly queue: Uint8Array;
  readonly change: QueueChange;
}

export interface QueueResult extends RevisionResult<"queue"> {
  /** The jobs that the operation has moved or ended. */
  readonly count: number;
  /**
   * Not empty if the operation must be repeated, with this cursor if it takes one. For `release`, a
   * number in 8 bytes that is above the released tokens, and below all later ones. For `finish`, a
   * byte for each token, which is 1 if its claim was lost.
   */
  readonly cursor: Uint8Array;
}

/** Encoded as the position in this list. */
const ACTIONS = [
  "work",
  "pause",
  "resume",
  "limit",
  "retry",
  "delete",
  "clear",
  "release",
  "finish",
] as const;

/** A cursor is the length of an id, the id, and a number. */
const CURSOR_BYTES_MAX: number = 1 + JOB_FIELD_BYTES_MAX + 8;

export const QUEUE: OperationFormat<QueueOperation, QueueResult> = queueFormat({
  tag: 20,
  encode: (tag, { queue, change }) => [
    ...[tag, queue, ACTIONS.indexOf(change.action)],
    ...changeFields(change),
  ],
  decode: (fields): QueueOperation => ({
    kind: "queue",
    queue: bytesAt(fields, 1, "queue"),
    change: readChange(fields),
  }),
  validate: ({ change }) => changeRejection(change),
  bytes: ({ queue, change }) => queue.length + changeBytes(change),
  result: {
    tag: 23,
    encode: (tag, { revision, count, cursor }) => [tag, wholeNumber(revision), count, cursor],
    decode: (fields): QueueResult => ({
      kind: "queue",
      revision: countAt(fields, 1, "revision"),
      count: countAt(fields, 2, "count"),
      cursor: bytesAt(fields, 3, "cursor"),
    }),
    bytes: ({ cursor }) => cursor.length,
  },
});

function changeBytes(change: QueueChange): number {
  if (change.action === "finish") return OPERATION_OVERHEAD_BYTES * change.tokens.length;
  return "id" in change ? change.id.length + change.cursor.length : 0;
}

function changeFields(change: QueueChange): MessageField[] {
  if (change.action === "limit") return [wholeNumber(change.runningMax)];
  if (change.action === "release") return [wholeBigint(change.lease), wholeNumber(change.after)];
  if (change.action === "finish") return [change.tokens.map(wholeNumber)];
  if ("id" in change) return [change.id, change.cursor];
  if (change.action !== "work") return [];
  const { lease, slots, attemptsMax, backoffMs, timeoutMs } = change;
  return [wholeBigint(lease), ...[slots, attemptsMax, backoffMs, timeoutMs].map(wholeNumber)];
}

function readChange(fields: Fields): QueueChange {
  const action = choiceAt(fields, 2, "action", ACTIONS);
  switch (action) {
    case "work":
      return {
        action,
        lease: leaseIdAt(fieldsOf(fields, action, 8), 3),
        slots: countAt(fields, 4, "slots"),
        attemptsMax: countAt(fields, 5, "attempts"),
        backoffMs: countAt(fields, 6, "backoff"),
        timeoutMs: countAt(fields, 7, "timeout"),
      };
    case "release":
      fieldsOf(fields, action, 5);
      return { action, lease: leaseIdAt(fields, 3), after: countAt(fields, 4, "after") };
    case "finish": {
      const tokens = listOf(fieldsOf(fields, action, 4)[3], "tokens");
      return { action, tokens: tokens.map((_, at) => countAt(tokens, at, "token")) };
    }
    case "limit":
      return { action, runningMax: countAt(fieldsOf(fields, action, 4), 3, "limit") };
    case "retry":
    case "delete":
      fieldsOf(fields, action, 5);
      return { action, id: bytesAt(fields, 3, "id"), cursor: bytesAt(fields, 4, "cursor") };
    default:
      fieldsOf(fields, action, 3);
      return { action };
  }
}

function changeRejection(change: QueueChange): RequestRejectionReason | undefined {
  if (change.action === "limit")
    return isWithin(change.runningMax, 0, Number.MAX_SAFE_INTEGER) ? undefined : "worker-terms";
  if (change.action === "finish")
    return change.tokens.length <= FINISHED_TOKENS_MAX ? undefined : "job-claim";
  if ("id" in change) {
    const fits =
      change.id.length <= JOB_FIELD_BYTES_MAX && change.cursor.length <= CURSOR_BYTES_MAX;
    return fits ? undefined : "job-field";
  }
  if (change.action !== "work") return undefined;
  const isValid =
    change.lease !== 0n &&
    isWithin(change.slots, 0, WORKER_SLOTS_MAX) &&
    isWithin(change.attemptsMax, 1, ATTEMPTS_MAX) &&
    isWithin(change.backoffMs, 0, JOB_MS_MAX) &&
    isWithin(change.timeoutMs, 1, JOB_MS_MAX);
  return isValid ? undefined : "worker-terms";
}
