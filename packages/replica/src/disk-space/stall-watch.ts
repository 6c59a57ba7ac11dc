import type { Cancel, Clock, Logger, Millis } from "@holdfast/base";

/** Reports a write to the log that does not end. No metric shows a write before its end. */
export class StallWatch {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #stallMs: Millis;
  #since: Millis | undefined;
  #isReported = false;
  /** One timer serves many writes. */
  #cancel: Cancel | undefined;

  constructor(clock: Clock, logger: Logger, stallMs: Millis) {
    this.#clock = clock;
    this.#logger = logger;
    this.#stallMs = stallMs;
  }

  begun(now: Millis): void {
    this.#since = now;
    this.#cancel ??= this.#clock.timer(this.#stallMs, () => this.#check());
  }

  ended(): void {
    if (this.#isReported) this.#logger.info({ event: "disk" }, "the disk completes writes again");
    this.#isReported = false;
    this.#since = undefined;
  }

  stop(): void {
    this.#cancel?.();
  }

  #check(): void {
    this.#cancel = undefined;
    if (this.#since === undefined) return;
    const ms = Math.ceil(this.#clock.now() - this.#since);
    this.#isReported = ms >= this.#stallMs;
    if (this.#isReported)
      this.#logger.warn(
        { event: "disk", ms },
        "the disk has stalled: a write to the log does not end",
      );
    else this.#cancel = this.#clock.timer(this.#stallMs - ms, () => this.#check());
  }
}
