import {
  type AbortSignalLike,
  type ClusterId,
  type ClusterSafety,
  clusterSafety,
  HoldfastError,
  type Millis,
  randomWireId,
} from "@holdfast/base";
import { isReserved, type Membership } from "@holdfast/raft";
import {
  NO_PEER_ADDRESS,
  NoLeaderError,
  type ReplicaCall,
  RequestTimedOutError,
} from "@holdfast/replica";
import { newStoreId } from "@holdfast/storage";
import {
  type AbsentKeyspace,
  firstMembership,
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
import { HAS_AUTH } from "./group-requests.ts";
import { KeyspaceFiles } from "./keyspace-files.ts";
import type { KeyspaceHost } from "./keyspace-host.ts";
import { type KeyspaceState, keyspaceState } from "./keyspace-state.ts";
import { COMMIT_CHECK_MS, type KnownCatalogue } from "./known-catalogue.ts";
import type { NodeLinks } from "./node-links.ts";
import { PlacementController } from "./placement-controller.ts";
import { QuorumEvents } from "./quorum-events.ts";
import type { SystemGroup } from "./system-group.ts";

/** A node of the cluster. The addresses are those in the membership of the system group. */
export interface ClusterNode {
  readonly name: string;
  readonly peerAddress: string;
  readonly clientAddress: string;
  readonly zone: string | undefined;
  readonly isConnected: boolean;
  readonly isDrained: boolean;
  /** See {@link NodeLinks.waitsFor}. */
  readonly waitsFor: readonly string[] | undefined;
}

/**
 * The named keyspaces of a cluster, on one of its nodes (decision 70). Until the first one is
 * created, it sets no timer, sends no message and writes no file.
 *
 * The synchronous methods use what this node knows, and work without a quorum of the system group.
 * The others reject with the codes of {@link KeyspaceError}, or with the errors of a replica.
 */
export class Keyspaces {
  readonly #system: SystemGroup;
  readonly #host: KeyspaceHost;
  readonly #catalogue: KnownCatalogue;
  readonly #links: NodeLinks;
  readonly #controller: PlacementController;
  readonly #quorumEvents: QuorumEvents;
  readonly #listeners: (() => void)[] = [];
  readonly #restoreListeners: ((id: ClusterId) => void)[] = [];
  #isStopped = false;

  constructor(
    system: SystemGroup,
    links: NodeLinks,
    catalogue: KnownCatalogue,
    host: KeyspaceHost,
  ) {
    this.#system = system;
    this.#host = host;
    this.#catalogue = catalogue;
    this.#links = links;
    this.#controller = new PlacementController(system, catalogue, links, host);
    this.#quorumEvents = new QuorumEvents(host);
    catalogue.onChange(() => this.#changed());
    links.onChange(() => this.#changed());
  }

  /** The zones of the nodes by their names: as they announce them, or those in the cluster file. */
  readonly zones: Pick<ReadonlyMap<string, string>, "get"> = {
    get: (name) => this.#links.named(name)?.zone ?? this.#system.replica.places.zones.get(name),
  };

  /** `undefined` if the node has no region. */
  regionOf(node: string): string | undefined {
    return this.#system.replica.places.regions.get(node);
  }

  /** Whether a node is in a region without voters of `default`. */
  isRemote(node: string): boolean {
    return this.#system.replica.places.isRemote(node, this.#system.membership);
  }

  /** Never rejects, and may be repeated. */
  stop(): Promise<void> {
    this.#isStopped = true;
    this.#controller.stop();
    return this.#catalogue.stop();
  }

  /**
   * Whether authentication is off in this node's copy of `default`, but on in the later copy of
   * another node.
   */
  get hasMissedAuth(): boolean {
    return this.#links.hasMissedAuth;
  }

  /**
   * Whether the replica of `default` recovers, and all that this node knows says that
   * authentication is off there.
   */
  get remembersAuthOff(): boolean {
    const { isRecovering, hadAuthOff, replica } = this.#system;
    return isRecovering && hadAuthOff && !replica.auth?.isEnabled && !this.hasMissedAuth;
  }

  find(name: string): Keyspace | undefined {
    return this.#catalogue.current.keyspaces.find((keyspace) => keyspace.name === name);
  }

  /** Finds the keyspace to which a user is bound. It may be absent. */
  ofUser(user: string): KeyspaceSettings | undefined {
    const binds = ({ users }: KeyspaceSettings) => users?.includes(user);
    return this.#catalogue.current.keyspaces.find(binds) ?? this.absent.find(binds);
  }

  get absent(): readonly AbsentKeyspace[] {
    return this.#catalogue.current.absent ?? [];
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
    for (const profile of this.#system.membership.profiles) {
      const { name, peerAddress, clientAddress } = profile;
      // A node that replaces its store is two members. The connected one counts.
      if (isReserved(profile) || (nodes.has(name) && this.#links.named(name)?.id !== profile.id))
        continue;
      const zone = this.zones.get(name);
      const isDrained = this.#catalogue.current.drained.includes(name);
      const isConnected = this.#links.named(name) !== undefined;
      const waitsFor = this.#links.waitsFor(name);
      nodes.set(name, { name, waitsFor, peerAddress, clientAddress, zone, isConnected, isDrained });
    }
    return [...nodes.values()].sort(byName);
  }

  /**
   * Lists the connected nodes whose replicas can serve clients, the leader first. This node may be
   * among them.
   */
  route(name: string): ClusterNode[] {
    const keyspace = this.find(name);
    if (keyspace === undefined || keyspace.isRestoring) return [];
    const { replicas, leader, members } = this.#links.group(keyspace.id);
    const serving = this.nodes()
      .filter((node) => {
        const member = replicas.get(node.name)?.member;
        return (
          member?.hasJoined && members.some(({ id, isStandby }) => id === member.id && !isStandby)
        );
      })
      .sort((a, b) => Number(b.name === leader?.node) - Number(a.name === leader?.node));
    // The requests in flight on a replica fail when its group removes it.
    const staying = serving.filter((node) => keyspace.nodes.includes(node.name));
    return staying.length > 0 ? staying : serving;
  }

  /** Whether a node is this one, or is connected and has opened its state. */
  hasStarted(node: string): boolean {
    return node === this.#host.self.name || this.#links.waitsFor(node) !== undefined;
  }

  /** When the cluster was last recovered or restored, in ms since 1970; 0 if it never was. */
  get recoveredAt(): number {
    return this.#system.generation.current?.at ?? 0;
  }

  /** What the named keyspaces need of each node. */
  safety(): ClusterSafety {
    return clusterSafety(this.list());
  }

  /**
   * Returns one sentence for each decision of the controller; none unless this node leads the
   * system group.
   */
  explain(): readonly string[] {
    return this.#controller.explain();
  }

  /** Returns why a node must stay in the cluster; `undefined` if it may leave. */
  rejectionToRemove(node: string): string | undefined {
    const { membership, generation } = this.#system;
    const isLost = membership.profiles.some((one) => one.name === node && generation.isLost(one));
    const { diskNeededBy } = this.safety().of(node);
    if (isLost || diskNeededBy.length === 0) return undefined;
    return `without ${node}, these keyspaces would lose quorum: ${diskNeededBy.join(", ")}. Start their other nodes, or drain ${node}. If nodes are permanently lost, run holdfast cluster recover`;
  }

  /** Calls `listener` when a restore on this node may have left a store on its disk. */
  onRestore(listener: (id: ClusterId) => void): void {
    this.#restoreListeners.push(listener);
  }

  /** Calls `listener` whenever the catalogue or the routes may have changed. */
  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /**
   * Resolves when this node knows all changes of the catalogue that were committed before the call.
   */
  async refresh(call: ReplicaCall): Promise<void> {
    if (this.#hasNoCluster) return;
    await this.#system.replica.barrier(call);
    while (!this.#catalogue.follow()) {
      if (!(await this.#pause(call)))
        throw new NoLeaderError("the last catalogue change is not committed");
    }
  }

  /** Asks each keyspace whether it has authentication on; `undefined` if it does not respond. */
  async authStates(call: ReplicaCall): Promise<ReadonlyMap<string, boolean | undefined>> {
    await this.refresh(call);
    // The caller needs time to respond.
    const timeoutMs = (call.deadline - this.#host.clock.now()) / 2;
    const states = this.#catalogue.current.keyspaces.map(async ({ name, id }) => {
      const [node] = this.route(name);
      const asked = node && this.#links.request(node.name, HAS_AUTH, id, timeoutMs);
      return [name, await asked?.catch(() => undefined)] as const;
    });
    return new Map(await Promise.all(states));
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
   * @param settings With `replace`, a keyspace without a running replica may have the name.
   * @param prepare Writes the log and the state of a member of `cluster` into a directory, which is
   * relative to the node's.
   * @param timeoutMs The time for the steps after `prepare`.
   * @param signal Cancels the restore. A keyspace that is already in the catalogue stays.
   */
  async restore(
    { replace, ...settings }: KeyspaceSettings & { readonly replace?: boolean },
    prepare: (
      directory: string,
      cluster: { readonly clusterId: ClusterId; readonly membership: Membership },
    ) => Promise<void>,
    timeoutMs: Millis,
    signal?: AbortSignalLike,
  ): Promise<Keyspace> {
    const { self, random, clock } = this.#host;
    const restored = { name: self.name, storeId: newStoreId(random) };
    const creation = this.#creation(settings);
    await this.refresh({
      deadline: clock.now() + 5 * this.#system.replica.status().electionTimeoutMs,
    });
    const lost = replace ? this.find(settings.name) : undefined;
    const request = { ...creation, restored, ...(lost && { replaces: lost.id }) };
    this.#tryOut(request);
    const files = new KeyspaceFiles(this.#host.storage.files);
    const store = { keyspace: request.id, storeId: restored.storeId, state: "prepared" } as const;
    const membership = firstMembership({ ...request, founders: [restored] });
    let call: ReplicaCall | undefined;
    try {
      await files.create(store, async (directory) => {
        await prepare(directory, { clusterId: request.id, membership });
        if (signal?.aborted)
          throw new RequestTimedOutError("the restore was cancelled", "not-applied");
      });
      call = { deadline: clock.now() + timeoutMs, ...(signal && { signal }) };
      await this.#change(request, call);
    } catch (error) {
      if (call && error instanceof HoldfastError && error.outcome === "not-applied")
        await files.remove(store);
      throw error;
    } finally {
      // After a failure, the node deletes what is left as soon as it is certain that the keyspace
      // does not exist.
      for (const listener of this.#restoreListeners) listener(request.id);
    }
    return this.#untilServing(request, call);
  }

  async update(name: string, settings: KeyspaceUpdate, call: ReplicaCall): Promise<void> {
    checkSettings(settings);
    const { id } = await this.#latest(name, call);
    await this.#change({ kind: "update", id, settings }, call);
  }

  /**
   * Resolves when the drop is committed. Each node deletes its replica when it learns of that. The
   * call waits up to an election timeout for the connected ones, so that they no longer serve the
   * caller's next request.
   */
  async drop(name: string, call: ReplicaCall): Promise<void> {
    const { id } = await this.#latest(name, call);
    await this.#change({ kind: "drop", id }, call);
    const now = this.#host.clock.now();
    const deadline =
      now + Math.min((call.deadline - now) / 2, this.#system.replica.status().electionTimeoutMs);
    while (this.#links.group(id).latest !== undefined) {
      if (!(await this.#pause({ ...call, deadline }))) return;
    }
  }

  /** Releases the bound users and the settings of an absent keyspace. */
  async forget(name: string, call: ReplicaCall): Promise<void> {
    checkName(name);
    await this.refresh(call);
    if (this.absent.every((each) => each.name !== name)) {
      throw new KeyspaceError(
        "KEYSPACE_NOT_FOUND",
        `absent keyspace "${name}" not found: see holdfast keyspace list`,
      );
    }
    await this.#change({ kind: "forget", name }, call);
  }

  /**
   * Lets the controller move all replicas away from a node, or lets the node take replicas again.
   */
  async drain(node: string, isDrained: boolean, call: ReplicaCall): Promise<void> {
    this.#checkHasCluster();
    await this.#change({ kind: "drain", node, isDrained }, call);
  }

  async #latest(name: string, call: ReplicaCall): Promise<Keyspace> {
    checkName(name);
    await this.refresh(call);
    const keyspace = this.find(name);
    if (keyspace !== undefined) return keyspace;
    if (this.absent.some((each) => each.name === name)) {
      throw new KeyspaceError(
        "KEYSPACE_NOT_FOUND",
        `keyspace "${name}" is absent: restore it, or release its users with holdfast keyspace forget ${name}`,
      );
    }
    throw new KeyspaceError(
      "KEYSPACE_NOT_FOUND",
      this.#hasNoCluster
        ? `keyspace "${name}" not found: a standalone node has only "default"`
        : `keyspace "${name}" not found: create it with holdfast keyspace create ${name}`,
    );
  }

  get #hasNoCluster(): boolean {
    return this.#host.self.peerAddress === NO_PEER_ADDRESS;
  }

  #checkHasCluster(): void {
    if (!this.#hasNoCluster) return;
    throw new KeyspaceError(
      "TOO_FEW_NODES",
      "named keyspaces require 3 nodes, but this store is standalone: start it with a cluster file",
    );
  }

  #creation(settings: KeyspaceSettings): Creation {
    this.#checkHasCluster();
    checkSettings(settings);
    const level = this.#links.committedVersion;
    return { kind: "create", id: randomWireId(this.#host.random) as ClusterId, settings, level };
  }

  /** Throws the rejection that the leader would probably send. */
  #tryOut(request: Creation): void {
    const nodes = this.nodes().map((node) => {
      const missingMs = node.isConnected ? undefined : 0;
      const isRemote = this.isRemote(node.name);
      return {
        ...node,
        missingMs,
        isRemote,
        isStable: true,
        isReadReplica: false,
        replicasMax: this.#links.named(node.name)?.report?.replicasMax,
        report: this.#links.recentReport(node.name),
      };
    });
    changeCatalogue(this.#catalogue.current, request, nodes);
  }

  /** Repeats a request until the leader of the system group carries it out or rejects it. */
  async #change(request: CatalogueRequest, call: ReplicaCall): Promise<void> {
    let unknown: HoldfastError | undefined;
    for (;;) {
      try {
        return await this.#catalogue.change(request, call);
      } catch (error) {
        if (!(error instanceof HoldfastError)) throw error;
        if (error.outcome === "unknown") unknown = error;
        if (!mayRetryCall(request, error) || !(await this.#pause(call))) throw unknown ?? error;
      }
    }
  }

  async #untilServing({ id, settings: { name } }: Creation, call: ReplicaCall): Promise<Keyspace> {
    do {
      const keyspace = this.find(name);
      if (keyspace?.id !== id)
        throw new KeyspaceError("KEYSPACE_NOT_FOUND", `keyspace "${name}" was just dropped`);
      if (!keyspace.isRestoring && this.#links.group(id).leader !== undefined) return keyspace;
    } while (await this.#pause(call));
    throw new RequestTimedOutError(
      `keyspace "${name}" exists, but is not serving yet: see holdfast keyspace describe ${name}`,
      "unknown",
    );
  }

  /** Waits a moment. Returns whether the call may continue. */
  async #pause({ deadline, signal }: ReplicaCall): Promise<boolean> {
    const { clock } = this.#host;
    await new Promise<void>((resume) => clock.timer(COMMIT_CHECK_MS, resume));
    return clock.now() < deadline && signal?.aborted !== true && !this.#isStopped;
  }

  #changed(): void {
    if (this.#catalogue.current.version === 0 && !this.#links.hasReports) return;
    this.#controller.changed();
    if (this.#system.replica.status().role === "leader")
      this.#quorumEvents.review(() => this.list());
    for (const listener of this.#listeners) listener();
  }
}

type Creation = Extract<CatalogueRequest, { readonly kind: "create" }>;

function mayRetryCall({ kind }: CatalogueRequest, { outcome, retryable }: HoldfastError): boolean {
  // A second update or drain could undo another operator's change.
  return outcome === "unknown" ? kind === "create" || kind === "drop" : retryable;
}

function byName(a: { readonly name: string }, b: { readonly name: string }): number {
  return a.name < b.name ? -1 : 1;
}
