import type { HoldfastError, Millis } from "@holdfast/base";
import { DEADLINES, isDeadlineId } from "@holdfast/protocol/commands";
import { type Lease, resumeTtlClock } from "@holdfast/state-machine";
import type { ActiveState } from "../apply/applied-state.ts";
import type { ClusterClock } from "../cluster-clock.ts";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { MemberContext } from "../member-context.ts";
import type { MemberReport, MemberReports } from "../peers/member-reports.ts";
import type { NodeSession } from "../propose/node-session.ts";
import type { LeaseCounts } from "../replica-api.ts";
import { KeyExpiry } from "./key-expiry.ts";
import { LeaderRenewals, type LeaderRenewalsDeps } from "./leader-renewals.ts";
import { LeaseKeeper } from "./lease-keeper.ts";
import { wallRemainingMs } from "./lease-policy.ts";
import { LeaseRenewals } from "./lease-renewals.ts";
import { OverdueKeys } from "./overdue-keys.ts";
import { PutDates } from "./put-dates.ts";
import { TtlClock } from "./ttl-clock.ts";
import { TtlRequests } from "./ttl-requests.ts";

export interface MemberLeasesDeps extends LeaderRenewalsDeps {
  readonly clusterClock: ClusterClock;
  readonly session: Pick<NodeSession, "propose">;
  readonly reports: Pick<MemberReports, "ask">;
}

/** Sorting more leases would block the event loop too long. */
const SORTED_MAX = 5_000;
/** A member waits this long for the end of expired keys, in ms. Its own clock may be ahead. */
const EXPIRY_WAIT_MS = 3_000;
const POLL_MS = 5;

/**
 * A member's work on leases: it renews and queries them for its clients. The leader also revokes
 * expired ones, and deletes the keys whose TTL is over.
 */
export class MemberLeases {
  readonly renewals: LeaseRenewals;
  readonly timeToLive: TtlRequests;
  readonly ttlClock: TtlClock;
  readonly putDates: PutDates;
  readonly overdue: OverdueKeys;
  readonly #keeper: LeaseKeeper;
  readonly #expiry: KeyExpiry;
  readonly #leaderRenewals: LeaderRenewals;
  readonly #context: MemberContext;
  #isStopped = false;
  readonly #session: MemberLeasesDeps["session"];
  readonly #core: CoreLoop;
  readonly #state: ActiveState;

  constructor(deps: MemberLeasesDeps) {
    this.#context = deps;
    this.#session = deps.session;
    this.#core = deps.core;
    this.#state = deps.state;
    this.#keeper = new LeaseKeeper(deps, deps.core, deps.state, deps.session);
    const ttlClock = new TtlClock(deps);
    this.ttlClock = ttlClock;
    this.putDates = new PutDates({ ...deps, ttlClock });
    this.overdue = new OverdueKeys(deps);
    this.#expiry = new KeyExpiry({ ...deps, ttlClock });
    this.#leaderRenewals = new LeaderRenewals(deps, this.#keeper);
    this.renewals = new LeaseRenewals(deps, deps.core, deps.session, this.#leaderRenewals);
    this.timeToLive = new TtlRequests({
      ...deps,
      keeper: { remainingMs: (id) => this.#remainingMs(id) },
      answerMs: deps.electionTimeoutMs,
      exists: (id) => this.#state.machine.leases.find(id) !== undefined,
    });
  }

  leaderChanged(): void {
    if (this.#core.isLeader) this.#keeper.start();
    else this.#keeper.stop();
    this.#leaderRenewals.abandon();
    this.ttlClock.leaderChanged();
    this.#expiry.check();
  }

  peerConnected(): void {
    this.#expiry.peerConnected();
  }

  /** Call this with each report of another member. */
  received(report: MemberReport): void {
    this.putDates.received(report);
    this.#expiry.check();
  }

  /** Call this when entries have been applied. */
  advanced(): void {
    this.#expiry.advanced();
    this.overdue.advanced();
  }

  #remainingMs(id: bigint): Millis | undefined {
    const isDeadline = isDeadlineId(id) && this.#state.machine.leases.find(id) === undefined;
    return isDeadline ? this.#expiry.remainingMs(id) : this.#keeper.remainingMs(id);
  }

  /** See {@link import("../replica-api.ts").ReplicaLeases.expire}. */
  expire(id: bigint, timeoutMs: Millis): Promise<unknown> {
    const renewedIndex = this.#state.machine.leases.find(id)?.renewedIndex ?? 0;
    const expiry = { renewedIndex, term: this.#core.term };
    const deadline = this.#context.clock.now() + timeoutMs;
    return this.#session.propose({ kind: "lease-revoke", id, expiry }, { deadline });
  }

  /** Waits until the keys whose TTL is over by this member's wall clock are deleted. */
  async untilExpired(): Promise<void> {
    const { clock, wallClock } = this.#context;
    const now = wallClock();
    this.#keeper.followWallClock();
    this.ttlClock.followWallClock();
    this.#expiry.check();
    // A test that skips exactly a TTL expects the key to be gone, but its deadline was rounded up.
    const dueMs =
      resumeTtlClock(this.#state.machine.deadlines.clock, now).timeMs + DEADLINES.stepMs;
    const hasDueKeys = (): boolean => this.#state.machine.nextDueMs <= dueMs;
    // The next put would renew the keys of an open lease.
    const isDue = (lease: Lease | undefined): boolean =>
      lease !== undefined &&
      (wallRemainingMs(lease, now) <= 0 || (lease.isOpen === true && this.#core.isLeader));
    const changesSoFar = (): number =>
      this.#state.machine.revision + this.#state.machine.queues.removedBytes;
    let due = [...this.#state.machine.leases.all()].filter(isDue);
    let deadline = clock.now() + EXPIRY_WAIT_MS;
    while ((due.length > 0 || hasDueKeys()) && clock.now() < deadline && !this.#isStopped) {
      const [before, changes] = [due.length, changesSoFar()];
      await new Promise<void>((resume) => clock.timer(POLL_MS, resume));
      due = due.filter(({ id }) => isDue(this.#state.machine.leases.find(id)));
      // The leader knows that all of them will end, however many they are.
      const hasProgressed = due.length < before || changesSoFar() !== changes;
      if (hasProgressed && this.#core.isLeader) deadline = clock.now() + EXPIRY_WAIT_MS;
    }
  }

  stop(): void {
    this.#isStopped = true;
    this.#keeper.stop();
    this.#expiry.stop();
  }

  /**
   * Returns the ids of all leases. The leader sorts them by remaining time, unless there are too
   * many to sort.
   */
  all(): readonly bigint[] {
    const ids = Array.from(this.#state.machine.leases.all(), ({ id }) => id);
    const { deadlines } = this.#keeper;
    if (deadlines.size === 0 || ids.length > SORTED_MAX) return ids;
    const at = (id: bigint): Millis => deadlines.at(id) ?? 0;
    return ids.sort((a, b) => at(a) - at(b));
  }

  counts(): LeaseCounts {
    const { leases } = this.#state.machine;
    const { granted, revoked } = leases.counts;
    const renewed = leases.counts.renewed + this.#leaderRenewals.renewedCount;
    return { leases: leases.count, granted, revoked, renewed, expired: this.#keeper.expiredCount };
  }

  failAll(failure: HoldfastError): void {
    this.stop();
    this.renewals.failAll(failure);
    this.#leaderRenewals.abandon();
    this.timeToLive.failAll(failure);
  }
}
