import type { CallContext, RevisionFloor } from "@holdfast/api";
import { backoffMs, type ClusterId, type Millis, type Revision } from "@holdfast/base";
import {
  DEFAULT_KEYSPACE,
  isPlacedOn,
  KeyspaceError,
  type KeyspaceHost,
  type Keyspaces,
  type NodeLinks,
  type SystemGroup,
} from "@holdfast/keyspaces";
import { NoLeaderError, type ReplicaStatus } from "@holdfast/replica";
import type { LocalReplicas } from "./local-replicas.ts";
import type { NamedKeyspaces } from "./named-keyspaces.ts";
import type { OpenReplica } from "./open-replica.ts";
import { namesOf, type OutlierDetector, stalenessOf } from "./outliers/outlier-detector.ts";
import { isStale, isUndecided, type ServingMode, servingMode } from "./outliers/serving-mode.ts";

/**
 * When no node has taken a call, the pause before the next round doubles from the first value to
 * the second, in ms.
 */
const PAUSE_MS = { first: 10, max: 250 };
/** The longest pause of a call that waits for a leader, which adds to a failover. In ms. */
const LEADER_POLL_MS_MAX: Millis = 50;
/** How often a call that is safe to repeat may lose its replica. */
const REPEATS_MAX = 8;
/** Isolation sheds clients, so its reason must outlast delayed peer reports and reconnects. */
const ISOLATE_AFTER_MS: Millis = 500;
/** A stall that shows a lack of CPU time, in election timeouts. */
const STARVED_STALL = 0.5;
/** Stalls that are closer together than this belong to one shortage. */
const SHORTAGE_GAP_MS: Millis = 10_000;
const MODE_MESSAGES: Record<ServingMode, string> = {
  local: "serving clients from the local replica again",
  forwarding: "forwarding clients to a peer: the local replica cannot serve promptly",
  isolated: "this node is isolated from the quorum, or starved of CPU time",
};

/** A keyspace whose name is created again is another destination. */
export interface Destination {
  readonly name: string;
  readonly id: ClusterId;
}

/**
 * What a second run of a call would do. A `read` changes nothing. A `claim` of a lock or an
 * election takes the first one over. A `write` might be applied twice.
 */
export type CallKind = "read" | "claim" | "write";

/**
 * What a call needs from the replica that runs it.
 *
 * - `member`: the call describes one member, which answers even while it joins, leaves or is slow.
 * - `stream`: a watch, a keep-alive or a waiting claim. It stays on a slow replica, which forwards
 *   its steps, so that it outlives a change of the serving mode.
 * - `serializable`: a recent state that includes all that this node has shown.
 * - `quorum`: a prompt connection to the leader.
 */
export type CallScope = "member" | "stream" | "serializable" | "quorum";

/** One attempt to run a call on another node. */
export interface Hop extends Destination {
  readonly node: string;
  /** Whether the local replica can run the call, so that a slow dial is not worth the wait. */
  readonly hasFallback: boolean;
  /** The other node must not serve a serializable read from an older state. */
  readonly minRevision: Revision;
  /** Call this with a response's revision before the client gets it. Set if there is a replica. */
  readonly shown: ((revision: Revision) => void) | undefined;
}

/**
 * Why a call that may have started has no result: its replica `stopped`, or the connection was
 * `lost`.
 */
export type Interruption = "stopped" | "lost";

/**
 * `ended`: the client has its response. `unserved`: the node has certainly not started the call.
 */
export type Attempt = "ended" | "unserved" | Interruption;

/** A call of a client, over gRPC or in the simulator. */
export interface ClientCall {
  readonly kind: CallKind;
  readonly scope: CallScope;
  isCancelled(): boolean;
  /** Returns the time that the client still waits. */
  context(): CallContext;
  /** Gives the call to a replica on this node. Returns false if that is no longer possible. */
  runHere(open: OpenReplica): boolean;
  /** Sends the call to another node, which asks its {@link Router.accept}. */
  runOn(hop: Hop): Promise<Attempt>;
}

/**
 * Whether another replica may run a call again. After a lost connection, the first run may
 * continue.
 */
export function mayRetryCall(kind: CallKind, interruption: Interruption): boolean {
  return kind === "read" || (kind === "claim" && interruption === "stopped");
}

export function droppedError(name: string): KeyspaceError {
  return new KeyspaceError("KEYSPACE_NOT_FOUND", `keyspace "${name}" was dropped`);
}

