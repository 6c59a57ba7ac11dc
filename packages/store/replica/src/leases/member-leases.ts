import type { HoldfastError, Millis } from "@holdfast/base";
import type { Lease } from "@holdfast/state-machine";
import type { ActiveState } from "../apply/applied-state.ts";
import type { ClusterClock } from "../cluster-clock.ts";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { MemberContext } from "../member-context.ts";
import type { NodeSession } from "../propose/node-session.ts";
import type { LeaseCounts } from "../replica-api.ts";
import { LeaderRenewals, type LeaderRenewalsDeps } from "./leader-renewals.ts";
import { LeaseKeeper } from "./lease-keeper.ts";
import { wallRemainingMs } from "./lease-policy.ts";
import { LeaseRenewals } from "./lease-renewals.ts";
import { TtlRequests } from "./ttl-requests.ts";

export interface MemberLeasesDeps extends LeaderRenewalsDeps {
  readonly clusterClock: ClusterClock;
  readonly session: Pick<NodeSession, "propose">;
}

/** Sorting more leases would block the event loop too long. */
const SORTED_MAX = 5_000;
/** A member waits this long for the end of expired keys, in ms. Its own clock may be ahead. */
const EXPIRY_WAIT_MS = 3_000;
const POLL_MS = 5;

/**
 * A member's work on leases: it renews and queries them for its clients. The leader also revokes
 * expired ones.
 */
export class MemberLeases {
  readonly renewals: LeaseRenewals;
  readonly timeToLive: TtlRequests;
  readonly #keeper: LeaseKeeper;
  readonly #leaderRenewals: LeaderRenewals;
  readonly #context: MemberContext;
  #isStopped = false;
  readonly #core: CoreLoop;
  readonly #state: ActiveState;

  constructor(deps: MemberLeasesDeps) {
    this.#context = deps;
    this.#core = deps.core;
    this.#state = deps.state;
    this.#keeper = new LeaseKeeper(deps, deps.core, deps.state, deps.session);
    this.#leaderRenewals = new LeaderRenewals(deps, this.#keeper);
    this.renewals = new LeaseRenewals(deps, deps.core, deps.session, this.#leaderRenewals);
    this.timeToLive = new TtlRequests({
      ...deps,
      keeper: this.#keeper,
      answerMs: deps.electionTimeoutMs,
      exists: (id) => this.#state.machine.leases.find(id) !== undefined,
    });
  }

  leaderChanged(): void {
    if (this.#core.isLeader) this.#keeper.start();
    else this.#keeper.stop();
    this.#leaderRenewals.abandon();
  }

  /** Waits until the keys whose TTL is over by this member's wall clock are deleted. */
  async untilExpired(): Promise<void> {
    const { clock, wallClock } = this.#context;
    const now = wallClock();
    this.#keeper.followWallClock();
    // The next put would renew the keys of an open lease.
    const isDue = (lease: Lease | undefined): boolean =>
      lease !== undefined &&
      (wallRemainingMs(lease, now) <= 0 || (lease.isOpen === true && this.#core.isLeader));
    let due = [...this.#state.machine.leases.all()].filter(isDue);
    let deadline = clock.now() + EXPIRY_WAIT_MS;
    while (due.length > 0 && clock.now() < deadline && !this.#isStopped) {
      await new Promise<void>((resume) => clock.timer(POLL_MS, resume));
      const before = due.length;
      due = due.filter(({ id }) => isDue(this.#state.machine.leases.find(id)));
      // The leader knows that all of them will end, however many they are.
      if (due.length < before && this.#core.isLeader) deadline = clock.now() + EXPIRY_WAIT_MS;
    }
  }

  stop(): void {
    this.#isStopped = true;
    this.#keeper.stop();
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
