import {
  allowLaterViews,
  assert,
  type ByteString,
  crc32c,
  fromByteString,
  isFullScan,
  keepHistory,
  needRows,
  needScan,
  pause,
  pauseIfDue,
  type Revision,
  type Steps,
} from "@holdfast/base";
import type { HashKv, ReadRejection } from "@holdfast/protocol/commands";
import { deadEvents } from "../collect/garbage.ts";
import { revisionRejection, type StatePoint } from "../read/state-point.ts";
import { BLOCK_SCAN, BlockTable, readBlockEvent } from "../rows/block.ts";
import { decodeCollection, NOTHING_COLLECTED } from "../rows/collection-row.ts";
import {
  type BlockId,
  blockKey,
  blockOf,
  eventOfGarbage,
  garbageKey,
  type RowLayout,
} from "../rows/row-layout.ts";
import { DEAD_EVENT_KEYS_MAX, type DeadEventKeys, deadEventKeys } from "./dead-event-keys.ts";

/** Bytes hashed between two pauses. */
const PAUSE_BYTES = 256 * 1024;
const ORDINAL_MAX = 0xffff_ffff;
/** Not 0, because a response in JSON leaves out such a field. */
const EMPTY_HASH = 1;

/**
 * Hashes all changes up to `revision` (0: the latest) that are not compacted (decision 17). It
 * skips garbage, so members with equal logs have equal hashes, however much garbage each has
 * collected.
 *
 * The hash is CRC-32C over the blocks in order: for each block with live events, the block's
 * revision and sub, then the bytes of the live events.
 *
 * Writes only add later events, and the garbage collection waits. So each range of blocks may come
 * from a later view, and the hash takes as long as the store's size requires.
 */
export function* hashKvSteps(
  revision: Revision,
  point: StatePoint,
  layout: RowLayout,
  options: { readonly deadEventKeysMax?: number } = {},
): Steps<HashKv | ReadRejection> {
  const rejection = revisionRejection({ revision }, point);
  if (rejection !== undefined) return rejection;
  const { compactRevision } = point;
  const upTo = revision <= 0 ? point.revision : revision;
  const max = options.deadEventKeysMax ?? DEAD_EVENT_KEYS_MAX;
  yield* keepHistory();
  const [row] = yield* needRows([layout.collectionKey]);
  yield* allowLaterViews();
  const collection = row === undefined ? NOTHING_COLLECTED : decodeCollection(row);
  // Without garbage, every event in the blocks counts.
  const isGarbageCollected =
    collection.phase === "idle" && collection.collected === compactRevision;
  let hash = EMPTY_HASH;
  let from: ByteString | undefined = layout.blockPrefix;
  let deadFrom = layout.garbagePrefix;
  while (from !== undefined) {
    const dead: DeadEventKeys = isGarbageCollected
      ? { keys: [], more: undefined }
      : yield* deadEventKeys(layout, deadFrom, { compactRevision, collection, max });
    const end: ByteString =
      dead.more === undefined
        ? layout.blockEnd
        : blockKey(layout, eventOfGarbage(layout, dead.more));
    assert(end > from, "each pass over the blocks makes progress");
    hash = yield* hashBlocks({ from, end, upTo, hash }, dead.keys, layout);
    from = dead.more === undefined ? undefined : end;
    if (dead.more !== undefined) {
      deadFrom = garbageKey(layout, { ...eventOfGarbage(layout, dead.more), ordinal: 0 });
    }
  }
  return { hash, revision: upTo, compactRevision, storeRevision: point.revision };
}

interface BlockWalk {
  readonly from: ByteString;
  readonly end: ByteString;
  readonly upTo: Revision;
  readonly hash: number;
}

function* hashBlocks(
  walk: BlockWalk,
  dead: readonly ByteString[],
  layout: RowLayout,
): Steps<number> {
  const marks = new MarksInOrder(dead, layout);
  let { from, hash } = walk;
  while (true) {
    const scan = { from, to: walk.end, ...BLOCK_SCAN };
    const rows = yield* needScan(scan);
    let bytes = 0;
    let pausedAt = 0;
    for (const { key, value: block } of rows) {
      const id = blockOf(layout, key);
      if (id.blockRevision > walk.upTo) return hash;
      const idBytes = fromByteString(key.slice(layout.blockPrefix.length));
      hash = hashBlock(hash, { id, idBytes, block, marked: marks.of(id) }, walk.upTo);
      bytes += block.length;
      if (bytes - pausedAt < PAUSE_BYTES) continue;
      pausedAt = bytes;
      yield* pause();
    }
    if (!isFullScan(scan, rows)) return hash;
    from = `${rows.at(-1)?.key}\0`;
  }
}

/** Finds the dead events of each block. Call {@link of} in the order of the blocks. */
class MarksInOrder {
  readonly #keys: readonly ByteString[];
  readonly #layout: RowLayout;
  #at = 0;

  constructor(keys: readonly ByteString[], layout: RowLayout) {
    this.#keys = keys;
    this.#layout = layout;
  }

