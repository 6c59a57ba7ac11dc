import type { Clock, Millis } from "@holdfast/protocol/runtime";
import { onAbort } from "../base/abort-signals.ts";
import { abortedError, timeoutError } from "../base/request-error.ts";
import type { CallOptions } from "./call-options.ts";

/** Resolves when `work` resolves, after `ms`, or when the signal fires. `ms` may be infinite. */
export function within(
  clock: Clock,
  ms: Millis,
  work?: Promise<unknown>,
  signal?: AbortSignal,
): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      cancel?.();
      stopListening();
      resolve();
    };
    const cancel = Number.isFinite(ms) ? clock.timer(Math.max(0, ms), end) : undefined;
    const stopListening = onAbort(signal, end);
    if (signal?.aborted === true) end();
    void work?.then(end);
  });
}

/** The timeout and the signal of a call that consists of several requests and pauses. */
export class Deadline {
  readonly #clock: Clock;
  readonly #options: CallOptions;
  readonly #at: Millis;

  /** Without a timeout only each request has one. */
  constructor(clock: Clock, options: CallOptions) {
    this.#clock = clock;
    this.#options = { ...options };
    this.#at = clock.now() + (options.timeoutMs ?? Number.POSITIVE_INFINITY);
  }

  get hasPassed(): boolean {
    // Timers may fire a millisecond early.
    return this.#clock.now() + 1 >= this.#at;
  }

  /**
   * Returns the options of the next request.
   *
   * @throws RequestError `ABORTED`, `TIMEOUT`
   */
  remaining(): CallOptions {
    const { signal, timeoutMs } = this.#options;
    if (signal?.aborted === true) throw abortedError("not-applied", signal.reason);
    if (timeoutMs === undefined) return this.#options;
    const leftMs = Math.min(timeoutMs, Math.ceil(this.#at - this.#clock.now()));
    if (leftMs <= 0) throw timeoutError(timeoutMs, "not-applied", undefined);
    return { ...this.#options, timeoutMs: leftMs };
  }

  /**
   * Waits for `ms`, or until `work` resolves.
   *
   * @throws RequestError `ABORTED`, `TIMEOUT`
   */
  async wait(ms: Millis, work?: Promise<unknown>): Promise<void> {
    const leftMs = this.#at - this.#clock.now();
    await within(this.#clock, Math.min(ms, leftMs), work, this.#options.signal);
    this.remaining();
  }
}
