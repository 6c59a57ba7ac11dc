import type { Clock, Millis, Random } from "@holdfast/protocol/runtime";
import { abortedError, isOutage, isTemporary, type RequestError } from "../base/request-error.ts";
import { within } from "../calls/waiting.ts";
import { jitteredBackoffMs } from "./retry-budget.ts";

const PAUSE_MS_MIN = 100;
const PAUSE_MS_MAX = 2000;
/** Warn after this many consecutive failures, about three seconds. */
const FAILURES_UNTIL_WARNING = 6;

export interface BackoffDeps {
  readonly clock: Clock;
  readonly random: Random;
  /** Receives a message for the operator. */
  readonly warn?: ((message: string) => void) | undefined;
}

/** The backoff between attempts of a long-running call (decision 83). */
export class Backoff {
  readonly #deps: BackoffDeps;
  readonly #call: string;
  #failures = 0;
  #hasWarned = false;
  #attemptAt: Millis = Number.NEGATIVE_INFINITY;

  /** @param call names the call in the warning */
  constructor(deps: BackoffDeps, call: string) {
    this.#deps = deps;
    this.#call = call;
  }

  /** Resolves when the next attempt may begin, or when the signal fires. */
  async after(failure: RequestError, signal: AbortSignal | undefined): Promise<void> {
    const { clock, random, warn } = this.#deps;
    // A short success does not count: a leader may win each election and then fail immediately.
    if (clock.now() - this.#attemptAt >= PAUSE_MS_MAX) {
      this.#failures = 0;
      this.#hasWarned = false;
    }
    this.#failures++;
    if (this.#failures >= FAILURES_UNTIL_WARNING && !this.#hasWarned && !isOutage(failure)) {
      this.#hasWarned = true;
      warn?.(`${this.#call} is still retrying after ${failure.code}: ${failure.message}`);
    }
    const limits = { backoffMs: { min: PAUSE_MS_MIN, max: PAUSE_MS_MAX } };
    await within(clock, jitteredBackoffMs(limits, random, this.#failures), undefined, signal);
    this.#attemptAt = clock.now();
  }

  /**
   * Retries a step until it has a result or a permanent error.
   *
   * @throws RequestError `ABORTED` after the signal
   */
  async outlast<Result>(
    step: () => Promise<Result>,
    signal: AbortSignal | undefined,
  ): Promise<Result> {
    for (;;) {
      try {
        return await step();
      } catch (error) {
        // The next attempt would take the revisions of one cluster to another.
        if (!isTemporary(error) || error.code === "CLUSTER_CHANGED") throw error;
        await this.after(error, signal);
        if (signal?.aborted === true) throw abortedError("not-applied", signal.reason);
      }
    }
  }
}
