import {
  assert,
  type ByteString,
  emptyBytes,
  type Row,
  type RowScan,
  Semaphore,
  toByteString,
} from "@holdfast/base";
import type { Level } from "level";
import type { EngineCursor, EngineSnapshot } from "../engine.ts";
import { toStorageError } from "./level-errors.ts";
import { fromStored } from "./stored-values.ts";
import { ASK_LEVELDB } from "./table-index.ts";
import type { TableReader } from "./table-reader.ts";

export interface LevelDeps {
  readonly database: Level<Buffer, Buffer>;
  readonly directory: string;
  /** Limits LevelDB's jobs in the thread pool. */
  readonly gate: Pick<Semaphore, "run">;
  readonly tables: TableReader;
}

/**
 * Reads a row synchronously. At most one batch follows `snapshot`, because the second one pins it.
 * `tables` leaves the keys of that batch to LevelDB.
 */
export function readRow(
  { database, directory, tables }: LevelDeps,
  key: ByteString,
  snapshot?: Snapshot,
): Uint8Array | undefined {
  assert(database.status === "open", "only an open engine is read");
  try {
    const keyBytes = toBuffer(key);
    const found = tables.get(keyBytes);
    const stored =
      found === ASK_LEVELDB
        ? tables.files.waits.timed(() => database.getSync(keyBytes, { snapshot }))
        : found;
    return stored && fromStored(keyBytes, stored);
  } catch (error) {
    throw toStorageError(error, directory);
  }
}

type Snapshot = ReturnType<LevelDeps["database"]["snapshot"]>;
type StoredRow = readonly [key: Buffer, stored: Buffer];

/** The methods of LevelDB's iterator that this file uses. */
interface LevelIterator {
  seek(key: Buffer): void;
  nextv(rows: number): Promise<readonly StoredRow[]>;
  close(): Promise<void>;
}

/** A scan reads this many rows per call of its iterator. */
const SCAN_STEP_ROWS = 1_000;
/**
 * Maximum number of rows per step of a cursor, however small they are. `classic-level` blocks the
 * event loop while it creates two buffers for each.
 */
const CURSOR_STEP_ROWS_MAX = 256;
/** No row has the empty key. */
const ALL_ROWS = { gt: Buffer.alloc(0) };

/**
 * The rows of a LevelDB directory at one moment. At first it reads from a snapshot of LevelDB.
 * After {@link pin} it reads from iterators, which pin the files that existed then and have no
 * effect on compactions (decision 50).
 */
export class LevelSnapshot implements EngineSnapshot {
  /** The number of batches that the engine had written when it took the snapshot. */
  readonly batches: number;
  readonly closed: Promise<void>;
  readonly #deps: LevelDeps;
  readonly #snapshot: Snapshot;
  /** The iterators by {@link kindOf}; empty before {@link pin}. */
  readonly #pinned = new Map<string, LevelIterator>();
  /** An iterator has one position, so reads from the pinned ones are serialized. */
  readonly #mutex = new Semaphore(1);
  #hasCursor = false;
  #isClosed = false;
  #resolveClosed: () => void = () => undefined;

  constructor(deps: LevelDeps, batches: number) {
    this.batches = batches;
    this.#deps = deps;
    this.#snapshot = deps.database.snapshot();
    this.closed = new Promise((resolve) => {
      this.#resolveClosed = resolve;
    });
  }

  get readsNeedThreadPool(): boolean {
    return this.#isPinned;
  }

  /** Whether it has long-lived iterators, which keep replaced tables on disk. */
  get holdsTables(): boolean {
    return this.#isPinned || this.#hasCursor;
  }

  /**
   * Replaces LevelDB's snapshot with iterators. Resolves when that snapshot is closed. Idempotent.
   */
  async pin(): Promise<void> {
    if (!this.#isPinned && !this.#isClosed) {
      for (const reverse of [false, true]) {
        for (const keysOnly of [false, true]) {
          const iterator = this.#iterator({ ...ALL_ROWS, reverse, values: !keysOnly });
          this.#pinned.set(kindOf({ reverse, keysOnly }), iterator);
        }
      }
    }
    await this.#snapshot.close();
  }

