import { crc32c } from "@holdfast/base";
import { SNAPSHOT_LIMITS, type SnapshotChunk, SnapshotCorruptError } from "./snapshot-chunk.ts";

/** Checks that the chunks of a snapshot arrive intact and in order. */
export class ChunkSequence {
  /** The sequence of the next chunk. */
  next = 0;
  /** The size of all accepted chunks. */
  bytes = 0;
  readonly #chunkBytes: number;
  #crc = 0;

  constructor(chunkBytes: number = SNAPSHOT_LIMITS.chunkBytes) {
    this.#chunkBytes = chunkBytes;
  }

  /** @throws {SnapshotCorruptError} and changes nothing, so the chunk may be requested again. */
  accept({ sequence, bytes, crc, end }: SnapshotChunk): void {
    if (sequence !== this.next) {
      throw new SnapshotCorruptError(`received chunk ${sequence}, expected ${this.next}`);
    }
    if (bytes.length > this.#chunkBytes) {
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
    if (end !== undefined && end.bytes !== this.bytes + bytes.length) {
      throw new SnapshotCorruptError(
        `it is truncated after ${this.bytes + bytes.length} of ${end.bytes} bytes`,
      );
    }
    this.next++;
    this.bytes += bytes.length;
    this.#crc = crc;
  }
}
