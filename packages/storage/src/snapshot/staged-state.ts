import { assert, crc32c, type EventLoop } from "@holdfast/base";
import type { Engine, RowChange } from "../engine.ts";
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
 * Receives a snapshot: checks the chunks and writes their rows in durable batches. The state is
 * durable once {@link isComplete}.
 */
export class StagedState {
  readonly #engine: Engine;
  readonly #eventLoop: EventLoop;
  readonly #limits: SnapshotLimits;
  readonly #decoder: RowStreamDecoder;
  #batch: RowChange[] = [];
  #batchBytes = 0;
  #next = 0;
  #crc = 0;
  #rows = 0;
  #bytes = 0;
  #isComplete = false;

  constructor({ engine, eventLoop, limits = SNAPSHOT_LIMITS }: StagedStateOptions) {
    this.#engine = engine;
    this.#eventLoop = eventLoop;
    this.#limits = limits;
    this.#decoder = new RowStreamDecoder(limits.rowBytesMax);
  }

  /** The sequence of the next chunk. */
  get next(): number {
    return this.#next;
  }

  get rows(): number {
    return this.#rows;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Everything has arrived and is durable. */
  get isComplete(): boolean {
    return this.#isComplete;
  }

  /**
   * Checks that a chunk is the next one and intact. If not, the chunk may be requested again.
   *
   * @throws SnapshotCorruptError
   */
  check({ sequence, bytes, crc, end }: SnapshotChunk): void {
    if (sequence !== this.#next) {
      throw new SnapshotCorruptError(`received chunk ${sequence}, expected ${this.#next}`);
    }
    if (bytes.length > this.#limits.chunkBytes) {
      throw new SnapshotCorruptError(
        `chunk ${sequence} has an invalid size of ${bytes.length} bytes`,
      );
    }
    // No node sends an empty chunk before the last; an unbounded number of them would exhaust
    // memory.
    if (bytes.length === 0 && end === undefined) {
      throw new SnapshotCorruptError(`non-final chunk ${sequence} is empty`);
    }
    if (crc32c(bytes, 0, bytes.length, this.#crc) !== crc) {
      throw new SnapshotCorruptError(`checksum mismatch in chunk ${sequence}`);
    }
    if (end !== undefined && end.bytes !== this.#bytes + bytes.length) {
      throw new SnapshotCorruptError(
        `it is truncated after ${this.#bytes + bytes.length} of ${end.bytes} bytes`,
      );
    }
  }

  /**
   * Accepts the next chunk; resolves when the caller may send another. Calls do not overlap. The
   * chunk's bytes must not change until the state is complete or discarded.
   *
   * @throws SnapshotCorruptError. The state remains usable only if {@link next} has not changed.
   */
  async take(chunk: SnapshotChunk): Promise<void> {
    assert(!this.#isComplete, "unexpected chunk after the final one");
    this.check(chunk);
    const { bytes, crc, end } = chunk;
    this.#next++;
    await this.#decode(bytes);
    this.#crc = crc;
    this.#bytes += bytes.length;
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
