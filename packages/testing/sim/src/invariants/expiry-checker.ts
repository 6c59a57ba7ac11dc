import type { Millis } from "@holdfast/base";
import { ensure } from "../violation.ts";
import type { CallTimes } from "./lease-checker.ts";

/** With a leader, a key is gone this long after its deadline, in ms. */
const LATE_MS_MAX: Millis = 5_000;
/** The cluster has had a working leader while writes succeed at most this far apart, in ms. */
const WRITE_GAP_MS_MAX: Millis = 1_500;
/** The clocks of the machines begin at most this far apart, in ms. */
const OFFSET_MS: Millis = 1_001;

/** Checks that a key with a TTL expires neither early (I21) nor late (I71). */
export class ExpiryChecker {
  /** The earliest and the latest deadline of each key, if all clocks agree. */
  readonly #deadlines = new Map<string, { readonly from: Millis; readonly to: Millis }>();
  readonly #clockDrift: number;
  #writtenAt: Millis = Number.NEGATIVE_INFINITY;
  #hasLeaderSince: Millis = 0;

  constructor(clockDrift: number) {
    this.#clockDrift = clockDrift;
  }

  written(key: string, ttlSeconds: number, { calledAt, respondedAt }: CallTimes): void {
    const ttlMs = ttlSeconds * 1000;
    this.#deadlines.set(key, { from: calledAt + ttlMs, to: respondedAt + ttlMs });
    if (respondedAt - this.#writtenAt > WRITE_GAP_MS_MAX) this.#hasLeaderSince = respondedAt;
    this.#writtenAt = respondedAt;
  }

  /** Checks a list that was requested right after a write. Returns how many keys have gone. */
  listed(keys: ReadonlySet<string>, { calledAt, respondedAt }: CallTimes): number {
    const skewMs = OFFSET_MS + 2 * this.#clockDrift * respondedAt;
    const before = this.#deadlines.size;
    for (const [key, { from, to }] of this.#deadlines) {
      if (keys.has(key)) {
        const goneBy = Math.max(to + skewMs, this.#hasLeaderSince) + LATE_MS_MAX;
        ensure(
          calledAt <= goneBy,
          "I71",
          () => `${key} exists at ${calledAt}, but was due at ${to}`,
        );
      } else {
        ensure(respondedAt + skewMs >= from, "I21", () => `${key} must live until ${from}`);
        this.#deadlines.delete(key);
      }
    }
    return before - this.#deadlines.size;
  }
}
