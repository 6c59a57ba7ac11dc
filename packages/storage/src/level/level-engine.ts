import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { type ByteString, corruptionIn, type Row, type RowScan, Semaphore } from "@holdfast/base";
import { syncParentDirectory } from "@holdfast/base/node";
import { Level } from "level";
import type { Checkpoint, CompactionResult, Engine, EngineSnapshot, RowChange } from "../engine.ts";
import { LevelCheckpoint } from "./level-checkpoint.ts";
import { toOpeningError, toStorageError } from "./level-errors.ts";
import {
  checkLevelFiles,
  checkLevelTablesInUse,
  currentLog,
  obsoleteTables,
} from "./level-files.ts";
import { LevelJobs } from "./level-jobs.ts";
import { type LevelDeps, LevelSnapshot, readRow, toBuffer } from "./level-snapshot.ts";
import { ScratchBuffer } from "./scratch-buffer.ts";
import { loadSnappy } from "./snappy.ts";
import { toStored } from "./stored-values.ts";
import { INDEX_BYTES_MAX, TableReader } from "./table-reader.ts";
import { resetUnfinishedDatabase } from "./unfinished-database.ts";

/** LevelDB's settings for the applied state. */
export interface LevelEngineOptions {
  /**
   * The size of LevelDB's block cache. It serves scans and reads of large rows.
   *
   * @default 32 MiB
   */
  readonly cacheSize?: number;
  /**
   * The maximum size of LevelDB's log and of each of its one or two memtables. A larger size
   * means fewer but longer compactions and a slower start.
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
   * Whether the caller may scan rows. If not, the directory needs no placeholder. Default: true.
   */
  readonly isScanned?: boolean;
  /** LevelDB keeps the index of each open table in memory. Default: 1000. */
  readonly openFilesMax?: number;
  /** @default INDEX_BYTES_MAX */
  readonly indexBytesMax?: number;
  /** Default: two jobs for this engine alone, which suits Node's default pool of four threads. */
  readonly jobs?: LevelJobs;
  /** Limits how many of `jobs` the reads and writes of this engine use. Default: all. */
  readonly gate?: Pick<Semaphore, "run">;
  /**
   * Awaited before each batch. If it rejects, the batch fails as if the disk had reported this.
   */
  readonly beforeWrite?: (() => Promise<void>) | undefined;
}

const MIB = 1024 * 1024;
export const LEVEL_SIZES: Readonly<
  Record<"cacheSize" | "writeBufferSize" | "indexBytesMax", number>
> = {
  cacheSize: 32 * MIB,
  writeBufferSize: 16 * MIB,
  indexBytesMax: INDEX_BYTES_MAX,
};
export const OPEN_FILES_MAX = 1_000;
const JOBS_MAX = 2;
/**
 * A batch is passed to LevelDB in slices of this many rows, so that a large one does not block the
 * event loop.
 */
const BATCH_SLICE_ROWS = 1_000;
/** How often a compaction checks whether LevelDB has begun it, in ms. Batches wait until then. */
const NEW_LOG_POLL_MS = 2;
const BINARY = { keyEncoding: "buffer", valueEncoding: "buffer" } as const;
/** Above all keys. */
const LAST_KEY = Buffer.alloc(64, 255);
/**
 * The key and the value of a row that readers skip. The iterators of `classic-level` need a
 * database with a row.
 */
const PLACEHOLDER = Buffer.alloc(0);
/** A batch copies each value immediately, so all engines can use the same memory. */
const STORED = new ScratchBuffer();

type Database = Level<Buffer, Buffer>;

/**
 * Opens or creates a LevelDB directory and takes its lock.
 *
 * @throws {DirectoryLockedError} if another process has the lock.
 * @throws {StateCorruptError} if the files are corrupted.
 * @throws {DiskFullError} if there is too little disk space.
 * @throws {FilesUnusableError} if the directory cannot be opened for another reason.
 */
