import { assert, backoffMs, type Clock, type Logger, messageOf } from "@holdfast/base";
import type { Files, StoreFile } from "../files.ts";
import { DiskFullError } from "../storage-errors.ts";
import { SECTOR_BYTES, sameMarker } from "./sectors.ts";

/** An open WAL file. */
export interface Segment {
  readonly number: number;
  readonly path: string;
  readonly file: StoreFile;
  readonly size: number;
  /** The end of its last frame. */
  tail: number;
  /** The number of running reads. A file with reads is not recycled. */
  pins: number;
}

export interface SegmentFilesOptions {
  readonly files: Files;
  readonly directory: string;
  readonly segmentBytes: number;
  readonly usualSegmentBytes?: number | undefined;
  /** The free space that must remain when a spare is created in advance. */
  readonly reserveBytes: number;
  readonly logger: Logger;
  /** With a clock, a caller that needs a segment waits for disk space; without one, it fails. */
  readonly clock?: Clock;
}

interface Spare {
  readonly path: string;
  /** The number of the segment whose sectors the file still contains; 0 for a file of zeros. */
  readonly segmentNumber: number;
  readonly size: number;
}

/** The smallest segment, with room for a head and some frames. */
export const SEGMENT_BYTES_MIN: number = 4 * SECTOR_BYTES;

/**
 * The size of the WAL's first segment. It is small because a new node can write nothing before it
 * exists.
 */
export const FIRST_SEGMENT_BYTES: number = 4 * 1024 * 1024;

const SPARES_MAX = 2;
const ZEROS = new Uint8Array(1024 * 1024);
/**
 * Linux may cache a file in pages as large as its first writes (large folios). Each later write to
 * such a page visits all of its blocks, which takes about 30 µs for a page of 1 MiB.
 */
const ZEROS_PART_BYTES = 64 * 1024;
const SYNC_BYTES = 4 * 1024 * 1024;
/** After a failure to create a spare, skip this many `prepare` calls. */
const PREPARE_PAUSE_CALLS = 256;
/** The interval between checks while {@link SegmentFiles.take} waits for disk space, in ms. */
const ROOM_RETRY_MS = 250;
/** The maximum retry backoff, in ms. */
const TRY_PAUSE_MS_MAX = 5_000;
const MIB = 1024 * 1024;

/** The number of the segment with this file name; `undefined` for other files. */
export function segmentNumberOf(name: string): number | undefined {
  return /^[0-9a-f]{16}\.wal$/.test(name) ? Number.parseInt(name, 16) : undefined;
}

/**
 * The WAL files. Preallocates spares, renames them to segments, and recycles retired
 * segments as spares.
 *
 * A spare contains zeros, or sectors of exactly one earlier segment. If that segment has the same
 * marker as the new one, `take` first fills the file with zeros (decision 14).
 */
export class SegmentFiles {
  /** The size of a spare segment, in bytes. */
  readonly usualBytes: number;
  readonly #options: SegmentFilesOptions;
  readonly #spares: Spare[] = [];
  #work: Promise<void> = Promise.resolve();
  #preparing = false;
  #prepareCallsToSkip = 0;
  #diskFullReason: string | undefined;
  #mayWait: boolean;
  #tryAgainAt = 0;
  #retries = 0;
  #stopPause: () => void = () => undefined;

  constructor(options: SegmentFilesOptions) {
    this.#options = options;
    this.usualBytes = Math.min(options.segmentBytes, options.usualSegmentBytes ?? Infinity);
    this.#mayWait = options.clock !== undefined;
  }

  /** Why the last attempt to create a spare failed; `undefined` if a spare was added since. */
  get diskFullReason(): string | undefined {
    return this.#diskFullReason;
  }

  get spareReady(): boolean {
    return this.#spares.length > 0;
  }

  get spares(): number {
    return this.#spares.length;
  }

  pathOf(number: number): string {
    return `${this.#options.directory}/${hex(number)}.wal`;
  }

  /**
   * Returns the numbers of all segments in ascending order. Also finds the spares and removes
   * incomplete ones.
   */
  async list(): Promise<readonly number[]> {
    const { files, directory, logger } = this.#options;
    const numbers: number[] = [];
    for (const name of await files.list(directory)) {
      const segment = segmentNumberOf(name);
      const spare = /^spare-([0-9a-f]{16})\.wal$/.exec(name);
      const path = `${directory}/${name}`;
      if (segment !== undefined) numbers.push(segment);
      else if (spare !== null)
        await this.#keepOrRemove({ path, segmentNumber: Number.parseInt(spare[1] ?? "", 16) });
      else if (/^spare-.*\.tmp$/.test(name)) await files.unlink(path);
      else logger.warn({ file: path }, "unexpected file in WAL directory");
    }
    return numbers.sort((a, b) => a - b);
  }

  open(number: number): Promise<StoreFile> {
    return this.#options.files.open(this.pathOf(number), { create: false, durableWrites: true });
  }

