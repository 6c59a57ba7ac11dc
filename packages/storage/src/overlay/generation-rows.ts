import type { ByteString } from "@holdfast/base";
import type { RowChange } from "../engine.ts";
import type { RowWrite } from "../row-version.ts";
import { type KeyCursor, SortedKeys } from "../sorted-keys.ts";
import type { ChunkPool } from "./chunk-pool.ts";
import type { RowKey } from "./row-key.ts";
import { NO_RECORD, type RecordId, RowTable } from "./row-table.ts";

/**
 * The value of a row in memory; `null` if the row does not exist, and `undefined` if a lower layer
 * must be asked.
 */
export type KnownValue = Uint8Array | null | undefined;

/**
 * A larger value is not in its record, because each read would copy it. A block of small events
 * fits.
 */
const COPIED_BYTES_MAX = 4 * 1024;
/**
 * The maximum number of unsorted keys that a scan accepts. Sorting them takes less than a slice
 * (decision 4).
 */
export const UNSORTED_KEYS_MAX = 4_096;
/**
 * After a scan, writes sort the further keys of this many generations, so that the next scan need
 * not wait. Otherwise they sort nothing, because the store writes most generations before a read
 * scans them.
 */
export const SORTING_GENERATIONS = 8;
/**
 * A scan sorts this many keys outside of its range, so that later scans find fewer unsorted ones.
 */
const SORTED_AHEAD = 1_024;

/**
 * A write frees at most this many versions, so that it stays short after a large entry. It replaces
 * at most one.
 */
const FREED_PER_WRITE = 2;

/**
 * The memory of a row in addition to its records: its entries in the index and in the sorted keys.
 */
const ROW_BYTES = 92;

// The fields of a record, which is one version of a row.
/** Counted from 1 at the first write. */
const SEQUENCE = 0;
/** The record of the version before; {@link NO_RECORD} if there is none. */
const PREVIOUS = 1;
/** The row's number, in first-write order. */
const ROW = 2;

/**
 * The rows of one generation, with several versions. A reader at sequence s sees the last write at
 * or below s.
 *
 * Each version is a record of a {@link RowTable}. Writes reuse the records of versions that no
 * reader needs, so hot rows do not fill the memory, and their records are still in the
 * CPU caches.
 */
export class GenerationRows {
  readonly #table: RowTable;
  /** The newest version of each row, in the order of their first writes. */
  readonly #records: RecordId[] = [];
  readonly #large = new Map<RecordId, Uint8Array>();
  #largeBytes = 0;
  readonly #sorted = new SortedKeys();
  /** Rows by their numbers. */
  #unsorted: number[] = [];
  /**
   * Versions that have replaced another one, in the order of their writes. Those before `#checked`
   * are done.
   */
  #replacing: RecordId[] = [];
  #checked = 0;
  /** The sequence before that of the first write. */
  #base = 0;
  /** The number of generations, from this one on, whose writes sort keys. */
  #sorting: number;

  constructor(pool: ChunkPool, before?: GenerationRows) {
    this.#table = new RowTable(pool);
    this.#sorting = before === undefined ? 0 : Math.max(0, before.#sorting - 1);
  }

  /** The number of rows, including deletions. */
  get size(): number {
    return this.#records.length;
  }

  /** The approximate memory. */
  get bytes(): number {
    return this.#table.bytes + this.#largeBytes + ROW_BYTES * this.#records.length;
  }

  /** The value that a reader at `sequence` sees. */
  at(key: RowKey, sequence: number): KnownValue {
    const table = this.#table;
    let record = table.find(key);
    while (record !== NO_RECORD && this.#sequenceOf(record) > sequence) {
      record = table.field(record, PREVIOUS);
    }
    if (record === NO_RECORD) return undefined;
    return table.value(record) ?? this.#large.get(record) ?? null;
  }

