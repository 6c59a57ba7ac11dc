// Moves jobs between the sections of their queue. The caller then assigns the ready ones.

import {
  type ByteString,
  fromByteString,
  needRows,
  needScan,
  type Row,
  type Steps,
  toByteString,
} from "@holdfast/base";
import { DEADLINES } from "@holdfast/protocol/commands";
import {
  decodeJob,
  encodeJob,
  fieldKey,
  type JobRecord,
  lineKey,
  payloadKey,
  SECTIONS,
  sectionEnd,
} from "../rows/job-row.ts";
import { decodeNumbers, encodeNumbers } from "../rows/queue-row.ts";
import { CorruptRowError } from "../rows/row-decoder.ts";
import { uint64At, uint64Key } from "../rows/row-layout.ts";
import { forgetTimeOf, type Queue, type QueueTable, roundUp } from "./queue-table.ts";

const TIME_BYTES = 8;

/** Reads rows that the state of their queue promises. */
export function* needAll(keys: readonly ByteString[]): Steps<readonly Row[]> {
  const values = keys.length === 0 ? [] : yield* needRows(keys);
  return keys.map((key, at) => {
    const value = values[at];
    if (value === undefined) throw new CorruptRowError("a row of a queue is missing");
    return { key, value };
  });
}

export function* needRow(key: ByteString): Steps<Row> {
  return (yield* needAll([key]))[0] as Row;
}

/** Deletes the row of a job, which the caller must then store elsewhere or {@link endJob}. */
export function takeJob(table: QueueTable, row: Row): JobRecord {
  table.rows.remove(row);
  return decodeJob(row.value);
}

/** Puts a job at the end of the line, or behind the other jobs of its group. */
export function* makeReady(table: QueueTable, queue: Queue, job: JobRecord): Steps<void> {
  if (job.group.length === 0 || job.hasTurn) return pushToLine(table, queue, job);
  const key = groupKey(queue, job.group);
  const [value] = yield* needRows([key]);
  const [head = 0, tail = 0] = value === undefined ? [] : decodeNumbers(value, "group", 2);
  if (value === undefined) pushToLine(table, queue, { ...job, hasTurn: true });
  else {
    table.rows.remove({ key, value });
    table.rows.add(groupedKey(queue, job.group, tail), encodeJob(table.encoder, job));
    queue.state.grouped++;
  }
  table.rows.add(key, encodeNumbers(table.encoder, [head, value === undefined ? 0 : tail + 1]));
}

function pushToLine(table: QueueTable, queue: Queue, job: JobRecord): void {
  table.rows.add(lineKey(queue.prefix, queue.state.tail++), encodeJob(table.encoder, job));
}

/** Makes a job wait. The state's time is rounded down, so the delay starts with its next step. */
export function delay(table: QueueTable, queue: Queue, job: JobRecord, delayMs: number): void {
  const { prefix, state } = queue;
  const dueMs = delayMs === 0 ? table.timeMs : roundUp(table.timeMs + DEADLINES.stepMs + delayMs);
  const key = prefix + SECTIONS.delayed + uint64Key(dueMs) + uint64Key(table.nextNumber());
  table.rows.add(key, encodeJob(table.encoder, { ...job, sinceMs: dueMs }));
  state.delayedFromMs = state.delayed++ === 0 ? dueMs : Math.min(state.delayedFromMs, dueMs);
  table.expect(dueMs);
}

/** Takes the first delayed jobs that are due by `untilMs`. */
export function* takeDelayed(
  table: QueueTable,
  queue: Queue,
  { untilMs, limit }: { readonly untilMs: number; readonly limit: number },
): Steps<readonly JobRecord[]> {
  const { state } = queue;
  const page = { fromMs: state.delayedFromMs, untilMs, limit, count: state.delayed };
  const { rows, nextMs } = yield* timedRows(queue, "delayed", page);
  state.delayed -= rows.length;
  state.delayedFromMs = nextMs;
  state.isBehind = state.delayed > 0 && nextMs <= table.timeMs ? 1 : 0;
  return rows.map((row) => takeJob(table, row));
}

/** Makes the first delayed jobs ready, if they are due. */
export function* endDelays(table: QueueTable, queue: Queue, limit: number): Steps<void> {
  for (const job of yield* takeDelayed(table, queue, { untilMs: table.timeMs, limit }))
    yield* makeReady(table, queue, job);
}

/** Reads the first rows of a section that is sorted by time, and the time of the next row. */
function* timedRows(
  { prefix }: Queue,
  section: "delayed" | "forget",
  page: Readonly<Record<"fromMs" | "untilMs" | "limit" | "count", number>>,
): Steps<{ readonly rows: readonly Row[]; readonly nextMs: number }> {
  const start = prefix + SECTIONS[section];
  // Starting at the first time skips the tombstones of earlier rows.
  const from = start + uint64Key(page.fromMs);
  const rows = yield* needScan({
    from,
    to: start + uint64Key(page.untilMs + 1),
    limit: page.limit,
  });
  if (rows.length === page.count) return { rows, nextMs: 0 };
  const after = rows.length === 0 ? from : `${rows.at(-1)?.key}\0`;
  const to = sectionEnd(prefix, section);
  const [next] = yield* needScan({ from: after, to, limit: 1, keysOnly: true });
  if (next === undefined) throw new CorruptRowError(`a queue is missing ${section} rows`);
  return { rows, nextMs: uint64At(next.key, start.length) };
}

