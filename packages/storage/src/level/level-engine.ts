import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import {
  type ByteString,
  emptyBytes,
  type Row,
  type RowScan,
  Semaphore,
  toByteString,
} from "@holdfast/base";
import { Level } from "level";
import type {
  CompactionResult,
  Engine,
  EngineCursor,
  EngineReads,
  EngineSnapshot,
  RowChange,
} from "../engine.ts";
import { explainLevelFailure } from "../files/files-unusable.ts";
import {
  DirectoryLockedError,
  DiskFullError,
  StateDamagedError,
  spaceLimitOf,
} from "../storage-errors.ts";
import { LevelBatch } from "./level-batch.ts";
import { checkLevelFiles, checkLevelTablesInUse } from "./level-files.ts";
import { ScratchBuffer } from "./scratch-buffer.ts";
import { CHECKED_VALUES, PLAIN_VALUES, type StoredValues } from "./stored-values.ts";

/** LevelDB's settings for the applied state. */
export interface LevelEngineOptions {
  /**
   * The size of LevelDB's block cache. Point reads of cached rows take a few microseconds.
   *
   * @default 32 MiB
   */
  readonly cacheSize?: number;
  /**
   * The maximum size of LevelDB's log and of each of its one or two memory tables. A larger size
   * means fewer but longer compactions and a slower start. The default fits four overlay flushes.
   *
   * @default 16 MiB
   */
  readonly writeBufferSize?: number;
  /**
   * Compresses blocks with Snappy. Keys with common prefixes and JSON values shrink to less than
   * half, which saves more time in reads than the thread pool spends on compression.
   *
   * @default true
   */
  readonly compression?: boolean;
  /**
   * Maximum number of LevelDB's concurrent jobs in libuv's thread pool: the pool's size minus two,
   * so that writes of the log never wait for LevelDB (decision 26).
   *
   * @default 2, for Node's default pool of 4
   */
  readonly jobsMax?: number;
  /**
   * Stores a checksum with each row if the directory is new; an existing one keeps its format.
   * Builds that read only feature levels up to 6 cannot read such a directory.
   *
   * @default false
   */
  readonly rowChecksums?: boolean;
  /** Awaited before each batch. If it rejects, the batch fails as if the disk had reported this. For injected faults. */
  readonly beforeWrite?: (() => Promise<void>) | undefined;
}

const MIB = 1024 * 1024;
const JOBS_MAX = 2;
/** A batch is passed to LevelDB in slices of this many rows, so that a large one does not block the event loop. */
const BATCH_SLICE_ROWS = 1_000;
/** A scan reads this many rows per call of its iterator. */
const SCAN_STEP_ROWS = 1_000;
const BINARY = { keyEncoding: "buffer", valueEncoding: "buffer" } as const;
/** Below all keys of rows, and above the empty {@link MARKER_KEY}. */
const FIRST_KEY = Buffer.alloc(1);
/** Above all keys. */
const LAST_KEY = Buffer.alloc(64, 255);
/**
 * The empty key, which no other row has, marks a directory whose rows have checksums. It is written
 * before all other rows, so that a crash cannot leave rows without it.
 */
const MARKER_KEY = Buffer.alloc(0);
const MARKER = Buffer.from("row checksums 1");

type Database = Level<Buffer, Buffer>;
type Snapshot = ReturnType<Database["snapshot"]>;

/**
 * Opens or creates a LevelDB directory and takes its lock.
 *
 * @throws {DirectoryLockedError} if another process has the lock.
 * @throws {StateDamagedError} if the files are damaged.
 * @throws {DiskFullError} if there is too little disk space.
 * @throws {FilesUnusableError} if the directory cannot be opened for another reason.
 */
export async function openLevelEngine(
  directory: string,
  options: LevelEngineOptions = {},
): Promise<Engine> {
  // Check first, because the constructor of `Level` starts to open the database.
  await checkLevelFiles(directory).catch((failure: unknown) => {
    throw toOpeningError(failure, directory);
  });
  const database: Database = new Level<Buffer, Buffer>(directory, {
    ...BINARY,
    cacheSize: options.cacheSize ?? 32 * MIB,
    writeBufferSize: options.writeBufferSize ?? 16 * MIB,
    compression: options.compression ?? true,
  });
  try {
    await database.open();
    const values = await storedValuesOf(database, options.rowChecksums ?? false);
    const gate = new Semaphore(options.jobsMax ?? JOBS_MAX);
    return new LevelEngine({ database, directory, gate, values }, options);
  } catch (failure) {
    await database.close();
    throw toOpeningError(failure, directory);
  }
}

