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
 * Serializes one client's conflicting transactions per key.
 * Otherwise only one of them would succeed in each round. This only saves attempts: the cluster
 * checks every commit.
 */
export class RetryQueue {
  readonly #clock: Clock;
  /** For each key, the end of the last turn that writes it, and the end of all its turns. */
  readonly #last = new Map<
    ByteString,
    { readonly writer: Promise<unknown> | undefined; readonly all: Promise<unknown> }
  >();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  isTaken(key: ByteString): boolean {
    return this.#last.has(key);
  }

  /**
   * Joins the queues of all keys atomically, so that no two turns wait for each other. Turns that
   * only read a key run together.
   */
  take(keys: ReadonlyMap<ByteString, "read" | "write">): Turn {
    const begun = Promise.all(
      Array.from(keys, ([key, use]) => this.#last.get(key)?.[use === "read" ? "writer" : "all"]),
    );
    let end = (): void => undefined;
    const ended = new Promise<void>((resolve) => {
      end = resolve;
    });
    const over = begun.then(() => within(this.#clock, TURN_MS_MAX, ended));
    for (const [key, use] of keys) {
      const { writer, all: earlier } = this.#last.get(key) ?? {};
      const all: Promise<void> = Promise.all([earlier, over]).then(() => {
        if (this.#last.get(key)?.all === all) this.#last.delete(key);
      });
      this.#last.set(key, { writer: use === "write" ? over : writer, all });
    }
    return { begun, end };
  }
}
