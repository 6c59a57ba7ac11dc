import { type Millis, messageOf } from "@holdfast/base";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { MemberContext } from "../member-context.ts";
import type { MembershipAdmin } from "../membership/membership-admin.ts";

/** A write to the log that takes at least this long is slow, in ms. */
export const SLOW_WRITE_MS = 100;
/**
 * A leader transfers its leadership after this many slow writes in a row, if they took at least
 * {@link SLOW_FOR_MS}.
 */
export const SLOW_WRITES_MIN = 10;
export const SLOW_FOR_MS = 5_000;

/**
 * Moves the leadership away from a member whose disk is slower than those of the others: a majority
 * has stored the entries of each write before the leader has. If all disks are slow, the leadership
 * stays. The core reacts to stalled disks itself.
 */
export class SlowDiskMonitor {
  readonly #context: MemberContext;
  readonly #core: Pick<CoreLoop, "isLeader" | "status">;
  readonly #admin: Pick<MembershipAdmin, "request">;
  #slowWrites = 0;
  #slowSince: Millis = 0;

  constructor(
    context: MemberContext,
    core: Pick<CoreLoop, "isLeader" | "status">,
    admin: Pick<MembershipAdmin, "request">,
  ) {
    this.#context = context;
    this.#core = core;
    this.#admin = admin;
  }

  /** Call this after each write to the log, before the core is informed. */
  written(tookMs: Millis): void {
    if (!this.#isSlower(tookMs)) {
      this.#slowWrites = 0;
      return;
    }
    const now = this.#context.clock.now();
    if (this.#slowWrites === 0) this.#slowSince = now - tookMs;
    this.#slowWrites += 1;
    if (this.#slowWrites < SLOW_WRITES_MIN || now - this.#slowSince < SLOW_FOR_MS) return;
    this.#slowWrites = 0;
    this.#transferLeadership(now);
  }

  #isSlower(tookMs: Millis): boolean {
    if (tookMs < SLOW_WRITE_MS || !this.#core.isLeader) return false;
    const { commit, durable } = this.#core.status();
    return commit > durable;
  }

  #transferLeadership(now: Millis): void {
    const { logger, electionTimeoutMs } = this.#context;
    const message = "transferring the leadership, because this disk is slower than the others";
    logger.warn({ event: "disk" }, message);
    this.#admin
      .request(
        { kind: "transfer-leadership", to: undefined },
        { deadline: now + 2 * electionTimeoutMs },
      )
      .catch((failure: unknown) =>
        logger.warn({ reason: messageOf(failure) }, "could not transfer the leadership"),
      );
  }
}
