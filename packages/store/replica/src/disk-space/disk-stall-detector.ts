import { type Clock, type Logger, type Millis, RepeatedTask } from "@holdfast/base";

/** Reports a write to the log that does not end. No metric shows a write before its end. */
export class DiskStallDetector {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #stallMs: Millis;
  #since: Millis | undefined;
  #isReported = false;
  /** One timer serves many writes. */
  readonly #task: RepeatedTask;

  constructor(clock: Clock, logger: Logger, stallMs: Millis) {
    this.#clock = clock;
    this.#task = new RepeatedTask(clock, () => this.#check());
    this.#logger = logger;
    this.#stallMs = stallMs;
  }

  /** The age of the write in progress; 0 if there is none. */
  get pendingMs(): Millis {
    return this.#since === undefined ? 0 : this.#clock.now() - this.#since;
  }

  begun(now: Millis): void {
    this.#since = now;
    this.#task.wake(this.#stallMs);
  }

  ended(): void {
    if (this.#isReported)
      this.#logger.info({ code: "disk-stall-ended", event: "disk" }, "disk stall ended");
    this.#isReported = false;
    this.#since = undefined;
  }

  stop(): void {
    void this.#task.stop();
  }

  #check(): Millis | undefined {
    if (this.#since === undefined) return undefined;
    const ms = Math.ceil(this.#clock.now() - this.#since);
    this.#isReported = ms >= this.#stallMs;
    if (this.#isReported)
      this.#logger.warn(
        { code: "disk-stall", event: "disk", ms },
        "disk stall: a WAL write is blocked",
      );
    return this.#isReported ? undefined : this.#stallMs - ms;
  }
}
