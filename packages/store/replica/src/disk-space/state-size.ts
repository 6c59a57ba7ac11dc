import { type Clock, type Millis, type Problem, RepeatedTask } from "@holdfast/base";
import type { StateMachine } from "@holdfast/state-machine";
import type { CompactionResult, Engine } from "@holdfast/storage";
import type { ReplicaOptions } from "../replica-options.ts";

/** The shares of the quota at which members log a warning. */
const WARNING_LEVELS: readonly number[] = [0.9, 0.8];

export function quotaShare(stateBytes: number, quotaBytes: number): number {
  return quotaBytes < 0 ? 0 : stateBytes / quotaBytes;
}

/** Even the smallest node has this much memory for the long keys of a keyspace. */
const LONG_KEY_BYTES_MIN = 6 * 1024 * 1024;
/**
 * Long keys get this share of the memory for one revision. Their deletion and the compactions after
 * it take several times as much. The share must exceed the keys of one deletion, up to an eighth
 * when they are escaped: those stay in the history until the next write.
 */
export const LONG_KEY_SHARE: number = 1 / 6;

/** The used share of the memory for long keys on the smallest member; 0 while that is unknown. */
export function longKeyShare(longKeyBytes: number, limits: StateMachine["limits"]): number {
  if (limits === undefined) return 0;
  return longKeyBytes / Math.max(LONG_KEY_BYTES_MIN, LONG_KEY_SHARE * limits.revisionBytes);
}

/** The highest warning level that `share` has reached; 0 if none. */
export function warningLevel(share: number): number {
  return WARNING_LEVELS.find((level) => share >= level) ?? 0;
}

/** A warning for operators; `undefined` while less than 80 % of the quota is used. */
export function quotaWarning(stateBytes: number, quotaBytes: number): Problem | undefined {
  if (warningLevel(quotaShare(stateBytes, quotaBytes)) === 0) return undefined;
  return { code: "quota", stateBytes, quotaBytes };
}

/** The shortest and the longest interval of measurements, in ms. */
const MEASURE_MS_MIN: Millis = 250;
const MEASURE_MS_MAX: Millis = 5_000;
/** After this time without a change, the engine has finished its background work, in ms. */
const SETTLED_MS: Millis = 15_000;
const SETTLED_MEASURE_MS: Millis = 60_000;
/**
 * The fastest possible growth of a state, in bytes per ms. The next measurement must take place
 * before the state can reach its quota.
 */
const GROWTH_PER_MS = 64 * 1024;

/** Measures the approximate size of a state on disk, more often when less of the quota is left. */
export class StateSize {
  readonly #engine: Engine;
  readonly #clock: Clock;
  readonly #options: Pick<ReplicaOptions, "quotaBytes">;
  #bytes = 0;
  /** The first measurement. */
  #openedBytes: number | undefined;
  #changedAt: Millis = 0;
  readonly #task: RepeatedTask;

  constructor(engine: Engine, clock: Clock, options: Pick<ReplicaOptions, "quotaBytes">) {
    this.#engine = engine;
    this.#clock = clock;
    this.#options = options;
    this.#task = new RepeatedTask(clock, () => this.#measure().then(() => this.#intervalMs()));
  }

  get bytes(): number {
    return this.#bytes;
  }

  get pinnedBytes(): number {
    return this.#engine.pinnedBytes ?? 0;
  }

  get longKeyBytes(): number {
    return this.#engine.longKeyBytes ?? 0;
  }

  /**
   * The approximate size of the live rows, which have grown by `grownBytes` since the start. Rows
   * that had been deleted before count until the engine has removed them.
   */
  liveBytes(grownBytes: number): number {
    return Math.max(0, Math.min(this.#bytes, (this.#openedBytes ?? 0) + grownBytes));
  }

  /** Starts regular measurements. Resolves after the first one. */
  async start(): Promise<void> {
    await this.#task.runNow();
  }

  /** Call this after each batch of the engine. */
  changed(): void {
    this.#changedAt = this.#clock.now();
    this.#task.wake(this.#intervalMs());
  }

  stop(): void {
    void this.#task.stop();
  }

  /** Frees the disk space of deleted rows, then measures again. */
  async compact(onStart?: () => void): Promise<CompactionResult> {
    const result = await this.#engine.compact?.(onStart);
    this.changed();
    await this.#measure();
    return result ?? { heldUntil: undefined };
  }

  #intervalMs(): Millis {
    const { quotaBytes } = this.#options;
    if (this.#clock.now() - this.#changedAt > SETTLED_MS) return SETTLED_MEASURE_MS;
    if (quotaBytes < 0) return MEASURE_MS_MAX;
    const untilFullMs = (quotaBytes - this.#bytes) / GROWTH_PER_MS;
    return Math.min(MEASURE_MS_MAX, Math.max(MEASURE_MS_MIN, untilFullMs));
  }

  /**
   * Keeps the last size if the measurement fails, for example because the engine is being closed.
   */
  async #measure(): Promise<void> {
    const bytes = await this.#engine.approximateBytes().catch(() => undefined);
    if (bytes === undefined) return;
    if (bytes !== this.#bytes) this.#changedAt = this.#clock.now();
    this.#bytes = bytes;
    this.#openedBytes ??= bytes;
  }
}
