/** Counts events in periods of one second. */
export class RateCounter {
  #since = 0;
  #count = 0;

  /** Adds events. Returns whether the current second has more than `max`. */
  add(events: number, max: number): boolean {
    const now = performance.now();
    if (now - this.#since >= 1_000) {
      this.#since = now;
      this.#count = 0;
    }
    this.#count += events;
    return this.#count > max;
  }
}
