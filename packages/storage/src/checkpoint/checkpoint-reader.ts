import { crc32c } from "@holdfast/base";
import type { CheckpointFile } from "../engine.ts";
import { SNAPSHOT_LIMITS, type SnapshotChunk } from "../snapshot/snapshot-chunk.ts";
import { encodeHeader } from "./checkpoint-format.ts";

/** Where a chunk is, in its file and in the stream. */
interface ChunkPlace {
  readonly file: Pick<CheckpointFile, "read">;
  readonly offset: number;
  readonly length: number;
  readonly end: number;
}

/**
 * Reads a checkpoint as a sequence of chunks: the list of its files, and then their bytes. No chunk
 * spans two files, so none is copied. It keeps no chunk, but reads a repeated one again.
 */
export class CheckpointReader {
  /** The size of the whole stream. */
  readonly totalBytes: number;
  /** The end of the chunk that was read last. */
  bytes = 0;
  readonly #places: ChunkPlace[] = [];
  /** The checksum of the stream after each chunk that was read. */
  readonly #crcs: number[] = [];

  constructor(files: readonly CheckpointFile[], chunkBytes: number = SNAPSHOT_LIMITS.chunkBytes) {
    const header = encodeHeader(files);
    const read = async (offset: number, length: number) => header.subarray(offset, offset + length);
    let end = 0;
    for (const file of [{ bytes: header.length, read }, ...files]) {
      for (let offset = 0; offset < file.bytes; offset += chunkBytes) {
        const length = Math.min(chunkBytes, file.bytes - offset);
        end += length;
        this.#places.push({ file, offset, length, end });
      }
    }
    this.totalBytes = end;
  }

  /** The sequence of the first chunk that was never read. */
  get next(): number {
    return this.#crcs.length;
  }

  /** Returns `undefined` after the last chunk. Calls do not overlap. */
  async read(sequence: number): Promise<SnapshotChunk | undefined> {
    const place = this.#places[sequence];
    if (place === undefined) return undefined;
    // Each checksum continues the previous one.
    while (this.next < sequence) await this.read(this.next);
    const bytes = await place.file.read(place.offset, place.length);
    const crc = crc32c(bytes, 0, bytes.length, this.#crcs[sequence - 1]);
    this.#crcs[sequence] = crc;
    this.bytes = place.end;
    const end = place.end === this.totalBytes ? { rows: 0, bytes: place.end } : undefined;
    return { sequence, bytes, crc, end };
  }
}
