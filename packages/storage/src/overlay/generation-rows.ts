import type { ByteString } from "@holdfast/base";
import type { RowChange } from "../engine.ts";
import {
  addVersion,
  type RowVersion,
  type RowWrite,
  VERSION_BYTES,
  versionAt,
} from "../row-version.ts";
import { type KeyCursor, SortedKeys } from "../sorted-keys.ts";
import type { RowKey } from "./row-key.ts";
import { NO_RECORD, type RecordId, RowTable } from "./row-table.ts";

/** The value of a row in memory; `null` if the row does not exist, and `undefined` if a lower layer must be asked. */
export type KnownValue = Uint8Array | null | undefined;

/** A larger value has a buffer of its own, which costs less to keep than to copy. */
const COPIED_BYTES_MAX = 2 * 1024;
/**
 * The maximum number of keys that wait to be sorted, because the store writes most generations before a read scans them.
 * Sorting them takes less than a slice (decision 4).
 */
const UNSORTED_KEYS_MAX = 4_096;
/** A scan sorts this many keys outside of its range, so that later scans find fewer unsorted ones. */
const SORTED_AHEAD = 1_024;

/** The sequence of the version in a record, counted from 1 at the first write; 0 if the record holds only the key. */
const SEQUENCE = 0;
/** The position of the row's later versions, counted from 1; 0 if it has none. */
const LATER = 1;

/**
 * The rows of one generation, with several versions. A reader at sequence s sees the last write at or below s.
 *
 * Most rows are small and written once, so the first version is in a {@link RowTable}. Large values and later versions are objects,
 * which the store frees when no reader needs them.
 */
export class GenerationRows {
  readonly #table = new RowTable();
  /** One for each row, in the order of their first writes. */
  readonly #records: RecordId[] = [];
  readonly #later: RowVersion[] = [];
  readonly #sorted = new SortedKeys();
  #unsorted: RecordId[] = [];
  /** The sequence before that of the first write. */
  #base = 0;
  /** The approximate memory. */
  bytes = 0;

  /** The number of rows, including deletions. */
  get size(): number {
    return this.#records.length;
  }

  /** The value that a reader at `sequence` sees. */
  at(key: RowKey, sequence: number): KnownValue {
    const table = this.#table;
    const record = table.find(key);
    if (record === NO_RECORD) return undefined;
    const later = versionAt(this.#laterOf(record), sequence);
    if (later !== undefined) return later.value ?? null;
    const written = table.field(record, SEQUENCE);
    if (written === 0 || this.#base + written > sequence) return undefined;
    return table.value(record) ?? null;
  }

  /** `value` is `undefined` for a deletion. It must not change afterwards. */
  set(key: RowKey, value: Uint8Array | undefined, { sequence, readers }: RowWrite): void {
    const table = this.#table;
    let record = table.find(key);
    if (record === NO_RECORD) {
      if (this.#records.length === 0) this.#base = sequence - 1;
      if (value === undefined || value.length <= COPIED_BYTES_MAX) {
        table.setField(this.#addRow(key, value), SEQUENCE, sequence - this.#base);
        this.bytes += VERSION_BYTES + (value?.length ?? 0);
        return;
      }
      record = this.#addRow(key, undefined);
    }
    const newest = this.#laterOf(record);
    const version: RowVersion = { value, sequence, previous: undefined };
    this.bytes += addVersion(version, newest, readers);
    if (newest === undefined) table.setField(record, LATER, this.#later.push(version));
    else this.#later[table.field(record, LATER) - 1] = version;
  }

  /** Iterates over the keys in `[from, to)`. A write invalidates the cursor, and so does another call of this method. */
  cursor(range: Parameters<SortedKeys["cursor"]>[0]): KeyCursor {
    const table = this.#table;
    const unsorted: RecordId[] = [];
    let ahead = SORTED_AHEAD;
    for (const record of this.#unsorted) {
      const isDue =
        ahead-- > 0 || (table.isBelow(record, range.to) && !table.isBelow(record, range.from));
      if (isDue) this.#sorted.add(table.key(record));
      else unsorted.push(record);
    }
    this.#unsorted = unsorted;
    return this.#sorted.cursor(range);
  }

  /** The newest version of each row, in the order of their first writes. */
  *newestVersions(): IterableIterator<StoredChange> {
    const table = this.#table;
    for (const record of this.#records) {
      const later = this.#laterOf(record);
      yield new StoredChange(
        table,
        record,
        later === undefined ? table.value(record) : later.value,
      );
    }
  }

  #laterOf(record: RecordId): RowVersion | undefined {
    const position = this.#table.field(record, LATER);
    return position === 0 ? undefined : this.#later[position - 1];
  }

  #addRow(key: RowKey, value: Uint8Array | undefined): RecordId {
    const record = this.#table.add(key, value);
    this.#records.push(record);
    this.bytes += key.length;
    if (this.#unsorted.length < UNSORTED_KEYS_MAX) this.#unsorted.push(record);
    else this.#sorted.add(this.#table.key(record));
    return record;
  }
}

/** A change whose key is in a table. It creates the key's string only when a caller reads `key`. */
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
