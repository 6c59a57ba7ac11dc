import { type MemberId, type Millis, pauseDeadline, RepeatedTask } from "@holdfast/base";
import type { KeyspaceHost, NodeLinks, SystemGroup } from "@holdfast/keyspaces";
import { PROBE, type Probe, type Vitals } from "@holdfast/keyspaces";
import { isReserved, type Membership } from "@holdfast/raft";
import type { ReplicaStatus } from "@holdfast/replica";
import type { LocalReplicas } from "../local-replicas.ts";
import type { OpenReplica } from "../open-replica.ts";
import { EvictionBackoff } from "./eviction-backoff.ts";
import {
  type ClusterVitals,
  type DegradedNode,
  findOutliers,
  NOISE_MS,
  type Outlier,
  peerMedian,
} from "./find-outliers.ts";
import { LinkMeter } from "./link-meter.ts";
import { NodeMeter } from "./node-meter.ts";
import { Verdicts } from "./verdicts.ts";

/** The interval at which a node samples itself, while it has seen no anomaly. */
const SAMPLE_MS: Millis = 1_000;
/** Probe intervals: after an anomaly, at the highest traffic, and in an idle cluster. */
const PROBE_MS = { fast: 100, busy: 250, idle: 10_000 };
/** Between these, a node sends one probe for this many frames that it receives. */
const FRAMES_PER_PROBE = 50;
/** A probe or timer that is this late is an anomaly. */
const ANOMALY_MS: Millis = 30;
/** How long nodes probe at the fast rate after an anomaly, and after a change of connections. */
const FAST_FOR_MS = { anomaly: 1_500, connection: 3_000 };
/** Older vitals are ignored. */
const VITALS_AGE_MS_MAX: Millis = 30_000;

interface OutlierDetectorDeps {
  readonly system: SystemGroup;
  readonly links: NodeLinks;
  readonly replicas: LocalReplicas;
}

export type ReplicaStatuses = ReadonlyMap<OpenReplica, ReplicaStatus>;

/**
 * Exchanges vitals with all peers, and keeps this node's view of which nodes are degraded (decision
 * 86). The view affects only routing and leadership, so nodes need not agree on it.
 */
export class OutlierDetector {
  /** At most a minority of the nodes. */
  degraded: readonly DegradedNode[] = [];
  cluster: ClusterVitals = new Map();
  readonly evictions: EvictionBackoff = new EvictionBackoff();
  readonly #deps: OutlierDetectorDeps;
  readonly #host: KeyspaceHost;
  readonly #task: RepeatedTask;
  readonly #meter = new NodeMeter();
  readonly #peers = new Map<string, LinkMeter>();
  /** The peers whose process is known to have exited. */
  readonly #exited = new Set<string>();
  readonly #verdicts = new Verdicts();
  readonly #changeListeners: (() => void)[] = [];
  readonly #reviewListeners: ((statuses: ReplicaStatuses) => void)[] = [];
  readonly #roundTripListeners: ((peer: MemberId, ms: Millis) => void)[] = [];
  #outliers: readonly Outlier[] = [];
  #dueAt: Millis = Number.POSITIVE_INFINITY;
  #probedAt: Millis = Number.NEGATIVE_INFINITY;
  #frames = 0;
  /** Only a node's own suspicion is sent, or the nodes would keep each other at the fast rate. */
  #suspiciousUntil: Millis = 0;
  #fastUntil: Millis = 0;