  getSync(key: ByteString): Uint8Array | undefined {
    assert(!this.#isPinned, "a pinned snapshot is read in the thread pool");
    assert(!this.#isClosed, "only an open snapshot is read");
    return readRow(this.#deps, key, this.#snapshot);
  }

  async getMany(keys: readonly ByteString[]): Promise<readonly (Uint8Array | undefined)[]> {
    const { database, directory, gate } = this.#deps;
    try {
      const keyBytes = keys.map(toBuffer);
      // The snapshot may be pinned while this read waits at the gate.
      const direct = await gate.run(async () =>
        this.#isPinned ? undefined : database.getMany(keyBytes, { snapshot: this.#snapshot }),
      );
      const found = direct ?? (await this.#getPinned(keyBytes));
      return keyBytes.map((key, at) => {
        const stored = found[at];
        return stored && fromStored(key, stored);
      });
    } catch (error) {
      throw toStorageError(error, directory);
    }
  }

  async scan(scan: RowScan): Promise<readonly Row[]> {
    if (scan.from >= scan.to || scan.limit <= 0) return [];
    try {
      if (this.#isPinned) return await this.#scanPinned(scan);
      const { from, to, reverse = false, keysOnly = false } = scan;
      const iterator = this.#iterator({
        ...(from === "" ? ALL_ROWS : { gte: toBuffer(from) }),
        lt: toBuffer(to),
        reverse,
        // Reading 16 KiB values only to verify their checksums would take ten times as long.
        values: !keysOnly,
      });
      return await this.#readRange(iterator, scan).finally(() => iterator.close());
    } catch (error) {
      throw toStorageError(error, this.#deps.directory);
    }
  }

  cursor(stepBytes: number): EngineCursor {
    const own = this.#isPinned
      ? undefined
      : this.#iterator({ ...ALL_ROWS, fillCache: false, highWaterMarkBytes: stepBytes });
    this.#hasCursor = true;
    let from = "\0";
    const step = (): Promise<readonly StoredRow[]> =>
      own === undefined
        ? this.#readPinned({}, toBuffer(from), (iterator) => this.#readBytes(iterator, stepBytes))
        : this.#next(own, CURSOR_STEP_ROWS_MAX);
    return {
      next: async () => {
        try {
          const rows = (await step()).map((row) => this.#toRow(row, false));
          const last = rows.at(-1);
          if (last !== undefined) from = `${last.key}\0`;
          return rows;
        } catch (error) {
          throw toStorageError(error, this.#deps.directory);
        }
      },
      close: async () => own?.close(),
    };
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all([this.#snapshot, ...this.#pinned.values()].map((open) => open.close()));
    this.#resolveClosed();
  }

  get #isPinned(): boolean {
    return this.#pinned.size > 0;
  }

  /**
   * Creates an iterator that stays readable when the snapshot is closed. LevelDB needs the snapshot
   * only to create the iterator, but `abstract-level` would check and hold it during each read.
   */
  #iterator(options: object): LevelIterator {
    // Throws if the snapshot is closed, which the native code does not check.
    this.#snapshot.ref();
    try {
      const ignored = { value: () => undefined };
      const snapshot: Snapshot = Object.create(this.#snapshot, { ref: ignored, unref: ignored });
      return this.#deps.database.iterator({ fillCache: true, ...options, snapshot });
    } finally {
      this.#snapshot.unref();
    }
  }

  async #getPinned(keys: readonly Buffer[]): Promise<readonly (Buffer | undefined)[]> {
    const found: (Buffer | undefined)[] = [];
    for (const key of keys) {
      const [row] = await this.#readPinned({}, key, (iterator) => this.#next(iterator, 1));
      found.push(row?.[0].equals(key) === true ? row[1] : undefined);
    }
    return this.#readPinned({}, undefined, (iterator) => this.#unlessFailed(iterator, found));
  }

  #scanPinned(scan: RowScan): Promise<readonly Row[]> {
    // An iterator finds no rows from a key that is out of its range, as the empty one is.
    const start = scan.reverse === true ? scan.to : scan.from || "\0";
    return this.#readPinned(scan, toBuffer(start), (iterator) => this.#readRange(iterator, scan));
  }

  #readPinned<Result>(
    kind: IteratorKind,
    start: Buffer | undefined,
    read: (iterator: LevelIterator) => Promise<Result>,
  ): Promise<Result> {
    const iterator = this.#pinned.get(kindOf(kind)) as LevelIterator;
    return this.#mutex.run(() => {
      if (start !== undefined) iterator.seek(start);
      return read(iterator);
    });
  }

  /**
   * Reads from the iterator's position on, which may be the scan's upper bound, until the scan's
   * range or limit ends.
   */
  async #readRange(iterator: LevelIterator, scan: RowScan): Promise<readonly Row[]> {
    const { from, to, limit, bytesMax = Infinity, reverse = false, keysOnly = false } = scan;
    const isAfterRange = (key: ByteString): boolean => (reverse ? key < from : key >= to);
    const rows: Row[] = [];
    let bytes = 0;
    for (;;) {
      const step = await this.#next(iterator, Math.min(SCAN_STEP_ROWS, limit - rows.length));
      for (const stored of step) {
        const row = this.#toRow(stored, keysOnly);
        if (isAfterRange(row.key)) return this.#unlessFailed(iterator, rows);
        if (row.key === to) continue;
        bytes += row.key.length + row.value.length;
        if (rows.push(row) >= limit || bytes >= bytesMax) return this.#unlessFailed(iterator, rows);
      }
      if (step.length === 0) return rows;
    }
  }

  async #readBytes(iterator: LevelIterator, bytesMin: number): Promise<readonly StoredRow[]> {
    const rows: StoredRow[] = [];
    for (let bytes = 0; bytes < bytesMin && rows.length < CURSOR_STEP_ROWS_MAX;) {
      const step = await this.#next(iterator, CURSOR_STEP_ROWS_MAX - rows.length);
      if (step.length === 0) break;
      for (const [key, stored] of step) bytes += key.length + stored.length;
      rows.push(...step);
    }
    return this.#unlessFailed(iterator, rows);
  }

  /**
   * An iterator skips a table that it cannot read, and so finds stale rows or none. It keeps the
   * error, but `classic-level` reports it only at the iterator's end. So this moves the iterator
   * there, with a key that is out of every range.
   */
  async #unlessFailed<Result>(iterator: LevelIterator, result: Result): Promise<Result> {
    iterator.seek(ALL_ROWS.gt);
    await this.#next(iterator, 1);
    return result;
  }

  #next(iterator: LevelIterator, rowsMax: number): Promise<readonly StoredRow[]> {
    return this.#deps.gate.run(() => iterator.nextv(rowsMax));
  }

  #toRow([key, stored]: StoredRow, keysOnly: boolean): Row {
    const value = keysOnly ? emptyBytes() : fromStored(key, stored);
    return { key: toByteString(key), value };
  }
}

type IteratorKind = Pick<RowScan, "reverse" | "keysOnly">;

function kindOf({ reverse = false, keysOnly = false }: IteratorKind): string {
  return `${reverse} ${keysOnly}`;
}

export function toBuffer(key: ByteString): Buffer {
  return Buffer.from(key, "latin1");
}
