import type { Cancel, Clock, Logger, Millis } from "@holdfast/base";
import { HoldfastError, messageOf } from "@holdfast/base";
import type { SessionEnd, UserName } from "@holdfast/protocol/commands";
import type { ReplicaApi } from "@holdfast/replica";
import { NOBODY } from "@holdfast/state-machine";

/**
 * The maximum number of closed sessions that wait to be ended. Any others end at their idle
 * timeout.
 */
const WAITING_MAX = 65_536;
/** The maximum number of sessions that one operation ends. */
const ENDED_AT_ONCE = 256;
const PROPOSAL_MS = 10_000;
/** As `idleSince`, ends a session regardless of when it was last used. */
const ALWAYS_IDLE = Number.MAX_SAFE_INTEGER;

/**
 * Ends sessions that their clients have closed. Otherwise they would occupy the cluster's session
 * table until they have been idle for an hour.
 */
export class SessionCloser {
  readonly #replica: Pick<ReplicaApi, "propose">;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #closeDelayMs: Millis;
  /** The sessions that were closed since the last round. */
  #recent: SessionEnd[] = [];
  /** The sessions that were closed in the round before. The next round ends them. */
  #due: SessionEnd[] = [];
  #ending: SessionEnd[] = [];
  #cancel: Cancel | undefined;
  #isEnding = false;
  #isStopped = false;

  /**
   * @param closeDelayMs The minimum time until the cluster ends a closed session, in ms. The
   * maximum is twice as long.
   */
  constructor(
    replica: Pick<ReplicaApi, "propose">,
    clock: Clock,
    logger: Logger,
    closeDelayMs: Millis,
  ) {
    this.#replica = replica;
    this.#clock = clock;
    this.#logger = logger;
    this.#closeDelayMs = closeDelayMs;
  }

  /**
   * Call this when a client has closed its session. The state machine checks that the session is
   * that of its user.
   */
  add(session: Uint8Array, closedBy: UserName = NOBODY): void {
    const waiting = this.#recent.length + this.#due.length + this.#ending.length;
    if (this.#isStopped || waiting >= WAITING_MAX) return;
    // Copies the id, because the view would keep the whole message in memory.
    this.#enqueue([{ session: Uint8Array.from(session), idleSince: ALWAYS_IDLE, closedBy }]);
  }

  /** Call this when the node stops. Ends as many waiting sessions as time allows. */
  stop(): void {
    if (this.#isStopped) return;
    this.#isStopped = true;
    this.#cancel?.();
    this.#ending.push(...this.#due.splice(0), ...this.#recent.splice(0));
    if (!this.#isEnding) void this.#endAll();
  }

  #enqueue(sessions: readonly SessionEnd[]): void {
    this.#recent.push(...sessions);
    if (this.#cancel === undefined) this.#setTimer();
  }

  #setTimer(): void {
    this.#cancel = this.#clock.timer(this.#closeDelayMs, () => this.#round());
  }

  #round(): void {
    this.#ending.push(...this.#due);
    this.#due = this.#recent;
    this.#recent = [];
    this.#cancel = undefined;
    if (this.#due.length > 0) this.#setTimer();
    if (!this.#isEnding) void this.#endAll();
  }

  async #endAll(): Promise<void> {
    this.#isEnding = true;
    while (this.#ending.length > 0) await this.#end(this.#ending.splice(0, ENDED_AT_ONCE));
    this.#isEnding = false;
  }

  async #end(closed: readonly SessionEnd[]): Promise<void> {
    try {
      const deadline = this.#clock.now() + PROPOSAL_MS;
      await this.#replica.propose({ kind: "session-expire", sessions: closed }, { deadline });
    } catch (error) {
      const mayRetry = error instanceof HoldfastError && error.outcome === "not-applied";
      if (mayRetry && !this.#isStopped) return this.#enqueue(closed);
      const why = messageOf(error);
      this.#logger.debug(
        { why, sessions: closed.length },
        "closed sessions will expire at their idle timeout",
      );
    }
  }
}
