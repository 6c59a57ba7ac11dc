import {
  assert,
  type ByteString,
  needRows,
  needScan,
  pause,
  type Revision,
  type RowWriter,
  type Steps,
} from "@holdfast/base";
import { BlockTable, readBlockEvent, rowBytesOf, withoutEvents } from "../rows/block.ts";
import {
  type CollectionState,
  decodeCollection,
  encodeCollection,
  NOTHING_COLLECTED,
} from "../rows/collection-row.ts";
import { RowEncoder } from "../rows/row-encoder.ts";
import {
  type BlockId,
  blockKey,
  eventOfGarbage,
  garbageKey,
  type RowLayout,
} from "../rows/row-layout.ts";
import { deadEvents, historyGarbage } from "./garbage.ts";

/**
 * Removes the history that compactions have released, in small parts. After a restart, it continues
 * where it stopped (decision 26).
 */
export class GarbageCollection {
  readonly #rows: RowWriter;
  readonly #layout: RowLayout;
  readonly #encoder = new RowEncoder();
  #state: CollectionState = NOTHING_COLLECTED;
  /** The approximate size of all rows removed since {@link load}, see {@link rowBytesOf}. */
  removedBytes = 0;
  /** The events removed since {@link load}. */
  removedEvents = 0;

  constructor(rows: RowWriter, layout: RowLayout) {
    this.#rows = rows;
    this.#layout = layout;
  }

  /** All garbage of compactions up to this revision is removed. */
  get collected(): Revision {
    return this.#state.collected;
  }

