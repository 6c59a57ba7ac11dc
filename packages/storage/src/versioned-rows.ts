import type { ByteString } from "@holdfast/base";
import { SortedKeys } from "./sorted-keys.ts";
import { SplitMap } from "./split-map.ts";

/** One version of a row. `value` is `undefined` for a deletion. */
export interface RowVersion {
  readonly key: ByteString;
  readonly value: Uint8Array | undefined;
  readonly sequence: number;
  /** The version before this one. The next write removes it unless a reader needs it; then it stays as long as the row. */
  previous: RowVersion | undefined;
}

/** Says whether a reader is open at a sequence in `[from, below)`. */
export interface Readers {
  readsBetween(from: number, below: number): boolean;
}

/** The memory of a version in addition to the bytes of its key and value: map entry, object, entry in the sorted keys. */
const VERSION_BYTES = 120;

/**
 * Rows in memory with several versions. Each write has a sequence number, never lower than that of the
 * write before. A reader at sequence s sees the last write at or below s.
 */
export class VersionedRows {
  readonly #rows = new SplitMap<RowVersion>();
  readonly keys: SortedKeys = new SortedKeys();
  /** The approximate memory. */
  bytes = 0;

  /** The number of rows, including deletions. */
  get size(): number {
    return this.#rows.size;
  }

  /** The newest version of a row, published or not. */
  newest(key: ByteString): RowVersion | undefined {
    return this.#rows.get(key);
  }

  /** The version that a reader at `sequence` sees. */
  at(key: ByteString, sequence: number): RowVersion | undefined {
    let version = this.#rows.get(key);
    while (version !== undefined && version.sequence > sequence) version = version.previous;
    return version;
  }

  /**
   * Sets a row. Keeps the previous version if its sequence differs, because readers see it until
   * the new version is published.
   */
  set(
    key: ByteString,
    value: Uint8Array | undefined,
    write: { readonly sequence: number; readonly readers: Readers },
  ): void {
    const { sequence, readers } = write;
    const newest = this.#rows.get(key);
    const version: RowVersion = { key: newest?.key ?? key, value, sequence, previous: undefined };
    this.bytes += cost(version);
    if (newest === undefined) {
      this.bytes += key.length;
      this.keys.add(key);
    } else if (newest.sequence === sequence) {
      version.previous = newest.previous;
      this.bytes -= cost(newest);
    } else {
      version.previous = newest;
      const older = newest.previous;
      if (older !== undefined && !readers.readsBetween(older.sequence, newest.sequence)) {
        newest.previous = older.previous;
        this.bytes -= cost(older);
      }
    }
    this.#rows.set(key, version);
  }

  /** Removes a row with all its versions. */
  remove(key: ByteString): void {
    let version = this.#rows.get(key);
    if (version === undefined) return;
    this.#rows.delete(key);
    this.keys.remove(key);
    this.bytes -= key.length;
    for (; version !== undefined; version = version.previous) this.bytes -= cost(version);
  }

  /** The newest version of each row, unordered. */
  newestVersions(): IterableIterator<RowVersion> {
    return this.#rows.values();
  }
}

function cost(version: RowVersion): number {
  return VERSION_BYTES + (version.value?.length ?? 0);
}