/** Stores a job among the dead ones. Its group continues without it. */
export function* bury(table: QueueTable, queue: Queue, job: JobRecord): Steps<void> {
  const key = queue.prefix + SECTIONS.dead + fieldKey(job.id) + uint64Key(table.nextNumber());
  const dead = { ...job, hasTurn: false, sinceMs: table.wallMs };
  table.rows.add(key, encodeJob(table.encoder, dead));
  queue.state.dead++;
  if (job.hasTurn) yield* passTurn(table, queue, job.group);
}

/** Removes what is left of a job. The id of a deleted job is free at once. */
export function* endJob(
  table: QueueTable,
  queue: Queue,
  job: JobRecord,
  how: "finished" | "deleted",
): Steps<void> {
  const { payload, id, idTtlSeconds } = job;
  if (!(payload instanceof Uint8Array))
    table.rows.removeUnread(payloadKey(table.layout, payload.number), payload);
  if (idTtlSeconds > 0) {
    table.rows.remove(idRow(table, queue, id, 0));
    if (how === "finished")
      remember(table, queue, id, table.timeMs + DEADLINES.stepMs + idTtlSeconds * 1000);
  }
  if (job.hasTurn) yield* passTurn(table, queue, job.group);
}

function* passTurn(table: QueueTable, queue: Queue, group: Uint8Array): Steps<void> {
  const row = yield* needRow(groupKey(queue, group));
  const [head = 0, tail = 0] = decodeNumbers(row.value, "group", 2);
  table.rows.remove(row);
  if (head === tail) return;
  table.rows.add(row.key, encodeNumbers(table.encoder, [head + 1, tail]));
  const next = takeJob(table, yield* needRow(groupedKey(queue, group, head)));
  queue.state.grouped--;
  pushToLine(table, queue, { ...next, hasTurn: true });
}

/** Reserves an id for a new job. Returns false if a job has it, or had it recently. */
export function* reserveId(table: QueueTable, queue: Queue, id: Uint8Array): Steps<boolean> {
  const { key, value } = idRow(table, queue, id, 0);
  const [known] = yield* needRows([key]);
  if (known !== undefined) {
    const [untilMs = 0] = decodeNumbers(known, "id", 1);
    if (untilMs === 0 || untilMs > table.timeMs) return false;
    forget(table, queue, id, untilMs);
  }
  table.rows.add(key, value);
  return true;
}

/** Deletes the first ids whose time is over. */
export function* forgetIds(table: QueueTable, queue: Queue, limit: number): Steps<void> {
  const { prefix, state } = queue;
  const page = {
    fromMs: state.rememberedFromMs,
    untilMs: table.timeMs,
    limit,
    count: state.remembered,
  };
  const { rows, nextMs } = yield* timedRows(queue, "forget", page);
  const at = prefix.length + SECTIONS.forget.length;
  for (const { key } of rows)
    forget(table, queue, fromByteString(key.slice(at + TIME_BYTES)), uint64At(key, at));
  state.rememberedFromMs = nextMs;
}

function remember(table: QueueTable, queue: Queue, id: Uint8Array, untilMs: number): void {
  const { state } = queue;
  for (const { key, value } of rememberingRows(table, queue, id, untilMs))
    table.rows.add(key, value);
  state.rememberedFromMs =
    state.remembered++ === 0 ? untilMs : Math.min(state.rememberedFromMs, untilMs);
  table.expect(forgetTimeOf(queue));
}

function forget(table: QueueTable, queue: Queue, id: Uint8Array, untilMs: number): void {
  for (const row of rememberingRows(table, queue, id, untilMs)) table.rows.remove(row);
  queue.state.remembered--;
}

function rememberingRows(table: QueueTable, queue: Queue, id: Uint8Array, untilMs: number): Row[] {
  const key = queue.prefix + SECTIONS.forget + uint64Key(untilMs) + toByteString(id);
  return [idRow(table, queue, id, untilMs), { key, value: encodeNumbers(table.encoder, []) }];
}

function idRow(table: QueueTable, queue: Queue, id: Uint8Array, untilMs: number): Row {
  return { key: idKeyOf(queue, id), value: encodeNumbers(table.encoder, [untilMs]) };
}

export function idKeyOf({ prefix }: Queue, id: Uint8Array): ByteString {
  return prefix + SECTIONS.id + toByteString(id);
}

export function groupKey({ prefix }: Queue, group: Uint8Array): ByteString {
  return prefix + SECTIONS.group + toByteString(group);
}

function groupedKey({ prefix }: Queue, group: Uint8Array, position: number): ByteString {
  return prefix + SECTIONS.grouped + fieldKey(group) + uint64Key(position);
}
