import { emptyBytes } from "@holdfast/base";
import { wholeNumber } from "../codec/message-codec.ts";
import { booleanAt, bytesAt, countAt, fieldsOf } from "../codec/message-fields.ts";
import type { OperationFormat, RevisionResult } from "../operation-format.ts";
import { isWithin, JOB_FIELD_BYTES_MAX, JOB_MS_MAX } from "../validate/queue-limits.ts";
import { queueFormat } from "./queue-format.ts";

/** Adds a job to a queue, which it creates if necessary (decision 91). */
export interface JobAddOperation {
  readonly kind: "job-add";
  readonly queue: Uint8Array;
  readonly payload: Uint8Array;
  readonly id: Uint8Array;
  /**
   * The id suppresses duplicates while the job exists, and this long after it has finished. 0 for
   * a random id, which suppresses none.
   */
  readonly idTtlSeconds: number;
  /** Empty: none. */
  readonly group: Uint8Array;
  readonly delayMs: number;
  /** The producer's span in W3C `traceparent` format; empty: none. */
  readonly trace: Uint8Array;
}

export interface JobAddResult extends RevisionResult<"job-add"> {
  /** False if the id has suppressed the job. */
  readonly isNew: boolean;
}

const NO_BYTES: Uint8Array = emptyBytes();

export const JOB_ADD: OperationFormat<JobAddOperation, JobAddResult> = queueFormat({
  tag: 18,
  encode: (tag, { queue, payload, id, idTtlSeconds, group, delayMs, trace }) => [
    ...[tag, queue, payload, id, wholeNumber(idTtlSeconds)],
    ...(group.length + delayMs + trace.length > 0 ? [group, wholeNumber(delayMs), trace] : []),
  ],
  decode(fields): JobAddOperation {
    const isPlain = fieldsOf(fields, "job-add", 5, 8).length === 5;
    return {
      kind: "job-add",
      queue: bytesAt(fields, 1, "queue"),
      payload: bytesAt(fields, 2, "payload"),
      id: bytesAt(fields, 3, "id"),
      idTtlSeconds: countAt(fields, 4, "id TTL"),
      group: isPlain ? NO_BYTES : bytesAt(fields, 5, "group"),
      delayMs: isPlain ? 0 : countAt(fields, 6, "delay"),
      trace: isPlain ? NO_BYTES : bytesAt(fields, 7, "trace"),
    };
  },
  validate({ id, idTtlSeconds, group, delayMs, trace }) {
    const fits = Math.max(id.length, group.length, trace.length) <= JOB_FIELD_BYTES_MAX;
    if (id.length === 0 || !fits) return "job-field";
    const isInTime =
      isWithin(delayMs, 0, JOB_MS_MAX) && isWithin(idTtlSeconds, 0, JOB_MS_MAX / 1000);
    return isInTime ? undefined : "job-time";
  },
  bytes: ({ queue, payload, id, group, trace }) =>
    queue.length + payload.length + id.length + group.length + trace.length,
  result: {
    tag: 21,
    encode: (tag, { revision, isNew }) => [tag, wholeNumber(revision), isNew],
    decode: (fields): JobAddResult => ({
      kind: "job-add",
      revision: countAt(fields, 1, "revision"),
      isNew: booleanAt(fields, 2, "is new"),
    }),
    bytes: () => 0,
  },
});
