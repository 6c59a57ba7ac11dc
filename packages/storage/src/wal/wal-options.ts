import type { Clock, Logger } from "@holdfast/base";
import type { Files } from "../files.ts";

export interface WriteAheadLogOptions {
  readonly files: Files;
  /**
   * The directory of the segments, relative to the store's directory. The first append creates it.
   */
  readonly directory: string;
  /**
   * The size of a segment, a multiple of the sector size. With larger segments the WAL switches
   * files less often, keeps more compacted entries on disk, and takes longer to recover.
   *
   * @default 32 MiB
   */
  readonly segmentBytes?: number;
  /**
   * A smaller size for segments on a small disk. A write that needs more gets a segment that is
   * larger by its own size, up to `segmentBytes`.
   *
   * @default segmentBytes
   */
  readonly usualSegmentBytes?: number | undefined;
  /**
   * Maximum size of a frame that contains several writes of an append. A larger single write gets
   * its own frame.
   *
   * @default 8 MiB
   */
  readonly frameBytesMax?: number;
  /**
   * The free disk space that must remain when a segment is created in advance.
   * {@link WriteAheadLog.diskFullReason} reports a lack of space before an append fails.
   *
   * @default 0
   */
  readonly reserveBytes?: number;
  readonly logger: Logger;
  /**
   * With a clock, an append that needs a new segment waits for disk space. Without a clock, it
   * fails.
   */
  readonly clock?: Clock;
}

export interface WalStats {
  readonly frames: number;
  readonly segments: number;
  /**
   * Whether the next segment exists already. If not, a full disk can stop the WAL (decision 16).
   */
  readonly spareReady: boolean;
  /** The size of the in-memory WAL index, which holds frame positions, not entry positions. */
  readonly places: number;
  readonly failed: boolean;
}

export type ResolvedWalOptions = WriteAheadLogOptions & Required<typeof WAL_DEFAULTS>;

const MIB = 1024 * 1024;

export const WAL_DEFAULTS: {
  readonly segmentBytes: number;
  readonly frameBytesMax: number;
  readonly reserveBytes: number;
} = Object.freeze({ segmentBytes: 32 * MIB, frameBytesMax: 8 * MIB, reserveBytes: 0 });
