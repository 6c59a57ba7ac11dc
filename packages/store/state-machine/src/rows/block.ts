import { assert, emptyBytes, type Revision } from "@holdfast/base";
import type { KeyEvent } from "@holdfast/protocol/commands";
import { INLINE_VALUE_BYTES } from "./current-row.ts";
import { CorruptRowError, RowDecoder } from "./row-decoder.ts";
import type { RowEncoder } from "./row-encoder.ts";
import type { BlockId, EventReference } from "./row-layout.ts";

/**
 * A block has at most this many bytes, or one larger event. LevelDB reads 4 KiB at a time, so a
 * read of a value costs about its own bytes (decision 5).
 */
export const BLOCK_BYTES_MAX: number = 4 * 1024;

/** A change as a block stores it. */
export interface BlockEvent extends KeyEvent {
  /** Its position among the changes of its revision, from 0. */
  readonly sub: number;
}

const VERSION = 1;
/** The bytes of an event's rows besides its key and its value. */
const ROWS_OVERHEAD = 100;
const HEADER_BYTES = 5;
const OFFSET_BYTES = 4;
const DELETE = 1;
const LEASED = 2;
const EVENT_HEADER_BYTES_MAX = 1 + 5 * 8 + 8;

/**
 * The approximate size of an event with its `current` and `history` rows. It depends on the key and
 * the value only.
 */
export function rowBytesOf({ key, value }: Pick<BlockEvent, "key" | "value">): number {
  const inlineBytes = value.length <= INLINE_VALUE_BYTES ? value.length : 0;
  return ROWS_OVERHEAD + 3 * key.length + value.length + inlineBytes;
}

/** The maximum size of an event in a block, in bytes. */
export function eventBytesMax(event: BlockEvent): number {
  return OFFSET_BYTES + EVENT_HEADER_BYTES_MAX + event.key.length + event.value.length;
}

/**
 * Encodes the value of a `block` row: `version (1) count (4)`, the end offset of each event (4
 * bytes each, counted from the first event), then the events. The offsets allow reading one event
 * alone.
 */
export function encodeBlock(
  encoder: RowEncoder,
  id: BlockId,
  events: readonly BlockEvent[],
): Uint8Array {
  const head = HEADER_BYTES + OFFSET_BYTES * events.length;
  let bytesMax = head;
  for (const event of events) bytesMax += eventBytesMax(event);
  encoder
    .begin(bytesMax)
    .byte(VERSION)
    .uint32(events.length)
    .skip(OFFSET_BYTES * events.length);
  let offsetAt = HEADER_BYTES;
  for (const event of events) {
    writeEvent(encoder, id, event);
    encoder.fill(offsetAt, encoder.length - head);
    offsetAt += OFFSET_BYTES;
  }
  return encoder.finish();
}

export function eventCount(block: Uint8Array): number {
  return new RowDecoder(block, "block").version(VERSION).uint32();
}

/**
 * Reads one event of a block. `key` and `value` are views of the block.
 *
 * @throws CorruptRowError if the event is missing, garbage-collected or corrupted
 */
export function readBlockEvent(id: BlockId, block: Uint8Array, ordinal: number): BlockEvent {
  const count = eventCount(block);
  if (ordinal >= count) throw new CorruptRowError(`a block row has no event ${ordinal}`);
  const events = HEADER_BYTES + OFFSET_BYTES * count;
  const start = ordinal === 0 ? 0 : endOf(block, ordinal - 1);
  const decoder = new RowDecoder(block, "block", events + start, events + endOf(block, ordinal));
  const flags = decoder.byte();
  const modRevision = id.blockRevision + decoder.varint();
  const sub = decoder.varint();
  const key = decoder.raw(decoder.varint());
  if ((flags & DELETE) !== 0) return tombstone({ key, modRevision, sub });
  const createRevision = modRevision - decoder.varint();
  const version = decoder.varint();
  const lease = (flags & LEASED) === 0 ? 0n : decoder.int64();
  const value = decoder.rest();
  return { kind: "put", key, value, createRevision, modRevision, sub, version, lease };
}

/** The positions of all events in a block. Faster than a decoder for each event. */
export class BlockTable {
  readonly count: number;
  readonly #block: Uint8Array;
  readonly #view: DataView;
  /** The position of the first event. */
  readonly #events: number;

