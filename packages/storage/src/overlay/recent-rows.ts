import type { ByteString } from "@holdfast/base";
import type { RowChange } from "../engine.ts";
import type { ChunkPool } from "./chunk-pool.ts";
import type { KnownValue, StoredChange } from "./generation-rows.ts";
import { RowKey } from "./row-key.ts";
import { NO_RECORD, RowTable } from "./row-table.ts";
import type { StateLimits, StateStoreOptions } from "./state-store-options.ts";

export type RecentRowsOptions = Pick<StateStoreOptions, "recentPrefix"> &
  Pick<StateLimits, "recentBytesMax">;

/** The memory of a row in addition to its record: its entry in the index. */
const ROW_BYTES = 32;

/**
 * Copies of durable rows that were written or read recently, so that the engine need not be asked
 * again.
 *
 * The rows are in two tables. When the newer one is full, it replaces the older one. A row that is
 * found in the older table moves to the newer one.
 */
export class RecentRows {
  readonly #prefix: ByteString;
  #halfBytesMax: number;
  readonly #pool: ChunkPool;
  #newer: RowTable;
  #older: RowTable;
  #newerRows = 0;
  #olderBytes = 0;

  constructor(options: RecentRowsOptions, pool: ChunkPool) {
    this.#prefix = options.recentPrefix ?? "";
    this.#halfBytesMax = options.recentBytesMax / 2;
    this.#pool = pool;
    this.#newer = new RowTable(pool);
    this.#older = new RowTable(pool);
  }

  get memoryBytes(): number {
    return this.#newerBytes + this.#olderBytes;
  }

  /** Replaces `recentBytesMax`. */
  limitMemory(bytesMax: number): void {
    this.#halfBytesMax = bytesMax / 2;
    for (let tables = 2; tables > 0 && this.memoryBytes > bytesMax; tables--) this.#dropOlder();
  }

  get #newerBytes(): number {
    return this.#newer.bytes + ROW_BYTES * this.#newerRows;
  }

  find(key: RowKey): KnownValue {
    const newer = this.#newer.find(key);
    if (newer !== NO_RECORD) return this.#newer.value(newer) ?? null;
    const older = this.#older.find(key);
    if (older === NO_RECORD) return undefined;
    const value = this.#older.value(older);
    this.#set(key, value);
    return value ?? null;
  }

  /** Copies a row as it is in the engine now. */
  add(key: RowKey, value: Uint8Array | undefined): void {
    if (key.startsWith(this.#prefix)) this.#set(key, value);
  }

  /**
   * Returns the changes of a batch, and adds each one when the engine takes it. The engine pauses
   * between slices of a large batch, so adding its rows does not block the event loop for long.
   *
   * Until the batch is durable, the caller must find its rows elsewhere.
   */
  adding(changes: Iterable<StoredChange>): Iterable<RowChange> {
    const pass = { isComplete: false };
    return {
      [Symbol.iterator]: () =>
        pass.isComplete ? changes[Symbol.iterator]() : this.#addEach(changes, pass),
    };
  }

  *#addEach(
    changes: Iterable<StoredChange>,
    pass: { isComplete: boolean },
  ): IterableIterator<RowChange> {
    const key = new RowKey();
    for (const change of changes) {
      this.add(change.readKey(key), change.value);
      yield change;
    }
    pass.isComplete = true;
  }

  #set(key: RowKey, value: Uint8Array | undefined): void {
    const replaced = this.#newer.find(key);
    if (replaced === NO_RECORD) this.#newerRows++;
    else this.#newer.free(replaced);
    this.#newer.add(key, value);
    if (this.#newerBytes >= this.#halfBytesMax) this.#dropOlder();
  }

  #dropOlder(): void {
    this.#olderBytes = this.#newerBytes;
    this.#older.release();
    this.#older = this.#newer;
    this.#newer = new RowTable(this.#pool);
    this.#newerRows = 0;
  }
}
