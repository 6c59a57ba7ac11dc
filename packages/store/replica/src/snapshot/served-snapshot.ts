import {
  type CorruptStoreError,
  corruptionIn,
  type EventLoop,
  type Millis,
  Semaphore,
} from "@holdfast/base";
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
  /** The size of all chunks that the peer's current attempt has been sent. */
  bytes = 0;
  isVerifying = false;
  readonly #deps: ServedSnapshotDeps;
  readonly #reader: CheckpointReader | RepeatingRowReader;
  readonly #reading = new Semaphore(1);
  /** Only one chunk waits for the shared rate, so that all transfers get equal parts of it. */
  readonly #pacing = new Semaphore(1);
  /** The chunks that the peer has requested in its current attempt, by sequence. */
  #requested = new Map<number, Promise<SnapshotChunk | undefined> | "sent">();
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

  /** `undefined` for rows, whose size is unknown until their end. */
  get totalBytes(): number | undefined {
    return this.#reader instanceof CheckpointReader ? this.#reader.totalBytes : undefined;
  }

  /**
   * Returns `undefined` if the chunk is no longer in memory or too far ahead, or if the snapshot is
   * closed.
   *
   * A chunk may wait longer than the peer's timeout. A repeated request therefore keeps the place
   * of the first one, and is not paced again: it would use up the rate and cause more timeouts.
   */
  chunk(sequence: number): Promise<SnapshotChunk | undefined> {
    // A peer requests no other chunk until it has the first, so it has started again.
    if (sequence === 0 && this.#requested.size > 1) this.#requested = new Map();
    const requested = this.#requested;
    const earlier = requested.get(sequence);
    if (earlier !== undefined) return earlier === "sent" ? this.#read(sequence) : earlier;
    const sending = this.#pacing.run(async () => {
      const chunk = await this.#read(sequence);
      if (chunk === undefined) requested.delete(sequence);
      if (chunk === undefined || requested !== this.#requested) return chunk;
      const { bytes } = this.#reader;
      await this.#deps.pace(chunk.bytes.length);
      if (this.#isClosed) return undefined;
      requested.set(sequence, "sent");
      this.bytes = bytes;
      this.#deps.afterRead(bytes);
      return chunk;
    });
    requested.set(sequence, sending);
    return sending;
  }

  /**
   * Verifies the files once, and reads no chunk meanwhile. Resolves with any corruption that the
   * row stream would either skip or detect, for example in a deleted value.
   *
   * @throws {import("@holdfast/storage").StateCorruptError} for a table block, which can hide rows.
   */
  verify(): Promise<CorruptStoreError | undefined> {
    this.isVerifying ||= this.#verifying === undefined;
    this.#verifying ??= this.#reading
      .run(async () => {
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
      })
      .finally(() => {
        this.isVerifying = false;
      });
    return this.#verifying;
  }

  /** May be repeated. */
  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    await this.#reading.run(async () => undefined);
    if (this.#reader instanceof RepeatingRowReader) await this.#reader.close();
    await this.#deps.snapshot.close();
  }

  #read(sequence: number): Promise<SnapshotChunk | undefined> {
    return this.#reading.run(async () => {
      const isInReach = sequence < this.#reader.next + this.#deps.chunksMax;
      return isInReach && !this.#isClosed ? this.#reader.read(sequence) : undefined;
    });
  }
}
