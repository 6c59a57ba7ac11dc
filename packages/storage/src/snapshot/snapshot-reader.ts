import { crc32c, type EventLoop } from "@holdfast/base";
import type { EngineCursor, EngineSnapshot } from "../engine.ts";
import { RowStreamEncoder } from "./row-stream.ts";
import type { SnapshotChunk } from "./snapshot-chunk.ts";
import { SNAPSHOT_LIMITS, type SnapshotLimits } from "./snapshot-chunk.ts";

export interface SnapshotReaderOptions {
  /** The caller closes it after the reader. */
  readonly snapshot: EngineSnapshot;
  readonly eventLoop: EventLoop;
  readonly limits?: SnapshotLimits;
}

/**
 * Reads a snapshot as a sequence of chunks. The same state always gives the same chunks. Holds only
 * one chunk and one step of the engine in memory, and yields to the event loop after each step.
 */
export class SnapshotReader {
  readonly #cursor: EngineCursor;
  readonly #eventLoop: EventLoop;
  readonly #encoder: RowStreamEncoder;
  #sequence = 0;
  #rows = 0;
  #bytes = 0;
  #crc = 0;
  #atEnd = false;

  constructor({ snapshot, eventLoop, limits = SNAPSHOT_LIMITS }: SnapshotReaderOptions) {
    this.#cursor = snapshot.cursor(limits.readBytes);
    this.#eventLoop = eventLoop;
    this.#encoder = new RowStreamEncoder(limits.chunkBytes);
  }

  /** The size of all chunks so far. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Returns the next chunk. Calls do not overlap, and none follows the last chunk. */
  async next(): Promise<SnapshotChunk> {
    while (this.#encoder.pieces === 0 && !this.#atEnd) {
      const rows = await this.#cursor.next();
      for (const row of rows) this.#encoder.add(row);
      this.#rows += rows.length;
      this.#atEnd = rows.length === 0;
      if (!this.#atEnd) await this.#eventLoop.next();
    }
    const piece = this.#encoder.take();
    if (piece !== undefined) return this.#chunk(piece, undefined);
    const rest = this.#encoder.takeRest();
    return this.#chunk(rest, { rows: this.#rows, bytes: this.#bytes + rest.length });
  }

  close(): Promise<void> {
    return this.#cursor.close();
  }

  #chunk(bytes: Uint8Array, end: SnapshotChunk["end"]): SnapshotChunk {
    this.#bytes += bytes.length;
    this.#crc = crc32c(bytes, 0, bytes.length, this.#crc);
    return { sequence: this.#sequence++, bytes, crc: this.#crc, end };
  }
}
