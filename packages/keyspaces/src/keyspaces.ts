import {
  type AbortSignalLike,
  type ClusterId,
  FIRST_LEVEL,
  HoldfastError,
  type Millis,
  randomBytes,
  randomWireId,
  type StoreId,
  toHex,
} from "@holdfast/base";
import type { Membership } from "@holdfast/raft";
import {
  isReserved,
  NoLeaderError,
  type PeerEvents,
  type PeerNetwork,
  REMOVED_REASON,
  type Replica,
  type ReplicaCall,
  RequestTimedOutError,
} from "@holdfast/replica";
import {
  type Keyspace,
  KeyspaceError,
  type KeyspaceSettings,
  type KeyspaceUpdate,
} from "./catalogue.ts";
import {
  type CatalogueRequest,
  changeCatalogue,
  checkName,
  checkSettings,
} from "./change-catalogue.ts";
import { Controller } from "./controller.ts";
import { KeyspaceFiles } from "./keyspace-files.ts";
import type { Attachment, KeyspaceHost, LocalKeyspace } from "./keyspace-host.ts";
import { type KeyspaceState, keyspaceState, needsNode, refusalToRemove } from "./keyspace-state.ts";
import { COMMIT_CHECK_MS, KnownCatalogue } from "./known-catalogue.ts";
import { NodeLinks } from "./node-links.ts";
import { NodeReplicas } from "./node-replicas.ts";
import { firstMembership } from "./open-replica.ts";

/** A node of the cluster. The addresses are those in the membership of the system group. */
export interface ClusterNode {
  readonly name: string;
  readonly peerAddress: string;
  readonly clientAddress: string;
  readonly zone: string | undefined;
  readonly isConnected: boolean;
  readonly isDrained: boolean;
}

/**
 * The named keyspaces of a cluster, on one of its nodes (decision 70). Until the first one is created, it sets no timer,
 * sends no message and writes no file.
 *
 * The synchronous methods use what this node knows, and work without a quorum of the system group. The others reject
 * with the codes of {@link KeyspaceError}, or with the errors of a replica.
 */
export class Keyspaces {
  /** The callbacks for the node's network. They also pass everything on to `system`. */
  readonly events: PeerEvents;
  readonly #system: Replica;
  readonly #host: KeyspaceHost;
  readonly #catalogue: KnownCatalogue;
  readonly #links: NodeLinks;
  readonly #replicas: NodeReplicas;
  readonly #controller: Controller;
  readonly #listeners: (() => void)[] = [];
  #stopping: Promise<unknown> | undefined;

