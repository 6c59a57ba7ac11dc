import { backoffMs, below, type Clock, type Millis, type Random } from "@holdfast/protocol/runtime";
import type { ClientLimits } from "../base/client-limits.ts";

/**
 * In a long outage a client retries once in the time it normally takes to get this many replies.
 */
const REPLIES_PER_RETRY = 5;

/** The maximum retry backoff, in ms. */
const PAUSE_MS_MAX = 5000;

/**
 * Limits the retries of a client to a share of its normal load. Otherwise many clients that each
 * send little would overload the nodes after a long outage: all would retry within one backoff,
 * which is shorter than their usual time between requests.
 *
 * The limit applies after `outageMs`, so that it delays no client during an election.
 */
export class RetryBudget {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #limits: Pick<ClientLimits, "backoffMs" | "outageMs">;
  /** The times of the latest replies, oldest first. */
  readonly #repliesAt: Millis[] = [];
  #failingSince: Millis | undefined;
  #wasLong = false;

  constructor(clock: Clock, random: Random, limits: Pick<ClientLimits, "backoffMs" | "outageMs">) {
    this.#clock = clock;
    this.#random = random;
    this.#limits = limits;
  }

  /** Call this when a node has served a request. */
  succeeded(): void {
    this.#failingSince = undefined;
    this.#wasLong = false;
    this.#repliesAt.push(this.#clock.now());
    if (this.#repliesAt.length > REPLIES_PER_RETRY + 1) this.#repliesAt.shift();
  }

  /** Returns the backoff before retry `round`, counted from 1. */
  pauseMs(round: number): Millis {
    const now = this.#clock.now();
    this.#failingSince ??= now;
    const pauseMs = jitteredBackoffMs(this.#limits, this.#random, round);
    const [first, last] = [this.#repliesAt[0], this.#repliesAt[REPLIES_PER_RETRY]];
    const isLong = now - this.#failingSince >= this.#limits.outageMs;
    if (!isLong || first === undefined || last === undefined) return pauseMs;
    const fullMs = Math.min(PAUSE_MS_MAX, last - first);
    // All clients reach this point together. Half the jitter would let them return in waves.
    const longMs = this.#wasLong
      ? jittered(fullMs, this.#random)
      : below(this.#random, Math.max(1, Math.ceil(fullMs)));
    this.#wasLong = true;
    return Math.max(pauseMs, longMs);
  }
}

/**
 * The backoff before retry `round`, counted from 1, in ms. It doubles up to a maximum; half of it
 * is jitter.
 */
export function jitteredBackoffMs(
  { backoffMs: { min, max } }: Pick<ClientLimits, "backoffMs">,
  random: Random,
  round: number,
): number {
  return jittered(backoffMs(round - 1, min, max), random);
}

function jittered(fullMs: Millis, random: Random): Millis {
  return fullMs / 2 + below(random, Math.max(1, Math.ceil(fullMs / 2)));
}
