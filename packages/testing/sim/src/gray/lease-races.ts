import { HoldfastError, type Millis } from "@holdfast/base";
import type { Replica, ReplicaCall } from "@holdfast/replica";
import { leaderOf, statusOf } from "../cluster-status.ts";
import type { Dice } from "../dice.ts";
import { LeaseChecker } from "../invariants/lease-checker.ts";
import type { Machine, Process } from "../machine/machine.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";
import { ensure } from "../violation.ts";
import { GRAY_FAULTS } from "./gray-faults.ts";

/** The `grayFault` of the plans that run {@link LeaseRaces}. */
export const LEASE_RACES = "lease-races";

const CALL_MS: Millis = 8_000;
const CHECKPOINT_MS: Millis = 60_000;
/** A long lease has a few seconds left at its first checkpoint. */
const TTL_SECONDS = { short: 4, long: 68 };
/** Longer than the remaining TTL in such a checkpoint, plus a failover. */
const AFTER_CHECKPOINT_MS: Millis = 15_000;

/**
 * Aims renewals at the short windows in which the leader's memory is not enough (decision 13), and
 * checks I21 and I22. Random faults rarely hit these windows.
 */
export class LeaseRaces {
  readonly #cluster: SimulatedCluster;
  readonly #dice: Dice;
  readonly #checker: LeaseChecker;
  #id = 0n;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    this.#dice = cluster.stream("lease races");
    this.#checker = new LeaseChecker(cluster.plan.clockDrift);
  }

  async run(): Promise<void> {
    await this.#earlyCommittedRevocation("leader");
    await this.#earlyCommittedRevocation("follower");
    await this.#expiryInFlight();
    await this.#deposedLeader();
    await this.#pausedLeader();
    await this.#checkpointInFlight();
    await this.#formerLeadersCheckpoint();
    await this.#loggedRenewalInFlight();
  }

  /** A follower acknowledges a revocation before the leader knows of its commit (decision 42). */
  async #earlyCommittedRevocation(renewedOn: "leader" | "follower"): Promise<void> {
    const [leader, distant, stalled] = await this.#grant(TTL_SECONDS.short);
    const delayMs = this.#dice.between(10, 20);
    this.#cluster.network.slowDown(distant.slot, () => delayMs, 200);
    stalled.disk.stall(this.#cluster.timeline.now + 200);
    await this.#revoke(distant);
    await this.#renew(renewedOn === "leader" ? leader : stalled);
  }

  async #expiryInFlight(): Promise<void> {
    await this.#grant(TTL_SECONDS.short);
    await this.#renewDuringProposalAt(1000 * TTL_SECONDS.short);
    await this.#observeAfter(1_000);
  }

  /** The leader proposes an expiry behind a renewal that a node before version 0.4.0 would log. */
  async #loggedRenewalInFlight(): Promise<void> {
    const cluster = this.#cluster;
    const [, follower] = await this.#grant(TTL_SECONDS.short);
    await cluster.run(1000 * TTL_SECONDS.short - 200);
    for (const { disk } of cluster.machines) disk.stall(cluster.timeline.now + 600);
    const renewal = await this.#call(follower, (replica, call) =>
      replica.propose({ kind: "lease-renew", ids: [this.#id] }, call),
    );
    if (renewal.response?.kind === "lease-renew" && renewal.response.ttls[0] !== 0)
      this.#checker.renewed(this.#id, renewal);
    await this.#observeAfter(1_000);
  }

  /** The former leader has not yet heard of its successor. */
  async #deposedLeader(): Promise<void> {
    const cluster = this.#cluster;
    const [leader, successor] = await this.#grant(TTL_SECONDS.long);
    const delayMs = this.#dice.between(50, 250);
    cluster.network.slowDown(leader.slot, () => delayMs, 1_000);
    const to = statusOf(successor)?.memberId;
    void this.#send(leader, (replica, call) => replica.transferLeadership(to, call));
    await cluster.run(CALL_MS, () => statusOf(successor)?.role === "leader");
    await this.#revoke(successor);
    await this.#renew(leader);
  }

  async #pausedLeader(): Promise<void> {
    const [leader, follower] = await this.#grant(TTL_SECONDS.short);
    await this.#cluster.run(this.#dice.between(0, 3_500));
    await this.#renew(follower);
    this.#cluster.pause(leader, this.#dice.between(500, 7_500));
    await this.#renew(this.#dice.chance(0.5) ? leader : follower);
    await this.#observeAfter(3_000);
  }

  async #checkpointInFlight(): Promise<void> {
    await this.#grant(TTL_SECONDS.long);
    await this.#renewDuringProposalAt(CHECKPOINT_MS);
    await this.#observeAfterFailover();
  }

  /** An isolated leader proposes a checkpoint, and later forwards it to its successor. */
  async #formerLeadersCheckpoint(): Promise<void> {
    const cluster = this.#cluster;
    const [leader, follower] = await this.#grant(TTL_SECONDS.long);
    await cluster.run(CHECKPOINT_MS - 200);
    GRAY_FAULTS.isolation.inject(cluster, leader, 1, 3_000);
    await cluster.run(this.#dice.between(2_400, 3_000));
    await this.#renew(follower);
    await this.#observeAfterFailover();
  }

  /** Stalls all disks, so that the leader's proposal at this time stays uncommitted. */
  async #renewDuringProposalAt(afterMs: Millis): Promise<void> {
    const cluster = this.#cluster;
    await cluster.run(afterMs - 100);
    for (const { disk } of cluster.machines) disk.stall(cluster.timeline.now + 600);
    await cluster.run(this.#dice.between(100, 600));
    await this.#renew(this.#dice.pick(cluster.machines) as Machine);
  }

  async #observeAfterFailover(): Promise<void> {
    await this.#cluster.run(3_000);
    const [leader] = await this.#settledRoles();
    this.#cluster.turnOff(leader, true);
    this.#cluster.start(leader);
    await this.#observeAfter(AFTER_CHECKPOINT_MS);
  }

  async #observeAfter(delayMs: Millis): Promise<void> {
    await this.#cluster.run(delayMs);
    await this.#renew(this.#dice.pick(this.#cluster.machines) as Machine);
  }

  /** The leader, and then the followers. */
  async #settledRoles(): Promise<readonly [Machine, Machine, Machine]> {
    const { machines } = this.#cluster;
    ensure(await this.#cluster.runUntilSettled(60_000), "liveness", () => "no stable leader");
    const leader = leaderOf(machines);
    return [leader, ...machines.filter((one) => one !== leader)] as [Machine, Machine, Machine];
  }

  async #grant(ttlSeconds: number): Promise<readonly [Machine, Machine, Machine]> {
    const roles = await this.#settledRoles();
    const id = ++this.#id;
    const grant = await this.#call(roles[0], (replica, call) =>
      replica.propose({ kind: "lease-grant", id, ttlSeconds }, call),
    );
    ensure(grant.response?.kind === "lease-grant", "liveness", () => "a lease grant failed");
    this.#checker.granted(id, ttlSeconds, grant);
    return roles;
  }

  async #renew(machine: Machine): Promise<void> {
    const id = this.#id;
    const renewal = await this.#call(machine, ({ leases }, call) => leases.renew(id, call));
    if (renewal.response === 0) this.#checker.gone(id, renewal, "was not found by a renewal");
    else if (renewal.response !== undefined) this.#checker.renewed(id, renewal);
  }

  async #revoke(machine: Machine): Promise<void> {
    const id = this.#id;
    this.#checker.revoking(id);
    const revocation = await this.#call(machine, (replica, call) =>
      replica.propose({ kind: "lease-revoke", id, expiry: undefined }, call),
    );
    if (revocation.response !== undefined) this.#checker.gone(id, revocation, "was revoked");
  }

  async #call<Response>(machine: Machine, request: Request<Response>) {
    const { timeline } = this.#cluster;
    const calledAt = timeline.now;
    const response = await this.#cluster.runUntilResolved(
      this.#send(machine, request),
      3 * CALL_MS,
    );
    return { calledAt, respondedAt: timeline.now, response };
  }

  /** Bypasses the network and the router. Resolves with `undefined` if the call fails. */
  async #send<Response>(
    machine: Machine,
    request: Request<Response>,
  ): Promise<Response | undefined> {
    const { time, replica } = machine.process as Process;
    try {
      return await new Promise<Response | undefined>((resolve) =>
        time.run(() => resolve(replica && request(replica, { deadline: time.now() + CALL_MS }))),
      );
    } catch (error) {
      if (error instanceof HoldfastError) return undefined;
      throw error;
    }
  }
}

type Request<Response> = (replica: Replica, call: ReplicaCall) => Promise<Response>;
