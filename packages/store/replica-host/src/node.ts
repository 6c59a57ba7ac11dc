import { FIRST_GROUP, type Millis } from "@holdfast/base";
import {
  DEFAULT_KEYSPACE,
  KeyspaceError,
  Keyspaces,
  KnownCatalogue,
  NodeLinks,
  SystemGroup,
} from "@holdfast/keyspaces";
import { type Membership, NO_MEMBERSHIP } from "@holdfast/raft";
import { loggedMemberships, type ReplicaOptions } from "@holdfast/replica";
import type { NodeNetwork, PeerEndpoint } from "@holdfast/transport/interface";
import { DefaultKeyspace } from "./default-keyspace.ts";
import { fenceIfOld } from "./fence-if-old.ts";
import { GenerationMonitor } from "./generation-monitor.ts";
import {
  type HealthChecks,
  nodeHealth,
  READINESS_CHECKS,
  reportedHealth,
} from "./health-checks.ts";
import type { KeyspaceServices } from "./keyspace-services.ts";
import { LocalReplicas } from "./local-replicas.ts";
import { NamedKeyspaces } from "./named-keyspaces.ts";
import type { NodeDeps } from "./node-deps.ts";
import { type NodeStatus, statusOf } from "./node-status.ts";
import type { DegradedNode } from "./outliers/find-outliers.ts";
import { LeaderEviction } from "./outliers/leader-eviction.ts";
import { OutlierDetector } from "./outliers/outlier-detector.ts";
import { peerEvents } from "./peer-events.ts";
import { Readiness } from "./readiness.ts";
import { recordForcedStart } from "./recovery/forced-start.ts";
import { Recovery } from "./recovery/recovery.ts";
import { Router } from "./router.ts";

/**
 * A starting node waits this long for a linearizable read, and pauses before the next one, in ms.
 */
const CATCH_UP = { timeoutMs: 5_000, pauseMs: 20 };
/** How long a health check waits to learn whether an unknown keyspace exists, in ms. */
const LOOK_UP_MS = 1_000;

type ReportedNode = Omit<DegradedNode, "cause"> & {
  readonly cause: DegradedNode["cause"] | "isolated";
};

/**
 * One node: a set of keyspaces, of which `default` is one (decision 71). It opens no socket and
 * reads no clock of its own, so the server, the embedded store and the simulator all run it.
 *
 * The owner calls {@link Node.open}, connects a network to {@link endpoint}, and calls
 * {@link start}. It must call {@link stop}, also after a failure. Then it closes the network and
 * the storage.
 */
export class Node {
  readonly links: NodeLinks;
  readonly keyspaces: Keyspaces;
  readonly replicas: LocalReplicas;
  readonly outliers: OutlierDetector;
  readonly router: Router;
  readonly readiness: Readiness;
  readonly recovery: Recovery;
  readonly endpoint: Required<PeerEndpoint>;
  /** Resolves with a failure after which the node cannot continue. */
  readonly failed: Promise<unknown>;
  readonly #deps: NodeDeps;
  readonly #system: SystemGroup;
  readonly #catalogue: KnownCatalogue;
  readonly #named: NamedKeyspaces;
  readonly #default: DefaultKeyspace;
  readonly #generations: GenerationMonitor;
  #closing: Promise<readonly unknown[]> | undefined;
  #stopping: Promise<void> | undefined;

  /** Finds the stores, and opens the log of `default`. After a rejection no store is open. */
  static async open(deps: NodeDeps): Promise<Node> {
    const node = new Node(deps);
    await node.#system.generation.load();
    await node.#catalogue.start();
    await node.#named.findStores();
    await node.#default.prepare();
    return node;
  }

