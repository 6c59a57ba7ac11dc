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

  /** Advances the time, and fires the timers that are due then. */
  advance(ms: Millis): void {
    this.#now += ms;
    this.#fireUntil(this.#now);
  }

  /** Fires all timers without advancing the time, and returns their number. */
  fireAll(): number {
    return this.#fireUntil(Number.POSITIVE_INFINITY);
  }

  #fireUntil(time: Millis): number {
    const due = [...this.#timers].filter((timer) => timer.due <= time);
    for (const timer of due) if (this.#timers.delete(timer)) timer.fire();
    return due.length;
  }
}
