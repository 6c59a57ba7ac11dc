// Translates `holdfast.v1.Queue`. Each decoder throws an `InvalidCallError` for an invalid call.

import { isUtf8 } from "node:buffer";
import { randomBytes } from "node:crypto";
import { emptyBytes } from "@holdfast/base";
import { InvalidCallError, integerIn, integerOf } from "./call-fields.ts";
import {
  ATTEMPTS_MAX,
  type ClaimedJob,
  isQueueName,
  JOB_DEFAULTS,
  JOB_ERROR_BYTES_MAX,
  JOB_MS_MAX,
  type JobAddOperation,
  type JobAddResult,
  type JobClaimOperation,
  QUEUE_NAME_BYTES_MAX,
  type QueueOperation,
  type QueueQuery,
  type QueueQueryResult,
  type TakeRequest,
  type TakeResult,
  WORKER_SLOTS_MAX,
} from "./commands/index.ts";
import { bigintOf } from "./etcd/safe-integer.ts";
import type { AddedJob } from "./generated/holdfast/v1/AddedJob.ts";
import type { DeadJobsCall__Output } from "./generated/holdfast/v1/DeadJobsCall.ts";
import type { FailCall__Output } from "./generated/holdfast/v1/FailCall.ts";
import type { JobAddition__Output } from "./generated/holdfast/v1/JobAddition.ts";
import type { JobClaim__Output } from "./generated/holdfast/v1/JobClaim.ts";
import type { ListDeadJobsCall__Output } from "./generated/holdfast/v1/ListDeadJobsCall.ts";
import type { ListDeadJobsReply } from "./generated/holdfast/v1/ListDeadJobsReply.ts";
import type { ListQueuesCall__Output } from "./generated/holdfast/v1/ListQueuesCall.ts";
import type { ListQueuesReply } from "./generated/holdfast/v1/ListQueuesReply.ts";
import type { QueueCall__Output } from "./generated/holdfast/v1/QueueCall.ts";
import type { TakeCall__Output } from "./generated/holdfast/v1/TakeCall.ts";
import type { TakenJob } from "./generated/holdfast/v1/TakenJob.ts";
import type { TakeReply } from "./generated/holdfast/v1/TakeReply.ts";

const RANDOM_ID_BYTES = 12;
const NO_BYTES: Uint8Array = emptyBytes();
const ZERO: Uint8Array = Uint8Array.of(0);
const DECODER = new TextDecoder("utf-8", { ignoreBOM: true });

/** The request of each method. */
export const QUEUE_CALLS = {
  Add: decodeJobAddition as typeof decodeJobAddition,
  Take: decodeTake as typeof decodeTake,
  Finish: decodeFinish as typeof decodeFinish,
  Fail: decodeFail as typeof decodeFail,
  ListQueues: decodeListQueues as typeof decodeListQueues,
  ListDeadJobs: ({ queue, cursor }: ListDeadJobsCall__Output): QueueQuery => ({
    kind: "queue-query",
    of: "dead",
    key: nameOf(queue),
    cursor,
  }),
  RetryDeadJobs: (call: DeadJobsCall__Output): QueueOperation => decodeDeadJobs("retry", call),
  DeleteDeadJobs: (call: DeadJobsCall__Output): QueueOperation => decodeDeadJobs("delete", call),
  Pause: ({ queue }: QueueCall__Output): QueueOperation => changeOf(queue, { action: "pause" }),
  Resume: ({ queue }: QueueCall__Output): QueueOperation => changeOf(queue, { action: "resume" }),
} as const;

function decodeJobAddition(call: JobAddition__Output): JobAddOperation {
  const { id, json } = call;
  const queue = nameOf(call.queue);
  const payload = json === undefined ? call.payload : Buffer.from(json);
  if (payload === undefined) throw new InvalidCallError("a job needs json or a payload");
  if (json !== undefined && !isJson(json))
    throw new InvalidCallError("json is not valid JSON: quote a string, or send it as payload");
  if (id === "") throw new InvalidCallError("id is empty: omit it to get a random one");
  const ttlSeconds = integerIn("id_ttl_seconds", call.id_ttl_seconds, 0, JOB_MS_MAX / 1000);
  if (id === undefined && ttlSeconds > 0) throw new InvalidCallError("id_ttl_seconds needs an id");
  return {
    kind: "job-add",
    queue,
    payload,
    id: Buffer.from(id ?? randomBytes(RANDOM_ID_BYTES).toString("hex")),
    idTtlSeconds: id === undefined ? 0 : ttlSeconds || JOB_DEFAULTS.idTtlSeconds,
    group: Buffer.from(call.group),
    delayMs: integerIn("delay_ms", call.delay_ms, 0, JOB_MS_MAX),
    trace: Buffer.from(call.traceparent),
  };
}

export function encodeAddedJob({ id }: JobAddOperation, { isNew }: JobAddResult): AddedJob {
  return isNew ? { id: textOf(id) } : { id: textOf(id), duplicate: true };
}

