import {
  fromByteString,
  type LogIndex,
  type Millis,
  messageOf,
  RepeatedTask,
} from "@holdfast/base";
import type { ActiveState } from "../apply/applied-state.ts";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { MemberContext } from "../member-context.ts";
import type { NodeSession } from "../propose/node-session.ts";

/** How far the log was applied at some time. */
interface Mark {
  readonly at: Millis;
  readonly applied: LogIndex;
}

/** The least number of checks in the idle time. Each check records a mark. */
const MARKS = 16;
/** The maximum number of sessions that one entry ends. */
export const EXPIRE_MAX = 256;
/** The longest interval of the checks, in ms. */
const CHECK_MS_MAX = 10_000;
/**
 * From this share of the limit on, a session ends if it was idle since the last check. Vanished
 * clients must not keep others out for an hour, and a live client opens another session.
 */
const CROWDED_SHARE = 0.9;
const PROPOSAL_MS = 10_000;

/**
 * Ends idle sessions while this member leads (decision 29). The leader measures the idle time by
 * its clock and translates it to a log index: all members then decide by the log alone whether a
 * session was used since. Each check ends all idle sessions, so their number stays bounded even if
 * clients open many.
 */
export class SessionExpiry {
  readonly #context: MemberContext;
  readonly #core: Pick<CoreLoop, "isLeader">;
  readonly #state: Pick<ActiveState, "applied" | "machine">;
  readonly #session: Pick<NodeSession, "propose">;
  #marks: Mark[] = [];
  #isExpiring = false;
  readonly #task: RepeatedTask;
  #isStopped = false;

  constructor(
    context: MemberContext,
    core: Pick<CoreLoop, "isLeader">,
    state: Pick<ActiveState, "applied" | "machine">,
    session: Pick<NodeSession, "propose">,
  ) {
    this.#context = context;
    this.#task = new RepeatedTask(context.clock, () => {
      this.#check();
      return this.#intervalMs;
    });
    this.#core = core;
    this.#state = state;
    this.#session = session;
  }

  get #intervalMs(): number {
    return Math.min(this.#context.options.sessionIdleMs / MARKS, CHECK_MS_MAX);
  }

  start(): void {
    this.#task.wake(this.#intervalMs);
  }

  stop(): void {
    this.#isStopped = true;
    void this.#task.stop();
  }

  #check(): void {
    const { clock, options } = this.#context;
    const now = clock.now();
    this.#marks.push({ at: now, applied: this.#state.applied });
    const { sessionCount, sessionsMax } = this.#state.machine;
    const old =
      sessionCount >= CROWDED_SHARE * sessionsMax
        ? this.#marks.at(-2)
        : this.#marks.findLast(({ at }) => now - at >= options.sessionIdleMs);
    if (old === undefined) return;
    this.#marks = this.#marks.filter(({ at }) => at >= old.at);
    if (!this.#isExpiring) void this.#expireAll(old.applied);
  }

  async #expireAll(idleSince: LogIndex): Promise<void> {
    this.#isExpiring = true;
    try {
      while (await this.#expire(idleSince));
    } catch (error) {
      this.#context.logger.warn(
        { failure: messageOf(error) },
        "failed to expire idle sessions; will retry",
      );
    } finally {
      this.#isExpiring = false;
    }
  }

  /** Returns whether there may be more idle sessions. */
  async #expire(idleSince: LogIndex): Promise<boolean> {
    const { clock } = this.#context;
    if (this.#isStopped || !this.#core.isLeader) return false;
    const idle = this.#state.machine.sessionsIdleSince(idleSince, EXPIRE_MAX);
    if (idle.length === 0) return false;
    const sessions = idle.map((each) => ({ session: fromByteString(each.session), idleSince }));
    const operation = { kind: "session-expire", sessions } as const;
    const result = await this.#session.propose(operation, { deadline: clock.now() + PROPOSAL_MS });
    return result.kind === "session-expire" && idle.length === EXPIRE_MAX;
  }
}
