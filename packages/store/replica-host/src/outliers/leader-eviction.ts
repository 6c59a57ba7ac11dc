import { backoffMs, type Millis, messageOf } from "@holdfast/base";
import type { KeyspaceHost, NodeLinks } from "@holdfast/keyspaces";
import type { MemberProfile } from "@holdfast/raft";
import type { ReplicaStatus } from "@holdfast/replica";
import type { LocalReplicas } from "../local-replicas.ts";
import type { OpenReplica } from "../open-replica.ts";
import { lagAllowanceMs, OUTLIER_RATIO, quorumRttMs } from "./find-outliers.ts";
import { namesOf, type OutlierDetector, type ReplicaStatuses } from "./outlier-detector.ts";
import { CONFIRM_MS } from "./verdicts.ts";

/** A failed transfer blocks writes for an election timeout, so retries back off. */
const RETRY_MS = { first: 2_000, max: 60_000 };
/** Smaller differences in the round-trip time to a quorum do not matter for leadership. */
const DISTANCE_MS: Millis = 20;

interface LeaderEvictionDeps {
  readonly links: NodeLinks;
  readonly replicas: LocalReplicas;
  readonly outliers: OutlierDetector;
}

/** Transfers this node's leaderships to healthy voters while it is degraded (decision 86). */
export class LeaderEviction {
  readonly #deps: LeaderEvictionDeps;
  readonly #host: KeyspaceHost;
  /** The transfers since this node became degraded, by keyspace. */
  readonly #attempts = new Map<string, { readonly count: number; readonly retryAt: Millis }>();
  /** Since when this leader has been far from its quorum; `moved` once it has acted on that. */
  #distant: Millis | "moved" | undefined;
  #transfers = 0;

  constructor(deps: LeaderEvictionDeps, host: KeyspaceHost) {
    this.#deps = deps;
    this.#host = host;
  }

  review(statuses: ReplicaStatuses): void {
    const { outliers, replicas } = this.#deps;
    if (outliers.own !== undefined) return this.#evict(statuses, outliers.own.detail);
    this.#attempts.clear();
    this.#moveIfDistant(statuses.get(replicas.default));
  }

  #evict(statuses: ReplicaStatuses, why: string): void {
    const { outliers } = this.#deps;
    const now = this.#host.clock.now();
    if (!outliers.isOutlier(this.#host.self.name)) return;
    for (const [open, status] of statuses) {
      const { count = 0, retryAt = now } = this.#attempts.get(open.name) ?? {};
      const successor = now < retryAt ? undefined : this.#successor(open, status);
      if (successor === undefined) continue;
      if (this.#attempts.size === 0 && !outliers.evictions.tryStart(now)) return;
      const pauseMs = backoffMs(count, RETRY_MS.first, RETRY_MS.max);
      this.#attempts.set(open.name, { count: count + 1, retryAt: now + pauseMs });
      this.#transfer(open, successor, why);
    }
  }

  /**
   * A node that has always been far away is not degraded, but it is a poor leader. It moves the
   * leadership of `default` once, unless the operator has described the topology.
   */
  #moveIfDistant(status: ReplicaStatus | undefined): void {
    const { outliers, replicas } = this.#deps;
    const { self, clock } = this.#host;
    if (status === undefined || (replicas.options.healing.leaderZone ?? self.region)) return;
    const voters = namesOf(status.membership.voters, status.membership);
    const rttMs = quorumRttMs(self.name, voters, outliers.cluster);
    if (rttMs < DISTANCE_MS) this.#distant = undefined;
    if (rttMs < DISTANCE_MS || !Number.isFinite(rttMs) || this.#distant === "moved") return;
    const successor = this.#successor(replicas.default, status);
    const bestMs = successor ? quorumRttMs(successor.name, voters, outliers.cluster) : rttMs;
    const networkMs = rttMs - lagAllowanceMs([self.name], outliers.cluster);
    const isDistant = networkMs >= Math.max(DISTANCE_MS, OUTLIER_RATIO * bestMs);
    // An outlier is about to be evicted from all keyspaces, and must not use up the backoff here.
    if (successor === undefined || !isDistant || outliers.isOutlier(self.name)) {
      this.#distant = undefined;
      return;
    }
    const now = clock.now();
    this.#distant ??= now;
    if (now - this.#distant < CONFIRM_MS || !outliers.evictions.tryStart(now)) return;
    this.#distant = "moved";
    const why = `a quorum is ${Math.round(rttMs)} ms away, versus ${Math.round(bestMs)} ms from ${successor.name}`;
    this.#transfer(replicas.default, successor, why);
  }

  /**
   * A successor must reach all voters that this node reaches. Prefers those that reach the other
   * members too, then the leader zone, then the voters nearest to a quorum, and rotates between
   * equals.
   */
  #successor(open: OpenReplica, { role, membership }: ReplicaStatus): MemberProfile | undefined {
    if (role !== "leader") return undefined;
    const { outliers, links, replicas } = this.#deps;
    const view = open.replica.healingView();
    const voters = namesOf(membership.voters, membership);
    const all = membership.profiles.map(({ name }) => name);
    const reaches = (name: string, peers: readonly string[]): boolean =>
      !outliers.cluster
        .get(name)
        ?.unreachable.some((peer) => peers.includes(peer) && links.named(peer) !== undefined);
    const eligible = membership.profiles.filter(
      ({ id, name }) =>
        name !== this.#host.self.name &&
        membership.voters.includes(id) &&
        view?.observed(id).condition === "healthy" &&
        outliers.isHealthy(name) &&
        outliers.cluster.get(name)?.isDiskLow === false &&
        reaches(name, voters),
    );
    const { leaderZone } = open.services.keyspace?.() ?? replicas.options.healing;
    const candidates = prefer(
      prefer(eligible, ({ name }) => reaches(name, all)),
      ({ name }) => Boolean(leaderZone) && links.named(name)?.zone === leaderZone,
    );
    const rttOf = ({ name }: MemberProfile): Millis => quorumRttMs(name, voters, outliers.cluster);
    const bestMs = Math.min(...candidates.map(rttOf));
    const nearest = candidates.filter((one) => rttOf(one) <= bestMs + DISTANCE_MS / 2);
    return nearest[this.#transfers % nearest.length];
  }

  #transfer({ replica, services: { logger } }: OpenReplica, to: MemberProfile, why: string): void {
    const { electionTimeoutMs } = this.#deps.replicas.options.raft;
    this.#transfers++;
    logger.info(
      { code: "transfer-to-faster-node", event: "transfer", successor: to.id, why },
      "transferring leadership to a faster node",
    );
    replica
      .transferLeadership(to.id, { deadline: this.#host.clock.now() + 2 * electionTimeoutMs })
      .catch((error: unknown) =>
        logger.warn({ reason: messageOf(error) }, "leadership transfer failed"),
      );
  }
}

/** Returns the preferred items, or all if there are none. */
function prefer<Item>(
  items: readonly Item[],
  isPreferred: (item: Item) => boolean,
): readonly Item[] {
  const preferred = items.filter(isPreferred);
  return preferred.length > 0 ? preferred : items;
}