export async function openLevelEngine(
  directory: string,
  options: LevelEngineOptions = {},
): Promise<Engine> {
  // A process that cannot read compressed tables must fail now, not after it has accepted writes.
  loadSnappy();
  // Check first, because the constructor of `Level` starts to open the database.
  try {
    await resetUnfinishedDatabase(directory);
    await checkLevelFiles(directory);
  } catch (error) {
    throw toOpeningError(error, directory);
  }
  const database: Database = new Level<Buffer, Buffer>(directory, {
    ...BINARY,
    cacheSize: options.cacheSize ?? LEVEL_SIZES.cacheSize,
    writeBufferSize: options.writeBufferSize ?? LEVEL_SIZES.writeBufferSize,
    compression: options.compression ?? true,
    maxOpenFiles: options.openFilesMax ?? OPEN_FILES_MAX,
  });
  try {
    await database.open();
    // LevelDB syncs neither its rename of `CURRENT` nor the directory that it has created.
    await syncParentDirectory(join(directory, "CURRENT"));
    await syncParentDirectory(directory);
    if (options.isScanned !== false && (await database.get(PLACEHOLDER)) === undefined) {
      await database.put(PLACEHOLDER, PLACEHOLDER, { sync: true });
    }
    const { jobs = new LevelJobs(JOBS_MAX), gate = jobs.createGate() } = options;
    const tables = await TableReader.open(directory, options.indexBytesMax);
    return new LevelEngine({ database, directory, gate, tables }, jobs, options);
  } catch (error) {
    await database.close();
    throw toOpeningError(error, directory);
  }
}

class LevelEngine implements Engine {
  pinnedBytes = 0;
  readonly #deps: LevelDeps;
  readonly #jobs: LevelJobs;
  /** The failure of a batch; no other batch is written after it. */
  #failure: unknown;
  readonly #snapshots = new Set<LevelSnapshot>();
  /**
   * A batch and a compaction can both rotate LevelDB's memtable. They are serialized: see
   * {@link #pinSnapshots}.
   */
  readonly #mutex = new Semaphore(1);
  /** The number of batches that were written. */
  #batches = 0;
  readonly #beforeWrite: LevelEngineOptions["beforeWrite"];

  constructor(deps: LevelDeps, jobs: LevelJobs, { beforeWrite }: LevelEngineOptions) {
    this.#jobs = jobs;
    this.#deps = deps;
    this.#beforeWrite = beforeWrite;
  }

