import type { Cancel, LogIndex, Millis, Term } from "@holdfast/base";
import { messageOf } from "@holdfast/base";
import type { LeaseCheckpointOperation, LeaseRevokeOperation } from "@holdfast/protocol/commands";
import type { Lease, LeaseObserver, StateMachine } from "@holdfast/state-machine";
import type { ActiveState } from "../apply/applied-state.ts";
import type { ClusterClock } from "../cluster-clock.ts";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { MemberContext } from "../member-context.ts";
import type { NodeSession } from "../propose/node-session.ts";
import { DeadlineQueue } from "./deadline-queue.ts";
import { CHECKPOINT_MS, checkpointDueAt, renewalAction, wallRemainingMs } from "./lease-policy.ts";
import { RunningTime } from "./running-time.ts";

type KeeperContext = MemberContext & { readonly clusterClock: Pick<ClusterClock, "earliest"> };

/** The interval at which deadlines are checked, in ms. */
const CHECK_MS = 100;
/**
 * The number of leases and their keys whose end is proposed and not applied yet. Writes of clients
 * wait behind them. The last lease may exceed it.
 */
export const EXPIRIES_IN_FLIGHT_MAX = 1000;
/** The pause before a proposal to end a lease is repeated, in ms. */
const RETRY_MS = 500;
const PROPOSAL_MS = 5_000;
const CHECKPOINT_LEASES_MAX = 1000;

/** The minimum time between two warnings, in ms. */
const WARN_MS = 10_000;
/** The number of leases that a new leader takes over per event-loop iteration. */
const TAKEN_OVER_PER_ITERATION = 500;

/** Alarms reject the end of either all leases or none, so checking one lease is enough. */
const ANY_EXPIRY: LeaseRevokeOperation = { kind: "lease-revoke", id: 0n, expiry: undefined };

/**
 * Ends expired leases while this member leads (decision 13).
 *
 * A new leader takes over the leases after it has applied an entry of its own term, because only
 * then does it know all earlier renewals. It gives these leases their remaining time plus an
 * election timeout. A lease that is granted or renewed later gets its whole TTL, from the
 * moment when the operation is applied here, or from {@link extend}. The leader ends an expired
 * lease with a proposal, which has no effect if a renewal precedes it in the log.
 *
 * Nobody renews the legacy shared leases of keys with a TTL (decision 60). So their time also runs
 * during a stall, and a new leader takes it from the wall clocks of a majority.
 *
 * `lease-policy.ts` decides how a lease is renewed, and when it is checkpointed.
 */
export class LeaseKeeper implements LeaseObserver {
  readonly #context: KeeperContext;
  readonly #core: Pick<CoreLoop, "isLeader" | "term" | "status">;
  readonly #state: Pick<ActiveState, "machine">;
  readonly #session: Pick<NodeSession, "propose">;
  #time: RunningTime;
  readonly #deadlines = new DeadlineQueue();
  /** The deadlines of the leases with a date, on the clock that does not stop. */
  readonly #datedDeadlines = new DeadlineQueue();
  readonly #checkpoints = new DeadlineQueue();
  /**
   * The `renewedIndex` of each lease for which this leader has proposed an expiry or a checkpoint.
   * Such a proposal may commit at any later time, and only a logged renewal invalidates it.
   */
  readonly #proposedFor = new Map<bigint, LogIndex>();
  /** The term in which this leader keeps the leases; `undefined` if it does not. */
  #term: Term | undefined;
  /** Progress within that term. Inherited key TTLs need the wall clocks of a majority. */
  #phase: "taking-over" | "awaiting-clocks" | "steady" = "taking-over";
  /** When this member became the leader, and the last entry of its log then. */
  #elected: { readonly at: Millis; readonly lastIndex: LogIndex } = { at: 0, lastIndex: 0 };
  #observed: StateMachine | undefined;
  #inFlight = 0;
  #expiredCount = 0;
  #warnedAt: Millis = Number.NEGATIVE_INFINITY;
  /**
   * Cancels the checks; `undefined` while this member is not the leader, or there are no leases.
   */
  #cancel: Cancel | undefined;