  private constructor(deps: NodeDeps) {
    const system = new SystemGroup(deps);
    const links = new NodeLinks(system, deps);
    const catalogue = new KnownCatalogue(system, links, deps);
    const keyspaces = new Keyspaces(system, links, catalogue, deps);
    const replicas = new LocalReplicas(keyspaces, deps);
    const named = new NamedKeyspaces({ system, links, catalogue, keyspaces, replicas }, deps);
    const ofDefault = new DefaultKeyspace({ system, catalogue, keyspaces, replicas, named }, deps);
    const generations = new GenerationMonitor(system, links, catalogue, deps);
    this.readiness = new Readiness({ system, links, catalogue, keyspaces, named }, deps);
    this.recovery = new Recovery({ system, links, catalogue, ofDefault, named }, deps);
    const outliers = new OutlierDetector({ system, links, replicas }, deps);
    const eviction = new LeaderEviction({ links, replicas, outliers }, deps);
    outliers.onReview((statuses) => eviction.review(statuses));
    this.outliers = outliers;
    // Confirmed verdicts only: a momentary outlier would move every client.
    replicas.services.isDegraded = (node) => outliers.degraded.some(({ name }) => name === node);
    this.router = new Router({ system, links, keyspaces, replicas, named, outliers }, deps);
    this.endpoint = {
      identity: () => system.identity(),
      helloIdentity: () => system.helloIdentity(),
      events: peerEvents({ system, links, named, generations, outliers }),
    };
    this.failed = new Promise((resolve) =>
      ofDefault.onChange(() => {
        if (ofDefault.fatal !== undefined) resolve(ofDefault.fatal.cause);
        else if (ofDefault.isRemoved) {
          generations.stop();
          outliers.stop();
          void Promise.all([keyspaces.stop(), named.stop()]);
        }
      }),
    );
    this.links = links;
    this.keyspaces = keyspaces;
    this.replicas = replicas;
    this.#deps = deps;
    this.#system = system;
    this.#catalogue = catalogue;
    this.#named = named;
    this.#default = ofDefault;
    this.#generations = generations;
    system.generation.onChange(() => this.#closeIfSuperseded());
  }

  /**
   * Resolves when `default` has opened its state, or has failed in a way that the node survives.
   * Named keyspaces open in the background, and a new node joins its cluster there.
   *
   * @param listen Lets the network accept peers. No store runs before it has resolved.
   */
  async start(network: NodeNetwork, listen?: () => Promise<void>): Promise<void> {
    const { joining } = this.#deps;
    await fenceIfOld(this.replicas.default.log, this.#deps);
    const membership = this.loggedMembership;
    this.#system.start(this.#generations.guard(network));
    if (this.#closeIfSuperseded()) return listen?.();
    const finishRecovery = joining.forceNewCluster
      ? await this.recovery.beginAlone(membership)
      : undefined;
    await recordForcedStart(this.#system, this.#deps);
    await listen?.();
    await Promise.all([
      // Other nodes may have continued without this one, and its keyspaces might still have a
      // quorum.
      this.#generations.ask(membership).then(() => this.#named.start()),
      this.#default.start(),
    ]);
    await finishRecovery?.();
  }

  /** The last membership in the log of `default`. It is known before {@link start}. */
  get loggedMembership(): Membership {
    const outline = this.replicas.default.log.outline(FIRST_GROUP);
    return loggedMemberships(outline, this.#deps.membershipCodec).at(-1) ?? NO_MEMBERSHIP;
  }

  /** Why the node serves no keyspace, if a recovery or restore has continued without it. */
  get supersededReason(): string | undefined {
    return this.#generations.supersededReason;
  }

  /** The services of the latest replica of `default`. Do not keep them. */
  get services(): KeyspaceServices {
    return this.replicas.default.services;
  }

  /** Whether the replica of `default` has failed, and no later one runs as a member yet. */
  get isAbsent(): boolean {
    return this.#system.isAbsent;
  }

  /** Whether the replica of `default` no longer applies changes of users and roles. */
  get hasStaleUsers(): boolean {
    return this.isAbsent || this.#system.replica.isVotingOnly;
  }

  /** The degraded nodes, for operators. An isolated node knows only about itself. */
  get degradedNodes(): readonly ReportedNode[] {
    const { degraded, own } = this.outliers;
    if (!this.router.isIsolated(DEFAULT_KEYSPACE) || own?.cause === "cpu") return degraded;
    const { name } = this.#deps.self;
    // A starved node sheds its clients several stalls before its verdict.
    if (this.router.hasStalled)
      return [{ name, cause: "cpu", detail: "its event loop is stalling" }];
    const detail = "it cannot reach a quorum, or a peer that can serve its clients";
    return [{ name, cause: "isolated", detail }];
  }

  /** Names this node and the root cause while it is degraded or isolated. */
  get degradation(): string | undefined {
    const own = this.degradedNodes.find(({ name }) => name === this.#deps.self.name);
    return own && `${own.name} is degraded (${own.cause}): ${own.detail}`;
  }

  /** Calls `listener` with the current status, then after each change. */
  onStatus(listener: (status: NodeStatus) => void): void {
    const report = (): void => {
      const status = statusOf(this.#system.replica.status());
      const notServingReason = this.supersededReason ?? this.#default.waitReason;
      const state = this.supersededReason === undefined ? "damaged" : "superseded";
      listener(notServingReason === undefined ? status : { ...status, state, notServingReason });
    };
    this.#default.onChange(report);
    report();
  }

  /**
   * Waits until `default` has all writes that its cluster has acknowledged so far. Returns false if
   * the node stops first.
   */
  async untilReady(): Promise<boolean> {
    const { clock } = this.#deps;
    while (this.#closing === undefined && !this.#default.isRemoved) {
      try {
        await this.#system.replica.barrier({ deadline: clock.now() + CATCH_UP.timeoutMs });
        return true;
      } catch {
        await new Promise<void>((resume) => clock.timer(CATCH_UP.pauseMs, resume));
      }
    }
    return false;
  }

  /**
   * Returns the checks of liveness and readiness for a keyspace.
   *
   * @throws KeyspaceError if there is no such keyspace
   */
  async health(name: string): Promise<HealthChecks> {
    const { keyspaces, router, services } = this;
    if (name === DEFAULT_KEYSPACE || this.supersededReason !== undefined)
      return nodeHealth(services.health, this.readiness, this);
    try {
      await keyspaces.require(
        name,
        services.calls.call({ timeoutMs: LOOK_UP_MS, requireLeader: true }),
      );
    } catch (error) {
      if (error instanceof KeyspaceError) throw error;
      return reportedHealth(undefined, false);
    }
    const state = keyspaces.list().find((one) => one.name === name);
    return (
      router.usable(name)?.services.health ??
      reportedHealth(state, keyspaces.route(name).length > 0)
    );
  }

  /** Returns why `/readyz` fails, if it does. A standby counts as ready without a vote. */
  async whyNotReady(): Promise<string | undefined> {
    const health = await this.health(DEFAULT_KEYSPACE);
    for (const { name, find } of READINESS_CHECKS) {
      const problem = name === "non_learner" ? undefined : await find(health);
      if (problem !== undefined) return problem;
    }
    return this.readiness.progress;
  }

  /** Applies the settings that can change at run time. */
  adjust(options: ReplicaOptions, slowRequestMs: Millis): void {
    Object.assign(this.replicas.options, options);
    this.#default.review();
    this.#named.review();
    for (const { services } of [this.replicas, ...this.replicas.all])
      services.meter.slow.limitMs = slowRequestMs;
  }

  /** Transfers all leaderships of this node, and takes no new ones. Resolves within `withinMs`. */
  async transferBeforeStop(withinMs: Millis): Promise<void> {
    this.#named.rejectWork();
    await Promise.all(this.replicas.all.map(({ replica }) => replica.transferBeforeStop(withinMs)));
  }

  /** Closes all keyspaces. Then rejects if `default` could not write its state. May be repeated. */
  stop(): Promise<void> {
    this.#stopping ??= this.#stop();
    return this.#stopping;
  }

  async #stop(): Promise<void> {
    this.#closing ??= this.#close();
    const [failures] = await Promise.all([this.#closing, this.#system.generation.stop()]);
    if (failures.length > 0) throw failures[0];
  }

  /** The process continues, so that it can tell clients, operators and other old nodes why. */
  #closeIfSuperseded(): boolean {
    const reason = this.supersededReason;
    if (reason === undefined) return false;
    this.#deps.logger.error({ code: "node-superseded", event: "recovery" }, reason);
    // `#close` reports the failures of these stops.
    for (const { replica } of this.replicas.all) replica.stop(reason).catch(() => undefined);
    this.router.drain(reason);
    this.#closing ??= this.#close();
    return true;
  }

  async #close(): Promise<readonly unknown[]> {
    this.router.drain();
    this.outliers.stop();
    for (const part of [this.readiness, this.recovery, this.#generations, this.links.requests])
      part.stop();
    const [failures] = await Promise.all([
      this.#default.stop(),
      this.#named.stop(),
      this.keyspaces.stop(),
    ]);
    return failures;
  }
}
