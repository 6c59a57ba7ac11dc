import type { Clock, Millis } from "@holdfast/protocol/runtime";
import { RequestError } from "../base/request-error.ts";

/**
 * The cluster-wide circuit breaker (decision 39). It opens when calls that need a quorum
 * have failed for `outageMs`, and none has succeeded in that time. An election finishes sooner, so
 * calls survive it.
 *
 * While the breaker is open, the client fails such calls fast, and one read of its own waits for
 * the quorum.
 */
export class QuorumBreaker {
  readonly #clock: Clock;
  readonly #outageMs: Millis;
  /** Start of the first failed call since the last success. */
  #failingSince: Millis | undefined;
  #lastFailureAt: Millis = 0;
  #lastSuccessAt: Millis = 0;
  #reason: RequestError | undefined;

  constructor(clock: Clock, outageMs: Millis) {
    this.#clock = clock;
    this.#outageMs = outageMs;
  }

  get isOpen(): boolean {
    return this.#reason !== undefined;
  }

  /**
   * The error for a call that the client does not send; `undefined` while the breaker is closed.
   */
  get error(): RequestError | undefined {
    if (this.#reason === undefined) return undefined;
    const { code, message } = this.#reason;
    const seconds = Math.floor((this.#clock.now() - (this.#failingSince ?? 0)) / 1000);
    return new RequestError({
      code: code === "NO_QUORUM" ? code : "UNAVAILABLE",
      message: `circuit breaker open: no call has succeeded for ${seconds} s: ${message}`,
      outcome: "not-applied",
      retryable: true,
      cause: this.#reason,
    });
  }

  /** Call this when a node has served a request that needs a quorum. */
  succeeded(): void {
    this.#lastSuccessAt = this.#clock.now();
    this.#failingSince = undefined;
    this.#reason = undefined;
  }

  /**
   * Call this when a call that needs a quorum got no response. Returns whether the breaker has
   * opened now.
   */
  failed(startedAt: Millis, reason: RequestError): boolean {
    if (this.isOpen) return false;
    const now = this.#clock.now();
    // A failure long ago says nothing about the time in between.
    if (now - this.#lastFailureAt > this.#outageMs) this.#failingSince = undefined;
    this.#lastFailureAt = now;
    this.#failingSince ??= Math.max(startedAt, this.#lastSuccessAt);
    if (now - this.#failingSince < this.#outageMs) return false;
    this.#reason = reason;
    return true;
  }
}
