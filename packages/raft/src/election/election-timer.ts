import { below, type Millis, type Random } from "@holdfast/base";
import type { RaftOptions } from "../raft-options.ts";

/**
 * The time of the next election. Each reset picks a new random timeout, so that members rarely
 * become candidates together.
 */
export class ElectionTimer {
  readonly #options: RaftOptions;
  readonly #random: Random;
  #deadline: Millis;

  constructor(options: RaftOptions, random: Random, now: Millis) {
    this.#options = options;
    this.#random = random;
    this.#deadline = now + this.#draw();
  }

  get deadline(): Millis {
    return this.#deadline;
  }

  reset(now: Millis): void {
    this.#deadline = now + this.#draw();
  }

  /**
   * Moves the deadline to `floorMs` plus a random part of `spreadMs` from now, unless it is
   * earlier.
   */
  shorten(now: Millis, floorMs: Millis, spreadMs: Millis): void {
    const soon = now + floorMs + below(this.#random, spreadMs + 1);
    this.#deadline = Math.min(this.#deadline, soon);
  }

  /**
   * Postpones the election after a process pause, so that received messages are read first.
   */
  shift(byMs: Millis): void {
    this.#deadline += byMs;
  }

  #draw(): Millis {
    const least = this.#options.electionTimeoutMs;
    return least + below(this.#random, least);
  }
}
