import type { Cancel, Clock, Millis } from "@holdfast/base";

/**
 * Runs a step when it is woken, and again after the pause that the step returns. Two steps never
 * overlap.
 */
export class RepeatedStep {
  readonly #clock: Clock;
  readonly #step: () => Promise<Millis | undefined> | Millis | undefined;
  #running: Promise<void> | undefined;
  #cancel: Cancel | undefined;
  #isWoken = false;
  #isStopped = false;

  /** @param step Must not throw. Returns `undefined` to pause until the next {@link wake}. */
  constructor(clock: Clock, step: () => Promise<Millis | undefined> | Millis | undefined) {
    this.#clock = clock;
    this.#step = step;
  }

  /** Runs the step soon, once for any number of calls. */
  wake(): void {
    if (this.#isWoken) return;
    this.#isWoken = true;
    if (this.#running === undefined) this.#runAfter(0);
  }

  /** Runs the step after a pause. Call this only while no step is due. */
  wakeAfter(pauseMs: Millis): void {
    void Promise.resolve(this.#running).then(() => this.#runAfter(pauseMs));
  }

  /** Resolves when the current step has ended. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancel?.();
    await this.#running;
  }

  #runAfter(pauseMs: Millis | undefined): void {
    this.#cancel?.();
    if (pauseMs === undefined || this.#isStopped) return;
    this.#cancel = this.#clock.timer(pauseMs, () => {
      this.#isWoken = false;
      this.#running = Promise.resolve()
        .then(this.#step)
        .then((nextMs) => {
          this.#running = undefined;
          this.#runAfter(this.#isWoken ? 0 : nextMs);
        });
    });
  }
}