interface RouterDeps {
  readonly system: SystemGroup;
  readonly links: NodeLinks;
  readonly keyspaces: Keyspaces;
  readonly replicas: LocalReplicas;
  readonly named: NamedKeyspaces;
  readonly outliers: OutlierDetector;
}

/**
 * Finds the replica for each call of a client: on this node, or on another one (decision 70). The
 * receiver never forwards a call again, so there are no loops.
 */
export class Router {
  readonly #deps: RouterDeps;
  readonly #host: KeyspaceHost;
  /** The replicas that join, leave or only vote, while other nodes serve their clients. */
  readonly #moving = new WeakSet<OpenReplica>();
  /** Only for the replicas whose mode is not `local`. */
  readonly #modes = new WeakMap<OpenReplica, ServingMode>();
  readonly #isolatedSince = new WeakMap<OpenReplica, Millis>();
  readonly #moveListeners: ((open: OpenReplica) => void)[] = [];
  readonly #isolationListeners: ((open: OpenReplica) => void)[] = [];
  readonly #starvationListeners: ((open: OpenReplica) => void)[] = [];
  readonly #starvedAt = new WeakMap<OpenReplica, Millis>();
  /** The number of each replica's members that have gone silent. */
  readonly #silent = new WeakMap<OpenReplica, number>();
  readonly #routes = new Map<string, readonly string[]>();
  #isDraining = false;
  #drainReason: string | undefined;

