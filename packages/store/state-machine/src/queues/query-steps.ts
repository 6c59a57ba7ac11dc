// Reads queues from the rows, because the table in memory also has the changes of a running entry.

import {
  type ByteString,
  emptyBytes,
  fromByteString,
  needRows,
  needScan,
  type Steps,
  toByteString,
} from "@holdfast/base";
import type {
  ClaimsQuery,
  JobData,
  QueueQuery,
  QueueQueryResult,
  QueueSummary,
} from "@holdfast/protocol/commands";
import type { ResponseBudget } from "../read/response-budget.ts";
import {
  deadBounds,
  decodeJob,
  type JobRecord,
  lineKey,
  payloadKey,
  queueRowsPrefix,
} from "../rows/job-row.ts";
import { decodeQueue, decodeWorker, type QueueRecord, workerKey } from "../rows/queue-row.ts";
import { isEmptyRange, type KeyRange, keyRange, type RowLayout } from "../rows/row-layout.ts";
import { firstReturned } from "./claims.ts";
import { needAll, needRow } from "./jobs.ts";
import { readyCount } from "./queue-table.ts";

/** A page has at most this many queues or jobs, and ends when its payloads reach this size. */
const PAGE_ITEMS = 256;
const PAGE_BYTES = 1024 * 1024;
const NO_BYTES: Uint8Array = emptyBytes();

export interface QueueReadContext {
  readonly layout: RowLayout;
  readonly budget: ResponseBudget;
  /** The present time on the TTL clock, for ages. */
  nowMs(): number;
}

/** @throws ResponseTooLargeError */
export function queueQuerySteps(
  query: QueueQuery,
  context: QueueReadContext,
): Steps<QueueQueryResult> {
  if (query.of === "claims") return claimsSteps(query, context);
  if (query.of === "queues") return queuesSteps(keyRange(query), context);
  return deadSteps(toByteString(query.key), query.cursor, context);
}

function* claimsSteps(
  { key, lease, after }: ClaimsQuery,
  context: QueueReadContext,
): Steps<QueueQueryResult<"claims">> {
  const { layout } = context;
  const [row] = yield* needRows([workerKey(layout, lease, toByteString(key))]);
  if (row === undefined) return { of: "claims", jobs: [], isRegistered: false };
  const { queueNumber, claims } = decodeWorker(row);
  const prefix = queueRowsPrefix(layout, queueNumber);
  // A suspect is its worker's last claim, and waits until it is the only one.
  const fresh = claims
    .filter(({ token, isSuspect }) => token > after && (!isSuspect || claims.length === 1))
    .slice(0, PAGE_ITEMS);
  const rows = yield* needAll(fresh.map(({ position }) => lineKey(prefix, position)));
  const records = rows.map(({ value }) => decodeJob(value));
  const jobs = (yield* pageOf(records, context)).map((job, at) => {
    const { token, losses, isSuspect } = fresh[at] as (typeof fresh)[number];
    const { id, group, payload, attempt, addedAtMs } = job;
    const { trace } = records[at] as JobRecord;
    return {
      id,
      group,
      payload,
      attempt: attempt + losses + 1,
      addedAtMs,
      token,
      trace,
      isSuspect,
    };
  });
  return { of: "claims", jobs, isRegistered: true };
}

function* deadSteps(
  name: ByteString,
  cursor: Uint8Array,
  context: QueueReadContext,
): Steps<QueueQueryResult<"dead">> {
  const { layout } = context;
  const [row] = yield* needRows([layout.queuePrefix + name]);
  if (row === undefined) return { of: "dead", jobs: [], cursor: NO_BYTES };
  const prefix = queueRowsPrefix(layout, decodeQueue(row).number);
  const { start, from, to } = deadBounds(prefix, NO_BYTES, cursor);
  const rows = yield* needScan({ from, to, limit: PAGE_ITEMS + 1 });
  const records = rows.slice(0, PAGE_ITEMS).map(({ value }) => decodeJob(value));
  const jobs = (yield* pageOf(records, context)).map((job, at) => {
    const { error, sinceMs } = records[at] as JobRecord;
    return { ...job, error, diedAtMs: sinceMs };
  });
  const last = jobs.length < rows.length ? rows[jobs.length - 1]?.key : undefined;
  return { of: "dead", jobs, cursor: fromByteString(last?.slice(start.length) ?? "") };
}

/** Returns the first jobs with their payloads, and with the attempts that have ended. */
function* pageOf(
  records: readonly JobRecord[],
  { layout, budget }: QueueReadContext,
): Steps<readonly JobData[]> {
  const page: JobRecord[] = [];
  const keys: ByteString[] = [];
  for (const record of records) {
    if (budget.spent >= PAGE_BYTES) break;
    const { id, group, trace, error, payload } = record;
    const isInline = payload instanceof Uint8Array;
    const fieldBytes = id.length + group.length + trace.length + error.length;
    budget.spendPair(fieldBytes, isInline ? payload.length : payload.bytes);
    if (!isInline) keys.push(payloadKey(layout, payload.number));
    page.push(record);
  }
  budget.check();
  const large = (yield* needAll(keys)).values().map(({ value }) => value);
  return page.map(({ id, group, payload, attempts: attempt, addedAtMs }) => {
    const bytes = payload instanceof Uint8Array ? payload : (large.next().value as Uint8Array);
    return { id, group, payload: bytes, attempt, addedAtMs };
  });
}

function* queuesSteps(
  range: KeyRange,
  context: QueueReadContext,
): Steps<QueueQueryResult<"queues">> {
  const { layout } = context;
  const from = layout.queuePrefix + range.from;
  const to = range.to === undefined ? layout.queueEnd : layout.queuePrefix + range.to;
  const rows = isEmptyRange(range) ? [] : yield* needScan({ from, to, limit: PAGE_ITEMS + 1 });
  const queues: QueueSummary[] = [];
  for (const { key, value } of rows.slice(0, PAGE_ITEMS)) {
    const state = decodeQueue(value);
    const { delayed, running, dead, workers, slots, runningMax, added, finished, failed } = state;
    queues.push({
      name: fromByteString(key.slice(layout.queuePrefix.length)),
      isPaused: state.isPaused === 1,
      ready: readyCount(state),
      oldestAgeMs: yield* oldestAgeMs(state, context),
      ...{ delayed, running, dead, workers, slots, runningMax, added, finished, failed },
    });
  }
  return { of: "queues", queues, more: rows.length > PAGE_ITEMS };
}

/** How long the next job for a worker has been ready. */
function* oldestAgeMs(state: QueueRecord, { layout, nowMs }: QueueReadContext): Steps<number> {
  const prefix = queueRowsPrefix(layout, state.number);
  const position = state.returned > 0 ? (yield* firstReturned(prefix, state)).position : state.head;
  if (position === state.tail) return 0;
  const { value } = yield* needRow(lineKey(prefix, position));
  return Math.max(0, Math.floor(nowMs() - decodeJob(value).sinceMs));
}
