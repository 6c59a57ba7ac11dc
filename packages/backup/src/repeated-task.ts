import type { Cancel, Clock, Millis } from "@holdfast/base";

/** Runs a step again and again. Steps never overlap. */
export class RepeatedTask {
  readonly #clock: Clock;
  readonly #step: () => Promise<Millis>;
  #running: Promise<void> | undefined;
  #cancelPause: Cancel | undefined;
  #isWanted = false;
  #isStopped = false;

  /** @param step resolves with the pause before the next step, and never rejects */
  constructor(clock: Clock, step: () => Promise<Millis>) {
    this.#clock = clock;
    this.#step = step;
  }

  /** Runs a step at once, or directly after the current one. The first call starts the task. */
  runSoon(): void {
    this.#isWanted = this.#running !== undefined;
    if (this.#isWanted || this.#isStopped) return;
    this.#cancelPause?.();
    this.#running = this.#step().then((pauseMs) => {
      this.#running = undefined;
      if (this.#isStopped) return;
      this.#cancelPause = this.#clock.timer(this.#isWanted ? 0 : pauseMs, () => this.runSoon());
    });
  }

  /** Resolves when the current step has ended. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancelPause?.();
    await this.#running;
  }
}
