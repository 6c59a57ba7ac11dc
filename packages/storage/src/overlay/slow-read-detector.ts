import type { Clock, Millis } from "@holdfast/base";
import type { Engine } from "../engine.ts";

/** A point read of the engine is slow if it takes at least this long, in ms (decision 4). */
export const SLOW_READ_MS: Millis = 1;
/** The window over which the 99th percentile is measured: one of a hundred reads may be slow. */
const WINDOW_READS = 1_024;
const SLOW_READS_MAX: number = Math.floor(WINDOW_READS / 100);
/** The interval, in ms, at which one read is tried on the event loop while reads are slow. */
const PROBE_EVERY_MS: Millis = 50;
/** After this many fast measured reads in a row, all reads are synchronous again. */
const FAST_PROBES_MIN = 32;

/**
 * Measures how long synchronous reads of the engine block the event loop. If their 99th percentile
 * exceeds a millisecond, reads should use the thread pool. They return to the event loop after
 * {@link FAST_PROBES_MIN} fast reads, so that the choice does not alternate.
 */
export class SlowReadDetector {
  readonly #clock: Clock;
  readonly #engine: Pick<Engine, "waitedMs">;
  readonly #wasSlow: Uint8Array = new Uint8Array(WINDOW_READS);
  #at = 0;
  #slowReads = 0;
  #isSlow = false;
  #quickProbes = 0;
  #nextProbeAt: Millis = 0;

  constructor(clock: Clock, engine: Pick<Engine, "waitedMs"> = {}) {
    this.#clock = clock;
    this.#engine = engine;
  }

  /**
   * Whether reads should use the thread pool. While reads are slow, it is still false once per
   * {@link PROBE_EVERY_MS}, so that the next read is synchronous and can be measured.
   */
  get readsNeedThreadPool(): boolean {
    return this.#isSlow && this.#clock.now() < this.#nextProbeAt;
  }

  /** Runs a read and records its duration. */
  measure<Result>(read: () => Result): Result {
    const start = this.#waitedMs();
    const result = read();
    this.#record(this.#waitedMs() - start >= SLOW_READ_MS);
    return result;
  }

  /**
   * Leaves out the computation of a read if possible: a busy machine interrupts it, and would
   * interrupt the thread pool too.
   */
  #waitedMs(): Millis {
    return this.#engine.waitedMs ?? this.#clock.now();
  }

  #record(slow: boolean): void {
    if (this.#isSlow) {
      this.#nextProbeAt = this.#clock.now() + PROBE_EVERY_MS;
      this.#quickProbes = slow ? 0 : this.#quickProbes + 1;
      if (this.#quickProbes >= FAST_PROBES_MIN) this.#reset();
      return;
    }
    this.#slowReads += (slow ? 1 : 0) - (this.#wasSlow[this.#at] ?? 0);
    this.#wasSlow[this.#at] = slow ? 1 : 0;
    this.#at = (this.#at + 1) % WINDOW_READS;
    if (this.#slowReads > SLOW_READS_MAX) {
      this.#isSlow = true;
      this.#nextProbeAt = this.#clock.now() + PROBE_EVERY_MS;
    }
  }

  #reset(): void {
    this.#isSlow = false;
    this.#quickProbes = 0;
    this.#slowReads = 0;
    this.#wasSlow.fill(0);
  }
}
