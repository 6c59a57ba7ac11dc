import { crc32c } from "@holdfast/base";
import type { CheckpointFile } from "../engine.ts";
import { SNAPSHOT_LIMITS, type SnapshotChunk } from "../snapshot/snapshot-chunk.ts";
import { encodeHeader } from "./checkpoint-format.ts";

/**
 * Reads a checkpoint as a sequence of chunks: the list of its files, and then their bytes. No chunk
 * spans two files, so none is copied.
 */
export class CheckpointReader {
  /** The size of the whole stream. */
  readonly totalBytes: number;
  readonly #parts: readonly Omit<CheckpointFile, "name">[];
  readonly #chunkBytes: number;
  #part = 0;
  #offset = 0;
  #sequence = 0;
  #bytes = 0;
  #crc = 0;

  constructor(files: readonly CheckpointFile[], chunkBytes: number = SNAPSHOT_LIMITS.chunkBytes) {
    const header = encodeHeader(files);
    const read = async (offset: number, length: number) => header.subarray(offset, offset + length);
    this.#parts = [{ bytes: header.length, read }, ...files];
    this.#chunkBytes = chunkBytes;
    this.totalBytes = this.#parts.reduce((sum, { bytes }) => sum + bytes, 0);
  }

  /** The size of all chunks so far. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Returns the next chunk. Calls do not overlap, and none follows the last chunk. */
  async next(): Promise<SnapshotChunk> {
    for (; this.#offset === this.#parts[this.#part]?.bytes; this.#part++) this.#offset = 0;
    const part = this.#parts[this.#part] as CheckpointFile;
    const length = Math.min(this.#chunkBytes, part.bytes - this.#offset);
    const bytes = await part.read(this.#offset, length);
    this.#offset += length;
    this.#bytes += length;
    this.#crc = crc32c(bytes, 0, length, this.#crc);
    const isLast = this.#bytes === this.totalBytes;
    const end = isLast ? { rows: 0, bytes: this.#bytes } : undefined;
    return { sequence: this.#sequence++, bytes, crc: this.#crc, end };
  }
}
