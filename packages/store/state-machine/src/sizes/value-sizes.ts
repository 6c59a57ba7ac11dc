import { type ByteString, needRows, needRowsOrSizes, pauseIfDue, type Steps } from "@holdfast/base";
import { BLOCK_BYTES_MAX, BlockTable, readBlockEvent } from "../rows/block.ts";
import { type BlockId, blockKey, type EventReference, type RowLayout } from "../rows/row-layout.ts";

/** A scan reads this many bytes of blocks before it starts to sample. */
const EXACT_BYTES_MAX = 64 * 1024 * 1024;
/** A smaller block counts as this many bytes, which limits the number of reads. */
const READ_BYTES_MIN = 512;
/** The share of the remaining values that are read after that. */
const SAMPLED_SHARE = 1 / 32;
/** Blocks whose value sizes are kept, at about 200 bytes each. */
const CACHED_BLOCKS_MAX = 20_000;
/** Blocks in one read. Before feature level 3, a block of any size is in LevelDB. */
const READS_MAX = { "look-up": 64, read: 16 } as const;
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
 * share blocks of up to 4 KiB, and only the block tells them apart. So those blocks are read, and
 * their value sizes are cached. In a large store, that would read gigabytes in random order. So
 * beyond a budget a sample is read, and each other value counts like the previous sample.
 */
export class ValueSizes {
  readonly #layout: RowLayout;
  /** One UTF-16 unit for each event: a string needs far less memory than a typed array. */
  readonly #cache = new Map<ByteString, string>();
  #budgetBytes: number;
  #candidates = 0;
  #isEstimated = false;

  constructor(layout: RowLayout, exactBytesMax: number = EXACT_BYTES_MAX) {
    this.#layout = layout;
    this.#budgetBytes = exactBytesMax;
  }

  /** Whether any value has got the size of a sample. */
  get isEstimated(): boolean {
    return this.#isEstimated;
  }

  /** Call this with the versions of one page, in key order. */
  *measure(versions: readonly StoredVersion[]): Steps<void> {
    // Only the first event of a block can be large.
    const firstInBlock = versions.filter(({ event }) => event.ordinal === 0);
    yield* this.#resolve(firstInBlock, "look-up");
    const small = versions.filter((one) => one.valueBytes === undefined);
    if (this.#budgetBytes > 0) return yield* this.#resolve(small, "read");
    const unknown = small.filter((one) => !this.#takeCached(one, this.#blockOf(one)));
    const isSampled = (): boolean => (++this.#candidates * GOLDEN_RATIO) % 1 < SAMPLED_SHARE;
    yield* this.#resolve(
      unknown.filter((_, at) => at === 0 || isSampled()),
      "read",
    );
    let sampledBytes = 0;
    for (const version of unknown) {
      this.#isEstimated ||= version.valueBytes === undefined;
      version.valueBytes ??= sampledBytes;
      sampledBytes = version.valueBytes;
    }
  }

  /** A look-up reads no value file, so it may leave small values without a size. */
  *#resolve(versions: readonly StoredVersion[], how: keyof typeof READS_MAX): Steps<void> {
    const wanted = new Map<ByteString, StoredVersion[]>();
    for (const version of versions) {
      const key = this.#blockOf(version);
      if (this.#takeCached(version, key)) continue;
      if (!wanted.get(key)?.push(version)) wanted.set(key, [version]);
    }
    const all = [...wanted.keys()];
    for (let first = 0; first < all.length; first += READS_MAX[how]) {
      yield* pauseIfDue();
      const keys = all.slice(first, first + READS_MAX[how]);
      const blocks = yield* how === "read" ? needRows(keys) : needRowsOrSizes(keys);
      for (const [at, key] of keys.entries()) {
        const block = blocks[at];
        if (how === "read" && typeof block === "object")
          this.#budgetBytes -= Math.max(READ_BYTES_MIN, block.length);
        this.#takeBlock(wanted.get(key) ?? [], key, block);
      }
    }
  }

  #takeBlock(
    versions: readonly StoredVersion[],
    key: ByteString,
    block: Uint8Array | number | undefined,
  ): void {
    if (typeof block === "number") {
      if (block <= BLOCK_BYTES_MAX) return;
      for (const version of versions)
        version.valueBytes = Math.max(0, block - LONE_EVENT_OVERHEAD - version.key.length);
      return;
    }
    const sizes = valueSizesIn(block, (versions[0] as StoredVersion).event);
    for (const version of versions) version.valueBytes = sizes[version.event.ordinal] ?? 0;
    if (sizes.length <= versions.length) return;
    if (this.#cache.size >= CACHED_BLOCKS_MAX) this.#cache.clear();
    this.#cache.set(key, String.fromCharCode(...sizes));
  }

  #takeCached(version: StoredVersion, key: ByteString): boolean {
    const sizes = this.#cache.get(key);
    if (sizes !== undefined) version.valueBytes = sizes.charCodeAt(version.event.ordinal) || 0;
    return sizes !== undefined;
  }

  #blockOf({ event }: StoredVersion): ByteString {
    return blockKey(this.#layout, event);
  }
}

/** By ordinal. An event that the garbage collection has removed has 0, or is missing. */
function valueSizesIn(block: Uint8Array | undefined, id: BlockId): readonly number[] {
  if (block === undefined) return [];
  const table = new BlockTable(block);
  const sizes: number[] = [];
  for (let at = 0; at < table.count; at++)
    sizes.push(table.isGarbageCollected(at) ? 0 : readBlockEvent(id, block, at).value.length);
  return sizes;
}