  /** @throws CorruptRowError */
  constructor(block: Uint8Array) {
    this.count = eventCount(block);
    this.#block = block;
    this.#view = new DataView(block.buffer, block.byteOffset, block.byteLength);
    this.#events = HEADER_BYTES + OFFSET_BYTES * this.count;
    if (this.#events > block.length) throw new CorruptRowError("a block row has truncated offsets");
  }

  startOf(ordinal: number): number {
    return ordinal === 0 ? this.#events : this.endOf(ordinal - 1);
  }

  endOf(ordinal: number): number {
    const end = this.#events + this.#view.getUint32(HEADER_BYTES + OFFSET_BYTES * ordinal);
    if (end > this.#block.length) throw new CorruptRowError("a block row has a truncated event");
    return end;
  }

  /**
   * Whether the event was removed by the garbage collection. It keeps its ordinal but has no bytes.
   */
  isGarbageCollected(ordinal: number): boolean {
    return this.startOf(ordinal) === this.endOf(ordinal);
  }
}

/**
 * Removes events from a block; `undefined` if none is left. The other events keep their ordinals,
 * because rows refer to them.
 *
 * @throws CorruptRowError
 */
export function withoutEvents(
  block: Uint8Array,
  removed: ReadonlySet<number>,
): Uint8Array | undefined {
  const table = new BlockTable(block);
  const isLeft = (ordinal: number): boolean =>
    !removed.has(ordinal) && !table.isGarbageCollected(ordinal);
  let count = table.count;
  while (count > 0 && !isLeft(count - 1)) count -= 1;
  if (count === 0) return undefined;
  const head = HEADER_BYTES + OFFSET_BYTES * count;
  const made = new Uint8Array(head + table.endOf(count - 1) - table.startOf(0));
  const view = new DataView(made.buffer);
  made[0] = VERSION;
  view.setUint32(1, count);
  let at = head;
  for (let ordinal = 0; ordinal < count; ordinal++) {
    if (isLeft(ordinal)) {
      const event = block.subarray(table.startOf(ordinal), table.endOf(ordinal));
      made.set(event, at);
      at += event.length;
    }
    view.setUint32(HEADER_BYTES + OFFSET_BYTES * ordinal, at - head);
  }
  return made.slice(0, at);
}

export function tombstone(of: {
  readonly key: Uint8Array;
  readonly modRevision: Revision;
  readonly sub: number;
}): BlockEvent {
  return { kind: "delete", ...of, value: emptyBytes(), createRevision: 0, version: 0, lease: 0n };
}

function writeEvent(encoder: RowEncoder, id: BlockId, event: BlockEvent): void {
  const isDelete = event.kind === "delete";
  encoder
    .byte((isDelete ? DELETE : 0) | (event.lease === 0n ? 0 : LEASED))
    .varint(event.modRevision - id.blockRevision)
    .varint(event.sub)
    .varint(event.key.length)
    .raw(event.key);
  if (isDelete) return;
  encoder.varint(event.modRevision - event.createRevision).varint(event.version);
  if (event.lease !== 0n) encoder.int64(event.lease);
  encoder.raw(event.value);
}

function endOf(block: Uint8Array, ordinal: number): number {
  return new RowDecoder(block, "block", HEADER_BYTES + OFFSET_BYTES * ordinal).uint32();
}

/**
 * The block that receives new events. Rows can refer to it before it is written, so readers inside
 * the state machine look here first. It is written before those rows are published.
 */
export class OpenBlock {
  #id: BlockId | undefined;
  #events: BlockEvent[] = [];
  #bytes = 0;

  hasRoomFor(event: BlockEvent): boolean {
    return this.#bytes + eventBytesMax(event) <= BLOCK_BYTES_MAX;
  }

  get isEmpty(): boolean {
    return this.#id === undefined;
  }

  /** Adds an event and returns its reference. */
  add(event: BlockEvent): EventReference {
    this.#id ??= { blockRevision: event.modRevision, blockSub: event.sub };
    const ordinal = this.#events.push(event) - 1;
    this.#bytes += eventBytesMax(event);
    return { blockRevision: this.#id.blockRevision, blockSub: this.#id.blockSub, ordinal };
  }

  /** The event of a reference; `undefined` if it is in another block. */
  find(reference: EventReference): BlockEvent | undefined {
    const { blockRevision, blockSub, ordinal } = reference;
    if (this.#id?.blockRevision !== blockRevision || this.#id.blockSub !== blockSub) {
      return undefined;
    }
    return this.#events[ordinal];
  }

  /** Encodes the block and starts a new one. */
  take(encoder: RowEncoder): { readonly id: BlockId; readonly block: Uint8Array } {
    assert(this.#id !== undefined, "an empty block is never written");
    const taken = { id: this.#id, block: encodeBlock(encoder, this.#id, this.#events) };
    this.#id = undefined;
    this.#events = [];
    this.#bytes = 0;
    return taken;
  }
}

/** The limits of one scan of blocks. A block may have one small event, or a value of a megabyte. */
export const BLOCK_SCAN: { readonly limit: number; readonly bytesMax: number } = {
  limit: 64,
  bytesMax: 512 * 1024,
};
