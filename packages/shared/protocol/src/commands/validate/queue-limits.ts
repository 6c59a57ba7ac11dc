// The limits of queues and jobs. Members must agree on them, so they are part of the format.

const YEAR_MS = 365 * 24 * 3600 * 1000;

/** The name of a queue, with the prefix of its namespace. */
export const QUEUE_NAME_BYTES_MAX = 255;
/** The id, the group and the trace of a job, each. */
export const JOB_FIELD_BYTES_MAX = 255;
/** The error that a failed job keeps. */
export const JOB_ERROR_BYTES_MAX = 2048;
/** A delay, a timeout, and the time for which a queue remembers an id. */
export const JOB_MS_MAX: number = 10 * YEAR_MS;
/** The jobs that one worker runs at once. */
export const WORKER_SLOTS_MAX = 1024;
/** The jobs that one operation finishes. A session can still store its result. */
export const FINISHED_TOKENS_MAX: number = WORKER_SLOTS_MAX / 2;
export const ATTEMPTS_MAX = 1_000_000;
/** The backoff doubles with each attempt, up to this time or its first value. */
export const BACKOFF_MS_MAX = 3_600_000;

/** What applies unless a producer or a worker says otherwise, in every interface. */
export const JOB_DEFAULTS = {
  idTtlSeconds: 86_400,
  attemptsMax: 5,
  backoffMs: 1000,
  timeoutMs: 900_000,
} as const;

export function isQueueName({ length }: Uint8Array): boolean {
  return length >= 1 && length <= QUEUE_NAME_BYTES_MAX;
}

export function isWithin(value: number, min: number, max: number): boolean {
  return Number.isInteger(value) && value >= min && value <= max;
}