  constructor(deps: OutlierDetectorDeps, host: KeyspaceHost) {
    const { links, replicas, system } = deps;
    this.#deps = deps;
    this.#host = host;
    this.#task = new RepeatedTask(host.clock, () => this.#tick());
    replicas.walWritten = (tookMs, bytes) =>
      this.#meter.walWritten(tookMs, bytes, host.clock.now());
    replicas.isDegraded = (name) => !this.isHealthy(name);
    links.requests.listen(PROBE, (probe, from) => this.#probeReceived(probe, from));
    links.onConnected((peer) => {
      this.#exited.delete(links.nodes.find(({ id }) => id === peer)?.name ?? "");
      this.connectionChanged();
    });
    system.onChange(() => {
      if (system.membership.profiles.length > 1) this.#schedule(SAMPLE_MS);
    });
  }

  /** Set while this node is degraded. */
  get own(): DegradedNode | undefined {
    return this.degraded.find(({ name }) => name === this.#host.self.name);
  }

  /** How long this process has just stalled, in the unit of {@link stalenessOf}. */
  get stall(): number {
    const { electionTimeoutMs } = this.#deps.replicas.options.raft;
    return this.#meter.lastStallMs / Math.max(electionTimeoutMs, SAMPLE_MS);
  }

  /** Whether a node is an outlier at this moment, confirmed or not. */
  isOutlier(node: string): boolean {
    return this.#outliers.some(({ name }) => name === node);
  }

  isHealthy(node: string): boolean {
    return !this.isOutlier(node) && !this.degraded.some(({ name }) => name === node);
  }

  /** Whether this node has lost a peer whose process may still be running. */
  hasGoneSilent(node: string): boolean {
    return this.#peers.has(node) && !this.#exited.has(node) && !this.#deps.links.named(node);
  }

  /** Whether a peer is connected, and reports that its replica of a keyspace is up to date. */
  servesPromptly(node: string, keyspace: string): boolean {
    // With these causes the peer forwards too, and would reject a forwarded call.
    const { cause } = this.degraded.find(({ name }) => name === node) ?? {};
    if (cause === "disk" || cause === "apply" || cause === "link") return false;
    const isConnected = this.#deps.links.named(node) !== undefined;
    return isConnected && this.cluster.get(node)?.stale.includes(keyspace) === false;
  }

  /** Calls `listener` when a node degrades or recovers, or its cause changes. */
  onChange(listener: () => void): void {
    this.#changeListeners.push(listener);
  }

  /** Calls `listener` after each comparison: ten times a second during a fault. */
  onReview(listener: (statuses: ReplicaStatuses) => void): void {
    this.#reviewListeners.push(listener);
  }

  /** Calls `listener` with each round-trip sample: one per peer every 10 s in an idle cluster. */
  onRoundTrip(listener: (peer: MemberId, ms: Millis) => void): void {
    this.#roundTripListeners.push(listener);
  }

  frameReceived(): void {
    if (++this.#frames === this.#framesPerRound) this.#schedule(PROBE_MS.busy);
  }

  connectionChanged(): void {
    this.#suspect(FAST_FOR_MS.connection);
  }

  peerExited(peer: MemberId): void {
    for (const name of namesOf([peer], this.#deps.system.membership)) {
      if (this.#deps.links.named(name) === undefined) this.#exited.add(name);
      this.#verdicts.forget(name);
    }
  }

  stop(): void {
    this.degraded = [];
    void this.#task.stop();
  }

  get #framesPerRound(): number {
    return FRAMES_PER_PROBE * Math.max(1, this.#peers.size);
  }

  #probeReceived(probe: Probe, from: MemberId): void {
    const { system } = this.#deps;
    const [name] = namesOf([from], system.membership);
    if (name === undefined || name === this.#host.self.name) return;
    const now = this.#host.clock.now();
    const peer = this.#peers.get(name) ?? new LinkMeter(this.#host.self.name, probe, now);
    this.#peers.set(name, peer);
    this.#exited.delete(name);
    const { delayMs, rttMs } = peer.received(probe, system.bootId, now);
    if (rttMs !== undefined) for (const listener of this.#roundTripListeners) listener(from, rttMs);
    if (delayMs > ANOMALY_MS) this.#suspect();
    if (probe.isSuspicious) this.#probeFastUntil(now + 3 * PROBE_MS.fast);
    if (probe.eviction !== undefined) this.evictions.received(probe.eviction, now);
  }

  #suspect(forMs = FAST_FOR_MS.anomaly): void {
    this.#suspiciousUntil = Math.max(this.#suspiciousUntil, this.#host.clock.now() + forMs);
    this.#probeFastUntil(this.#suspiciousUntil);
  }

  #probeFastUntil(until: Millis, from: Millis = this.#host.clock.now()): void {
    this.#fastUntil = Math.max(this.#fastUntil, until);
    const { heartbeatMs } = this.#deps.replicas.options.raft;
    const intervalMs = Math.max(PROBE_MS.fast * Math.max(1, this.#peers.size / 4), heartbeatMs);
    // At exactly 100 ms, the timer would lock onto the period of a CPU quota and never be late.
    this.#schedule(Math.round(1.17 * intervalMs), from);
  }

  #schedule(withinMs: Millis, from: Millis = this.#host.clock.now()): void {
    this.#dueAt = Math.min(this.#dueAt, pauseDeadline(from, withinMs));
    this.#task.wakeAt(this.#dueAt);
  }

  #tick(): undefined {
    const { clock, eventLoop } = this.#host;
    const now = clock.now();
    const lateMs = Math.max(0, now - this.#dueAt);
    this.#dueAt = Number.POSITIVE_INFINITY;
    if (this.#meter.timerFired(lateMs, eventLoop.cpuMs?.() ?? 0, now) > ANOMALY_MS) this.#suspect();
    const statuses = new Map<OpenReplica, ReplicaStatus>();
    let hasStale = false;
    for (const open of this.#deps.replicas.all) {
      const status = open.replica.status();
      statuses.set(open, status);
      this.#meter.sampleReplica(open.replica, status, now);
      hasStale ||= stalenessOf(status) > 1;
    }
    this.#probeDiskIfIdle(now);
    const isFast = now < this.#fastUntil;
    const isDue = this.#frames >= this.#framesPerRound || now - this.#probedAt >= PROBE_MS.idle;
    const isUnsettled = hasStale || this.degraded.length > 0 || this.#ownStale > 0;
    if (isFast || isDue || isUnsettled) this.#review(statuses, now);
    // The next tick is due from the start of this one, so that it also notices a stall in here.
    if (isFast) this.#probeFastUntil(now, now);
    else if (isUnsettled || this.#deps.links.addresses.length > 1) this.#schedule(SAMPLE_MS, now);
  }

  #probeDiskIfIdle(now: Millis): void {
    const hasSlowDisk = this.#outliers.some(({ cause }) => cause === "disk");
    if (this.#peers.size === 0 || !this.#meter.needsDiskProbe(hasSlowDisk, now)) return;
    this.#deps.replicas.default.replica.probeDisk();
    this.#suspect();
  }

  get #ownStale(): number {
    return this.cluster.get(this.#host.self.name)?.stale.length ?? 0;
  }

  #review(statuses: ReplicaStatuses, now: Millis): void {
    const { membership } = this.#deps.system;
    const members = membership.profiles.filter((profile) => !isReserved(profile));
    const all = [...new Set(members.map(({ name }) => name))];
    const vitals = this.#measure(all, statuses, now);
    // Routing needs the peers' current view of a keyspace that has just become stale.
    if (vitals.stale.length !== this.#ownStale) this.#suspect(FAST_FOR_MS.connection);
    const cluster = new Map([[this.#host.self.name, { ...vitals, ageMs: 0 }]]);
    for (const [name, { probe, receivedAt }] of this.#peers) {
      const ageMs = now - receivedAt;
      if (!all.includes(name)) this.#peers.delete(name);
      else if (ageMs < VITALS_AGE_MS_MAX && !this.#exited.has(name))
        cluster.set(name, { ...probe.vitals, ageMs });
    }
    this.cluster = cluster;
    this.#meter.peersMeasured(peerMedian(this.#host.self.name, "fsyncMs", cluster));
    this.#outliers = findOutliers(
      cluster,
      this.degraded.map(({ name }) => name),
    );
    const hasSlowLink = vitals.links.some(({ excessMs = 0 }) => excessMs > NOISE_MS.excessMs);
    if (hasSlowLink || this.#outliers.length > 0) this.#suspect();
    const voters = namesOf(membership.voters, membership);
    const leaders = [...statuses.values()].flatMap(({ leader, membership }) =>
      leader === undefined ? [] : namesOf([leader], membership),
    );
    this.#setDegraded(this.#verdicts.update(this.#outliers, { all, voters, leaders }, now));
    for (const listener of this.#reviewListeners) listener(statuses);
    this.#sendProbes(vitals, now);
  }

  #measure(members: readonly string[], statuses: ReplicaStatuses, now: Millis): Vitals {
    const { links, replicas } = this.#deps;
    const unreachable = members.filter(
      (name) => name !== this.#host.self.name && links.named(name) === undefined,
    );
    const system = statuses.get(replicas.default);
    const isBusy = this.#meter.isBusy(now);
    return {
      ...this.#meter.measure(
        Math.max(...[...statuses.values()].map((one) => one.walPendingMs)),
        now,
      ),
      links: [...this.#peers]
        .filter(([name]) => !unreachable.includes(name))
        .map(([name, peer]) => peer.measure(name, isBusy, now)),
      unreachable,
      leader: system?.membership.profiles.find(({ id }) => id === system.leader)?.name,
      stale: [...statuses].flatMap(([{ name }, status]) => (stalenessOf(status) > 1 ? name : [])),
      isDiskLow: [...statuses.values()].some(({ isDiskLow }) => isDiskLow),
    };
  }

  #sendProbes(vitals: Vitals, now: Millis): void {
    const { links, system } = this.#deps;
    this.#frames = 0;
    this.#probedAt = now;
    for (const { id, name } of links.nodes) {
      if (name === this.#host.self.name) continue;
      links.requests.notify(id, PROBE, {
        bootId: system.bootId,
        sentAt: this.#host.clock.now(),
        echo: this.#peers.get(name)?.takeEcho(),
        isSuspicious: now < this.#suspiciousUntil,
        vitals,
        eviction: this.evictions.toSend(now),
      });
    }
  }

  #setDegraded(degraded: readonly DegradedNode[]): void {
    const { logger, self } = this.#host;
    const before = this.degraded;
    const wasDegraded = this.own !== undefined;
    this.degraded = degraded;
    const added = degraded.filter(
      ({ name, cause }) => !before.some((one) => one.name === name && one.cause === cause),
    );
    if (added.length === 0 && degraded.length === before.length) return;
    // The leader logs too, because a hung disk or a starved process delays the node's own log.
    const isLeader = this.cluster.get(self.name)?.leader === self.name;
    for (const { name, cause, detail: why } of added) {
      if (name === self.name)
        logger.warn(
          { code: "node-degraded", event: "degraded", cause, why },
          "this node is degraded",
        );
      else if (isLeader)
        logger.warn(
          { code: "peer-degraded", event: "degraded-peer", peer: name, cause, why },
          "a peer is degraded",
        );
    }
    if (wasDegraded && this.own === undefined)
      logger.info(
        { code: "degradation-ended", event: "degraded" },
        "this node is no longer degraded",
      );
    for (const listener of this.#changeListeners) listener();
  }
}

/**
 * How far a replica may be behind, in election timeouts of at least one second. A follower whose
 * WAL write hangs is not told of later commits, so its state age alone would look current.
 */
export function stalenessOf({
  stateAgeMs,
  walPendingMs,
  electionTimeoutMs,
}: ReplicaStatus): number {
  return Math.max(stateAgeMs, walPendingMs) / Math.max(electionTimeoutMs, SAMPLE_MS);
}

export function namesOf(ids: readonly MemberId[], { profiles }: Membership): string[] {
  return profiles.filter(({ id }) => ids.includes(id)).map(({ name }) => name);
}
