import { type Millis, messageOf, RepeatedTask, SEVENTH_LEVEL } from "@holdfast/base";
import { DEADLINES, deadlineOf, type Operation } from "@holdfast/protocol/commands";
import type { ActiveState } from "../apply/applied-state.ts";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { MemberContext } from "../member-context.ts";
import type { NodeSession } from "../propose/node-session.ts";
import { CHECKPOINT_MS } from "./lease-policy.ts";
import type { TtlClock } from "./ttl-clock.ts";

export interface KeyExpiryDeps extends Pick<MemberContext, "clock" | "logger"> {
  readonly core: Pick<CoreLoop, "isLeader" | "term" | "status">;
  readonly state: Pick<ActiveState, "machine">;
  readonly session: Pick<NodeSession, "propose">;
  readonly ttlClock: Pick<TtlClock, "now">;
}

const PROPOSAL_MS: Millis = 5_000;
/** The pause after a failure, or while the leader's clock has not started, in ms. */
const RETRY_MS: Millis = 100;
/** The shortest pause after an expiry that has deleted all due keys, in ms. */
const PAUSE_MS_MIN: Millis = 40;
/** The longest pause while keys have deadlines, in ms. A single node notices a jump only then. */
const PAUSE_MS_MAX: Millis = 10_000;

/**
 * Deletes the keys whose deadline has passed, one batch at a time, while this member leads
 * (decision 60). The same operation ends the delays and timeouts of jobs. It also writes an entry
 * once a minute and after a jump of the wall clocks, so that the next leader can continue from its
 * time.
 */
export class KeyExpiry {
  readonly #deps: KeyExpiryDeps;
  readonly #task: RepeatedTask;
  /** The deadline for which the task is waiting. */
  #awaitedMs = Number.POSITIVE_INFINITY;
  #hasNewPeer = false;

  constructor(deps: KeyExpiryDeps) {
    this.#deps = deps;
    this.#task = new RepeatedTask(deps.clock, () => this.#step());
  }

  /** Call this when entries have been applied. */
  advanced(): void {
    if (this.#deps.core.isLeader && this.#nextMs < this.#awaitedMs) this.check();
  }

  /** Call this when the leader has changed, or the wall clocks may have. */
  check(): void {
    if (this.#deps.core.isLeader) this.#task.wake();
  }

  /** A member that has restarted needs a recent entry, in case it must continue from its time. */
  peerConnected(): void {
    this.#hasNewPeer = this.#deps.core.isLeader && this.#nextMs !== Number.POSITIVE_INFINITY;
    this.check();
  }

  stop(): void {
    void this.#task.stop();
  }

  /** Like `LeaseKeeper.remainingMs`, for the id of a deadline. */
  remainingMs(id: bigint): Millis | undefined {
    const now = this.#deps.ttlClock.now();
    if (now === undefined) return undefined;
    const deadlineMs = deadlineOf(id);
    if (deadlineMs > now.timeMs) return deadlineMs - now.timeMs;
    return this.#deps.state.machine.deadlines.nextMs <= deadlineMs ? 0 : -1;
  }

  get #nextMs(): number {
    const { deadlines, leases, nextDueMs } = this.#deps.state.machine;
    // The first expiry also protects the legacy shared leases from clients.
    const mustStart = deadlines.clock === undefined && leases.sharedCount > 0;
    return mustStart ? 0 : nextDueMs;
  }

  #step(): Promise<Millis> | Millis | undefined {
    const { core, state, ttlClock } = this.#deps;
    const { deadlines, alarms } = state.machine;
    this.#awaitedMs = core.isLeader ? this.#nextMs : Number.POSITIVE_INFINITY;
    if (this.#awaitedMs === Number.POSITIVE_INFINITY) return undefined;
    const now = ttlClock.now();
    if (now === undefined) return RETRY_MS;
    const logged = deadlines.clock ?? { timeMs: 0, offsetMs: 0 };
    const waitMs = Math.min(this.#awaitedMs, logged.timeMs + CHECKPOINT_MS) - now.timeMs;
    const hasJumped = Math.abs(now.offsetMs - logged.offsetMs) > DEADLINES.stepMs;
    if (waitMs > 0 && !hasJumped && !this.#hasNewPeer) return Math.min(waitMs, PAUSE_MS_MAX);
    this.#hasNewPeer = false;
    const expiry: Operation =
      core.status().membership.clusterVersion >= SEVENTH_LEVEL
        ? { kind: "expire-due", ids: [] }
        : { kind: "expire-keys", ...now, term: core.term };
    return alarms.rejection(expiry) === undefined ? this.#propose(expiry) : RETRY_MS;
  }

  async #propose(expiry: Operation): Promise<Millis> {
    const { clock, session, state, logger } = this.#deps;
    try {
      const result = await session.propose(expiry, { deadline: clock.now() + PROPOSAL_MS });
      if (result.kind === "failed") return RETRY_MS;
      return this.#nextMs <= (state.machine.deadlines.clock?.timeMs ?? 0) ? 0 : PAUSE_MS_MIN;
    } catch (failure) {
      logger.debug({ why: messageOf(failure) }, "failed to expire keys; will retry");
      return RETRY_MS;
    }
  }
}
