import type { Millis } from "@holdfast/base";
import type { CoreLoop } from "./consensus/core-loop.ts";
import type { MemberContext } from "./member-context.ts";
import { majority } from "./membership/plan-change.ts";
import type { MemberReports } from "./peers/member-reports.ts";

/** The wall clock has jumped if it moves this far from the monotonic clock, in ms. */
const JUMP_MS = 1_000;

/**
 * The time by the wall clocks of a majority of the voters, in ms since 1970 (decision 76). A
 * minority of wrong clocks can neither make {@link earliest} too late nor {@link latest} too early.
 * Both are `undefined` while too few voters have reported.
 */
export class ClusterClock {
  readonly #context: Pick<MemberContext, "self" | "clock" | "wallClock">;
  readonly #core: Pick<CoreLoop, "status">;
  readonly #reports: Pick<MemberReports, "of" | "askAll">;
  /** The wall clock minus the monotonic clock. */
  #offset: number;
  #jumpedAt: Millis = Number.NEGATIVE_INFINITY;

  constructor(
    context: Pick<MemberContext, "self" | "clock" | "wallClock">,
    core: Pick<CoreLoop, "status">,
    reports: Pick<MemberReports, "of" | "askAll">,
  ) {
    this.#context = context;
    this.#core = core;
    this.#reports = reports;
    this.#offset = context.wallClock() - context.clock.now();
  }

  /**
   * The time that a majority has reached. Use it to end keys.
   *
   * @param since Older reports do not count.
   */
  earliest(since?: Millis): number | undefined {
    return this.#ofMajority("receivedAt", (a, b) => b - a, since);
  }

  /** The time that a majority has not passed. Use it to date keys. */
  latest(): number | undefined {
    return this.#ofMajority("askedAt", (a, b) => a - b);
  }

  /**
   * Whether this machine's wall clock has jumped after that time, as it does after a suspension.
   */
  hasJumpedSince(at: Millis): boolean {
    this.#noticeJump(this.#context.clock.now(), this.#context.wallClock());
    return at < this.#jumpedAt;
  }

  /** By how much this node's wall clock is certainly ahead of the majority; negative if behind. */
  offsetMs(): number {
    const own = this.#context.wallClock();
    return Math.max(0, own - (this.latest() ?? own)) + Math.min(0, own - (this.earliest() ?? own));
  }

  #ofMajority(
    readAt: "askedAt" | "receivedAt",
    order: (a: number, b: number) => number,
    since: Millis = Number.NEGATIVE_INFINITY,
  ): number | undefined {
    const { self, clock, wallClock } = this.#context;
    const [now, own] = [clock.now(), wallClock()];
    this.#noticeJump(now, own);
    const { voters } = this.#core.status().membership;
    const times = voters.flatMap((id) => {
      if (id === self) return own;
      const report = this.#reports.of(id);
      if (report === undefined || report.askedAt < Math.max(since, this.#jumpedAt)) return [];
      return report.wallMs + (now - report[readAt]);
    });
    return times.sort(order)[majority(voters.length) - 1];
  }

  /** The monotonic clock stops while a machine is suspended, so the reports may be far behind. */
  #noticeJump(now: Millis, own: number): void {
    if (Math.abs(own - now - this.#offset) < JUMP_MS) return;
    this.#offset = own - now;
    this.#jumpedAt = now;
    this.#reports.askAll();
  }
}