  /** The ordinals of the dead events in a block. */
  of(id: BlockId): ReadonlySet<number> {
    const first = garbageKey(this.#layout, { ...id, ordinal: 0 });
    const last = garbageKey(this.#layout, { ...id, ordinal: ORDINAL_MAX });
    const ordinals = new Set<number>();
    for (; this.#at < this.#keys.length; this.#at++) {
      const key = this.#keys[this.#at] as ByteString;
      if (key > last) break;
      if (key >= first) ordinals.add(eventOfGarbage(this.#layout, key).ordinal);
    }
    return ordinals;
  }
}

function hashBlock(
  before: number,
  found: {
    readonly id: BlockId;
    /** The block's revision and sub, encoded as in the row's key. */
    readonly idBytes: Uint8Array;
    readonly block: Uint8Array;
    readonly marked: ReadonlySet<number>;
  },
  upTo: Revision,
): number {
  const { id, idBytes, block, marked } = found;
  const table = new BlockTable(block);
  const count = eventsUpTo(id, block, table, upTo);
  const dead = marked.size === 0 ? marked : deadEvents(id, block, marked);
  let hash = before;
  let isEmpty = true;
  for (const { first, last } of liveRuns(count, dead)) {
    const start = table.startOf(first);
    const end = table.endOf(last);
    if (start === end) continue;
    if (isEmpty) hash = crc32c(idBytes, 0, idBytes.length, hash);
    isEmpty = false;
    hash = crc32c(block, start, end, hash);
  }
  return hash;
}

/** The number of events at the start of a block up to revision `upTo`. */
function eventsUpTo(id: BlockId, block: Uint8Array, table: BlockTable, upTo: Revision): number {
  let { count } = table;
  while (count > 0) {
    const last = count - 1;
    if (!table.isGarbageCollected(last) && readBlockEvent(id, block, last).modRevision <= upTo)
      break;
    count = last;
  }
  return count;
}

/** The runs of events between dead ones. */
function* liveRuns(
  count: number,
  dead: ReadonlySet<number>,
): Generator<{ readonly first: number; readonly last: number }> {
  let first = 0;
  for (const ordinal of [...dead].sort((a, b) => a - b)) {
    if (ordinal >= count) break;
    if (ordinal > first) yield { first, last: ordinal - 1 };
    first = ordinal + 1;
  }
  if (first < count) yield { first, last: count - 1 };
}

const PAGE_ROWS = 1000;

/**
 * Hashes all replicated state: {@link hashKvSteps} at the latest revision, then the sessions with
 * their results, the leases with their keys, the alarms, the users and roles, the limits, the TTL
 * clock, and the queues with their workers and the checksum of their jobs. Members that applied the
 * same entries have equal hashes.
 */
export function* hashStateSteps(
  point: StatePoint,
  layout: RowLayout,
): Steps<{ readonly hash: number; readonly storeRevision: number }> {
  yield* keepHistory();
  // Writes change these rows, so they come from the first view, although they are hashed last.
  const others = { hash: 0, bytes: 0 };
  for (const [from, to] of [
    [layout.sessionPrefix, layout.sessionEnd],
    [layout.answersPrefix, layout.answersEnd],
    [layout.leasePrefix, layout.attachmentEnd],
    [layout.alarmPrefix, layout.alarmEnd],
    [layout.authPrefix, layout.authEnd],
    [layout.limitsKey, layout.workerEnd],
  ] as const)
    yield* addRows({ from, to }, others);
  const kv = (yield* hashKvSteps(0, point, layout)) as HashKv;
  return { hash: yield* appended(kv.hash, others), storeRevision: kv.storeRevision };
}

/** The CRC of some bytes, and their number. */
interface Checksum {
  hash: number;
  bytes: number;
}

/**
 * Returns the CRC of two sequences of bytes in a row, from the CRC of each. A CRC is linear, so the
 * first one's share of the result depends only on the length of the second (as in zlib's
 * `crc32_combine`).
 */
function* appended(first: number, second: Checksum): Steps<number> {
  const zeros = new Uint8Array(Math.min(PAUSE_BYTES, second.bytes));
  let [after, alone] = [first, 0];
  for (let left = second.bytes; left > 0; left -= zeros.length) {
    const length = Math.min(left, zeros.length);
    after = crc32c(zeros, 0, length, after);
    alone = crc32c(zeros, 0, length, alone);
    yield* pauseIfDue();
  }
  return (after ^ alone ^ second.hash) >>> 0;
}

function* addRows(
  range: { readonly from: ByteString; readonly to: ByteString },
  sum: Checksum,
): Steps<void> {
  let { from } = range;
  while (true) {
    const scan = { from, to: range.to, limit: PAGE_ROWS, bytesMax: PAUSE_BYTES };
    const rows = yield* needScan(scan);
    for (const { key, value } of rows) {
      sum.hash = crc32c(fromByteString(key), 0, undefined, sum.hash);
      sum.hash = crc32c(value, 0, undefined, sum.hash);
      sum.bytes += key.length + value.length;
    }
    if (!isFullScan(scan, rows)) return;
    from = `${rows.at(-1)?.key}\0`;
    yield* pause();
  }
}
