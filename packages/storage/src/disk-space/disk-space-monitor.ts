import { type Cancel, type Clock, type Logger, type Millis, RepeatedTask } from "@holdfast/base";
import type { Files } from "../files.ts";

export interface DiskSpaceMonitorDeps {
  readonly files: Pick<Files, "freeBytes">;
  /** The path of the data directory, for messages. */
  readonly path: string;
  /** Absent in the monitor of a whole node. */
  readonly log?: { readonly diskFullReason: string | undefined; prepareAgain(): void };
  readonly reservedSpace: { readonly bytes: number; make(): void };
  readonly clock: Clock;
  readonly logger: Logger;
  /** @default DISK_RESERVE_BYTES */
  readonly reserveBytes?: number;
  /** The size of the volume. Default: unknown, so the monitor adds no margin to the reserve. */
  readonly volumeBytes?: number | undefined;
}

/** The result of the last check. */
export interface DiskSpaceStatus {
  /** `undefined` if the system does not report it. */
  readonly freeBytes: number | undefined;
  /** The free space below which the disk counts as full, with the margin. */
  readonly reserveBytes: number;
  /** Why the member rejects puts, and what to do; `undefined` if it accepts them. */
  readonly diskFullReason: string | undefined;
}

/** The free disk space that puts must leave. */
export const DISK_RESERVE_BYTES: number = 64 * 1024 * 1024;
/** The interval between disk checks, in ms. */
export const SPACE_CHECK_MS: Millis = 250;
/**
 * The reserved space is created this long after the start, in ms: earlier writes are more urgent.
 */
export const RESERVED_SPACE_DELAY_MS: Millis = 5_000;
/**
 * After a full disk, writes resume when this multiple of the reserve is free. Without the margin,
 * the member would flap between rejecting and accepting writes.
 */
const AFTER_FULL_FACTOR = 1.25;
/** Writes also resume when the reserve has been free for this long, in ms. */
const AFTER_FULL_MS: Millis = 30_000;
const MIB = 1024 * 1024;
/**
 * Puts stop this much above the reserve, but at most a quarter of the volume. The margin absorbs
 * in-flight writes, and the new tables of a compaction.
 */
const MARGIN_BYTES_MAX = 96 * MIB;
const SMALL_MARGIN_SHARE = 1 / 2;
/** Usage of a larger volume is computed as if it had this size, so warnings begin at 1 GiB. */
const WARNED_BYTES_MAX = 5 * 1024 * MIB;

/**
 * Reports a full disk while there is still room to delete (decision 16): if the free space is below
 * the reserve and its margin, or if the WAL has no next segment when half of the current one is
 * used. Creates the reserved space when there is enough free space.
 */
export class DiskSpaceMonitor {
  /** A smaller keyspace may use half of the margin, so it outlasts the one that fills the disk. */
  isSmallKeyspace = false;
  readonly #deps: DiskSpaceMonitorDeps;
  readonly #since: Millis;
  readonly #listeners: (() => void)[] = [];
  readonly #followers = new Set<DiskSpaceMonitor>();
  #freeBytes: number | undefined;
  #belowReserveAt: Millis = Number.NEGATIVE_INFINITY;
  #diskFullReason: string | undefined;
  #unfollow: Cancel = () => undefined;
  readonly #task: RepeatedTask;
  #stopped = false;

  constructor(deps: DiskSpaceMonitorDeps) {
    this.#deps = deps;
    this.#task = new RepeatedTask(deps.clock, () => this.#check().then(() => SPACE_CHECK_MS));
    this.#since = deps.clock.now();
  }

  /** Resolves after the first check. Further checks follow until {@link stop}. */
  async start(): Promise<void> {
    await this.#task.runNow();
  }

  /**
   * Uses the checks of another monitor of the same disk until {@link stop}. Call this instead of
   * {@link start}.
   */
  follow(other: DiskSpaceMonitor): void {
    other.#followers.add(this);
    this.#unfollow = () => other.#followers.delete(this);
    this.#measured(other.#freeBytes);
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    this.#unfollow();
    await this.#task.stop();
  }

  get status(): DiskSpaceStatus {
    return {
      freeBytes: this.#freeBytes,
      reserveBytes: this.#reserveBytes,
      diskFullReason: this.diskFullReason,
    };
  }

  /** The result of the last check, or a lack of space that the WAL has found since. */
  get diskFullReason(): string | undefined {
    return this.#diskFullReason ?? this.#explain(this.#deps.log?.diskFullReason);
  }