  /**
   * Creates a spare in the background if there is none and enough disk space remains. See
   * {@link diskFullReason}.
   */
  prepare(): void {
    if (this.#spares.length > 0 || this.#preparing) return;
    if (this.#prepareCallsToSkip > 0) {
      this.#prepareCallsToSkip--;
      return;
    }
    this.#preparing = true;
    this.background(async () => {
      try {
        if (this.#spares.length > 0) return;
        await this.#checkFree(this.usualBytes, this.#options.reserveBytes);
        if (this.#mayCreateSpare) await this.#createSpare(this.usualBytes);
      } catch (error) {
        this.#prepareCallsToSkip = PREPARE_PAUSE_CALLS;
        this.#reportShortage(error);
      } finally {
        this.#preparing = false;
      }
    }, "failed to preallocate the next WAL segment");
  }

  /** Retries without backoff, because there may be disk space now. */
  prepareAgain(): void {
    this.#prepareCallsToSkip = 0;
    this.prepare();
  }

  /** Callers no longer wait for disk space but fail if there is too little. */
  stopWaiting(): void {
    this.#mayWait = false;
    this.#stopPause();
  }

  /**
   * Returns a file of at least `bytesMin` for the segment `number`. Uses a spare, or waits until
   * one can be created.
   *
   * @param freeSpace Called after each attempt that found too little disk space.
   */
  async take(number: number, bytesMin = 0, freeSpace?: () => Promise<void>): Promise<Segment> {
    const { files, directory, segmentBytes } = this.#options;
    const usual = Math.min(number === 1 ? FIRST_SEGMENT_BYTES : Infinity, this.usualBytes);
    // On a small disk, there may never be room for a segment of the largest size.
    const enlarged = Math.min(segmentBytes, bytesMin + this.usualBytes);
    await this.#waitForSpare(bytesMin <= usual ? usual : enlarged, freeSpace);
    const fitting = this.#spares.findIndex(
      (one) => one.size >= bytesMin && !hasSameMarker(one, number),
    );
    const [spare] = this.#spares.splice(Math.max(0, fitting), 1);
    assert(spare !== undefined, "there must be a spare segment");
    const { size } = spare;
    const path = this.pathOf(number);
    await files.rename(spare.path, path);
    await files.syncDirectory(directory);
    const file = await files.open(path, { create: false, durableWrites: true });
    if (hasSameMarker(spare, number)) await writeZeros(file, { from: 0, to: size });
    return { number, path, file, size, tail: 0, pins: 0 };
  }

  /** Turns a segment that is no longer needed into a spare, or removes it if there are enough. */
  async retire(segment: Segment): Promise<void> {
    const { files, directory } = this.#options;
    const path = `${directory}/spare-${hex(segment.number)}.wal`;
    const keep = this.#spares.length < SPARES_MAX && segment.size === this.usualBytes;
    // There may be sectors of an earlier segment after the tail, but a spare may contain sectors of
    // only one segment.
    if (keep) await writeZeros(segment.file, { from: segment.tail, to: segment.size });
    if (keep) await files.rename(segment.path, path);
    else await files.unlink(segment.path);
    await files.syncDirectory(directory);
    await segment.file.close();
    if (keep) this.#addSpare({ path, segmentNumber: segment.number, size: segment.size });
  }

  /** Removes a segment whose first frame was never durable. */
  async discard(number: number): Promise<void> {
    const { files, directory } = this.#options;
    await files.unlink(this.pathOf(number));
    await files.syncDirectory(directory);
  }

  /** Runs tasks sequentially. A failure is only logged. */
  background(task: () => Promise<void>, failed: string): void {
    this.#work = this.#work.then(task).catch((failure: unknown) => {
      this.#options.logger.warn({ cause: messageOf(failure) }, failed);
    });
  }

  /** Resolves when no background task is running. */
  async idle(): Promise<void> {
    let seen: Promise<void> | undefined;
    while (seen !== this.#work) {
      seen = this.#work;
      await seen;
    }
  }