function decodeTake(call: TakeCall__Output): TakeRequest {
  const key = nameOf(call.queue);
  const lease = bigintOf(call.lease);
  if (lease === 0n)
    throw new InvalidCallError("a worker needs a lease: grant one, and keep it alive");
  if (call.after === undefined)
    throw new InvalidCallError(
      "after is missing, so running jobs would be returned again: pass 0 in the first call, and then the after of the last reply",
    );
  const chosen = (
    field: "slots" | "attempts_max" | "backoff_ms" | "timeout_ms" | "wait_ms",
    min: number,
    max: number,
  ): number | undefined => {
    const text = call[field];
    return text === undefined ? undefined : integerIn(field, text, min, max);
  };
  return {
    kind: "queue-query",
    of: "claims",
    key,
    lease,
    after: integerIn("after", call.after, 0, Number.MAX_SAFE_INTEGER),
    terms: {
      slots: chosen("slots", 0, WORKER_SLOTS_MAX) ?? 1,
      attemptsMax: chosen("attempts_max", 1, ATTEMPTS_MAX) ?? JOB_DEFAULTS.attemptsMax,
      backoffMs: chosen("backoff_ms", 0, JOB_MS_MAX) ?? JOB_DEFAULTS.backoffMs,
      timeoutMs: chosen("timeout_ms", 1, JOB_MS_MAX) ?? JOB_DEFAULTS.timeoutMs,
    },
    waitMs: chosen("wait_ms", 0, JOB_MS_MAX) ?? Number.POSITIVE_INFINITY,
  };
}

export function encodeTakeReply({ jobs, after }: TakeResult, asJson: boolean): TakeReply {
  return { jobs: jobs.map((job) => encodeTakenJob(job, asJson)), after };
}

function encodeTakenJob(job: ClaimedJob, asJson: boolean): TakenJob {
  const { token, payload, attempt } = job;
  const text = asJson && isUtf8(payload) ? textOf(payload) : undefined;
  return {
    token,
    id: textOf(job.id),
    ...(text !== undefined && isJson(text) ? { json: text } : { payload }),
    group: textOf(job.group),
    attempt,
    added_at_ms: job.addedAtMs,
    traceparent: textOf(job.trace),
  };
}

function decodeFinish(claim: JobClaim__Output): JobClaimOperation {
  const [queue, token] = [nameOf(claim.queue), integerOf("token", claim.token)];
  if (token < 1) throw new InvalidCallError("token is missing: pass that of the job from Take");
  return { kind: "job-claim", queue, token, action: "finish", error: NO_BYTES };
}

/** Cuts a long error between two characters. A rejection would leave the job running. */
function decodeFail(call: FailCall__Output): JobClaimOperation {
  const error = new Uint8Array(JOB_ERROR_BYTES_MAX);
  const { written } = new TextEncoder().encodeInto(call.error, error);
  const action = call.unrecoverable ? "reject" : "fail";
  return { ...decodeFinish(call), action, error: error.slice(0, written) };
}

function decodeListQueues({ queue, prefix = "", cursor }: ListQueuesCall__Output): QueueQuery {
  const query = { kind: "queue-query", of: "queues" } as const;
  if (queue !== undefined) return { ...query, key: nameOf(queue), rangeEnd: NO_BYTES };
  const first = prefix === "" ? ZERO : Buffer.from(prefix);
  // UTF-8 has no byte 0xff, so the last byte can always be raised.
  const rangeEnd = prefix === "" ? ZERO : first.with(-1, (first.at(-1) ?? 0) + 1);
  return { ...query, key: Buffer.compare(cursor, first) > 0 ? cursor : first, rangeEnd };
}

export function encodeQueues({ queues, more }: QueueQueryResult<"queues">): ListQueuesReply {
  const last = more ? queues.at(-1) : undefined;
  return {
    queues: queues.map((queue) => {
      const { ready, delayed, running, dead, workers, slots } = queue;
      return {
        name: textOf(queue.name),
        paused: queue.isPaused,
        ...{ ready, delayed, running, dead, workers, slots },
        running_max: queue.runningMax,
        oldest_age_ms: queue.oldestAgeMs,
      };
    }),
    cursor: last === undefined ? NO_BYTES : Buffer.concat([last.name, ZERO]),
  };
}

export function encodeDeadJobs({ jobs, cursor }: QueueQueryResult<"dead">): ListDeadJobsReply {
  return {
    jobs: jobs.map((job) => ({
      id: textOf(job.id),
      payload: job.payload,
      group: textOf(job.group),
      attempts: job.attempt,
      error: textOf(job.error),
      added_at_ms: job.addedAtMs,
      died_at_ms: job.diedAtMs,
    })),
    cursor,
  };
}

function decodeDeadJobs(action: "retry" | "delete", call: DeadJobsCall__Output): QueueOperation {
  const { queue, id = "", all = false, cursor } = call;
  // The operation takes an empty id for all jobs, but here it may be an unset variable.
  if (all === (id !== "")) throw new InvalidCallError("pass either the id of a dead job, or all");
  return changeOf(queue, { action, id: Buffer.from(id), cursor });
}

function changeOf(queue: string, change: QueueOperation["change"]): QueueOperation {
  return { kind: "queue", queue: nameOf(queue), change };
}

function nameOf(queue: string): Uint8Array {
  // A list shows this character for the binary prefix of a namespace.
  if (queue.includes("\ufffd"))
    throw new InvalidCallError(
      "queue has U+FFFD in place of bytes that are not UTF-8: use the SDK for such a name",
    );
  const name = Buffer.from(queue);
  if (isQueueName(name)) return name;
  throw new InvalidCallError(`queue must be a name of 1 to ${QUEUE_NAME_BYTES_MAX} bytes`);
}

function textOf(bytes: Uint8Array): string {
  return DECODER.decode(bytes);
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
