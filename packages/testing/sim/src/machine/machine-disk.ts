import type { Millis } from "@holdfast/base";
import {
  type Boot,
  type Changed,
  type Crash,
  CrashDisk,
  CrashedError,
  type DiskCopy,
  DiskError,
} from "@holdfast/storage/faults";
import type { Dice } from "../dice.ts";
import type { Timeline } from "../timeline.ts";
import type { ProcessTime } from "./process-time.ts";

export interface MachineDiskDeps {
  readonly timeline: Timeline;
  readonly dice: Dice;
  /** The mean duration of a write. */
  readonly writeMs: Millis;
  /** Additional time for writes of the applied state. */
  readonly rowsMs: Millis;
  /** The size of the volume. Default: 0, for no limit. */
  readonly volumeBytes?: number;
  /** The clock and event loop of the current process. */
  process(): ProcessTime | undefined;
  /** Called when a write begins and when it ends. The process may crash at these points. */
  atCrashPoint(): void;
}

/** Whether the simulated disk has caused a failure. */
export function isOfDisk(failure: unknown): boolean {
  for (let cause = failure; cause instanceof Error; cause = cause.cause) {
    if (cause instanceof DiskError || cause instanceof CrashedError) return true;
  }
  return false;
}

/** A disk with slow writes, which may stall, fail, and lose unsynced data. */
export class MachineDisk {
  /** The space that another program has taken. */
  foreignBytes = 0;
  readonly #deps: MachineDiskDeps;
  readonly #disk: CrashDisk;
  #stalledUntil: Millis = 0;
  /** Writes that began during a stall wait until then. */
  #heldUntil: Millis = 0;
  #slowdown = { byMs: 0, until: 0 };

  constructor(deps: MachineDiskDeps) {
    this.#deps = deps;
    this.#disk = new CrashDisk({
      random: deps.dice.random,
      takeTime: (of) => new Promise((ended) => this.#write(of, ended)),
    });
  }

  get volumeBytes(): number {
    return this.#deps.volumeBytes ?? 0;
  }

  get freeBytes(): number {
    return Math.max(0, this.volumeBytes - this.foreignBytes - this.#disk.usedBytes);
  }

  /** The log and the monitor respect the free space. No write fails for lack of it. */
  boot(): Boot {
    const boot = this.#disk.boot();
    if (this.volumeBytes === 0) return boot;
    return { ...boot, files: { ...boot.files, freeBytes: async () => this.freeBytes } };
  }

  crash(crash: Crash): void {
    this.#disk.crash(crash);
  }

  copy(): DiskCopy {
    return this.#disk.copy();
  }

  putBack(copy: DiskCopy): void {
    this.#disk.putBack(copy);
  }

  list(directory: string): readonly string[] {
    return this.#disk.list(directory);
  }

  read(path: string): Uint8Array {
    return this.#disk.read(path);
  }

  remove(path: string): void {
    this.#disk.remove(path);
  }

  flipByte(path: string, position?: number): number | undefined {
    return this.#disk.flipByte(path, position);
  }

  slowDown(byMs: Millis, forMs: Millis): void {
    this.#slowdown = { byMs, until: this.#deps.timeline.now + forMs };
  }

  stall(until: Millis): void {
    this.#stalledUntil = Math.max(this.#stalledUntil, until);
  }

  /** Whether a write may wait for the end of a stall. */
  get isStalled(): boolean {
    return this.#deps.timeline.now < Math.max(this.#stalledUntil, this.#heldUntil);
  }

  /** Ends a stall for new writes. */
  heal(): void {
    this.#stalledUntil = 0;
  }

  failNext(): void {
    this.#disk.failAt(0);
  }

  #write(of: Changed, ended: () => void): void {
    const { timeline, dice, writeMs, rowsMs, process, atCrashPoint } = this.#deps;
    const extraMs = timeline.now < this.#slowdown.until ? this.#slowdown.byMs : 0;
    const usual = extraMs + (of === "rows" ? writeMs + rowsMs : writeMs);
    const writer = process();
    const begun = Math.max(timeline.now, this.#stalledUntil);
    this.#heldUntil = Math.max(this.#heldUntil, this.#stalledUntil);
    timeline.at(begun + usual * (0.3 + dice.exponential(0.7)), () =>
      writer?.run(() => {
        ended();
        atCrashPoint();
      }),
    );
    atCrashPoint();
  }
}
