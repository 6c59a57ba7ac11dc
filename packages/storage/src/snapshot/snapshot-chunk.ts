import { HoldfastError } from "@holdfast/base";

/** One chunk of a snapshot, which is a stream of files or of rows. */
export interface SnapshotChunk {
  /** Starts at 0. */
  readonly sequence: number;
  readonly bytes: Uint8Array;
  /**
   * CRC-32C of the stream up to the end of this chunk, so that it also detects missing and
   * duplicate chunks.
   */
  readonly crc: number;
  /** The totals of the stream; only in the last chunk. A stream of files has 0 rows. */
  readonly end: { readonly rows: number; readonly bytes: number } | undefined;
}

/** Sizes for sending and receiving a snapshot. */
export interface SnapshotLimits {
  /** The maximum size of a chunk. */
  readonly chunkBytes: number;
  /** The approximate size of what is read or decoded in one event-loop iteration. */
  readonly readBytes: number;
  /** Received rows are written durably in batches of this size. */
  readonly batchBytes: number;
  /** Maximum size of a row. A larger one proves that the stream is corrupt. */
  readonly rowBytesMax: number;
}

const KIB = 1024;

export const SNAPSHOT_LIMITS: SnapshotLimits = Object.freeze({
  chunkBytes: 256 * KIB,
  readBytes: 64 * KIB,
  batchBytes: 512 * KIB,
  rowBytesMax: 64 * KIB * KIB,
});

/**
 * A received snapshot differs from what was sent, or has an unknown format. The member discards it.
 */
export class SnapshotCorruptError extends HoldfastError {
  readonly code = "SNAPSHOT_CORRUPT";
  readonly outcome = "not-applied";
  override readonly retryable = true;

  constructor(found: string) {
    super(
      `a received snapshot is corrupted: ${found}; the member discards it and requests it again`,
    );
  }
}
