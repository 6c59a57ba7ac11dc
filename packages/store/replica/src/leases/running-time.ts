import type { Clock, Millis } from "@holdfast/base";

/** If the clock was not read for longer than this, the process was blocked or suspended, in ms. */
const STALL_MS: Millis = 250;
/** The time after a stall in which the node reads and applies what has arrived meanwhile, in ms. */
const GRACE_MS: Millis = 500;

/**
 * A clock that stops while the process is blocked or suspended, and for {@link GRACE_MS} longer,
 * because nobody can renew a lease here in that time. Read it more often than every
 * {@link STALL_MS}.
 */
export class RunningTime {
  readonly #clock: Clock;
  #readAt: Millis;
  #elapsed: Millis = 0;
  #stoppedUntil: Millis = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#readAt = clock.now();
  }

  now(): Millis {
    const now = this.#clock.now();
    const from = Math.max(this.#readAt, this.#stoppedUntil);
    if (now - this.#readAt > STALL_MS) this.#stoppedUntil = now + GRACE_MS;
    else if (now > from) this.#elapsed += now - from;
    this.#readAt = now;
    return this.#elapsed;
  }
}
