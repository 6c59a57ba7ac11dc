import type { Millis } from "@holdfast/base";

/** The monotonic clock of one machine, which may run faster or slower than simulated time. */
export class LocalClock {
  readonly #offset: Millis;
  readonly #rate: number;

  constructor(offset: Millis, rate: number) {
    this.#offset = offset;
    this.#rate = rate;
  }

  /** The local time at a simulated time. */
  at(simulated: Millis): Millis {
    return this.#offset + simulated * this.#rate;
  }

  /** A simulated time at which the clock has reached the local time in spite of rounding errors. */
  simulatedTimeOf(local: Millis): Millis {
    return (local - this.#offset) / this.#rate + 0.001;
  }
}
