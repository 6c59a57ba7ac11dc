import { backoffMs, below, type Cancel, type Clock, type Random } from "@holdfast/base";
import type { PeerLimits } from "../peer-limits.ts";

/** Number of dials before the backoff grows. */
const QUICK_DIALS = 20;
/** After this many dials the backoff is close to its maximum. */
const SLOW_DIALS = QUICK_DIALS + 3;

/** The redial backoff for one peer. At most one is pending. */
export class RedialTimer {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #limits: Pick<PeerLimits, "redialMs" | "redialMsMax">;
  readonly #dial: () => void;
  #cancel: Cancel | undefined;
  /** Dials since the last {@link resetBackoff}. */
  #dials = 0;

  constructor(
    clock: Clock,
    random: Random,
    limits: Pick<PeerLimits, "redialMs" | "redialMsMax">,
    dial: () => void,
  ) {
    this.#clock = clock;
    this.#random = random;
    this.#limits = limits;
    this.#dial = dial;
  }

  get isPending(): boolean {
    return this.#cancel !== undefined;
  }

  /** Dials after a backoff that depends on the number of failed dials. */
  start(): void {
    if (this.#cancel !== undefined) return;
    const pause = this.#nextPause();
    this.#dials += 1;
    this.#cancel = this.#clock.timer(pause, () => {
      this.#cancel = undefined;
      this.#dial();
    });
  }

  stop(): void {
    this.#cancel?.();
    this.#cancel = undefined;
  }

  /** Makes the next backoff as short as the first one. */
  resetBackoff(): void {
    this.#dials = 0;
  }

  /**
   * Makes the next backoffs long, because a peer that rejects this node will not accept it soon.
   */
  lengthenBackoff(): void {
    this.#dials = Math.max(this.#dials, SLOW_DIALS);
  }

  /** Makes the next backoffs short after a successful connection, but longer than the first one. */
  shortenBackoff(): void {
    this.#dials = Math.min(this.#dials, 1);
  }

  #nextPause(): number {
    // A process that is being killed may still accept one more dial.
    if (this.#dials === 0) return Math.ceil(this.#limits.redialMs / 10);
    const { redialMs, redialMsMax } = this.#limits;
    const pause = backoffMs(this.#dials - QUICK_DIALS, redialMs, redialMsMax);
    return pause + below(this.#random, Math.ceil(pause / 5));
  }
}
