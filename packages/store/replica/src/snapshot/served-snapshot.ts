import type { EventLoop, Millis } from "@holdfast/base";
import type { EntryId, Epoch } from "@holdfast/raft";
import {
  type Checkpoint,
  CheckpointReader,
  CheckpointVerifier,
  type EngineSnapshot,
  type SnapshotChunk,
  SnapshotReader,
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
 * Reads a snapshot for one peer, chunk by chunk on request. The peer may repeat the last chunks, or
 * start again.
 */
export class ServedSnapshot {
  readonly epoch: Epoch;
  readonly last: EntryId;
  /** When the snapshot was opened, or a chunk was last requested or returned. */
  usedAt: Millis;
  readonly #deps: ServedSnapshotDeps;
  #reader: CheckpointReader | SnapshotReader;
  #kept: SnapshotChunk[] = [];
  #reading: Promise<void> = Promise.resolve();
  #verifying: Promise<void> | undefined;
  #failure: unknown;
  #isClosed = false;

  constructor(deps: ServedSnapshotDeps, openedAt: Millis) {
    this.#deps = deps;
    this.epoch = deps.epoch;
    this.last = deps.last;
    this.usedAt = openedAt;
    this.#reader = this.#newReader();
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
  async chunk(sequence: number): Promise<SnapshotChunk | undefined> {
    await this.#inTurn(() => this.#readTo(sequence));
    return this.#kept.find((chunk) => chunk.sequence === sequence);
  }

  /**
   * Verifies the files once, and reads no chunk meanwhile. Rows are verified as they are read.
   *
   * @throws {import("@holdfast/storage").StateCorruptError}
   */
  verify(): Promise<void> {
    this.#verifying ??= this.#inTurn(async () => {
      const { checkpoint, pace, eventLoop } = this.#deps;
      if (checkpoint === undefined || this.#isClosed) return;
      const verifier = new CheckpointVerifier(checkpoint.path, async (bytes) => {
        await pace(bytes);
        await eventLoop.next();
        if (this.#isClosed) throw new Error("the snapshot was closed");
      });
      for (const file of checkpoint.files) await verifier.verifyFile(file);
      await verifier.verifyPointers(checkpoint.snapshot);
    });
    return this.#verifying;
  }

  /** May be repeated. */
  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    await this.#reading;
    await this.#closeReader();
    await this.#deps.snapshot.close();
    this.#kept = [];
  }

  get #nextSequence(): number {
    return (this.#kept.at(-1)?.sequence ?? -1) + 1;
  }

  get #isAtEnd(): boolean {
    return this.#kept.at(-1)?.end !== undefined;
  }

  #inTurn(read: () => Promise<void>): Promise<void> {
    const done = this.#reading.then(read);
    this.#reading = done.catch(() => undefined);
    return done;
  }

  #newReader(): CheckpointReader | SnapshotReader {
    const { checkpoint } = this.#deps;
    return checkpoint ? new CheckpointReader(checkpoint.files) : new SnapshotReader(this.#deps);
  }

  async #closeReader(): Promise<void> {
    if (this.#reader instanceof SnapshotReader) await this.#reader.close();
  }

  async #readTo(sequence: number): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure;
    const isDiscarded = sequence < (this.#kept[0]?.sequence ?? 0);
    if (isDiscarded && sequence === 0 && !this.#isClosed) {
      await this.#closeReader();
      this.#reader = this.#newReader();
      this.#kept = [];
    }
    if (sequence >= this.#nextSequence + this.#deps.chunksMax) return;
    while (this.#nextSequence <= sequence && !this.#isAtEnd && !this.#isClosed)
      await this.#readNext();
  }

  async #readNext(): Promise<void> {
    const { pace, chunksMax, afterRead } = this.#deps;
    const chunk = await this.#reader.next().catch((failure: unknown) => {
      // A reader that has failed within a chunk cannot continue.
      this.#failure = failure;
      throw failure;
    });
    await pace(chunk.bytes.length);
    if (this.#isClosed) return;
    if (this.#kept.push(chunk) > chunksMax) this.#kept.shift();
    afterRead(this.bytes);
  }
}