  /** The space that is left for puts, in bytes. Infinite if the system does not report it. */
  get roomBytes(): number {
    if (this.diskFullReason !== undefined) return 0;
    return Math.max(0, (this.#freeBytes ?? Number.POSITIVE_INFINITY) - this.#reserveBytes);
  }

  /** How much must be freed to restore the reserve, or else for puts to resume immediately. */
  get deficitBytes(): number {
    const free = this.#freeBytes ?? Number.POSITIVE_INFINITY;
    if (free < this.#reserveBytes) return this.#reserveBytes - free;
    return this.roomBytes > 0 ? 0 : Math.max(0, AFTER_FULL_FACTOR * this.#reserveBytes - free);
  }

  /** From 0 to 1, which means that the disk counts as full. */
  get usedShare(): number {
    const { volumeBytes = Number.POSITIVE_INFINITY } = this.#deps;
    const usable = Math.max(1, Math.min(volumeBytes - this.#reserveBytes, WARNED_BYTES_MAX));
    return Math.max(0, 1 - this.roomBytes / usable);
  }

  /** The free space at which puts stop in every keyspace. Deletions and compactions need it. */
  get workingBytes(): number {
    return this.#reserveWith(SMALL_MARGIN_SHARE);
  }

  get #reserveBytes(): number {
    return this.#reserveWith(this.isSmallKeyspace ? SMALL_MARGIN_SHARE : 1);
  }

  #reserveWith(marginShare: number): number {
    const { reserveBytes = DISK_RESERVE_BYTES, volumeBytes = 0 } = this.#deps;
    return reserveBytes + Math.floor(marginShare * Math.min(MARGIN_BYTES_MAX, volumeBytes / 4));
  }

  /** Registers a listener for each transition between full and not full. */
  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  async #check(): Promise<void> {
    const { files, reservedSpace, clock } = this.#deps;
    const free = await files.freeBytes().catch(() => undefined);
    if (this.#stopped) return;
    const neededAgain = this.#reserveBytes * AFTER_FULL_FACTOR;
    const isTime = clock.now() - this.#since >= RESERVED_SPACE_DELAY_MS;
    if (isTime && (free === undefined || free - reservedSpace.bytes >= neededAgain)) {
      reservedSpace.make();
    }
    this.#measured(free);
    for (const follower of this.#followers) follower.#measured(free);
  }

  #measured(free: number | undefined): void {
    const { log } = this.#deps;
    this.#freeBytes = free;
    if (log?.diskFullReason !== undefined) log.prepareAgain();
    const now = this.#deps.clock.now();
    if (free !== undefined && free < this.#reserveBytes) this.#belowReserveAt = now;
    const wasJustFull =
      this.#diskFullReason !== undefined && now - this.#belowReserveAt <= AFTER_FULL_MS;
    const needed = this.#reserveBytes * (wasJustFull ? AFTER_FULL_FACTOR : 1);
    this.#update(this.#reasonOf(free, needed));
  }

  #reasonOf(free: number | undefined, needed: number): string | undefined {
    if (free === undefined || free >= needed) return this.#deps.log?.diskFullReason;
    return `${mebibytes(free)} are free, but ${mebibytes(needed)} are required (limits.diskReserveBytes plus a margin)`;
  }

  #update(reason: string | undefined): void {
    const { path, logger } = this.#deps;
    const before = this.#diskFullReason;
    this.#diskFullReason = this.#explain(reason);
    if ((before === undefined) === (reason === undefined)) return;
    const fields = {
      code: reason === undefined ? "disk-space-available" : "disk-full",
      event: "disk",
      path,
      freeBytes: this.#freeBytes,
      reserveBytes: this.#reserveBytes,
    };
    if (reason === undefined) logger.info(fields, "disk space available again");
    else logger.warn({ ...fields, why: reason }, NEARLY_FULL);
    for (const listener of this.#listeners) listener();
  }

  #explain(reason: string | undefined): string | undefined {
    if (reason === undefined) return undefined;
    return `${this.#deps.path} is nearly full: ${reason}. Reads and deletions still work: add or free disk space`;
  }
}

/** Log messages are constant; the fields have the details. */
const NEARLY_FULL =
  "disk nearly full: leadership will be transferred to a member with free space; puts are rejected if no quorum has space";

function mebibytes(bytes: number): string {
  return `${(bytes / MIB).toFixed(1)} MiB`;
}
