import type { ByteString, Row, RowOrSize, RowScan } from "@holdfast/base";

/** One change in a batch. `value` is `undefined` for a deletion. */
export interface RowChange {
  /** Not empty. */
  readonly key: ByteString;
  /** The same key. Set if it is cheaper to read than `key`. */
  readonly keyBytes?: Uint8Array;
  readonly value: Uint8Array | undefined;
}

/**
 * An ordered store of rows: LevelDB in production, memory in tests.
 *
 * An open engine holds the lock of its directory until {@link close}. A batch is atomic. Every
 * batch is written with `sync: true`, because a later synced batch does not make an earlier
 * unsynced one durable (google/leveldb#193).
 */
export interface Engine extends EngineReads {
  /**
   * Writes one batch; resolves when it is durable. Do not modify `changes` until then: the engine
   * may iterate over them several times, across event-loop iterations, but must copy the bytes that
   * it keeps. Calls do not overlap, and none follows a failed one.
   */
  writeDurably(changes: Iterable<RowChange>): Promise<void>;
  /**
   * Allows value files for the large rows with this prefix (decision 84).
   * The keys of these rows have at most 255 bytes, and none of
   * their earlier values begins with the byte 255. Absent if the engine has no value files.
   */
  separateValues?(prefix: ByteString): void;
  /** Takes a snapshot of all rows synchronously. It keeps deleted rows on disk: close it soon. */
  snapshot(): EngineSnapshot;
  /**
   * Takes a checkpoint between two batches, which waits for a few milliseconds. Absent, or resolves
   * with `undefined`, if the engine has no files.
   *
   * @throws {StateCorruptError} if a file is missing.
   */
  checkpoint?(): Promise<Checkpoint | undefined>;
  /** The approximate size on disk, without {@link pinnedBytes}. */
  approximateBytes(): Promise<number>;
  /**
   * Like {@link approximateBytes}, but counts the live values of value files at their size before
   * compression, which it estimates from a sample. Absent if the engine has no value files.
   */
  uncompressedBytes?(): Promise<number>;
  /**
   * The size of the obsolete files that open snapshots keep on disk, no older than the last
   * {@link approximateBytes}. Absent if the engine has no files.
   */
  readonly pinnedBytes?: number | undefined;
  /**
   * The memory that the engine needs because keys are long, as of the last batch or
   * {@link approximateBytes}. Deleted rows count until a compaction. Absent if it needs none.
   */
  readonly longKeyBytes?: number | undefined;
  /**
   * Frees the disk space of deleted rows in the background. Absent if the engine frees it
   * automatically.
   *
   * @param onStart Called when the compaction no longer waits for those of other engines.
   */
  compact?(onStart?: () => void): Promise<CompactionResult>;
  /**
   * Reads all tables and verifies their checksums while other reads and writes continue. Then reads
   * values from where the previous call stopped. After each step, awaits `pace` with the number of
   * bytes read. Absent if the engine has no checksums.
   *
   * @throws {StateCorruptError}
   */
  verify?(pace: (bytes: number) => Promise<void>): Promise<void>;
  /**
   * The engine is being reopened after the disk was full: synchronous reads fail, and other reads
   * wait. Absent if the engine is never reopened.
   */
  readonly isReopening?: boolean;
  /**
   * The total time that synchronous reads have waited for the disk, in ms.
   * Absent if all their time counts.
   */
  readonly waitedMs?: number | undefined;
  /** Batches no longer wait for disk space but fail without it. Absent if batches never wait. */
  stopWaiting?(): void;
  /** Closes open snapshots and scans, and releases the lock. Idempotent. */
  close(): Promise<void>;
}

/** The files of an engine at one moment. In a new directory, they open as the same rows. */
export interface Checkpoint {
  /** The directory, for messages. */
  readonly path: string;
  /** The value files, and then those of LevelDB. */
  readonly files: readonly CheckpointFile[];
  /** The same rows. It keeps the files on disk until it is closed. Read it only asynchronously. */
  readonly snapshot: EngineSnapshot;
}

/** An immutable file, or the first bytes of an append-only one. */
export interface CheckpointFile {
  readonly name: string;
  readonly bytes: number;
  /**
   * Reads exactly `length` bytes. Calls for one checkpoint do not overlap.
   *
   * @param scratch at least `length` bytes. The result may be a view of it.
   * @throws {StateCorruptError} if the file is missing or too short.
   */
  read(offset: number, length: number, scratch?: Uint8Array): Promise<Uint8Array>;
}

export interface CompactionResult {
  /**
   * Resolves when the snapshots that kept the engine from freeing all space are closed: compact
   * again then. `undefined` if there were none.
   */
  readonly heldUntil: Promise<void> | undefined;
}

export interface EngineReads {
  /** Reads synchronously: a few microseconds for a cached row. */
  getSync(key: ByteString): Uint8Array | undefined;
  getMany(keys: readonly ByteString[]): Promise<readonly (Uint8Array | undefined)[]>;
  scan(scan: RowScan): Promise<readonly Row[]>;
}

export interface EngineSnapshot extends EngineReads {
  /**
   * The engine was reopened since the snapshot was taken, so the snapshot is no longer readable.
   * Absent if the engine is never reopened.
   */
  readonly isInvalid?: boolean;
  /**
   * Whether {@link getSync} must not be called any more. That can begin with the second batch or
   * the first compaction after the snapshot was taken (decision 50). Absent if synchronous reads
   * always work.
   */
  readonly readsNeedThreadPool?: boolean;
  /** Like {@link getMany}, but reads no value file. Absent if the engine has no value files. */
  getManyOrSizes?(keys: readonly ByteString[]): Promise<readonly RowOrSize[]>;
  /**
   * Iterates over all rows in key order, with about `stepBytes` per step, without evicting cached
   * blocks.
   */
  cursor(stepBytes: number): EngineCursor;
  close(): Promise<void>;
}

/** A position in a snapshot. Calls do not overlap. */
export interface EngineCursor {
  /** Returns the next rows; an empty array at the end. */
  next(): Promise<readonly Row[]>;
  /** Idempotent. */
  close(): Promise<void>;
}
