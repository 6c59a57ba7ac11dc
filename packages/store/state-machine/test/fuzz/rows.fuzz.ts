import { toByteString } from "@holdfast/base";
import { bytesTarget, type FuzzTarget } from "@holdfast/base/fuzz";
import { alarmOfKey } from "../../src/rows/alarm-row.ts";
import {
  type BlockEvent,
  BlockTable,
  readBlockEvent,
  withoutEvents,
} from "../../src/rows/block.ts";
import { decodeCollection, encodeCollection } from "../../src/rows/collection-row.ts";
import { decodeCurrent, encodeCurrent } from "../../src/rows/current-row.ts";
import { decodeEarlierVersions } from "../../src/rows/earlier-versions.ts";
import { decodeHistory } from "../../src/rows/history-row.ts";
import { decodeJob, encodeJob, SECTIONS } from "../../src/rows/job-row.ts";
import { decodeLease, encodeLease } from "../../src/rows/lease-row.ts";
import { decodeLimits, encodeLimits } from "../../src/rows/limits-row.ts";
import { decodeMeta, encodeMeta, NewerStateError } from "../../src/rows/meta-row.ts";
import { decodePage, encodePage } from "../../src/rows/page-row.ts";
import { decodeQueue, decodeWorker, encodeQueue, encodeWorker } from "../../src/rows/queue-row.ts";
import { CorruptRowError } from "../../src/rows/row-decoder.ts";
import { RowEncoder } from "../../src/rows/row-encoder.ts";
import { rowLayout } from "../../src/rows/row-layout.ts";
import { decodeSessionHead, encodeSessionHead } from "../../src/rows/session-row.ts";
import { LISTS_LOG, LOG, QUEUE_LOG, QUEUE_LOG_MS } from "../golden-samples.ts";
import { TestStore } from "../test-store.ts";

const rejections = [CorruptRowError];
const inputCount = 1_500;
const BLOCK = { blockRevision: 2, blockSub: 0 };
const EVENTS_READ_MAX = 1_000;
const layout = rowLayout(1);
const encoder = new RowEncoder();

/** The rows with this key prefix that a log creates, without their keys. */
function rowsOf(prefix: string, isWanted = (_key: string) => true): readonly Uint8Array[] {
  const store = TestStore.withSession({ earlierBytesMax: 8 });
  for (const { operations } of [...LOG, ...LISTS_LOG]) store.send(operations);
  store.timeMs = QUEUE_LOG_MS;
  for (const { operations } of QUEUE_LOG) store.send(operations);
  const found = store.rows.published
    .all()
    .filter(({ key }) => key.startsWith(prefix) && isWanted(key));
  return found.map(({ value }) => value);
}

function holdsJob(key: string): boolean {
  const { line, delayed, grouped, dead } = SECTIONS;
  return (line + delayed + grouped + dead).includes(key.charAt(layout.jobPrefix.length + 8));
}

/** Everything that can be read from a block. */
function readBlock(block: Uint8Array): readonly BlockEvent[] {
  const events: BlockEvent[] = [];
  const table = new BlockTable(block);
  for (let ordinal = 0; ordinal < Math.min(table.count, EVENTS_READ_MAX); ordinal++) {
    if (!table.isGarbageCollected(ordinal)) events.push(readBlockEvent(BLOCK, block, ordinal));
  }
  withoutEvents(block, new Set([0]));
  return events;
}

export const ROW_TARGETS: readonly FuzzTarget[] = [
  bytesTarget({
    name: "current-row",
    inputCount,
    rejections,
    examples: rowsOf(layout.currentPrefix),
    read: decodeCurrent,
    write: (row) => encodeCurrent(encoder, row),
  }),
  bytesTarget({
    name: "page-row",
    inputCount,
    rejections,
    examples: rowsOf(layout.pagePrefix),
    read: decodePage,
    write: (count) => encodePage(encoder, count),
  }),
  bytesTarget({
    name: "history-row",
    inputCount,
    rejections,
    examples: rowsOf(layout.historyPrefix),
    read: (row) => decodeHistory(row, 5),
  }),
  bytesTarget({
    name: "earlier-versions",
    inputCount,
    rejections,
    examples: rowsOf(layout.historyPrefix).map((row) => decodeHistory(row, 5).earlier),
    read: decodeEarlierVersions,
  }),
  bytesTarget({
    name: "block-row",
    inputCount,
    rejections,
    examples: rowsOf(layout.blockPrefix, (key) => key < layout.blockEnd),
    read: readBlock,
  }),
  bytesTarget({
    name: "session-row",
    inputCount,
    rejections,
    examples: rowsOf(layout.sessionPrefix),
    read: decodeSessionHead,
    write: (head) => encodeSessionHead(encoder, head),
  }),
  bytesTarget({
    name: "lease-row",
    inputCount,
    rejections,
    examples: [
      encodeLease(encoder, { ttlSeconds: 60, remainingSeconds: 5, renewedIndex: 700, keys: 3 }),
      encodeLease(encoder, {
        ttlSeconds: 1,
        remainingSeconds: 1,
        renewedIndex: 2,
        keys: 1,
        isOpen: true,
        writtenAtMs: 1_800_000_000_000,
      }),
      encodeLease(encoder, {
        ttlSeconds: 9,
        remainingSeconds: 9,
        renewedIndex: 2,
        keys: 2,
        longKeyBytes: 70_000,
        isShared: true,
        isReserved: true,
        owner: "app",
        writtenAtMs: 1_800_000_000_000,
      }),
    ],
    read: decodeLease,
    write: (lease) => encodeLease(encoder, lease),
  }),
  bytesTarget({
    name: "queue-row",
    inputCount,
    rejections,
    examples: rowsOf(layout.queuePrefix),
    read: decodeQueue,
    write: (queue) => encodeQueue(encoder, queue),
  }),
  bytesTarget({
    name: "worker-row",
    inputCount,
    rejections,
    examples: rowsOf(layout.workerPrefix),
    read: decodeWorker,
    write: (worker) => encodeWorker(encoder, worker),
  }),
  bytesTarget({
    name: "job-row",
    inputCount,
    rejections,
    examples: rowsOf(layout.jobPrefix, holdsJob),
    read: decodeJob,
    write: (job) => encodeJob(encoder, job),
  }),
  bytesTarget({
    name: "limits-row",
    inputCount,
    rejections,
    examples: [undefined, { poolBytes: 2 ** 33, leases: 70_000, sessions: 3 }].map((shares) =>
      encodeLimits({ revisionBytes: 2 ** 24, items: 300, shares }),
    ),
    read: decodeLimits,
    write: encodeLimits,
  }),
  bytesTarget({
    name: "alarm-row",
    inputCount,
    rejections,
    examples: [Uint8Array.of(0, 0, 0, 0, 0, 0, 0, 9, 2)],
    read: (bytes) => alarmOfKey(layout, layout.alarmPrefix + toByteString(bytes)).member,
  }),
  bytesTarget({
    name: "meta-row",
    inputCount,
    rejections: [CorruptRowError, NewerStateError],
    examples: rowsOf(layout.metaKey),
    read: decodeMeta,
    write: (meta) => encodeMeta(encoder, meta),
  }),
  bytesTarget({
    name: "collection-row",
    inputCount,
    rejections,
    examples: [
      encodeCollection(encoder, {
        collected: 3,
        phase: "history",
        target: 9,
        resume: "\0\u0001\u0020key",
      }),
    ],
    read: decodeCollection,
    write: (state) => encodeCollection(encoder, state),
  }),
];
