import { assert, type EventLoop } from "@holdfast/base";
import type { Engine, RowChange } from "../engine.ts";
import { ChunkSequence } from "./chunk-sequence.ts";
import { RowStreamDecoder } from "./row-stream.ts";
import type { SnapshotChunk } from "./snapshot-chunk.ts";
import { SNAPSHOT_LIMITS, SnapshotCorruptError, type SnapshotLimits } from "./snapshot-chunk.ts";

export interface StagedStateOptions {
  /** An empty engine without other users. The caller closes it. */
  readonly engine: Engine;
  readonly eventLoop: EventLoop;
  readonly limits?: SnapshotLimits;
}

/**
 * Receives a row stream: checks the chunks and writes their rows in durable batches. The state is
 * durable once {@link isComplete}.
 */
export class StagedState {
  readonly #engine: Engine;
  readonly #eventLoop: EventLoop;
  readonly #limits: SnapshotLimits;
  readonly #chunks: ChunkSequence;
  readonly #decoder: RowStreamDecoder;
  #batch: RowChange[] = [];
  #batchBytes = 0;
  #rows = 0;
  #isComplete = false;

  constructor({ engine, eventLoop, limits = SNAPSHOT_LIMITS }: StagedStateOptions) {
    this.#engine = engine;
    this.#eventLoop = eventLoop;
    this.#limits = limits;
    this.#chunks = new ChunkSequence(limits.chunkBytes);
    this.#decoder = new RowStreamDecoder(limits.rowBytesMax);
  }

  /** The sequence of the next chunk. */
  get next(): number {
    return this.#chunks.next;
  }

  get rows(): number {
    return this.#rows;
  }

  get bytes(): number {
    return this.#chunks.bytes;
  }

  /** Everything has arrived and is durable. */
  get isComplete(): boolean {
    return this.#isComplete;
  }

  /**
   * Accepts the next chunk; resolves when the caller may send another. Calls do not overlap. The
   * chunk's bytes must not change until the state is complete or discarded.
   *
   * @throws SnapshotCorruptError. The state remains usable only if {@link next} has not changed.
   */
  async take(chunk: SnapshotChunk): Promise<void> {
    assert(!this.#isComplete, "unexpected chunk after the final one");
    this.#chunks.accept(chunk);
    const { bytes, end } = chunk;
    await this.#decode(bytes);
    this.#batchBytes += bytes.length;
    if (end === undefined) {
      if (this.#batchBytes >= this.#limits.batchBytes) await this.#write();
      return;
    }
    if (!this.#decoder.isBetweenRows || this.#rows !== end.rows) {
      throw new SnapshotCorruptError(`it is truncated after ${this.#rows} of ${end.rows} rows`);
    }
    await this.#write();
    this.#isComplete = true;
  }

  /**
   * A chunk with many small rows would block the event loop for too long, so it is decoded in
   * batches.
   */
  async #decode(bytes: Uint8Array): Promise<void> {
    const { readBytes } = this.#limits;
    for (let from = 0; from < bytes.length; from += readBytes) {
      if (from > 0) await this.#eventLoop.next();
      const rows = this.#decoder.push(bytes.subarray(from, from + readBytes));
      this.#rows += rows.length;
      for (const row of rows) this.#batch.push(row);
    }
  }

  async #write(): Promise<void> {
    const batch = this.#batch;
    this.#batch = [];
    this.#batchBytes = 0;
    if (batch.length > 0) await this.#engine.writeDurably(batch);
  }
}