  /** @param system This node's replica of `default`. */
  constructor(system: Replica, host: KeyspaceHost) {
    this.#system = system;
    this.#host = host;
    this.#catalogue = new KnownCatalogue(system, host, () => {
      this.#replicas.review();
      this.#changed();
    });
    this.#links = new NodeLinks(system, host, () => this.#changed());
    this.#replicas = new NodeReplicas(system, this.#catalogue, this.#links, host);
    this.#controller = new Controller(system, this.#catalogue, this.#links, host);
    this.events = this.#replicas.events;
    system.refusalToRemove = (node) => refusalToRemove(node, this.list());
    system.onChange(({ notServingReason }) => {
      if (notServingReason === REMOVED_REASON) void this.stop();
    });
  }

  /** Call this before `system` starts. The replicas open in the background. */
  async start(network: PeerNetwork): Promise<void> {
    this.#links.network = network;
    await this.#catalogue.start();
    await this.#replicas.start();
  }

  /** Call this when the options of the host have changed. */
  adjust(): void {
    this.#replicas.review();
  }

  /** Transfers all leaderships of this node, and takes no new ones. Resolves within `withinMs`. */
  transferBeforeStop(withinMs: Millis): Promise<void> {
    return this.#replicas.transferBeforeStop(withinMs);
  }

  /** Closes all replicas. Never rejects, and may be repeated. */
  async stop(): Promise<void> {
    this.#controller.stop();
    this.#stopping ??= Promise.all([this.#replicas.stop(), this.#catalogue.stop()]);
    await this.#stopping;
  }

  /** Whether this node runs several replicas, including that of `default`. */
  get isNodeShared(): boolean {
    return this.#system.budgets.isShared;
  }

  /** Whether authentication is off in this node's copy of `default`, but on in the later copy of another node. */
  get hasMissedAuth(): boolean {
    return this.#links.hasMissedAuth;
  }

  find(name: string): Keyspace | undefined {
    return this.#catalogue.current.keyspaces.find((keyspace) => keyspace.name === name);
  }

  /** Finds the keyspace to which a user is bound. */
  ofUser(user: string): Keyspace | undefined {
    return this.#catalogue.current.keyspaces.find(({ users }) => users?.includes(user));
  }

  /** Lists the named keyspaces, sorted by name. */
  list(): KeyspaceState[] {
    const nodes = this.nodes();
    return this.#catalogue.current.keyspaces
      .map((keyspace) => keyspaceState(keyspace, this.#links.group(keyspace.id), nodes))
      .sort(byName);
  }

  /** Lists the nodes, sorted by name. */
  nodes(): ClusterNode[] {
    const nodes = new Map<string, ClusterNode>();
    for (const profile of this.#system.status().membership.profiles) {
      const { id, name, peerAddress, clientAddress } = profile;
      if (isReserved(profile) || nodes.get(name)?.isConnected) continue;
      const zone = this.#system.zones.get(name);
      const isDrained = this.#catalogue.current.drained.includes(name);
      const isConnected = this.#system.isConnected(id);
      nodes.set(name, { name, peerAddress, clientAddress, zone, isConnected, isDrained });
    }
    return [...nodes.values()].sort(byName);
  }

  /** Returns this node's replica, if it can serve clients. One that is about to leave serves only if no other can. */
  local(name: string): LocalKeyspace | undefined {
    const keyspace = this.find(name);
    const open = keyspace && !keyspace.isRestoring ? this.#replicas.get(keyspace.id) : undefined;
    if (!open?.replica.isServing) return undefined;
    const { nodes } = open.keyspace;
    if (nodes.includes(this.#host.self.name)) return open;
    return this.route(name).some((node) => nodes.includes(node.name)) ? undefined : open;
  }

  /** Lists the connected nodes whose replicas can serve clients, the leader first. This node may be among them. */
  route(name: string): ClusterNode[] {
    const keyspace = this.find(name);
    if (keyspace === undefined || keyspace.isRestoring) return [];
    const { replicas, leader, members } = this.#links.group(keyspace.id);
    const serving = this.nodes()
      .filter((node) => {
        const member = replicas.get(node.name)?.member;
        return member?.hasJoined && members.some(({ id }) => id === member.id);
      })
      .sort((a, b) => Number(b.name === leader?.node) - Number(a.name === leader?.node));
    // The requests in flight on a replica fail when its group removes it.
    const staying = serving.filter((node) => keyspace.nodes.includes(node.name));
    return staying.length > 0 ? staying : serving;
  }

  /** Lists the keyspaces that would lose their quorum without a node. */
  criticalFor(node: string): string[] {
    const { keyspaces } = this.#catalogue.current;
    return keyspaces
      .filter(({ id }) => needsNode(this.#links.group(id), node))
      .map(({ name }) => name);
  }

  /** Returns one sentence for each decision of the controller; none unless this node leads the system group. */
  explain(): readonly string[] {
    return this.#controller.explain();
  }

  /** Calls `attach` for each present and future replica on this node. */
  onReplica(attach: Attachment): void {
    this.#replicas.attachments.push(attach);
    for (const open of this.#replicas.all) open.attach(attach);
  }

  /** Calls `listener` whenever the catalogue or the routes may have changed. */
  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** Resolves when this node knows all changes of the catalogue that were committed before the call. */
  async refresh(call: ReplicaCall): Promise<void> {
    await this.#system.barrier(call);
    while (!this.#catalogue.follow()) {
      if (!(await this.#pause(call)))
        throw new NoLeaderError("the last change of the catalogue is not committed");
    }
  }

  /** Finds a keyspace, also one that was created a moment ago through another node. */
  async require(name: string, call: ReplicaCall): Promise<Keyspace> {
    return this.find(name) ?? this.#latest(name, call);
  }

  /** Resolves when the new keyspace has a leader. */
  async create(settings: KeyspaceSettings, call: ReplicaCall): Promise<Keyspace> {
    const request = this.#creation(settings);
    await this.#change(request, call);
    return this.#untilServing(request, call);
  }

  /**
   * Creates a keyspace with data. Resolves when all its replicas have the data.
   *
   * @param prepare Writes the log and the state of a member of `cluster` into a directory, which is relative to the node's.
   * @param timeoutMs The time for the steps after `prepare`.
   * @param signal Cancels the restore. A keyspace that is already in the catalogue stays.
   */
  async restore(
    settings: KeyspaceSettings,
    prepare: (
      directory: string,
      cluster: { readonly clusterId: ClusterId; readonly membership: Membership },
    ) => Promise<void>,
    timeoutMs: Millis,
    signal?: AbortSignalLike,
  ): Promise<Keyspace> {
    const { self, random, clock } = this.#host;
    const restored = { name: self.name, storeId: toHex(randomBytes(random, 16)) as StoreId };
    const request = { ...this.#creation(settings), restored };
    await this.#tryOut(request);
    const files = new KeyspaceFiles(this.#host.files);
    const store = { keyspace: request.id, storeId: restored.storeId, state: "prepared" } as const;
    const membership = firstMembership({ ...request, founders: [restored] });
    let call: ReplicaCall | undefined;
    try {
      await files.create(store, async (directory) => {
        await prepare(directory, { clusterId: request.id, membership });
        if (signal?.aborted)
          throw new RequestTimedOutError("the caller has cancelled the restore", "not-applied");
      });
      call = { deadline: clock.now() + timeoutMs, ...(signal && { signal }) };
      await this.#change(request, call);
    } catch (failure) {
      if (call && failure instanceof HoldfastError && failure.outcome === "not-applied")
        await files.remove(store);
      throw failure;
    } finally {
      // After a failure, this deletes what is left as soon as it is certain that the keyspace does not exist.
      this.#replicas.add(request.id);
      this.#replicas.review();
    }
    return this.#untilServing(request, call);
  }

  async update(name: string, settings: KeyspaceUpdate, call: ReplicaCall): Promise<void> {
    checkSettings(settings);
    const { id } = await this.#latest(name, call);
    await this.#change({ kind: "update", id, settings }, call);
  }

  /**
   * Resolves when the drop is committed. Each node deletes its replica when it learns of that. The call waits up to an
   * election timeout for the connected ones, so that they no longer serve the caller's next request.
   */
  async drop(name: string, call: ReplicaCall): Promise<void> {
    const { id } = await this.#latest(name, call);
    await this.#change({ kind: "drop", id }, call);
    const now = this.#host.clock.now();
    const deadline =
      now + Math.min((call.deadline - now) / 2, this.#system.status().electionTimeoutMs);
    while (this.#links.group(id).latest !== undefined) {
      if (!(await this.#pause({ ...call, deadline }))) return;
    }
  }

  /** Lets the controller move all replicas away from a node, or lets the node take replicas again. */
  drain(node: string, isDrained: boolean, call: ReplicaCall): Promise<void> {
    return this.#change({ kind: "drain", node, isDrained }, call);
  }

  async #latest(name: string, call: ReplicaCall): Promise<Keyspace> {
    checkName(name);
    await this.refresh(call);
    const keyspace = this.find(name);
    if (keyspace !== undefined) return keyspace;
    throw new KeyspaceError(
      "KEYSPACE_NOT_FOUND",
      `there is no keyspace "${name}": create it with holdfast keyspace create ${name}`,
    );
  }

  #creation(settings: KeyspaceSettings): Creation {
    checkSettings(settings);
    const level = Math.max(FIRST_LEVEL, this.#links.committedVersion);
    return { kind: "create", id: randomWireId(this.#host.random) as ClusterId, settings, level };
  }

  /** Throws the refusal that the leader would probably send. */
  async #tryOut(request: Creation): Promise<void> {
    await this.refresh({
      deadline: this.#host.clock.now() + 5 * this.#system.status().electionTimeoutMs,
    });
    const nodes = this.nodes().map((node) => {
      const missingMs = node.isConnected ? undefined : 0;
      return { ...node, missingMs, isStable: true, isReadReplica: false, report: undefined };
    });
    changeCatalogue(this.#catalogue.current, request, nodes);
  }

  /** Repeats a request until the leader of the system group carries it out or refuses it. */
  async #change(request: CatalogueRequest, call: ReplicaCall): Promise<void> {
    let unknown: HoldfastError | undefined;
    for (;;) {
      try {
        return await this.#catalogue.change(request, call);
      } catch (failure) {
        if (!(failure instanceof HoldfastError)) throw failure;
        if (failure.outcome === "unknown") unknown = failure;
        if (!mayRepeat(request, failure) || !(await this.#pause(call))) throw unknown ?? failure;
      }
    }
  }

  async #untilServing({ id, settings: { name } }: Creation, call: ReplicaCall): Promise<Keyspace> {
    do {
      const keyspace = this.find(name);
      if (keyspace?.id !== id)
        throw new KeyspaceError(
          "KEYSPACE_NOT_FOUND",
          `the keyspace "${name}" was dropped just now`,
        );
      if (!keyspace.isRestoring && this.#links.group(id).leader !== undefined) return keyspace;
    } while (await this.#pause(call));
    throw new RequestTimedOutError(
      `the keyspace "${name}" exists, but does not serve yet: see holdfast keyspace describe ${name}`,
      "unknown",
    );
  }

  /** Waits a moment. Returns whether the call may continue. */
  async #pause({ deadline, signal }: ReplicaCall): Promise<boolean> {
    const { clock } = this.#host;
    await new Promise<void>((resume) => clock.timer(COMMIT_CHECK_MS, resume));
    return clock.now() < deadline && signal?.aborted !== true && this.#stopping === undefined;
  }

  #changed(): void {
    if (this.#catalogue.current.version === 0 && !this.#links.hasReports) return;
    this.#replicas.linksChanged();
    this.#controller.changed();
    for (const listener of this.#listeners) listener();
  }
}

type Creation = Extract<CatalogueRequest, { readonly kind: "create" }>;

function mayRepeat({ kind }: CatalogueRequest, { outcome, retryable }: HoldfastError): boolean {
  // A second update or drain could undo another operator's change.
  return outcome === "unknown" ? kind === "create" || kind === "drop" : retryable;
}

function byName(a: { readonly name: string }, b: { readonly name: string }): number {
  return a.name < b.name ? -1 : 1;
}
