import { type ByteString, needRows, needRowsOrSizes, pauseIfDue, type Steps } from "@holdfast/base";
import { BLOCK_BYTES_MAX, BlockTable, readBlockEvent } from "../rows/block.ts";
import { blockKey, type EventReference, type RowLayout } from "../rows/row-layout.ts";
import { levelEnd, type PrefixQuery } from "./prefix-tally.ts";

/**
 * This many small values of each prefix are measured. Of n values, the nth has a chance of 1,024/n.
 */
const PREFIX_SAMPLES = 1024;
/** After this many samples, the chance falls with the values of all prefixes together. */
const SAMPLES_BEFORE_THINNING = 8192;
/** Blocks in one read. Before feature level 3, a block of any size is in LevelDB. */
const LOOKUPS_MAX = 64;
/** Blocks in one read of value files. */
const SAMPLE_READS_MAX = 16;
/** About the size of a block with one event, without its key and its value. */
const LONE_EVENT_OVERHEAD = 16;
/** Its multiples are spread evenly, so a periodic pattern of sizes cannot bias the sample. */
const GOLDEN_RATIO = 0.618_033_988_749_895;

/** A put whose value is only in its block. */
export interface StoredVersion {
  readonly key: ByteString;
  readonly event: EventReference;
  /** Set by {@link ValueSizes.measure}. */
  valueBytes?: number;
}

/**
 * Finds the sizes of values, which no `current` or `history` row records.
 *
 * A large value has a block of its own, whose size LevelDB knows, so it is never read. Small values
 * share blocks of up to 4 KiB, and only the block tells them apart. Reading all of those would read
 * most of a store in random order. So a sample is read, and each other value counts like the
 * previous sample in key order.
 */
export class ValueSizes {
  readonly #layout: RowLayout;
  readonly #query: PrefixQuery;
  #prefix: ByteString = "";
  #seenInPrefix = 0;
  #seen = 0;
  #samples = 0;
  #sampledBytes = 0;

  constructor(layout: RowLayout, query: PrefixQuery) {
    this.#layout = layout;
    this.#query = query;
  }

  /** Call this in key order. */
  *measure(versions: readonly StoredVersion[]): Steps<void> {
    const firstInBlock = versions.filter(({ event }) => event.ordinal === 0);
    for (const chunk of chunksOf(firstInBlock, LOOKUPS_MAX)) yield* this.#lookUp(chunk);
    const small = versions.filter(({ valueBytes }) => valueBytes === undefined);
    const sample = small.filter(({ key }) => this.#isSampled(key));
    for (const chunk of chunksOf(sample, SAMPLE_READS_MAX)) yield* this.#read(chunk);
    for (const version of small) {
      version.valueBytes ??= this.#sampledBytes;
      this.#sampledBytes = version.valueBytes;
    }
  }

  *#lookUp(versions: readonly StoredVersion[]): Steps<void> {
    const blocks = yield* needRowsOrSizes(
      versions.map(({ event }) => blockKey(this.#layout, event)),
    );
    for (const [at, version] of versions.entries()) {
      const block = blocks[at];
      if (typeof block !== "number") version.valueBytes = valueBytesIn(block, version.event);
      else if (block > BLOCK_BYTES_MAX)
        version.valueBytes = Math.max(0, block - LONE_EVENT_OVERHEAD - version.key.length);
    }
  }

  *#read(versions: readonly StoredVersion[]): Steps<void> {
    const keys = versions.map(({ event }) => blockKey(this.#layout, event));
    const distinct = [...new Set(keys)];
    const blocks = yield* needRows(distinct);
    for (const [at, version] of versions.entries()) {
      const block = blocks[distinct.indexOf(keys[at] as ByteString)];
      version.valueBytes = valueBytesIn(block, version.event);
    }
    yield* pauseIfDue();
  }

  #isSampled(key: ByteString): boolean {
    let end = this.#query.prefix.length;
    for (let level = 0; level < this.#query.depth; level++) end = levelEnd(key, end);
    const prefix = key.slice(0, end);
    this.#seenInPrefix = prefix === this.#prefix ? this.#seenInPrefix + 1 : 1;
    this.#prefix = prefix;
    this.#seen++;
    const seen = this.#samples < SAMPLES_BEFORE_THINNING ? this.#seenInPrefix : this.#seen;
    if ((this.#seen * GOLDEN_RATIO) % 1 >= PREFIX_SAMPLES / seen) return false;
    this.#samples++;
    return true;
  }
}

/** Returns 0 if the garbage collection has removed the event. */
function valueBytesIn(block: Uint8Array | undefined, event: EventReference): number {
  if (block === undefined) return 0;
  const table = new BlockTable(block);
  if (event.ordinal >= table.count || table.isGarbageCollected(event.ordinal)) return 0;
  return readBlockEvent(event, block, event.ordinal).value.length;
}

function* chunksOf<Item>(items: readonly Item[], length: number): Generator<readonly Item[]> {
  for (let at = 0; at < items.length; at += length) yield items.slice(at, at + length);
}
