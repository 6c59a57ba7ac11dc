import { emptyBytes, type Steps, toByteString } from "@holdfast/base";
import type { ApplyFailure, JobAddOperation, JobAddResult } from "@holdfast/protocol/commands";
import type { RevisionWriter } from "../apply/revision-writer.ts";
import { rangeOfKey } from "../auth/access.ts";
import { none, type OperationRules } from "../operation-rules.ts";
import { dispatch } from "../queues/claims.ts";
import { delay, endDelays, makeReady, reserveId } from "../queues/jobs.ts";
import { delayEndOf, type QueueTable } from "../queues/queue-table.ts";
import { INLINE_PAYLOAD_BYTES_MAX, type JobRecord, payloadKey } from "../rows/job-row.ts";

/** A new job makes this many due ones ready before itself. If there are more, it joins them. */
const EARLIER_JOBS_MAX = 64;
const NO_ERROR: Uint8Array = emptyBytes();

export const JOB_ADD: OperationRules<"job-add"> = {
  keys: none,
  access: ({ queue }, access) => access.writes.push(rangeOfKey(queue)),
  needsNoUser: () => false,
  rejectedBy: () => ["corrupt", "nospace"],
  apply(add, { writer }) {
    const failure = jobAddFailure(add, writer);
    return failure === undefined ? addJob(add, writer) : writer.failed(failure);
  },
};

export function jobAddFailure(
  { queue }: JobAddOperation,
  { queues }: RevisionWriter,
): ApplyFailure | undefined {
  return queues.hasRoom(toByteString(queue)) ? undefined : { reason: "too-many-queues" };
}

/** Adds a job that has passed {@link jobAddFailure}. */
export function* addJob(add: JobAddOperation, writer: RevisionWriter): Steps<JobAddResult> {
  const { queues, revision } = writer;
  const queue = queues.open(toByteString(add.queue));
  if (add.idTtlSeconds > 0 && !(yield* reserveId(queues, queue, add.id)))
    return { kind: "job-add", revision, isNew: false };
  const job = recordOf(add, queues);
  queue.state.added++;
  if (delayEndOf(queue) <= queues.timeMs && queue.state.isBehind === 0)
    yield* endDelays(queues, queue, EARLIER_JOBS_MAX);
  if (add.delayMs > 0 || delayEndOf(queue) <= queues.timeMs) delay(queues, queue, job, add.delayMs);
  else yield* makeReady(queues, queue, job);
  yield* dispatch(writer, queue);
  return { kind: "job-add", revision, isNew: true };
}

function recordOf(add: JobAddOperation, table: QueueTable): JobRecord {
  let payload: JobRecord["payload"] = add.payload;
  if (add.payload.length > INLINE_PAYLOAD_BYTES_MAX) {
    const number = table.nextNumber();
    // A view would keep the whole entry in memory.
    const sum = table.rows.add(payloadKey(table.layout, number), new Uint8Array(add.payload));
    payload = { number, bytes: add.payload.length, sum };
  }
  return {
    hasTurn: false,
    idTtlSeconds: add.idTtlSeconds,
    attempts: 0,
    addedAtMs: table.wallMs,
    sinceMs: table.timeMs,
    id: add.id,
    group: add.group,
    trace: add.trace,
    error: NO_ERROR,
    payload,
  };
}