  /**
   * After a failed batch LevelDB's log may end in an incomplete record. LevelDB would write further
   * batches after it and report them as durable, but would not find them when it is opened again.
   */
  async writeDurably(changes: Iterable<RowChange>): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure;
    const { database, directory, gate, tables } = this.#deps;
    try {
      await this.#beforeWrite?.();
      // After a failure, closing the database also closes the batch.
      const batch = database.batch();
      let left = BATCH_SLICE_ROWS;
      for (const change of changes) {
        const { value } = change;
        const keyBytes = change.keyBytes ?? toBuffer(change.key);
        tables.willWrite(keyBytes);
        if (value === undefined) batch.del(keyBytes as Buffer);
        else batch.put(keyBytes as Buffer, toStored(keyBytes, value, STORED));
        if (--left > 0) continue;
        await new Promise(setImmediate);
        left = BATCH_SLICE_ROWS;
      }
      await this.#mutex.run(async () => {
        await this.#pinSnapshots();
        await gate.run(() => batch.write({ sync: true }));
        this.#batches++;
      });
      // Any batch may be the first in a new log, and LevelDB syncs its directory only with the
      // manifest (`SyncDirIfManifest` in util/env_posix.cc). A power cut could lose that log.
      await gate.run(() => syncParentDirectory(join(directory, "CURRENT")));
      await gate.run(() => tables.written());
    } catch (error) {
      this.#failure = toStorageError(error, directory);
      throw this.#failure;
    }
  }

  getSync(key: ByteString): Uint8Array | undefined {
    return readRow(this.#deps, key);
  }

  getMany(keys: readonly ByteString[]): Promise<readonly (Uint8Array | undefined)[]> {
    return this.#read((snapshot) => snapshot.getMany(keys));
  }

  scan(scan: RowScan): Promise<readonly Row[]> {
    return this.#read((snapshot) => snapshot.scan(scan));
  }

  snapshot(): LevelSnapshot {
    const snapshot = new LevelSnapshot(this.#deps, this.#batches);
    this.#snapshots.add(snapshot);
    void snapshot.closed.then(() => this.#snapshots.delete(snapshot));
    return snapshot;
  }

  checkpoint(): Promise<Checkpoint> {
    return this.#mutex.run(async () => {
      // The log may end in an incomplete record.
      if (this.#failure !== undefined) throw this.#failure;
      return LevelCheckpoint.take(this.#deps, () => this.snapshot());
    });
  }

  get longKeyBytes(): number {
    return this.#deps.tables.keyMemory.bytes;
  }

  get waitedMs(): number {
    return this.#deps.tables.files.waits.waitedMs;
  }

  /**
   * The size of all files: the tables as LevelDB counts them, its logs with the rows that are in no
   * table yet, and the manifest. Never 0.
   */
  async approximateBytes(): Promise<number> {
    const { directory, gate } = this.#deps;
    const database = this.#deps.database as unknown as {
      approximateSize(from: Buffer, to: Buffer): Promise<number>;
    };
    await gate.run(() => this.#deps.tables.update());
    const isPinned = [...this.#snapshots].some(({ holdsTables }) => holdsTables);
    this.pinnedBytes = isPinned
      ? await gate.run(async () => totalBytes(directory, await obsoleteTables(directory)))
      : 0;
    const tables = gate.run(() => database.approximateSize(Buffer.alloc(0), LAST_KEY));
    return (await tables) + (await gate.run(() => otherBytes(directory)));
  }

  /**
   * Verifies the tables first: LevelDB does not, and would give a corrupted row a valid checksum.
   * The compaction occupies one thread pool job, which waits for LevelDB's own thread.
   */
  compact(onStart?: () => void): Promise<CompactionResult> {
    return this.#jobs.compactions.run(() => {
      onStart?.();
      return this.#compact();
    });
  }

  async #compact(): Promise<CompactionResult> {
    await this.verify(nextIteration);
    const { directory } = this.#deps;
    // The engine's own gate may admit only one job, and its reads and writes must continue.
    const gate = this.#jobs.createGate();
    const database = this.#deps.database as unknown as {
      compactRange(from: Buffer, to: Buffer): Promise<void>;
    };
    const before = [...this.#snapshots];
    const { compacted } = await this.#mutex.run(async () => {
      await this.#pinSnapshots();
      const log = await currentLog(directory);
      const compacting = gate.run(() => database.compactRange(Buffer.alloc(0), LAST_KEY));
      const ended = compacting.then(
        () => true,
        () => true,
      );
      // LevelDB begins a new log together with the new memtable.
      while (!(await Promise.race([ended, setTimeout(NEW_LOG_POLL_MS, false)]))) {
        if ((await currentLog(directory).catch(() => log)) > log) break;
      }
      return { compacted: compacting };
    });
    await compacted;
    const holding = [...before, ...this.#snapshots].filter(({ holdsTables }) => holdsTables);
    const closed = Promise.all(holding.map((snapshot) => snapshot.closed)).then(() => undefined);
    return { heldUntil: holding.length === 0 ? undefined : closed };
  }

  async verify(pace: (bytes: number) => Promise<void>): Promise<void> {
    try {
      await checkLevelTablesInUse(this.#deps.directory, pace);
    } catch (error) {
      throw corruptionIn(error) ?? toStorageError(error, this.#deps.directory);
    }
  }

  async close(): Promise<void> {
    this.#deps.tables.files.closeAll();
    await this.#deps.database.close();
    await Promise.all(Array.from(this.#snapshots, (snapshot) => snapshot.close()));
  }

  /** LevelDB's own reads would take a snapshot that {@link #pinSnapshots} does not know. */
  async #read<Result>(read: (snapshot: EngineSnapshot) => Promise<Result>): Promise<Result> {
    const snapshot = this.snapshot();
    try {
      return await read(snapshot);
    } finally {
      await snapshot.close();
    }
  }

  /**
   * Call this before LevelDB may flush its memtable. No table may have a row that
   * is newer than an open snapshot of LevelDB: compactions would keep two versions of the row, and
   * LevelDB 1.20 can later swap them (decision 50).
   */
  async #pinSnapshots(): Promise<void> {
    const old = [...this.#snapshots].filter(({ batches }) => batches < this.#batches);
    await Promise.all(old.map((snapshot) => snapshot.pin()));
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
  return totalBytes(directory, names);
}

async function totalBytes(directory: string, names: readonly string[]): Promise<number> {
  // LevelDB may delete a file in between.
  const sizes = names.map((name) =>
    stat(join(directory, name)).then(
      ({ size }) => size,
      () => 0,
    ),
  );
  return (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0);
}
