import { type CorruptStoreError, corruptionIn, type EventLoop, type Millis } from "@holdfast/base";
import type { EntryId, Epoch } from "@holdfast/raft";
import {
  type Checkpoint,
  CheckpointReader,
  CheckpointVerifier,
  type EngineSnapshot,
  RepeatingRowReader,
  type SnapshotChunk,
} from "@holdfast/storage";

export interface ServedSnapshotDeps {
  readonly epoch: Epoch;
  readonly last: EntryId;
  readonly snapshot: EngineSnapshot;
  /** The files of `snapshot`. Without them, the peer gets its rows. */
  readonly checkpoint: Checkpoint | undefined;
  readonly eventLoop: EventLoop;
  readonly chunksMax: number;
  /** Resolves when these bytes may be used, and the next ones may be read. */
  pace(bytes: number): Promise<void>;
  /** Receives the size of all chunks so far. */
  afterRead(bytes: number): void;
}

/**
 * Reads a snapshot for one peer, chunk by chunk on request. The peer may repeat chunks, or start
 * again.
 */
export class ServedSnapshot {
  readonly epoch: Epoch;
  readonly last: EntryId;
  /** When the snapshot was opened, or a chunk was last requested or returned. */
  usedAt: Millis;
  isVerifying = false;
  readonly #deps: ServedSnapshotDeps;
  readonly #reader: CheckpointReader | RepeatingRowReader;
  #reading: Promise<unknown> = Promise.resolve();
  #verifying: Promise<CorruptStoreError | undefined> | undefined;
  #isClosed = false;

  constructor(deps: ServedSnapshotDeps, openedAt: Millis) {
    this.#deps = deps;
    this.epoch = deps.epoch;
    this.last = deps.last;
    this.usedAt = openedAt;
    const { checkpoint } = deps;
    this.#reader = checkpoint
      ? new CheckpointReader(checkpoint.files)
      : new RepeatingRowReader(deps);
  }

  /** The size of all chunks so far. */
  get bytes(): number {
    return this.#reader.bytes;
  }

  /** `undefined` for rows, whose size is unknown until their end. */
  get totalBytes(): number | undefined {
    return this.#reader instanceof CheckpointReader ? this.#reader.totalBytes : undefined;
  }

  /**
   * Returns `undefined` if the chunk is no longer in memory or too far ahead, or if the snapshot is
   * closed.
   */
  chunk(sequence: number): Promise<SnapshotChunk | undefined> {
    const { chunksMax, pace, afterRead } = this.#deps;
    return this.#inTurn(async () => {
      if (this.#isClosed || sequence >= this.#reader.next + chunksMax) return undefined;
      const chunk = await this.#reader.read(sequence);
      if (chunk !== undefined) await pace(chunk.bytes.length);
      if (this.#isClosed) return undefined;
      afterRead(this.bytes);
      return chunk;
    });
  }

  /**
   * Verifies the files once, and reads no chunk meanwhile. Resolves with any corruption that the
   * row stream would either skip or detect, for example in a deleted value.
   *
   * @throws {import("@holdfast/storage").StateCorruptError} for a table block, which can hide rows.
   */
  verify(): Promise<CorruptStoreError | undefined> {
    this.isVerifying ||= this.#verifying === undefined;
    this.#verifying ??= this.#inTurn(async () => {
      const { checkpoint, pace, eventLoop } = this.#deps;
      if (checkpoint === undefined || this.#isClosed) return undefined;
      const verifier = new CheckpointVerifier(checkpoint.path, async (bytes) => {
        await pace(bytes);
        await eventLoop.next();
        if (this.#isClosed) throw new Error("the snapshot was closed");
      });
      try {
        for (const file of checkpoint.files) await verifier.verifyFile(file);
        await verifier.verifyPointers(checkpoint.snapshot);
        return undefined;
      } catch (error) {
        const corruption = corruptionIn(error);
        if (corruption === undefined) throw error;
        await verifier.verifyTableBlocks(checkpoint.files);
        return corruption;
      }
    }).finally(() => {
      this.isVerifying = false;
    });
    return this.#verifying;
  }

  /** May be repeated. */
  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    await this.#reading;
    if (this.#reader instanceof RepeatingRowReader) await this.#reader.close();
    await this.#deps.snapshot.close();
  }

  #inTurn<Result>(read: () => Promise<Result>): Promise<Result> {
    const done = this.#reading.then(read);
    this.#reading = done.catch(() => undefined);
    return done;
  }
}
