import type { Cancel, Clock } from "@holdfast/protocol/runtime";
import type { RetryBudget } from "./retry-budget.ts";

/** Runs `retry` after a backoff that grows with each consecutive failure. */
export class RetryTimer {
  readonly #clock: Clock;
  readonly #budget: RetryBudget;
  readonly #retry: () => void;
  #rounds = 0;
  #cancel: Cancel | undefined;

  constructor(clock: Clock, budget: RetryBudget, retry: () => void) {
    this.#clock = clock;
    this.#budget = budget;
    this.#retry = retry;
  }

  schedule(): void {
    if (this.#cancel !== undefined) return;
    this.#rounds += 1;
    this.#cancel = this.#clock.timer(this.#budget.pauseMs(this.#rounds), () => {
      this.#cancel = undefined;
      this.#retry();
    });
  }

  succeeded(): void {
    this.#budget.succeeded();
    this.#rounds = 0;
  }

  stop(): void {
    this.#cancel?.();
    this.#cancel = undefined;
  }
}
