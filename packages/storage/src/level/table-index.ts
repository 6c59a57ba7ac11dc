import { BlockIndex, compareKey } from "./block-index.ts";
import { BLOOM_FILTER_NAME, BloomFilters } from "./level-bloom.ts";
import { LevelBytes } from "./level-bytes.ts";
import {
  type BlockHandle,
  checkBlock,
  entriesEnd,
  FOOTER_BYTES,
  placeIn,
  readFooter,
  SNAPPY,
  TRAILER_BYTES,
} from "./level-table.ts";
import { ScratchBuffer } from "./scratch-buffer.ts";
import { snappyUncompress, snappyUncompressedLength } from "./snappy.ts";
import type { TableFiles } from "./table-files.ts";

/** The result of a lookup that only LevelDB can resolve. */
export const ASK_LEVELDB = "ask LevelDB";

/**
 * A stored value; `null` for a deletion, and `undefined` if the table has no version of the row.
 */
export type TableRow = Buffer | null | undefined | typeof ASK_LEVELDB;

/** LevelDB reads larger blocks: it decompresses them faster, and caches them. */
export const OWN_BLOCK_BYTES_MAX: number = 16 * 1024;
/** The first byte of a key's trailer. */
const DELETION = 0;

const STORED = new ScratchBuffer();
/** The key of an entry. It is not longer than its block. */
const ENTRY_KEY = new Uint8Array(OWN_BLOCK_BYTES_MAX);

/**
 * The index and the filters of one table, to read its rows synchronously. It verifies each block
 * that it reads.
 *
 * Constructor and {@link find} throw a `CorruptFileError`, or the
 * system's error.
 */
export class TableIndex {
  /** The memory of index and filters. */
  readonly bytes: number;
  readonly #files: TableFiles;
  readonly #path: string;
  readonly #index: BlockIndex;
  readonly #filters: BloomFilters | undefined;

  constructor(files: TableFiles, path: string, fileBytes: number) {
    this.#files = files;
    this.#path = path;
    const footerAt = fileBytes - FOOTER_BYTES;
    const { metaIndex, index } = readFooter(path, this.#read(footerAt, FOOTER_BYTES), footerAt);
    this.#index = new BlockIndex(this.#content(this.#stored(index)));
    const filterPlace = filterPlaceIn(this.#content(this.#stored(metaIndex)));
    const filters = filterPlace && Buffer.from(this.#content(this.#stored(filterPlace)));
    this.#filters = filters && new BloomFilters(filters);
    this.bytes = this.#index.bytes + (filters?.length ?? 0);
  }

  /** Returns the table's newest version of a row. `hash` is the key's `bloomHash`. */
  find(key: Uint8Array, hash: number): TableRow {
    const place = this.#index.placeOf(key);
    if (place === undefined || this.#filters?.mayContain(place.offset, hash) === false) {
      return undefined;
    }
    if (place.size > OWN_BLOCK_BYTES_MAX) return ASK_LEVELDB;
    const stored = this.#stored(place);
    if (isCompressed(stored) && snappyUncompressedLength(stored) > OWN_BLOCK_BYTES_MAX)
      return ASK_LEVELDB;
    return findInBlock(this.#content(stored), key);
  }

  /** Returns a block with its trailer. The result is valid until the next call. */
  #stored(place: BlockHandle): Buffer {
    const bytes = this.#read(place.offset, place.size + TRAILER_BYTES);
    checkBlock(this.#path, bytes, place, place.offset);
    return bytes;
  }

  /** The result is valid until the next read. */
  #content(stored: Buffer): Uint8Array {
    const content = stored.subarray(0, stored.length - TRAILER_BYTES);
    return isCompressed(stored) ? snappyUncompress(content) : content;
  }

  #read(offset: number, length: number): Buffer {
    const bytes = STORED.ofLength(length);
    this.#files.read(this.#path, offset, bytes);
    return bytes;
  }
}

function isCompressed(stored: Buffer): boolean {
  return stored[stored.length - TRAILER_BYTES] === SNAPPY;
}

/** The meta index has one entry if the table has filters. */
function filterPlaceIn(metaIndex: Uint8Array): BlockHandle | undefined {
  if (entriesEnd(metaIndex) === 0) return undefined;
  const entry = new LevelBytes(metaIndex);
  entry.varint();
  const nameBytes = entry.varint();
  entry.varint();
  const name = Buffer.from(entry.take(nameBytes)).toString();
  return name === BLOOM_FILTER_NAME ? placeIn(entry) : undefined;
}

/**
 * Each entry stores only the part of its key that differs from the key before. Versions of a row
 * are ordered newest first.
 */
function findInBlock(block: Uint8Array, key: Uint8Array): TableRow {
  const end = entriesEnd(block);
  const entries = new LevelBytes(block);
  while (entries.at < end) {
    const shared = entries.varint();
    const keyBytes = shared + entries.varint();
    const valueBytes = entries.varint();
    for (let at = shared; at < keyBytes; at++) ENTRY_KEY[at] = entries.byte();
    const order = compareKey(ENTRY_KEY, 0, keyBytes, key);
    if (order > 0) return undefined;
    if (order < 0) entries.skip(valueBytes);
    else return ENTRY_KEY[key.length] === DELETION ? null : Buffer.from(entries.take(valueBytes));
  }
  return undefined;
}