/** Reads how a directory stores its values. Marks one without rows if `rowChecksums` is set. */
async function storedValuesOf(database: Database, rowChecksums: boolean): Promise<StoredValues> {
  const marker = await database.get(MARKER_KEY);
  if (marker !== undefined) {
    if (marker.equals(MARKER)) return CHECKED_VALUES;
    throw new Error(`corruption: the format of its rows is unknown: ${marker.toString("hex")}`);
  }
  if (!rowChecksums || (await database.keys({ limit: 1 }).all()).length > 0) return PLAIN_VALUES;
  await database.put(MARKER_KEY, MARKER, { sync: true });
  return CHECKED_VALUES;
}

interface LevelParts {
  readonly database: Database;
  readonly directory: string;
  readonly gate: Semaphore;
  readonly values: StoredValues;
}

/** Reads from the database or from one of its snapshots. */
class LevelReads implements EngineReads {
  protected readonly database: Database;
  protected readonly directory: string;
  protected readonly gate: Semaphore;
  protected readonly values: StoredValues;
  readonly #at: { readonly snapshot?: Snapshot };

  constructor({ database, directory, gate, values }: LevelParts, snapshot?: Snapshot) {
    this.database = database;
    this.directory = directory;
    this.gate = gate;
    this.values = values;
    this.#at = snapshot === undefined ? {} : { snapshot };
  }