  constructor(deps: RouterDeps, host: KeyspaceHost) {
    this.#deps = deps;
    this.#host = host;
    deps.links.onChange(() => this.#routes.clear());
    deps.keyspaces.onChange(() => {
      this.#routes.clear();
      for (const open of deps.replicas.all) this.#review(open);
    });
    deps.replicas.onOpen((open) => open.replica.onChange(() => this.#review(open)));
    deps.outliers.onChange(() => this.#routes.clear());
    deps.outliers.onReview((statuses) => {
      for (const [open, status] of statuses) {
        this.#reviewStarvation(open, status);
        this.#reviewMode(open, status);
        this.#directServices(open, status);
      }
    });
  }

  /**
   * Returns the replica that should run a call on this node; `undefined` if the node should
   * {@link forward} it.
   */
  local(name: string, scope: CallScope): OpenReplica | undefined {
    const { replicas } = this.#deps;
    const open = name === DEFAULT_KEYSPACE ? replicas.default : this.#serving(name);
    if (open === undefined || scope === "member") return open;
    return this.#prefersPeer(open, scope) ? undefined : this.#ifUsable(open);
  }

  /** Returns a replica unless it cannot serve clients at all, however slowly. */
  #ifUsable(open: OpenReplica): OpenReplica | undefined {
    const { system, keyspaces, replicas } = this.#deps;
    if (this.#moving.has(open)) return undefined;
    if (!system.isRecovering) return open;
    // A node that knows no former member cannot connect. Its replica gives the client the reason.
    if (open === replicas.default) return system.memberId === undefined ? open : undefined;
    // A keyspace without users of its own needs those of `default`.
    return open.replica.auth?.isEnabled || keyspaces.remembersAuthOff ? open : undefined;
  }

  /** Like {@link local}, but whatever the serving mode. */
  usable(name: string): OpenReplica | undefined {
    const open = this.local(name, "member");
    return open && this.#ifUsable(open);
  }

  /**
   * Whether the local replica is stale, no peer can take its calls, and others may have a quorum.
   */
  isIsolated(name: string): boolean {
    return this.#modeOf(name) === "isolated";
  }

  /**
   * Whether a call that requires a leader should wait, because the local replica has only just lost
   * it. "No leader" would be premature: an election may end, or a peer may still have the leader.
   */
  awaitsLeader(name: string, scope: CallScope): boolean {
    const status = scope === "quorum" ? this.local(name, scope)?.replica.status() : undefined;
    if (status === undefined || status.leader !== undefined || status.lacksQuorum) return false;
    return isUndecided(stalenessOf(status));
  }

  /** Whether this process has just stalled for lack of CPU time. */
  get hasStalled(): boolean {
    return this.#deps.outliers.stall > STARVED_STALL;
  }

  /**
   * Returns the replica for a call that another node has forwarded; `undefined` if it stays
   * unserved.
   *
   * @param minRevision See {@link Hop.minRevision}.
   */
  accept(keyspace: Destination, scope: CallScope, minRevision = 0): OpenReplica | undefined {
    const needsQuorum = scope === "quorum" || scope === "stream";
    if (needsQuorum && this.isIsolated(keyspace.name)) return undefined;
    const open = this.#replicaOf(keyspace, scope);
    const isTooOld =
      scope === "serializable" && (open?.services.calls.floor.applied ?? 0) < minRevision;
    return isTooOld ? undefined : open;
  }

  /**
   * Offers a call to the replicas of a keyspace until one has run it.
   *
   * @param chosen A name, or the keyspace in which the call has already run.
   * @returns the interruption that the client must get, if it has no response yet
   * @throws KeyspaceError, NoLeaderError if no replica has started the call
   */
  async forward(chosen: string | Destination, call: ClientCall): Promise<Interruption | undefined> {
    const keyspace = typeof chosen === "string" ? await this.#find(chosen, call) : chosen;
    await this.#untilDecided(keyspace.name, call);
    for (let repeats = 0; repeats <= REPEATS_MAX; repeats++) {
      const attempt = await this.#runOnce(keyspace, call);
      if (attempt === "ended") return undefined;
      if (!mayRetryCall(call.kind, attempt)) return attempt;
    }
    return "stopped";
  }

  /** Calls `listener` when a replica becomes isolated. */
  onIsolated(listener: (open: OpenReplica) => void): void {
    this.#isolationListeners.push(listener);
  }

  /**
   * Calls `listener` at the first long stall of a follower. A
   * starved process reaches a verdict or a new mode only after short leases have expired.
   */
  onStarved(listener: (open: OpenReplica) => void): void {
    this.#starvationListeners.push(listener);
  }

  /** Calls `listener` when the streams of a replica should continue on another node. */
  onMove(listener: (open: OpenReplica) => void): void {
    this.#moveListeners.push(listener);
  }

  /**
   * Call this when the node begins to stop. Its named keyspaces take no new calls. Clients get
   * `reason`.
   */
  drain(reason?: string): void {
    this.#drainReason ??= reason;
    this.#isDraining = true;
  }

  #replicaOf({ name, id }: Destination, scope: CallScope): OpenReplica | undefined {
    const open = this.#isDraining ? undefined : this.local(name, scope);
    return open?.replica.isServing && open.replica.responder().clusterId === id ? open : undefined;
  }

  #prefersPeer(open: OpenReplica, scope: CallScope): boolean {
    const { replica, services } = open;
    const isForwarding = this.#modes.get(open) === "forwarding";
    // The local replica would keep a new stream waiting, or would not know its user.
    if (scope === "stream") return isForwarding && services.watches.feed.isBlocked;
    if (scope === "quorum") return isForwarding && replica.isServing;
    // A replica that is only moments behind applies the missing revisions sooner.
    if (!isForwarding && services.calls.floor.isApplied) return false;
    return replica.isServing && isStale(stalenessOf(replica.status()));
  }

  #serving(name: string): OpenReplica | undefined {
    const keyspace = this.#deps.keyspaces.find(name);
    if (keyspace === undefined || keyspace.isRestoring || this.#isDraining) return undefined;
    const open = this.#deps.named.get(keyspace.id);
    if (!open?.replica.isServing) return undefined;
    return this.#moving.has(open) && !isPlacedOn(keyspace, this.#host.self.name) ? undefined : open;
  }

  /**
   * A removed replica never learns the outcome of its last writes. So it sends its clients away
   * when its move begins.
   */
  #review(open: OpenReplica): void {
    if (open.replica.isVotingOnly) return this.#moving.has(open) ? undefined : this.#move(open);
    const nodes = this.#deps.keyspaces.find(open.name)?.nodes;
    if (nodes === undefined) return;
    const { name: self, memberId, role, membership } = open.replica.status();
    const isLeaving =
      !nodes.includes(self) || membership.promotions.some(({ replaces }) => replaces === memberId);
    this.#moving.delete(open);
    if (!isLeaving && role !== "learner") return;
    if (this.#route(open.name).some((node) => nodes.includes(node))) this.#move(open);
  }

  #move(open: OpenReplica): void {
    this.#moving.add(open);
    for (const listener of this.#moveListeners) listener(open);
  }

  #modeOf(name: string): ServingMode | undefined {
    const open = this.local(name, "member");
    const mode = open && this.#modes.get(open);
    return mode && open?.replica.isServing ? mode : undefined;
  }

  /** No peer could serve the clients of a starved leader any faster. */
  #isStarved({ role }: ReplicaStatus): boolean {
    return role !== "leader" && this.hasStalled;
  }