  async #keepOrRemove(spare: Omit<Spare, "size">): Promise<void> {
    const { files } = this.#options;
    const file = await files.open(spare.path, { create: false, durableWrites: false });
    const size = await file.size();
    await file.close();
    const usable = size === this.usualBytes && this.#spares.length < SPARES_MAX;
    if (usable) this.#spares.push({ ...spare, size });
    else await files.unlink(spare.path);
  }

  /**
   * Waits until there is a spare, and creates one of `bytes` if there is none. Waiting for disk
   * space is safe because no part of the next frame was written yet.
   */
  async #waitForSpare(bytes: number, freeSpace?: () => Promise<void>): Promise<void> {
    for (;;) {
      const making = this.#work.then(() => this.#createSpareIfNone(bytes));
      this.#work = making.catch(() => undefined);
      try {
        await making;
        if (this.#spares.some(({ size }) => size >= bytes)) return;
      } catch (error) {
        const isNoRoom = error instanceof DiskFullError || error instanceof TooLittleFreeError;
        if (!isNoRoom || !this.#mayWait) throw error;
        this.#reportShortage(error);
      }
      await freeSpace?.();
      if (this.#mayWait) await this.#pause();
    }
  }

  async #createSpareIfNone(bytes: number): Promise<void> {
    if (bytes > this.usualBytes)
      for (const { path } of this.#spares.splice(0)) await this.#options.files.unlink(path);
    if (this.#spares.length > 0) return;
    if (!this.#mayWait) return this.#createSpare(bytes);
    await this.#checkFree(bytes, 0);
    if (this.#mayCreateSpare) await this.#createSpare(bytes);
  }

  /** A failed attempt may have written most of a segment, so the backoff grows. */
  get #mayCreateSpare(): boolean {
    const { clock } = this.#options;
    return clock === undefined || clock.now() >= this.#tryAgainAt;
  }

  #pause(): Promise<void> {
    return new Promise((resume) => {
      const cancel = this.#options.clock?.timer(ROOM_RETRY_MS, resume);
      this.#stopPause = () => {
        cancel?.();
        resume();
      };
    });
  }

  /** Throws if a segment does not fit. This check is cheaper than a failed attempt. */
  async #checkFree(segmentBytes: number, reserveBytes: number): Promise<void> {
    const free = await this.#options.files.freeBytes();
    if (free === undefined || free - segmentBytes >= reserveBytes) return;
    throw new TooLittleFreeError({ free, segmentBytes, reserveBytes });
  }

  /** Logs only the first failure until a spare is created. */
  #reportShortage(failure: unknown): void {
    const why = messageOf(failure);
    if (this.#diskFullReason === undefined) {
      this.#options.logger.warn({ why }, "failed to create the next WAL segment");
    }
    this.#diskFullReason = why;
  }

  #addSpare(spare: Spare): void {
    this.#spares.push(spare);
    this.#diskFullReason = undefined;
    this.#tryAgainAt = 0;
    this.#retries = 0;
  }

  /** Writes a file of zeros, which is not sparse, and renames it when it is durable. */
  async #createSpare(size: number): Promise<void> {
    const { files, directory } = this.#options;
    await files.makeDirectory(directory);
    await files.syncDirectory(parentOf(directory));
    const unfinished = `${directory}/spare-${hex(0)}.tmp`;
    const path = `${directory}/spare-${hex(0)}.wal`;
    await files.unlink(unfinished);
    const file = await files.open(unfinished, {
      create: true,
      durableWrites: false,
      partBytesMax: ZEROS_PART_BYTES,
    });
    try {
      // Writes the end first, to detect a file size limit immediately.
      await file.writeAt(size - SECTOR_BYTES, ZEROS.subarray(0, SECTOR_BYTES));
      // Syncs in chunks: a single sync of the whole file would block the WAL's own writes.
      for (let from = 0; from < size; from += SYNC_BYTES) {
        await writeZeros(file, { from, to: Math.min(size, from + SYNC_BYTES) });
        await file.sync();
      }
    } catch (error) {
      this.#tryAgainAt =
        (this.#options.clock?.now() ?? 0) +
        backoffMs(this.#retries++, ROOM_RETRY_MS, TRY_PAUSE_MS_MAX);
      // An incomplete spare would use space that the applied state needs.
      await file.close().then(() => files.unlink(unfinished));
      throw error;
    }
    await file.close();
    await files.rename(unfinished, path);
    await files.syncDirectory(directory);
    this.#addSpare({ path, segmentNumber: 0, size });
  }
}

/** The disk has too little space for a segment and the reserve. */
class TooLittleFreeError extends Error {
  constructor(of: {
    readonly free: number;
    readonly segmentBytes: number;
    readonly reserveBytes: number;
  }) {
    const { free, segmentBytes, reserveBytes } = of;
    super(
      `the next WAL segment requires ${mebibytes(segmentBytes)}, and ${mebibytes(reserveBytes)} must remain free; ${mebibytes(free)} are free`,
    );
  }
}

function mebibytes(bytes: number): string {
  return `${(bytes / MIB).toFixed(1)} MiB`;
}

/** Writes zeros in chunks, so that the WAL's own writes can run in between. */
export async function writeZeros(
  file: StoreFile,
  range: { readonly from: number; readonly to: number },
): Promise<void> {
  for (let at = range.from; at < range.to; at += ZEROS.length) {
    await file.writeAt(at, ZEROS.subarray(0, Math.min(ZEROS.length, range.to - at)));
  }
}

function hasSameMarker(spare: Spare, number: number): boolean {
  return spare.segmentNumber !== 0 && sameMarker({ one: spare.segmentNumber, other: number });
}

function hex(number: number): string {
  return number.toString(16).padStart(16, "0");
}

function parentOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf("/")));
}
