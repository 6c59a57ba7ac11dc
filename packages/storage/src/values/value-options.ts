import type { Clock, EventLoop, Logger, Millis, Semaphore } from "@holdfast/base";
import type { DiskWaits } from "../disk-waits.ts";
import type { Files } from "../files.ts";

export interface ValueLimits {
  /** Smaller values stay in LevelDB. At least the size of a pointer. */
  readonly valueBytesMin: number;
  /** The next file begins at this size, or at a 256th of all files if that is more. */
  readonly fileBytes: number;
  /** The size of one write to a file, and of one step of a collection. */
  readonly stepBytes: number;
  /**
   * The garbage that may stay, beyond a third of the live values. LevelDB may keep as much, or a
   * quarter of its size.
   */
  readonly garbageBytes: number;
  /** A collection begins this long after it is due, because further deletions usually follow. */
  readonly collectionDelayMs: Millis;
}

const MIB = 1024 * 1024;

/** The pointer cache grows up to this size, which holds about 250,000 pointers. */
export const POINTER_CACHE_BYTES: number = 16 * MIB;

export const VALUE_LIMITS: ValueLimits = Object.freeze({
  valueBytesMin: 1024,
  fileBytes: 16 * MIB,
  stepBytes: 2 * MIB,
  garbageBytes: 8 * MIB,
  collectionDelayMs: 5_000,
});

export interface ValueDeps {
  readonly files: Files;
  /** The directory of the state, in `files`. */
  readonly directory: string;
  /** Its path, for messages. */
  readonly path: string;
  readonly clock: Clock;
  readonly eventLoop: Pick<EventLoop, "next">;
  readonly logger: Logger;
  /** Limits the jobs in the thread pool. */
  readonly gate: Pick<Semaphore, "run">;
  /** Absent if the files are not on a real disk. */
  readonly waits?: DiskWaits;
  readonly limits: ValueLimits;
  /** @default POINTER_CACHE_BYTES */
  readonly pointerCacheBytes?: number;
}
