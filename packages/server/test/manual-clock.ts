import type { Cancel, Clock, Millis } from "@holdfast/base";

/** A clock that the test advances. */
export class ManualClock implements Clock {
  #now: Millis = 0;
  readonly #timers = new Set<{ readonly due: Millis; readonly fire: () => void }>();

  now(): Millis {
    return this.#now;
  }

  timer(delayMs: Millis, fire: () => void): Cancel {
    const timer = { due: this.#now + delayMs, fire };
    this.#timers.add(timer);
    return () => this.#timers.delete(timer);
  }

  /** Fires the timers that are due after this time, and returns their number. */
  advance(ms: Millis): number {
    this.#now += ms;
    const due = [...this.#timers].filter((timer) => timer.due <= this.#now);
    for (const timer of due) if (this.#timers.delete(timer)) timer.fire();
    return due.length;
  }
}
