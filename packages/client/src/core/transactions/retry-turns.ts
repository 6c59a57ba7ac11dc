import type { ByteString, Clock } from "@holdfast/protocol/runtime";
import { within } from "../waiting.ts";

/**
 * After this time the next transaction runs too, in ms. The one before it may be waiting for its
 * result.
 */
const TURN_MS_MAX = 1000;

export interface Turn {
  readonly begun: Promise<unknown>;
  /** May be called before the turn has begun. */
  end(): void;
}

/**
 * Lets the transactions of one client that had a conflict run one after the other, for each key.
 * Otherwise only one of them would succeed in each round. This only saves attempts: the cluster
 * checks every commit.
 */
export class RetryTurns {
  readonly #clock: Clock;
  /** For each key, the end of its last turn. */
  readonly #last = new Map<ByteString, Promise<void>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  isTaken(key: ByteString): boolean {
    return this.#last.has(key);
  }

  /** Joins the queues of all keys at once, so that no two turns wait for each other. */
  take(keys: readonly ByteString[]): Turn {
    const begun = Promise.all(keys.map((key) => this.#last.get(key)));
    let end = (): void => undefined;
    const ended = new Promise<void>((resolve) => {
      end = resolve;
    });
    const over = begun.then(async () => {
      await within(this.#clock, TURN_MS_MAX, ended);
      for (const key of keys) if (this.#last.get(key) === over) this.#last.delete(key);
    });
    for (const key of keys) this.#last.set(key, over);
    return { begun, end };
  }
}