  #reviewStarvation(open: OpenReplica, status: ReplicaStatus): void {
    if (!this.#isStarved(status) || !open.replica.isServing) return;
    const now = this.#host.clock.now();
    const before = this.#starvedAt.get(open) ?? Number.NEGATIVE_INFINITY;
    this.#starvedAt.set(open, now);
    if (now - before < SHORTAGE_GAP_MS) return;
    for (const listener of this.#starvationListeners) listener(open);
  }

  #reviewMode(open: OpenReplica, status: ReplicaStatus): void {
    const current = this.#modes.get(open) ?? "local";
    const next = open.replica.isServing ? this.#nextMode(current, open.name, status) : "local";
    if (next === current) return void this.#isolatedSince.delete(open);
    const now = this.#host.clock.now();
    const since = this.#isolatedSince.get(open) ?? now;
    this.#isolatedSince.set(open, since);
    if (next === "isolated" && now - since < ISOLATE_AFTER_MS) return;
    this.#isolatedSince.delete(open);
    open.services.logger.info({ mode: next }, MODE_MESSAGES[next]);
    if (next === "local") return void this.#modes.delete(open);
    this.#modes.set(open, next);
    if (next === "isolated") for (const listener of this.#isolationListeners) listener(open);
  }

  /** Tells the services of a replica where its long-running calls get their results. */
  #directServices(open: OpenReplica, status: ReplicaStatus): void {
    const { replica, services } = open;
    const { membership, leader, walPendingMs, electionTimeoutMs } = status;
    const mode = this.#modes.get(open);
    const staleness = stalenessOf(status);
    const peers = (mode === "forwarding" ? this.#targets(open.name) : []).flatMap((node) =>
      membership.profiles.filter(({ id, name }) => name === node && replica.isConnected(id)),
    );
    services.calls.forwarder.route(
      replica.requests,
      peers.map(({ id }) => id),
    );
    services.watches.feed.follow(peers.length > 0 && isStale(staleness));
    services.calls.admission.setStalled(
      staleness > 1 && (leader === undefined || walPendingMs > electionTimeoutMs),
    );
    const { outliers } = this.#deps;
    const silent = membership.profiles.filter(({ name }) => outliers.hasGoneSilent(name)).length;
    if (silent !== (this.#silent.get(open) ?? 0) || mode === "isolated")
      services.watches.hub.expectResumes();
    this.#silent.set(open, silent);
  }

  #nextMode(current: ServingMode, name: string, status: ReplicaStatus): ServingMode {
    const { outliers } = this.#deps;
    const { membership, leader, role } = status;
    const { cause, peer } = outliers.own ?? {};
    const staleness = stalenessOf(status);
    if (current === "local" && cause === undefined && staleness <= 1) return current;
    const voters = namesOf(membership.voters, membership);
    const silent = voters.filter((node) => outliers.hasGoneSilent(node));
    const isLinkToLeader = membership.profiles.some(
      (one) => one.id === leader && one.name === peer,
    );
    return servingMode(current, {
      staleness,
      isSlow: role !== "leader" && (cause === "disk" || cause === "apply" || isLinkToLeader),
      isStarved: this.#isStarved(status),
      hasTarget: this.#targets(name).length > 0,
      mayBeInMinority: 2 * silent.length > voters.length,
    });
  }

  /** The peers that serve a keyspace faster than a degraded or stale local replica. */
  #targets(name: string): readonly string[] {
    const { outliers } = this.#deps;
    return this.#route(name).filter(
      (node) => node !== outliers.own?.peer && outliers.servesPromptly(node, name),
    );
  }

  /** The other nodes that can serve a keyspace: its leader first, and degraded nodes last. */
  #route(name: string): readonly string[] {
    const { links, keyspaces, outliers, system } = this.#deps;
    let route = this.#routes.get(name);
    if (route === undefined) {
      const { leader } = system.replica.status();
      const nodes =
        name === DEFAULT_KEYSPACE
          ? links.nodes
              .filter(({ problem }) => problem === undefined)
              .sort((a, b) => Number(b.id === leader) - Number(a.id === leader))
          : keyspaces.route(name);
      route = nodes
        .map((node) => node.name)
        .filter((node) => node !== this.#host.self.name)
        .sort((a, b) => Number(outliers.isHealthy(b)) - Number(outliers.isHealthy(a)));
      this.#routes.set(name, route);
    }
    return route;
  }

  async #find(name: string, call: ClientCall): Promise<Destination> {
    const { system, keyspaces, replicas } = this.#deps;
    if (name !== DEFAULT_KEYSPACE)
      return keyspaces.require(name, replicas.default.services.calls.call(call.context()));
    const { clusterId: id } = system.identity();
    if (id === undefined) throw new NoLeaderError("this node does not belong to a cluster");
    return { name, id };
  }

  async #untilDecided(name: string, call: ClientCall): Promise<void> {
    for (let retries = 0; !call.isCancelled() && !this.#isDraining; retries++) {
      const { requireLeader, timeoutMs } = call.context();
      const pauseMs = backoffMs(retries, PAUSE_MS.first, LEADER_POLL_MS_MAX);
      // The client gets the reason before its own deadline.
      if (!requireLeader || timeoutMs <= 2 * pauseMs || !this.awaitsLeader(name, call.scope))
        return;
      await new Promise<void>((resume) => this.#host.clock.timer(pauseMs, resume));
    }
  }

  /** Offers a call to the replicas until one starts it. */
  async #runOnce(keyspace: Destination, call: ClientCall): Promise<"ended" | Interruption> {
    const { keyspaces, replicas } = this.#deps;
    const { clock } = this.#host;
    const { name, id } = keyspace;
    const { timeoutMs, requireLeader } = call.context();
    // A client of `default` can use any other node.
    const isBrief = requireLeader || name === DEFAULT_KEYSPACE;
    const deadline = replicas.default.services.calls.deadline(
      isBrief ? Math.min(timeoutMs, replicas.options.raft.electionTimeoutMs) : timeoutMs,
    );
    for (let retries = 0; !call.isCancelled(); retries++) {
      const pauseMs = backoffMs(retries, PAUSE_MS.first, PAUSE_MS.max);
      if (name !== DEFAULT_KEYSPACE && keyspaces.find(name)?.id !== id) throw droppedError(name);
      const attempt = await this.#offer(keyspace, call);
      if (attempt !== "ended") this.#routes.delete(name);
      if (attempt !== "unserved") return attempt;
      // The client gets the reason before its own deadline.
      if (this.#isDraining || clock.now() + pauseMs >= deadline) break;
      await new Promise<void>((resume) => clock.timer(pauseMs, resume));
    }
    if (call.isCancelled() || this.#fallBack(keyspace, call)) return "ended";
    throw this.#unserved(name);
  }

  #unserved(name: string): NoLeaderError {
    if (this.#drainReason !== undefined) return new NoLeaderError(this.#drainReason);
    // The caller is not authenticated yet, so the details stay in the log.
    const own = this.#deps.system.isRecovering
      ? ", and the default replica on this node has failed: see its log"
      : "";
    return new NoLeaderError(`no node is serving the keyspace "${name}"${own}`);
  }

  /**
   * Tries each replica once: the one on this node, the leader, the others. If no peer takes the
   * call, a local replica that is merely slow does.
   */
  async #offer(keyspace: Destination, call: ClientCall): Promise<Attempt> {
    const open = this.#replicaOf(keyspace, call.scope);
    if (open !== undefined && call.runHere(open)) return "ended";
    const { name, id } = keyspace;
    const floor = this.#floorOf(keyspace);
    const slow = this.#fallbackOf(keyspace);
    const hop = {
      ...{ name, id, minRevision: floor?.revision ?? 0 },
      hasFallback: slow !== undefined && stalenessOf(slow.replica.status()) <= 1,
      shown: floor && ((revision: Revision) => floor.raise(revision)),
    };
    const needsAnyPeer = call.scope === "serializable" && floor?.isApplied === false;
    const isSelective = this.#modeOf(name) === "forwarding" && !needsAnyPeer;
    for (const node of isSelective ? this.#targets(name) : this.#route(name)) {
      const attempt = await call.runOn({ ...hop, node });
      if (attempt !== "unserved") return attempt;
    }
    return hop.hasFallback && this.#fallBack(keyspace, call) ? "ended" : "unserved";
  }

  /** A replica that only votes serves nothing, but has shown revisions to this node's clients. */
  #floorOf(keyspace: Destination): RevisionFloor | undefined {
    const { replicas, named } = this.#deps;
    const own = keyspace.name === DEFAULT_KEYSPACE ? replicas.default : named.get(keyspace.id);
    const open = own?.replica.isVotingOnly ? own : this.#replicaOf(keyspace, "member");
    return open?.services.calls.floor;
  }

  /** Lets a call wait on the local replica, as it would have without forwarding. */
  #fallBack(keyspace: Destination, call: ClientCall): boolean {
    const open = this.#fallbackOf(keyspace);
    return open !== undefined && call.runHere(open);
  }

  #fallbackOf(keyspace: Destination): OpenReplica | undefined {
    const open = this.#replicaOf(keyspace, "member");
    return open && this.#ifUsable(open);
  }
}
