import type { ByteString, Clock, Millis } from "@holdfast/protocol/runtime";
import { within } from "../calls/waiting.ts";
import type { KeyUses } from "./key-users.ts";

export interface Turn {
  readonly begun: Promise<unknown>;
  /** Resolves at the end of the turn, or at its time limit. */
  readonly over: Promise<unknown>;
  /** May be called before the turn has begun. */
  end(): void;
}

/** Serializes transactions per key. This only saves attempts: the cluster checks every commit. */
export class Turns {
  readonly #clock: Clock;
  /** For each key, the end of the last turn that writes it, and the end of all its turns. */
  readonly #last = new Map<
    ByteString,
    { readonly writer: Promise<unknown> | undefined; readonly all: Promise<unknown> }
  >();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Joins the queues of all keys atomically, so that no two turns wait for each other. Turns that
   * only read a key run together.
   *
   * @param limitMs after this time, the next turn begins too
   */
  take(uses: KeyUses, limitMs: Millis): Turn {
    const begun = Promise.all(
      [...uses].map(([key, use]) => this.#last.get(key)?.[use === "read" ? "writer" : "all"]),
    );
    const { promise: ended, resolve: end } = Promise.withResolvers<void>();
    const over = begun.then(() => within(this.#clock, limitMs, ended));
    for (const [key, use] of uses) {
      const { writer, all: earlier } = this.#last.get(key) ?? {};
      const all = use === "write" ? over : Promise.all([earlier, over]);
      this.#last.set(key, { writer: use === "write" ? over : writer, all });
      void all.then(() => this.#last.get(key)?.all === all && this.#last.delete(key));
    }
    return { begun, over, end };
  }
}
