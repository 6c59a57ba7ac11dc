import type { Logger } from "@holdfast/base";

/** The time between two log lines with the same reason, in ms. */
const LOG_MS = 10_000;

/** Logs rejected connections, but not each one, so that clients cannot fill the log. */
export class RejectionLog {
  readonly #logger: Logger;
  /** By reason: when it was logged last, and how many connections were rejected since. */
  readonly #reasons = new Map<string, { loggedAt: number; count: number }>();

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  /** `reason` must be one of a limited number of texts. */
  add(from: string | undefined, reason: string): void {
    const now = performance.now();
    const rejected = this.#reasons.get(reason) ?? { loggedAt: Number.NEGATIVE_INFINITY, count: 0 };
    this.#reasons.set(reason, rejected);
    rejected.count += 1;
    if (now - rejected.loggedAt < LOG_MS) return;
    this.#logger.warn(
      { code: "connections-rejected", from, reason, count: rejected.count },
      "connections rejected",
    );
    rejected.loggedAt = now;
    rejected.count = 0;
  }
}
