import {
  decodeMessage,
  encodeMessage,
  type MessageField,
  wholeBigint,
  wholeNumber,
} from "./codec/message-codec.ts";
import {
  booleanAt,
  bytesAt,
  choiceAt,
  countAt,
  type Fields,
  fieldsOf,
  leaseIdAt,
  listOf,
  readEach,
} from "./codec/message-fields.ts";

/** A read of queues. It is alone in its message (docs/reference/formats/commands.md). */
export type QueueQuery = {
  readonly kind: "queue-query";
  readonly key: Uint8Array;
} /** A page of the queues whose names are in a range. Without an end, only the queue `key`. */ & (
  | { readonly of: "queues"; readonly rangeEnd: Uint8Array }
  /** A page of the dead jobs of the queue `key`. */
  | { readonly of: "dead"; readonly cursor: Uint8Array }
  /** The claims of a worker with a token above `after`. The node waits until there are some. */
  | { readonly of: "claims"; readonly lease: bigint; readonly after: number }
);

export type ClaimsQuery = Extract<QueueQuery, { readonly of: "claims" }>;

const COUNTS = [
  "ready",
  "delayed",
  "running",
  "dead",
  "workers",
  "slots",
  "runningMax",
  "oldestAgeMs",
  "added",
  "finished",
  "failed",
] as const;

/** The SDK's `QueueStatus` describes the counts. */
export type QueueSummary = Readonly<Record<(typeof COUNTS)[number], number>> & {
  readonly name: Uint8Array;
  readonly isPaused: boolean;
};

/** What is common to a running and a dead job. */
export interface JobData {
  readonly id: Uint8Array;
  readonly group: Uint8Array;
  readonly payload: Uint8Array;
  /** The running attempt, or the last one. */
  readonly attempt: number;
  /** In ms since 1970. */
  readonly addedAtMs: number;
}

export interface ClaimedJob extends JobData {
  readonly token: number;
  readonly trace: Uint8Array;
  /** The job may have crashed a worker. Report its `start` before it runs. */
  readonly isSuspect: boolean;
}

export interface DeadJobData extends JobData {
  readonly error: Uint8Array;
  readonly diedAtMs: number;
}

export interface QueueResults {
  queues: { readonly queues: readonly QueueSummary[]; readonly more: boolean };
  /** The cursor is empty after the last page. */
  dead: { readonly jobs: readonly DeadJobData[]; readonly cursor: Uint8Array };
  claims: { readonly jobs: readonly ClaimedJob[]; readonly isRegistered: boolean };
}

export type QueueQueryResult<Of extends QueueQuery["of"] = QueueQuery["of"]> = {
  [One in Of]: { readonly of: One } & QueueResults[One];
}[Of];

/** Encoded as the position in this list. */
const SUBJECTS = ["queues", "dead", "claims"] as const;

export function queueQueryFields(query: QueueQuery): MessageField[] {
  const head = [SUBJECTS.indexOf(query.of), query.key];
  if (query.of === "claims") return [...head, wholeBigint(query.lease), wholeNumber(query.after)];
  return [...head, query.of === "dead" ? query.cursor : query.rangeEnd];
}

/** @throws MalformedCommandError */
export function readQueueQuery(fields: Fields): QueueQuery {
  const [kind, of] = ["queue-query", choiceAt(fields, 0, "subject", SUBJECTS)] as const;
  const key = bytesAt(fieldsOf(fields, "queue query", of === "claims" ? 4 : 3), 1, "queue");
  if (of === "queues") return { kind, of, key, rangeEnd: bytesAt(fields, 2, "range end") };
  if (of === "dead") return { kind, of, key, cursor: bytesAt(fields, 2, "cursor") };
  return { kind, of, key, lease: leaseIdAt(fields, 2), after: countAt(fields, 3, "after") };
}

export function encodeQueueResult(result: QueueQueryResult): Uint8Array {
  const tag = SUBJECTS.indexOf(result.of);
  if (result.of === "queues") return encodeMessage([tag, result.queues.map(summary), result.more]);
  if (result.of === "dead") {
    const jobs = result.jobs.map((job) => jobFields(job, job.diedAtMs, job.error));
    return encodeMessage([tag, jobs, result.cursor]);
  }
  const jobs = result.jobs.map((job) => jobFields(job, job.token, job.trace, job.isSuspect));
  return encodeMessage([tag, jobs, result.isRegistered]);
}

/** @throws MalformedCommandError */
export function decodeQueueResult(bytes: Uint8Array): QueueQueryResult {
  const fields = fieldsOf(decodeMessage(bytes), "queue result", 3);
  const [of, items] = [choiceAt(fields, 0, "subject", SUBJECTS), listOf(fields[1], "items")];
  if (of === "queues")
    return {
      of,
      queues: readEach(items, "queue", readSummary),
      more: booleanAt(fields, 2, "more"),
    };
  if (of === "dead")
    return { of, jobs: readEach(items, "job", readDeadJob), cursor: bytesAt(fields, 2, "cursor") };
  const isRegistered = booleanAt(fields, 2, "is registered");
  return { of, jobs: readEach(items, "job", readClaimedJob), isRegistered };
}

function summary(queue: QueueSummary): MessageField[] {
  return [queue.name, queue.isPaused, ...COUNTS.map((count) => wholeNumber(queue[count]))];
}

function readSummary(value: unknown): QueueSummary {
  const fields = fieldsOf(value, "queue", 2 + COUNTS.length);
  const counts = COUNTS.map((count, at) => [count, countAt(fields, 2 + at, count)]);
  return {
    name: bytesAt(fields, 0, "name"),
    isPaused: booleanAt(fields, 1, "is paused"),
    ...Object.fromEntries(counts),
  };
}

function jobFields(job: JobData, number: number, text: Uint8Array, flag = false): MessageField[] {
  const { id, group, payload, attempt, addedAtMs } = job;
  return [id, group, payload, attempt, wholeNumber(addedAtMs), wholeNumber(number), text, flag];
}

function readClaimedJob(value: unknown): ClaimedJob {
  const fields = fieldsOf(value, "job", 8);
  return {
    id: bytesAt(fields, 0, "id"),
    group: bytesAt(fields, 1, "group"),
    payload: bytesAt(fields, 2, "payload"),
    attempt: countAt(fields, 3, "attempt"),
    addedAtMs: countAt(fields, 4, "added at"),
    token: countAt(fields, 5, "token or time"),
    trace: bytesAt(fields, 6, "trace or error"),
    isSuspect: booleanAt(fields, 7, "is suspect"),
  };
}

/** A dead job has its time in place of the token, and its error in place of the trace. */
function readDeadJob(value: unknown): DeadJobData {
  const { token: diedAtMs, trace: error, isSuspect: _, ...job } = readClaimedJob(value);
  return { ...job, diedAtMs, error };
}
