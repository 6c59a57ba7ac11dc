import { join } from "node:path";
import { assert, type ByteString, codeOf, Semaphore, toByteString } from "@holdfast/base";
import { bloomHash } from "./level-bloom.ts";
import { currentLog, fileName } from "./level-files.ts";
import { LevelManifest } from "./level-manifest.ts";
import { TableFiles } from "./table-files.ts";
import { ASK_LEVELDB, TableIndex, type TableRow } from "./table-index.ts";
import { TableKeyMemory } from "./table-key-memory.ts";
import { type ManifestTable, TABLE_KEY_BYTES_MAX } from "./version-edit.ts";

/**
 * Maximum memory for the indexes and filters of tables. LevelDB reads the rows of further tables.
 */
export const INDEX_BYTES_MAX: number = 128 * 1024 * 1024;

/**
 * Reads the latest version of a row from LevelDB's tables, without LevelDB. LevelDB counts its own
 * reads, and after about a hundred it compacts the table that they passed. So random reads make it
 * rewrite the database all the time (decision 51).
 *
 * Invariant: if the tables in `#levels` lack the latest version of a row, its key is in `#newer` or
 * `#older`. LevelDB reads those rows, usually from its memtable.
 */
export class TableReader {
  readonly files: TableFiles = new TableFiles();
  readonly keyMemory: TableKeyMemory;
  /** As of the last {@link update}. */
  readonly manifest: LevelManifest;
  readonly #directory: string;
  readonly #indexBytesMax: number;
  readonly #updates = new Semaphore(1);
  /**
   * Lists of tables in the order in which a read tries them. The tables of one list are sorted and
   * do not overlap.
   */
  #levels: readonly (readonly ManifestTable[])[] = [];
  readonly #indexes = new Map<number, TableIndex>();
  #indexBytes = 0;
  #newer = new KeyFilter();
  #older = new KeyFilter();
  /** No key of `#older` was written to a later log. */
  #olderLog = 0;
  /** The end of the edits that `#levels` contains. */
  #usedEnd = 0;

  private constructor(directory: string, manifest: LevelManifest, indexBytesMax: number) {
    this.#directory = directory;
    this.keyMemory = new TableKeyMemory(directory, this.files);
    this.manifest = manifest;
    this.#indexBytesMax = indexBytesMax;
    this.#useManifest();
  }

  /**
   * Call this after LevelDB has opened the directory, which moves all rows to tables, and before
   * the first batch.
   */
  static async open(
    directory: string,
    indexBytesMax: number = INDEX_BYTES_MAX,
  ): Promise<TableReader> {
    const manifest = await LevelManifest.read(directory);
    assert(manifest !== undefined, "an open database has a manifest");
    return new TableReader(directory, manifest, indexBytesMax);
  }

  /** Call this for each key of a batch, before the batch is written. */
  willWrite(key: Uint8Array): void {
    this.#newer.add(bloomHash(key));
  }

