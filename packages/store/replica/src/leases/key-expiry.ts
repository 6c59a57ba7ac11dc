import { type Millis, messageOf, RepeatedTask } from "@holdfast/base";
import { deadlineOf, type ExpireKeysOperation } from "@holdfast/protocol/commands";
import type { TtlTime } from "@holdfast/state-machine";
import type { ActiveState } from "../apply/applied-state.ts";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { MemberContext } from "../member-context.ts";
import type { NodeSession } from "../propose/node-session.ts";
import { CHECKPOINT_MS } from "./lease-policy.ts";
import { CLOCK_TOLERANCE_MS, type TtlClock, UNCERTAINTY_MS_MAX } from "./ttl-clock.ts";

export interface KeyExpiryDeps extends Pick<MemberContext, "clock" | "logger"> {
  readonly core: Pick<CoreLoop, "isLeader" | "term">;
  readonly state: Pick<ActiveState, "machine">;
  readonly session: Pick<NodeSession, "propose">;
  readonly ttlClock: Pick<TtlClock, "ofLeader">;
  /** Whether feature level 6, which introduces deadlines, is committed. */
  supportsDeadlines(): boolean;
}

const PROPOSAL_MS: Millis = 5_000;
/** The pause after a failure, or while the leader's clock has not started, in ms. */
const RETRY_MS: Millis = 100;
/** The longest pause while keys have deadlines, in ms. A single node notices a jump only then. */
const PAUSE_MS_MAX: Millis = 10_000;

/**
 * Deletes the keys whose deadline has passed, one batch at a time, while this member leads
 * (decision 60). It also logs the TTL clock once a minute and after a jump of the wall clocks, so
 * that the next leader can continue from there.
 */
export class KeyExpiry {
  readonly #deps: KeyExpiryDeps;
  readonly #task: RepeatedTask;
  /** The deadline for which the task is waiting. */
  #awaitedMs = Number.POSITIVE_INFINITY;
  /** The offset in the state when the task last ran. */
  #loggedOffsetMs: number | undefined;
  /**
   * The last expiry that this member has logged. Outdated puts may have lowered its offset since.
   */
  #own: ExpireKeysOperation | undefined;

  constructor(deps: KeyExpiryDeps) {
    this.#deps = deps;
    this.#task = new RepeatedTask(deps.clock, () => this.#step());
  }

  /** Call this when entries have been applied. */
  advanced(): void {
    const { core, state } = this.#deps;
    if (!core.isLeader) return;
    // A put from a member that has not heard of a jump yet may have lowered the offset.
    const isOtherOffset = state.machine.deadlines.clock?.offsetMs !== this.#loggedOffsetMs;
    if (isOtherOffset || this.#nextMs < this.#awaitedMs) this.check();
  }

  /** Call this when the leader has changed, or the wall clocks may have. */
  check(): void {
    if (this.#deps.core.isLeader) this.#task.wake();
  }

  /**
   * Whether a put with this time must wait until the leader has logged a backward jump. A put
   * cannot raise the offset, so after a crash its key would outlive its TTL by that jump.
   */
  mustLogFirst(time: TtlTime): boolean {
    const { core, state } = this.#deps;
    const { deadlines, alarms } = state.machine;
    const ownMs = this.#own?.term === core.term ? this.#own.offsetMs : Number.NEGATIVE_INFINITY;
    const loggedMs = Math.max(deadlines.clock?.offsetMs ?? 0, ownMs);
    if (!core.isLeader || time.offsetMs - loggedMs <= UNCERTAINTY_MS_MAX) return false;
    this.check();
    // An alarm that blocks the entry rejects the put too, and the client should see that reason.
    return alarms.rejection({ kind: "expire-keys", ...time, term: core.term }) === undefined;
  }

  stop(): void {
    void this.#task.stop();
  }

  /** Like `LeaseKeeper.remainingMs`, for the id of a deadline. */
  remainingMs(id: bigint): Millis | undefined {
    const now = this.#deps.ttlClock.ofLeader();
    if (now === undefined) return undefined;
    const deadlineMs = deadlineOf(id);
    if (deadlineMs > now.timeMs) return deadlineMs - now.timeMs;
    return this.#deps.state.machine.deadlines.nextMs <= deadlineMs ? 0 : -1;
  }

  get #nextMs(): number {
    const { deadlines, leases } = this.#deps.state.machine;
    // The first expiry also protects the legacy shared leases from clients.
    const mustStart = deadlines.clock === undefined && leases.sharedCount > 0;
    return mustStart && this.#deps.supportsDeadlines() ? 0 : deadlines.nextMs;
  }

  #step(): Promise<Millis> | Millis | undefined {
    const { core, state, ttlClock } = this.#deps;
    const { deadlines, alarms } = state.machine;
    this.#loggedOffsetMs = deadlines.clock?.offsetMs;
    this.#awaitedMs = core.isLeader ? this.#nextMs : Number.POSITIVE_INFINITY;
    if (!core.isLeader || !this.#deps.supportsDeadlines()) return undefined;
    const now = ttlClock.ofLeader();
    if (now === undefined) return RETRY_MS;
    const hasKeys = this.#awaitedMs !== Number.POSITIVE_INFINITY;
    // Even without keys the offset matters: a put with this clock's time may outlast the leader.
    if (!hasKeys && now.offsetMs === (this.#loggedOffsetMs ?? 0)) return undefined;
    // A step of the wall clocks within the tolerance must not expire a key early.
    const timeMs = Math.max(0, now.timeMs - CLOCK_TOLERANCE_MS);
    const { offsetMs, term } = now;
    const dueMs = Math.min(this.#awaitedMs, (deadlines.clock?.timeMs ?? 0) + CHECKPOINT_MS);
    if (dueMs > timeMs && offsetMs === this.#loggedOffsetMs)
      return Math.min(dueMs - timeMs, PAUSE_MS_MAX);
    const expiry = { kind: "expire-keys", timeMs, offsetMs, term } as const;
    return alarms.rejection(expiry) === undefined ? this.#propose(expiry) : RETRY_MS;
  }

  async #propose(expiry: ExpireKeysOperation): Promise<Millis> {
    const { clock, session, logger } = this.#deps;
    try {
      const result = await session.propose(expiry, { deadline: clock.now() + PROPOSAL_MS });
      if (result.kind !== "expire-keys") return RETRY_MS;
      this.#own = expiry;
      return 0;
    } catch (failure) {
      logger.debug({ why: messageOf(failure) }, "failed to expire keys; will retry");
      return RETRY_MS;
    }
  }
}
