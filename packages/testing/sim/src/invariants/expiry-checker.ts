import type { Millis } from "@holdfast/base";
import { ensure } from "../violation.ts";
import type { CallTimes } from "./lease-checker.ts";

/** A linearizable read may see a key for this long after its deadline, in ms. */
const READ_LATE_MS: Millis = 1_000;
/** A deadline is rounded up by at most this much, in ms. */
const ROUNDING_MS: Millis = 20;
/** The clocks of the machines begin at most this far apart, in ms. */
const OFFSET_MS: Millis = 1_001;

interface Written {
  /** The earliest and the latest deadline, if all clocks agree. */
  readonly from: Millis;
  readonly to: Millis;
  /** A key that was written together with this one. */
  readonly twin: string | undefined;
}

/** Checks that keys with a TTL expire neither early (I21) nor late (I71), and together (I74). */
export class ExpiryChecker {
  readonly #written = new Map<string, Written>();
  readonly #clockDrift: number;

  constructor(clockDrift: number) {
    this.#clockDrift = clockDrift;
  }

  written(key: string, ttlSeconds: number, times: CallTimes, twin?: string): void {
    const ttlMs = ttlSeconds * 1000;
    this.#written.set(key, { from: times.calledAt + ttlMs, to: times.respondedAt + ttlMs, twin });
  }

  /** The keys that no call from this time on may see. */
  overdue(at: Millis, lateMs: Millis = ROUNDING_MS): readonly string[] {
    const dueMs = at - this.#skewMs(at) - lateMs;
    return [...this.#written].filter(([, { to }]) => to < dueMs).map(([key]) => key);
  }

  /** Checks a linearizable list. Returns how many keys have gone. */
  listed(keys: ReadonlySet<string>, { calledAt, respondedAt }: CallTimes): number {
    for (const key of this.overdue(calledAt, READ_LATE_MS))
      ensure(!keys.has(key), "I71", () => `a read at ${calledAt} has seen the overdue key ${key}`);
    const before = this.#written.size;
    for (const [key, { from, twin = key }] of this.#written) {
      ensure(
        keys.has(key) === keys.has(twin),
        "I74",
        () => `only one of ${key} and ${twin} exists`,
      );
      if (keys.has(key)) continue;
      const isDue = respondedAt + this.#skewMs(respondedAt) >= from;
      ensure(isDue, "I21", () => `${key} must live until ${from}`);
      this.#written.delete(key);
    }
    return before - this.#written.size;
  }

  #skewMs(at: Millis): Millis {
    return clockSkewMs(at, this.#clockDrift);
  }
}

/** How far the clocks of two machines can be apart at a time. */
export function clockSkewMs(at: Millis, clockDrift: number): Millis {
  return OFFSET_MS + 2 * clockDrift * at;
}
