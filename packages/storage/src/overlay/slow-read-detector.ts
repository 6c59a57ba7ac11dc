import type { Clock, Millis } from "@holdfast/base";
import type { Engine } from "../engine.ts";

/** A point read from the engine is slow if it takes at least this long, in ms (decision 4). */
export const SLOW_READ_MS: Millis = 1;
const WINDOW_READS = 256;
/**
 * The time that the slow reads of a window may take together, in ms. The thread pool costs about as
 * much for all reads of the window.
 */
const WINDOW_WAIT_MS = 64;
/** One read counts at most this long, in ms, so that a single stall changes nothing. */
const COUNTED_MS = 6;
/** The interval, in ms, at which one read is tried on the event loop while reads are slow. */
const PROBE_EVERY_MS: Millis = 50;
/** After this many consecutive fast measured reads, all reads are synchronous again. */
const FAST_PROBES_MIN = 32;

/**
 * Measures how long synchronous reads of the engine block the event loop. If their waits cost more
 * than the thread pool would, reads should use the thread pool. They return to the event loop after
 * {@link FAST_PROBES_MIN} fast reads, so that the choice does not flap.
 */
export class SlowReadDetector {
  readonly #clock: Clock;
  readonly #engine: Pick<Engine, "waitedMs">;
  /** The wait of each read of the window, in whole ms. */
  readonly #waits: Uint8Array = new Uint8Array(WINDOW_READS);
  #at = 0;
  #windowMs = 0;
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
    this.#record(this.#waitedMs() - start);
    return result;
  }

  /**
   * Leaves out the computation of a read if possible: a busy machine interrupts it, and would
   * interrupt the thread pool too.
   */
  #waitedMs(): Millis {
    return this.#engine.waitedMs ?? this.#clock.now();
  }

  #record(waitedMs: Millis): void {
    const slow = waitedMs >= SLOW_READ_MS;
    if (this.#isSlow) {
      this.#nextProbeAt = this.#clock.now() + PROBE_EVERY_MS;
      this.#quickProbes = slow ? 0 : this.#quickProbes + 1;
      if (this.#quickProbes >= FAST_PROBES_MIN) this.#reset();
      return;
    }
    const countedMs = slow ? Math.min(Math.round(waitedMs), COUNTED_MS) : 0;
    this.#windowMs += countedMs - (this.#waits[this.#at] ?? 0);
    this.#waits[this.#at] = countedMs;
    this.#at = (this.#at + 1) % WINDOW_READS;
    if (this.#windowMs > WINDOW_WAIT_MS) {
      this.#isSlow = true;
      this.#nextProbeAt = this.#clock.now() + PROBE_EVERY_MS;
    }
  }

  #reset(): void {
    this.#isSlow = false;
    this.#quickProbes = 0;
    this.#windowMs = 0;
    this.#waits.fill(0);
  }
}
