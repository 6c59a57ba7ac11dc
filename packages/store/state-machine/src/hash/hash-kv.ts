import {
  assert,
  type ByteString,
  crc32c,
  fromByteString,
  isFullScan,
  needRows,
  needScan,
  pause,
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
  const [row] = yield* needRows([layout.collectionKey]);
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
 * their results, the leases with their keys, the alarms, the users and roles, the limits and the
 * TTL clock. Members that applied the same entries have equal hashes.
 */
export function* hashStateSteps(
  point: StatePoint,
  layout: RowLayout,
): Steps<{ readonly hash: number; readonly storeRevision: number }> {
  const kv = (yield* hashKvSteps(0, point, layout)) as HashKv;
  const sessions = { from: layout.sessionPrefix, to: layout.sessionEnd };
  const responses = { from: layout.answersPrefix, to: layout.answersEnd };
  const leases = { from: layout.leasePrefix, to: layout.attachmentEnd };
  const alarms = { from: layout.alarmPrefix, to: layout.alarmEnd };
  let hash = yield* hashRows(sessions, kv.hash);
  hash = yield* hashRows(responses, hash);
  hash = yield* hashRows(leases, hash);
  hash = yield* hashRows(alarms, hash);
  hash = yield* hashRows({ from: layout.authPrefix, to: layout.authEnd }, hash);
  hash = yield* hashRows({ from: layout.limitsKey, to: `${layout.ttlClockKey}\0` }, hash);
  return { hash, storeRevision: kv.storeRevision };
}

function* hashRows(
  range: { readonly from: ByteString; readonly to: ByteString },
  before: number,
): Steps<number> {
  let { from } = range;
  let hash = before;
  while (true) {
    const scan = { from, to: range.to, limit: PAGE_ROWS, bytesMax: PAUSE_BYTES };
    const rows = yield* needScan(scan);
    for (const { key, value } of rows) {
      hash = crc32c(fromByteString(key), 0, undefined, hash);
      hash = crc32c(value, 0, undefined, hash);
    }
    if (!isFullScan(scan, rows)) return hash;
    from = `${rows.at(-1)?.key}\0`;
    yield* pause();
  }
}