  /**
   * Call this after a batch, and wait for it before the next {@link willWrite}. Forgets the keys
   * that are in tables now.
   */
  async written(): Promise<void> {
    try {
      await this.update();
      if (this.manifest.log <= this.#olderLog) return;
      this.#olderLog = await currentLog(this.#directory);
    } catch (error) {
      if (codeOf(error) === "") throw error;
      // The process may lack file descriptors for a moment. It is safe to keep the keys until the
      // next batch.
      return;
    }
    this.#older = this.#newer;
    this.#newer = new KeyFilter();
  }

  /**
   * Returns the stored value; `undefined` if the row does not exist.
   *
   * @throws {CorruptFileError}
   */
  get(key: Uint8Array): Exclude<TableRow, null> {
    if (key.length >= TABLE_KEY_BYTES_MAX) return ASK_LEVELDB;
    const hash = bloomHash(key);
    if (this.#newer.mayContain(hash) || this.#older.mayContain(hash)) return ASK_LEVELDB;
    try {
      const text = toByteString(key);
      for (const tables of this.#levels) {
        const table = tableWith(tables, text);
        const row = table && this.#find(table, key, hash);
        if (row !== undefined) return row ?? undefined;
      }
      return undefined;
    } catch (error) {
      if (codeOf(error) === "") throw error;
      // Usually a compaction has removed the table. LevelDB's own read reports a persistent
      // failure.
      if (this.#updates.isIdle) this.update().catch(() => undefined);
      return ASK_LEVELDB;
    }
  }

  #find({ number, bytes }: ManifestTable, key: Uint8Array, hash: number): TableRow {
    let index = this.#indexes.get(number);
    if (index === undefined) {
      if (this.#indexBytes >= this.#indexBytesMax) return ASK_LEVELDB;
      index = new TableIndex(this.files, join(this.#directory, fileName(number, "ldb")), bytes);
      this.#indexes.set(number, index);
      this.#indexBytes += index.bytes;
    }
    return index.find(key, hash);
  }

  /** Follows the compactions that LevelDB has finished. */
  update(): Promise<void> {
    return this.#updates.run(async () => {
      try {
        await this.manifest.update();
      } finally {
        // A read that fails may follow edits that were applied.
        if (this.#usedEnd < this.manifest.end) this.#useManifest();
      }
    });
  }

  #useManifest(): void {
    const { tables, end } = this.manifest;
    this.#usedEnd = end;
    this.keyMemory.update(tables.values());
    const levels: ManifestTable[][] = [];
    let last: ManifestTable | undefined;
    for (const table of [...tables.values()].sort(inOrderOfReads)) {
      // The tables of level 0 may overlap.
      if (table.level === 0 || table.level !== last?.level) levels.push([]);
      levels.at(-1)?.push(table);
      last = table;
    }
    this.#levels = levels;
    for (const [number, { bytes }] of this.#indexes) {
      if (tables.has(number)) continue;
      this.#indexes.delete(number);
      this.#indexBytes -= bytes;
    }
  }
}

function inOrderOfReads(a: ManifestTable, b: ManifestTable): number {
  if (a.level !== b.level) return a.level - b.level;
  if (a.level === 0) return b.number - a.number;
  if (a.smallest !== b.smallest) return a.smallest < b.smallest ? -1 : 1;
  return a.largest < b.largest ? -1 : 1;
}

/** The first table whose range contains the key. */
function tableWith(tables: readonly ManifestTable[], key: ByteString): ManifestTable | undefined {
  let low = 0;
  let high = tables.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((tables[middle] as ManifestTable).largest < key) low = middle + 1;
    else high = middle;
  }
  const table = tables[low];
  return table !== undefined && table.smallest <= key ? table : undefined;
}

/**
 * 1 MiB. With the 30,000 keys of a memtable, one in 2,000 other keys seems to be in the filter.
 */
const WORD_BITS = 18;
/**
 * A filter keeps this many hashes before it allocates its words, which an idle store then never
 * does.
 */
const FIRST_HASHES_MAX = 256;

/**
 * A Bloom filter that sets two bits of one word for each key. More keys make it less accurate, but
 * not larger or slower.
 */
class KeyFilter {
  readonly #first = new Set<number>();
  #words: Int32Array | undefined;

  add(hash: number): void {
    if (this.#words !== undefined) {
      (this.#words[hash >>> (32 - WORD_BITS)] as number) |= bitsOf(hash);
    } else if (this.#first.add(hash).size > FIRST_HASHES_MAX) {
      this.#words = new Int32Array(1 << WORD_BITS);
      for (const first of this.#first) this.add(first);
    }
  }

  mayContain(hash: number): boolean {
    if (this.#words === undefined) return this.#first.has(hash);
    const bits = bitsOf(hash);
    return ((this.#words[hash >>> (32 - WORD_BITS)] as number) & bits) === bits;
  }
}

function bitsOf(hash: number): number {
  return (1 << (hash & 31)) | (1 << ((hash >>> 5) & 31));
}