  /** `value` is `undefined` for a deletion. It must not change afterwards. */
  set(key: RowKey, value: Uint8Array | undefined, write: RowWrite): void {
    const table = this.#table;
    if (this.#records.length === 0) this.#base = write.sequence - 1;
    this.#freeReplaced(write);
    const previous = table.find(key);
    const isNew = previous === NO_RECORD;
    const row = isNew ? this.#records.length : table.field(previous, ROW);
    const isLarge = value !== undefined && value.length > COPIED_BYTES_MAX;
    const record = table.add(key, isLarge ? undefined : value);
    table.setField(record, SEQUENCE, write.sequence - this.#base);
    table.setField(record, PREVIOUS, previous);
    table.setField(record, ROW, row);
    this.#records[row] = record;
    if (isLarge) {
      this.#large.set(record, value);
      this.#largeBytes += value.length;
    }
    if (!isNew) this.#replacing.push(record);
    else if (this.#sorting === 0 || this.#unsorted.length < UNSORTED_KEYS_MAX)
      this.#unsorted.push(row);
    else this.#sorted.add(table.key(record));
  }

  /** Call this when nothing reads the rows any more. */
  release(): void {
    this.#table.release();
    this.#large.clear();
  }

  /**
   * Call this before a scan until it returns true. Each call that returns false has sorted keys for
   * one slice.
   */
  prepareScan(): boolean {
    this.#sorting = SORTING_GENERATIONS;
    if (this.#unsorted.length <= UNSORTED_KEYS_MAX) return true;
    for (const row of this.#unsorted.splice(-UNSORTED_KEYS_MAX)) {
      this.#sorted.add(this.#table.key(this.#records[row] as RecordId));
    }
    return false;
  }

  /**
   * Iterates over the keys in `[from, to)`. A write invalidates the cursor, and so does another
   * call of this method.
   */
  cursor(range: Parameters<SortedKeys["cursor"]>[0]): KeyCursor {
    const table = this.#table;
    const unsorted: number[] = [];
    let ahead = SORTED_AHEAD;
    for (const row of this.#unsorted) {
      const record = this.#records[row] as RecordId;
      const isDue =
        ahead-- > 0 || (table.isBelow(record, range.to) && !table.isBelow(record, range.from));
      if (isDue) this.#sorted.add(table.key(record));
      else unsorted.push(row);
    }
    this.#unsorted = unsorted;
    return this.#sorted.cursor(range);
  }

  /**
   * The newest version of each row, in the order of their first writes. The bytes are valid until
   * the next write or the release.
   */
  *newestVersions(): IterableIterator<StoredChange> {
    const table = this.#table;
    for (const record of this.#records) {
      yield new StoredChange(table, record, table.valueView(record) ?? this.#large.get(record));
    }
  }

  #sequenceOf(record: RecordId): number {
    return this.#base + this.#table.field(record, SEQUENCE);
  }

  /**
   * Readers see a replaced version until the next one is published. One that an open view needs
   * then stays until the release.
   */
  #freeReplaced({ sequence, readers }: RowWrite): void {
    const table = this.#table;
    const end = Math.min(this.#checked + FREED_PER_WRITE, this.#replacing.length);
    for (; this.#checked < end; this.#checked++) {
      const newer = this.#replacing[this.#checked] as RecordId;
      const replacedAt = this.#sequenceOf(newer);
      if (replacedAt >= sequence) break;
      const older = table.field(newer, PREVIOUS);
      if (readers.readsBetween(this.#sequenceOf(older), replacedAt)) continue;
      table.setField(newer, PREVIOUS, table.field(older, PREVIOUS));
      if (table.isWithoutValue(older)) {
        this.#largeBytes -= this.#large.get(older)?.length ?? 0;
        this.#large.delete(older);
      }
      table.free(older);
    }
    if (2 * this.#checked <= this.#replacing.length) return;
    this.#replacing = this.#replacing.slice(this.#checked);
    this.#checked = 0;
  }
}

/**
 * A change whose key is stored in a table. It creates the key string only when a caller reads
 * `key`.
 */
export class StoredChange implements RowChange {
  readonly #table: RowTable;
  readonly #record: RecordId;
  readonly value: Uint8Array | undefined;

  constructor(table: RowTable, record: RecordId, value: Uint8Array | undefined) {
    this.#table = table;
    this.#record = record;
    this.value = value;
  }

  get key(): ByteString {
    return this.#table.key(this.#record);
  }

  get keyBytes(): Uint8Array {
    return this.#table.keyBytes(this.#record);
  }

  readKey(key: RowKey): RowKey {
    return this.#table.readKey(this.#record, key);
  }
}