  getSync(key: ByteString): Uint8Array | undefined {
    try {
      const keyBytes = toBuffer(key);
      const stored = this.database.getSync(keyBytes, this.#at);
      return stored && this.values.fromStored(keyBytes, stored);
    } catch (failure) {
      throw toStorageError(failure, this.directory);
    }
  }

  async getMany(keys: readonly ByteString[]): Promise<readonly (Uint8Array | undefined)[]> {
    try {
      const keyBytes = keys.map(toBuffer);
      const found = await this.gate.run(() => this.database.getMany(keyBytes, this.#at));
      return keyBytes.map((key, at) => {
        const stored = found[at];
        return stored && this.values.fromStored(key, stored);
      });
    } catch (failure) {
      throw toStorageError(failure, this.directory);
    }
  }

  async scan(scan: RowScan): Promise<readonly Row[]> {
    if (scan.from >= scan.to || scan.limit <= 0) return [];
    const { keysOnly = false } = scan;
    const { values } = this;
    const iterator = this.database.iterator({
      ...toLevelRange(scan),
      // Reading values of 16 KiB only to verify their checksums would take ten times as long.
      values: !keysOnly,
      ...this.#at,
    });
    const rows: Row[] = [];
    try {
      for (;;) {
        const most = Math.min(SCAN_STEP_ROWS, scan.limit - rows.length);
        const step = await this.gate.run(() => iterator.nextv(most));
        for (const [key, stored] of step) {
          const value = keysOnly ? emptyBytes() : values.fromStored(key, stored);
          rows.push({ key: toByteString(key), value });
        }
        if (step.length === 0 || rows.length >= scan.limit) return rows;
      }
    } catch (failure) {
      throw toStorageError(failure, this.directory);
    } finally {
      await iterator.close();
    }
  }
}

function toLevelRange({ from, to, limit, reverse = false }: RowScan) {
  return {
    ...(from === "" ? { gt: MARKER_KEY } : { gte: toBuffer(from) }),
    lt: toBuffer(to),
    limit: Number.isFinite(limit) ? limit : -1,
    reverse,
  };
}

class LevelEngine extends LevelReads implements Engine {
  /** The failure of a batch; no other batch is written after it. */
  #failure: unknown;
  readonly #snapshots = new OpenSnapshots();
  readonly #batch: LevelBatch;
  readonly #stored = new ScratchBuffer();
  /** Whether snapshots kept deleted rows on disk during the last compaction. */
  #keptDeletedRows = false;
  readonly #beforeWrite: LevelEngineOptions["beforeWrite"];

  constructor(parts: LevelParts, { beforeWrite }: LevelEngineOptions) {
    super(parts);
    this.#batch = new LevelBatch(parts.database);
    this.#beforeWrite = beforeWrite;
  }

  /**
   * After a failed batch LevelDB's log may end in an incomplete record. LevelDB would write further
   * batches after it and report them as durable, but would not find them when it is opened again.
   */
  async writeDurably(changes: Iterable<RowChange>): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure;
    const batch = this.#batch;
    let deletes = false;
    try {
      await this.#beforeWrite?.();
      let left = BATCH_SLICE_ROWS;
      for (const change of changes) {
        const { value } = change;
        deletes ||= value === undefined;
        const keyBytes = change.keyBytes ?? toBuffer(change.key);
        if (value === undefined) batch.delete(keyBytes);
        else batch.put(keyBytes, this.values.toStored(keyBytes, value, this.#stored));
        if (--left > 0) continue;
        await new Promise(setImmediate);
        left = BATCH_SLICE_ROWS;
      }
      await this.gate.run(() => batch.writeDurably());
      if (deletes) this.#snapshots.deleted();
    } catch (failure) {
      this.#failure = toStorageError(failure, this.directory);
      throw this.#failure;
    }
  }

  snapshot(): EngineSnapshot {
    const { database, gate, directory, values } = this;
    const snapshot = database.snapshot();
    const closed = this.#snapshots.taken();
    const reads = new LevelReads({ database, directory, gate, values }, snapshot);
    const convert = (failure: unknown): unknown => toStorageError(failure, directory);
    return {
      getSync: (key) => reads.getSync(key),
      getMany: (keys) => reads.getMany(keys),
      scan: (scan) => reads.scan(scan),
      cursor: (stepBytes) =>
        levelCursor({ database, gate, values, snapshot, stepBytes, toStorageError: convert }),
      close: async () => {
        await snapshot.close();
        closed();
      },
    };
  }

  /**
   * The size of all files: the tables as LevelDB counts them, its logs with the rows that are in no
   * table yet, and the manifest. Never 0.
   */
  async approximateBytes(): Promise<number> {
    const database = this.database as unknown as {
      approximateSize(from: Buffer, to: Buffer): Promise<number>;
    };
    const tables = this.gate.run(() => database.approximateSize(Buffer.alloc(0), LAST_KEY));
    return (await tables) + (await this.gate.run(() => otherBytes(this.directory)));
  }

  /**
   * Verifies the tables first: LevelDB does not, and would give a damaged row a valid checksum. The
   * compaction occupies one job of the thread pool, which waits for LevelDB's own thread.
   */
  async compact(): Promise<CompactionResult> {
    await this.verify(nextIteration);
    const database = this.database as unknown as {
      compactRange(from: Buffer, to: Buffer): Promise<void>;
    };
    const heldUntil = this.#snapshots.holding();
    if (this.#keptDeletedRows) await this.#coverAllTables();
    this.#keptDeletedRows = heldUntil !== undefined;
    await this.gate.run(() => database.compactRange(Buffer.alloc(0), LAST_KEY));
    return { heldUntil };
  }

  /**
   * LevelDB rewrites its last level only where an earlier level overlaps it, and all rows that a
   * snapshot kept may be there. These two deletions create a table that overlaps everything.
   */
  async #coverAllTables(): Promise<void> {
    const bounds = [FIRST_KEY, LAST_KEY].map((key) => ({ type: "del", key }) as const);
    await this.gate.run(() => this.database.batch(bounds));
  }

  async verify(pace: (bytes: number) => Promise<void>): Promise<void> {
    try {
      await checkLevelTablesInUse(this.directory, pace);
    } catch (failure) {
      throw toStorageError(failure, this.directory);
    }
  }

  async close(): Promise<void> {
    await this.database.close();
    this.#snapshots.closeAll();
  }
}

function nextIteration(): Promise<void> {
  return new Promise((resume) => setImmediate(resume));
}

/** The size of all files except tables and LevelDB's own log messages. */
async function otherBytes(directory: string): Promise<number> {
  const names = (await readdir(directory)).filter((name) =>
    /^MANIFEST-|^CURRENT$|\.log$/.test(name),
  );
  // A log may be deleted in between: its rows are then in a table.
  const sizes = names.map((name) =>
    stat(join(directory, name)).then(
      ({ size }) => size,
      () => 0,
    ),
  );
  return (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0);
}

function toBuffer(key: ByteString): Buffer {
  return Buffer.from(key, "latin1");
}

/** Some errors have a code, others only a message. */
function toStorageError(failure: unknown, directory: string): unknown {
  const causes = causesOf(failure);
  const has = (test: (cause: CodedError) => boolean): boolean => causes.some(test);
  if (has(({ code }) => code === "LEVEL_LOCKED")) {
    return new DirectoryLockedError(directory, { cause: failure });
  }
  if (spaceLimitOf(failure) !== undefined) return new DiskFullError(directory, { cause: failure });
  if (has(({ code, message }) => code === "LEVEL_CORRUPTION" || /^corruption/i.test(message))) {
    return new StateDamagedError(directory, { cause: failure });
  }
  // LevelDB also reports an I/O error for a position after the end of a table.
  if (has(({ code, message }) => code === "LEVEL_IO_ERROR" || /^io error/i.test(message))) {
    return explainLevelFailure(failure, directory);
  }
  return failure;
}

/** An operator reads this error when a node starts, so it names the directory. */
function toOpeningError(failure: unknown, directory: string): unknown {
  const known = toStorageError(failure, directory);
  return known === failure ? explainLevelFailure(failure, directory) : known;
}

type CodedError = Error & { readonly code?: unknown };

function causesOf(failure: unknown): readonly CodedError[] {
  const causes: CodedError[] = [];
  for (let cause = failure; cause instanceof Error; cause = cause.cause) causes.push(cause);
  return causes;
}

export interface LevelCursorParts {
  readonly database: Level<Buffer, Buffer>;
  readonly snapshot: ReturnType<Level<Buffer, Buffer>["snapshot"]>;
  readonly gate: Semaphore;
  readonly values: StoredValues;
  readonly stepBytes: number;
  /** Converts LevelDB's errors. */
  toStorageError(failure: unknown): unknown;
}

/** Maximum number of rows per step, however small they are. */
const STEP_ROWS_MAX = 4_096;

/** Iterates over a snapshot with one LevelDB iterator. The blocks that it reads do not enter the cache. */
export function levelCursor(parts: LevelCursorParts): EngineCursor {
  const { database, snapshot, gate, values, stepBytes, toStorageError } = parts;
  const iterator = database.iterator({
    gt: MARKER_KEY,
    snapshot,
    fillCache: false,
    highWaterMarkBytes: stepBytes,
    // The iterator's type does not know the encoding of its database.
    keyEncoding: "buffer",
    valueEncoding: "buffer",
  } as Parameters<typeof database.iterator>[0]);
  return {
    next: async () => {
      try {
        const rows = await gate.run(() => iterator.nextv(STEP_ROWS_MAX));
        return rows.map(([key, value]) => ({
          key: toByteString(key as Buffer),
          value: values.fromStored(key as Buffer, value as Buffer),
        }));
      } catch (failure) {
        throw toStorageError(failure);
      }
    },
    close: () => iterator.close(),
  };
}

interface OpenSnapshot {
  /** The number of batches with deletions before the snapshot. */
  readonly after: number;
  readonly closed: Promise<void>;
  close(): void;
}

/** The open snapshots of a database, to find out which of them keep deleted rows on disk. */
export class OpenSnapshots {
  readonly #open = new Set<OpenSnapshot>();
  #deletions = 0;

  /** Call this when a batch with deletions has been written or is being written. */
  deleted(): void {
    this.#deletions++;
  }

  /** Adds a snapshot. The caller calls the returned function when the snapshot is closed. */
  taken(): () => void {
    let resolveClosed: () => void = () => undefined;
    const closed = new Promise<void>((resolve) => {
      resolveClosed = resolve;
    });
    const close = (): void => {
      this.#open.delete(one);
      resolveClosed();
    };
    const one: OpenSnapshot = { after: this.#deletions, closed, close };
    this.#open.add(one);
    return close;
  }

  /** Resolves when all snapshots that keep deleted rows are closed; `undefined` if there are none. */
  holding(): Promise<void> | undefined {
    const holding = [...this.#open].filter(({ after }) => after < this.#deletions);
    if (holding.length === 0) return undefined;
    return Promise.all(holding.map(({ closed }) => closed)).then(() => undefined);
  }

  /** Call this when the database has been closed with all its snapshots. */
  closeAll(): void {
    for (const { close } of [...this.#open]) close();
  }
}