  *load(): Steps<void> {
    const [row] = yield* needRows([this.#layout.collectionKey]);
    this.#state = row === undefined ? NOTHING_COLLECTED : decodeCollection(row);
  }

  /** Plans the next part; `undefined` if nothing is left. */
  plan(compactRevision: Revision): Steps<CollectionPart | undefined> {
    return collectionPart(this.#state, compactRevision, this.#layout);
  }

  /** Writes a planned part. The caller publishes it. */
  write(part: CollectionPart): void {
    assert(part.from === this.#state, "each planned part is written once, in order");
    for (const { key, value } of part.puts) this.#rows.put(key, value);
    for (const key of part.deletes) this.#rows.delete(key);
    this.#rows.put(this.#layout.collectionKey, encodeCollection(this.#encoder, part.to));
    this.removedBytes += part.removedBytes;
    this.removedEvents += part.removedEvents;
    this.#state = part.to;
  }
}

/** `garbage` rows read in one part. */
const GARBAGE_ROWS = 1000;
/** Limit for the blocks read in one part, in bytes. */
const PART_BYTES: number = 1024 * 1024;
/** Blocks read together. Their size is unknown before, and each may be as large as a request. */
const READ_BLOCKS_MAX = 12;

/**
 * Bytes of blocks rewritten between two pauses. This takes a few milliseconds, even if the events
 * are small.
 */
const PAUSE_BYTES: number = 64 * 1024;

/** One part of the garbage collection: its writes, and the state before and after it. */
export interface CollectionPart {
  readonly from: CollectionState;
  readonly to: CollectionState;
  readonly puts: readonly { readonly key: ByteString; readonly value: Uint8Array }[];
  readonly deletes: readonly ByteString[];
  readonly removedBytes: number;
  readonly removedEvents: number;
}

/** A `garbage` row has all its data in the key. The value is only a version byte. */
const GARBAGE_VALUE: Uint8Array = Uint8Array.of(1);

/**
 * Plans the next part of removing the garbage of compactions up to `compactRevision`; `undefined`
 * if nothing is left. It only reads.
 *
 * The collection has two phases, so that it rewrites each block once. The first phase reads the
 * `current` and `history` rows in key order and writes a `garbage` row for each dead version. These
 * sort by block. Versions move only from `current` to `history` rows, so it misses none. The
 * second phase removes the events of those rows, block by block. Entries that are applied meanwhile
 * cannot make garbage readable again, so a plan stays valid (decision 26).
 */
export function* collectionPart(
  state: CollectionState,
  compactRevision: Revision,
  layout: RowLayout,
): Steps<CollectionPart | undefined> {
  switch (state.phase) {
    case "idle": {
      if (compactRevision <= state.collected) return undefined;
      const { collected } = state;
      const begun: CollectionState = {
        collected,
        phase: "history",
        target: compactRevision,
        resume: layout.currentPrefix,
      };
      return { ...(yield* historyPart(begun, layout)), from: state };
    }
    case "history":
      return yield* historyPart(state, layout);
    case "blocks":
      return yield* blocksPart(state, layout);
  }
}

function* historyPart(state: CollectionState, layout: RowLayout): Steps<CollectionPart> {
  const { target, collected, resume: from } = state;
  const bounds = { compactRevision: target, collected };
  const { events, rowKeys, resume } = yield* historyGarbage(layout, from, bounds);
  return {
    from: state,
    to:
      resume === undefined
        ? { ...state, phase: "blocks", resume: layout.garbagePrefix }
        : { ...state, resume },
    puts: events.map((event) => ({ key: garbageKey(layout, event), value: GARBAGE_VALUE })),
    deletes: rowKeys,
    removedBytes: 0,
    removedEvents: 0,
  };
}

function* blocksPart(state: CollectionState, layout: RowLayout): Steps<CollectionPart> {
  const { target, resume: from } = state;
  const scan = { from, to: layout.garbageEnd, limit: GARBAGE_ROWS, keysOnly: true };
  const garbage = (yield* needScan(scan)).map(({ key }) => key);
  const marks = marksByBlock(garbage, layout);
  let count = 1;
  const changes: BlockChanges = {
    puts: [],
    deletes: [],
    bytes: 0,
    removedBytes: 0,
    removedEvents: 0,
  };
  let at = 0;
  while (at < marks.length && changes.bytes < PART_BYTES) {
    const batch = marks.slice(at, at + count);
    yield* addBlocks(batch, changes);
    count = Math.min(2 * count, READ_BLOCKS_MAX);
    at += batch.length;
  }
  const last = marks[at - 1]?.rows.at(-1);
  const to: CollectionState =
    last === undefined
      ? { collected: target, phase: "idle", target, resume: "" }
      : { ...state, resume: `${last}\0` };
  const { puts, deletes, removedBytes, removedEvents } = changes;
  return { from: state, to, puts, deletes, removedBytes, removedEvents };
}

/** The changes to blocks, and the bytes read for them. */
interface BlockChanges {
  readonly puts: { readonly key: ByteString; readonly value: Uint8Array }[];
  readonly deletes: ByteString[];
  bytes: number;
  removedBytes: number;
  removedEvents: number;
}

function* addBlocks(marks: readonly BlockMarks[], changes: BlockChanges): Steps<void> {
  const blocks = yield* needRows(marks.map(({ key }) => key));
  let pausedAt = changes.bytes;
  for (const [at, { id, key, ordinals, rows }] of marks.entries()) {
    for (const row of rows) changes.deletes.push(row);
    const block = blocks[at];
    // An earlier part deleted the whole block.
    if (block === undefined) continue;
    changes.bytes += block.length;
    const dead = deadEvents(id, block, ordinals);
    countRemoved(id, block, dead, changes);
    const left = withoutEvents(block, dead);
    if (left === undefined) changes.deletes.push(key);
    else changes.puts.push({ key, value: left });
    if (changes.bytes - pausedAt < PAUSE_BYTES) continue;
    pausedAt = changes.bytes;
    yield* pause();
  }
}

/** Counts some events and the size of their rows, without those that were removed earlier. */
function countRemoved(
  id: BlockId,
  block: Uint8Array,
  ordinals: ReadonlySet<number>,
  changes: BlockChanges,
): void {
  const table = new BlockTable(block);
  for (const ordinal of ordinals) {
    if (ordinal >= table.count || table.isGarbageCollected(ordinal)) continue;
    changes.removedBytes += rowBytesOf(readBlockEvent(id, block, ordinal));
    changes.removedEvents++;
  }
}

/** The garbage of one block that a part has found. */
interface BlockMarks {
  readonly id: BlockId;
  readonly key: ByteString;
  readonly ordinals: Set<number>;
  /** The `garbage` rows of the block. */
  readonly rows: ByteString[];
}

/** Groups garbage by block, in order. */
function marksByBlock(garbage: readonly ByteString[], layout: RowLayout): readonly BlockMarks[] {
  const marks: BlockMarks[] = [];
  for (const row of garbage) {
    const event = eventOfGarbage(layout, row);
    const key = blockKey(layout, event);
    let block = marks.at(-1);
    if (block?.key !== key) {
      block = { id: event, key, ordinals: new Set(), rows: [] };
      marks.push(block);
    }
    block.ordinals.add(event.ordinal);
    block.rows.push(row);
  }
  return marks;
}