  constructor(
    context: KeeperContext,
    core: Pick<CoreLoop, "isLeader" | "term" | "status">,
    state: Pick<ActiveState, "machine">,
    session: Pick<NodeSession, "propose">,
  ) {
    this.#context = context;
    this.#core = core;
    this.#state = state;
    this.#session = session;
    this.#time = new RunningTime(context.clock);
  }

  /** The number of expired leases that this member has ended. */
  get expiredCount(): number {
    return this.#expiredCount;
  }

  /**
   * The deadlines of the leases, on a clock of their own. Empty if this member does not keep them.
   */
  get deadlines(): Pick<DeadlineQueue, "at" | "size"> {
    return this.#deadlines;
  }

  /** Call this when this member has become the leader. */
  start(): void {
    this.#elected = { at: this.#context.clock.now(), lastIndex: this.#core.status().lastIndex };
    this.#startChecks();
  }

  #startChecks(): void {
    if (this.#cancel !== undefined) return;
    this.#time = new RunningTime(this.#context.clock);
    this.#checkLater();
  }

  /** Call this when this member no longer leads. */
  stop(): void {
    this.#stopChecks();
    this.#clear();
  }

  #stopChecks(): void {
    this.#cancel?.();
    this.#cancel = undefined;
  }

  #checkLater(): void {
    this.#cancel = this.#context.clock.timer(CHECK_MS, () => {
      this.#checkLater();
      this.#check();
    });
  }

  /**
   * The remaining time of a lease in ms; -1 if it does not exist, `undefined` if this member does
   * not know it.
   */
  remainingMs(id: bigint): Millis | undefined {
    if (!this.#isActive || this.#lacksDate(id)) return undefined;
    const at = this.#deadlines.at(id);
    const datedAt = this.#datedDeadlines.at(id) ?? Number.POSITIVE_INFINITY;
    if (at !== undefined)
      return Math.max(0, Math.min(at - this.#time.now(), datedAt - this.#context.clock.now()));
    // A lease that is about to end has no deadline.
    return this.#state.machine.leases.find(id) === undefined ? -1 : 0;
  }

  /**
   * Restarts the TTL of a lease in memory, which is always safe. Returns the TTL in seconds if the
   * next leader would honor it too, or `undefined` if the renewal needs a log entry. The caller
   * must confirm leadership before it acknowledges the renewal.
   */
  extend(id: bigint): number | undefined {
    const lease = this.#state.machine.leases.find(id);
    if (!this.#isActive || lease === undefined) return undefined;
    const action = renewalAction(lease, {
      isInherited: this.#isInherited(lease),
      hasProposal: this.#proposedFor.get(id) === lease.renewedIndex,
    });
    if (action !== "log") this.begun(lease);
    return action === "extend" ? lease.ttlSeconds : undefined;
  }

  get #isActive(): boolean {
    return (
      this.#term !== undefined && this.#phase !== "taking-over" && this.#ownTerm() === this.#term
    );
  }

  /** Whether the clocks of a majority may soon shorten a lease. */
  #lacksDate(id: bigint): boolean {
    const { clock, electionTimeoutMs } = this.#context;
    const lease = this.#state.machine.leases.find(id);
    const isSoon =
      this.#phase === "awaiting-clocks" && clock.now() - this.#elected.at < electionTimeoutMs;
    return isSoon && lease?.writtenAtMs !== undefined && !this.#datedDeadlines.has(id);
  }

  /**
   * Counts the time that the wall clock has gained, closes shared leases, and checks the deadlines.
   */
  followWallClock(): void {
    if (this.#cancel === undefined) return;
    const wallNow = this.#context.clusterClock.earliest();
    for (const lease of this.#term === undefined ? [] : this.#state.machine.leases.all()) {
      this.#limitByDate(lease, wallNow);
      if (lease.isOpen) this.#checkpoints.set(lease.id, 0);
    }
    this.#check();
  }

  begun(lease: Lease): void {
    const { id, ttlSeconds, writtenAtMs } = lease;
    this.#startChecks();
    const now = this.#time.now();
    this.#deadlines.set(id, now + ttlSeconds * 1000);
    if (writtenAtMs === undefined) this.#datedDeadlines.delete(id);
    else this.#datedDeadlines.set(id, this.#context.clock.now() + ttlSeconds * 1000);
    const dueAt = checkpointDueAt(lease, { now, closesAt: this.#checkpoints.at(id) });
    if (dueAt !== undefined) this.#checkpoints.set(id, dueAt);
  }

  checkpointed({ id }: Lease): void {
    this.#checkpoints.set(id, this.#time.now() + CHECKPOINT_MS);
  }

  ended(id: bigint): void {
    this.#deadlines.delete(id);
    this.#datedDeadlines.delete(id);
    this.#checkpoints.delete(id);
    this.#proposedFor.delete(id);
  }

  #check(): void {
    const now = this.#time.now();
    const ownTerm = this.#ownTerm();
    const term = this.#state.machine.applied.term === ownTerm ? ownTerm : undefined;
    if (term !== this.#term) {
      this.#clear();
      if (term !== undefined) this.#takeOver(term, now).catch((failure) => this.#warn(failure));
    }
    if (this.#term === undefined || this.#phase === "taking-over") return;
    if (this.#phase === "awaiting-clocks") this.#followDates();
    this.#expire(this.#term, now);
    this.#checkpoint(now);
    if (this.#state.machine.leases.count === 0) this.#stopChecks();
  }

  /** The term that this member leads; `undefined` if it is not the leader. */
  #ownTerm(): Term | undefined {
    return this.#core.isLeader ? this.#core.term : undefined;
  }

  async #takeOver(term: Term, now: Millis): Promise<void> {
    const { eventLoop } = this.#context;
    const { machine } = this.#state;
    const { leases } = machine;
    this.#term = term;
    this.#phase = "taking-over";
    this.#observed = machine;
    leases.observe(this);
    for (const [at, lease] of [...leases.all()].entries()) {
      if (at % TAKEN_OVER_PER_ITERATION === TAKEN_OVER_PER_ITERATION - 1) {
        await eventLoop.next();
        if (this.#term !== term) return;
      }
      // Skip leases that were renewed or ended meanwhile.
      if (!this.#deadlines.has(lease.id) && leases.find(lease.id) === lease) this.#keep(lease, now);
    }
    this.#phase = "awaiting-clocks";
  }

  #keep(lease: Lease, now: Millis): void {
    const { id, remainingSeconds } = lease;
    this.#deadlines.set(id, now + remainingSeconds * 1000 + this.#context.electionTimeoutMs);
    // A put that has waited for this leader has an old date, but its time begins now.
    if (lease.writtenAtMs !== undefined && !this.#isInherited(lease)) this.begun(lease);
    const dueAt = checkpointDueAt(lease, { now, closesAt: now });
    if (dueAt !== undefined) this.#checkpoints.set(id, dueAt);
  }

  #isInherited({ renewedIndex }: Lease): boolean {
    return renewedIndex <= this.#elected.lastIndex;
  }

  #followDates(): void {
    const wallNow = this.#context.clusterClock.earliest(this.#elected.at);
    if (wallNow === undefined) return;
    this.#phase = "steady";
    for (const lease of this.#state.machine.leases.all())
      if (this.#isInherited(lease)) this.#limitByDate(lease, wallNow);
  }

  #limitByDate(lease: Lease, wallNow: number | undefined): void {
    if (wallNow === undefined) return;
    const at = this.#context.clock.now() + wallRemainingMs(lease, wallNow);
    if (at < (this.#datedDeadlines.at(lease.id) ?? Number.POSITIVE_INFINITY))
      this.#datedDeadlines.set(lease.id, at);
  }

  /** Discards the deadlines, because this member no longer leads or leads another term. */
  #clear(): void {
    this.#observed?.leases.observe(undefined);
    this.#observed = undefined;
    this.#term = undefined;
    this.#deadlines.clear();
    this.#datedDeadlines.clear();
    this.#checkpoints.clear();
    this.#proposedFor.clear();
  }

  #expire(term: Term, now: Millis): void {
    if (this.#state.machine.alarms.rejection(ANY_EXPIRY) !== undefined) return;
    while (this.#inFlight < EXPIRIES_IN_FLIGHT_MAX) {
      const id =
        this.#deadlines.takeDue(now) ?? this.#datedDeadlines.takeDue(this.#context.clock.now());
      if (id === undefined) return;
      this.#deadlines.delete(id);
      this.#datedDeadlines.delete(id);
      this.#end(id, term).catch((failure) => this.#warn(failure));
    }
  }

  async #end(id: bigint, term: Term): Promise<void> {
    const { clock } = this.#context;
    const lease = this.#state.machine.leases.find(id);
    if (lease === undefined) return;
    const expiry = { renewedIndex: lease.renewedIndex, term };
    this.#proposedFor.set(id, expiry.renewedIndex);
    const weight = 1 + lease.keys;
    this.#inFlight += weight;
    try {
      const operation = { kind: "lease-revoke", id, expiry } as const;
      const result = await this.#session.propose(operation, {
        deadline: clock.now() + PROPOSAL_MS,
      });
      const hasEnded = this.#state.machine.leases.find(id) !== lease;
      if (result.kind === "lease-revoke" && hasEnded) this.#expiredCount++;
    } finally {
      this.#inFlight -= weight;
      this.#retryLater(id, term);
    }
    // The next batch does not wait for the next check.
    if (this.#inFlight === 0 && this.#term === term) this.#expire(term, this.#time.now());
  }

  /** Schedules another attempt, unless the lease was renewed or has ended. */
  #retryLater(id: bigint, term: Term): void {
    if (this.#term !== term || this.#deadlines.has(id)) return;
    if (this.#state.machine.leases.find(id) === undefined) return;
    this.#deadlines.set(id, this.#time.now() + RETRY_MS);
  }

  #checkpoint(now: Millis): void {
    const { clock } = this.#context;
    const leases: LeaseCheckpointOperation["leases"][number][] = [];
    while (leases.length < CHECKPOINT_LEASES_MAX) {
      const id = this.#checkpoints.takeDue(now);
      if (id === undefined) break;
      const lease = this.#state.machine.leases.find(id);
      const at = this.#deadlines.at(id);
      if (lease === undefined || at === undefined) continue;
      // Set here in case this checkpoint is lost. When it is applied, `checkpointed` sets it again.
      this.#checkpoints.set(id, now + (lease.isOpen ? RETRY_MS : CHECKPOINT_MS));
      const remainingSeconds = Math.ceil(Math.max(0, at - now) / 1000);
      this.#proposedFor.set(id, lease.renewedIndex);
      leases.push({ id, renewedIndex: lease.renewedIndex, remainingSeconds });
    }
    if (leases.length === 0) return;
    this.#session
      .propose({ kind: "lease-checkpoint", leases }, { deadline: clock.now() + PROPOSAL_MS })
      .catch((failure) => this.#warn(failure));
  }

  /** Logs only some of the failures: a thousand proposals may fail at once. */
  #warn(failure: unknown): void {
    const now = this.#context.clock.now();
    if (this.#term === undefined || now - this.#warnedAt < WARN_MS) return;
    this.#warnedAt = now;
    const why = messageOf(failure);
    this.#context.logger.warn({ why }, "failed to expire or checkpoint leases; will retry");
  }
}
