import { assert, type BootId, type ClusterId, type MemberId, randomBytes } from "@holdfast/base";
import { isReserved, type Membership } from "@holdfast/raft";
import { otherAddressesOf, type Replica, ReplicaStoppedError } from "@holdfast/replica";
import type {
  NodeNetwork,
  PeerEvents,
  PeerIdentity,
  PeerNetwork,
  PeerTarget,
} from "@holdfast/transport/interface";
import type { KeyspaceHost } from "./keyspace-host.ts";
import { KnownGeneration } from "./recovery/known-generation.ts";

/** The member of `default` that a node has been. */
export type FormerMember = Pick<PeerIdentity, "clusterId" | "memberId" | "storeId" | "membership">;

const NO_MEMBER = { clusterId: undefined, memberId: undefined, membership: undefined };
/**
 * With this cluster id and no member id, the other members neither admit a node nor let it vote.
 */
export const NO_CLUSTER: ClusterId = 1 as ClusterId;

/**
 * This node in the group of `default`, whose members are the nodes of the cluster (decision 71).
 *
 * The node is *absent* from the failure of its replica until another one runs as a member. Then:
 * 1. It connects as its former member, so that the named keyspaces reach their peers.
 * 2. No message of `default` passes these connections, in either direction.
 * 3. The replicas of `default` on the other nodes take the former member for ended.
 */
export class SystemGroup {
  /** Identifies the process. It stays when the replica changes. */
  readonly bootId: BootId;
  readonly generation: KnownGeneration;
  /** Whether authentication was off in the last replica that had caught up. */
  hadAuthOff = false;
  readonly #host: KeyspaceHost;
  readonly #listeners: (() => void)[] = [];
  /** The peers that the replica counts as connected. */
  readonly #present = new Set<MemberId>();
  #replica: Replica | undefined;
  #network: NodeNetwork | undefined;
  /** Why the node is absent; `undefined` if it is not. */
  #problem: string | undefined;
  #former: FormerMember | undefined;
  #wasAbsent = false;
  #peers: readonly PeerTarget[] = [];

  constructor(host: KeyspaceHost) {
    this.#host = host;
    this.bootId = randomBytes(host.random, 16).toHex() as BootId;
    this.generation = new KnownGeneration(host);
    this.generation.onChange(() => {
      this.#network?.disconnectAll();
      if (this.generation.successor === undefined) this.#setPeers(this.#peers);
    });
  }

  /** The latest replica of `default`. It may have stopped. Do not keep it. */
  get replica(): Replica {
    assert(this.#replica !== undefined, "the node must have opened default");
    return this.#replica;
  }

  get network(): NodeNetwork {
    assert(this.#network !== undefined, "the node must have started");
    return this.#network;
  }

  get isAbsent(): boolean {
    return this.#problem !== undefined;
  }

  /** Whether the replica has failed, and no later one has caught up yet. */
  get isRecovering(): boolean {
    if (this.isAbsent || this.replica.isVotingOnly) return true;
    if (!this.#wasAbsent || this.replica.isServing) return false;
    // A removed member does not recover.
    return this.replica.status().role !== "stopped";
  }

  /** The nodes of the cluster, as far as this node knows them. */
  get membership(): Membership {
    return this.#former?.membership ?? this.replica.status().membership;
  }

  /** The member as which this node connects. */
  get memberId(): MemberId | undefined {
    if (this.isAbsent) return this.#former?.memberId;
    return this.replica.responder().memberId ?? this.replica.identity().memberId;
  }

  identity(): PeerIdentity {
    const own = this.replica.identity();
    const problem = this.#problem;
    if (problem === undefined) return this.#ofNode(own);
    return this.#ofNode({
      ...own,
      ...(this.#former ?? NO_MEMBER),
      membershipCommitted: false,
      problem,
    });
  }

  /**
   * A new store asks for its admission with its own identity. A failed one only names its problem.
   */
  helloIdentity(): PeerIdentity {
    if (this.#hasFailed) return { ...this.identity(), ...NO_MEMBER, clusterId: NO_CLUSTER };
    return this.#ofNode(this.replica.identity());
  }

  /** A superseded node is no member and founds no cluster. It passes on what has replaced it. */
  #ofNode(identity: PeerIdentity): PeerIdentity {
    const { bootId, generation: known } = this;
    const { successor } = known;
    if (successor === undefined)
      return { ...identity, bootId, generation: known.textFor(identity.clusterId) };
    return { ...identity, ...NO_MEMBER, bootId, isRebuilt: true, generation: successor };
  }

  /** Calls `listener` when the replica, its status or the node's identity has changed. */
  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  start(network: NodeNetwork): void {
    this.#network = network;
  }

  /** Call this with each new replica of `default`. Returns the network for it. */
  attach(replica: Replica): PeerNetwork {
    // A new replica learns of its peers only from new connections.
    let mustReconnect = this.#replica !== undefined;
    this.#replica = replica;
    replica.onChange(() => {
      // A replica that only votes has failed too, although it has not left yet.
      this.#rememberAuth();
      this.#changed();
    });
    return {
      // Only a running member sets its peers.
      setPeers: (peers) => {
        if (replica.status().role === "stopped") return;
        if (this.isAbsent) this.#setIdentity(undefined, undefined);
        else if (mustReconnect) this.network.disconnectAll();
        mustReconnect = false;
        this.#setPeers(peers);
      },
      send: (to, messages) => {
        if (this.#problem === undefined) this.network.send(to, messages);
      },
      hello: (address, timeoutMs) => this.network.hello(address, timeoutMs),
      snapshotSource: (from) => this.network.snapshotSource(from),
    };
  }

  /** Makes the node absent. `problem` tells operators on other nodes why, and what to do. */
  leave(problem: string): void {
    const { clusterId, memberId, storeId, membership } = this.identity();
    this.#rememberAuth();
    this.#wasAbsent = true;
    this.#setIdentity(problem, memberId && { clusterId, memberId, storeId, membership });
  }

  /** Changes the member as which an absent node connects. Without one it has no connections. */
  connectAs(former: FormerMember | undefined): void {
    if (this.isAbsent) this.#setIdentity(this.#problem, former);
  }

  /** Passes on what concerns the replica. */
  readonly events: Omit<PeerEvents, "identityRequested"> = {
    received: (messages) => {
      if (this.#problem === undefined) this.replica.events.received(messages);
    },
    connected: (peer, node, address) => {
      if (this.isAbsent) return;
      if (node.problem !== undefined) return this.replica.events.gone(peer);
      this.#present.add(peer);
      this.replica.events.connected(peer, node, address);
    },
    disconnected: (peer) => {
      if (this.#present.delete(peer)) this.replica.events.disconnected(peer);
    },
    gone: (peer) => this.replica.events.gone(peer),

    snapshotRequested: (request) => this.replica.events.snapshotRequested(request),
  };

  /** See {@link PeerEvents.identityRequested}. The replica sees no caller of another generation. */
  async identityRequested(caller: PeerIdentity, isOfGeneration: boolean): Promise<boolean> {
    const { clusterId, leader, committed, membershipIndex } = this.replica.status();
    const hasHadQuorum = leader !== undefined || committed > membershipIndex;
    const isConfirmed = isOfGeneration
      ? await this.replica.events.identityRequested(caller)
      : caller.clusterId !== clusterId && hasHadQuorum;
    // Another corrupted node must not count on the entries of this one.
    if (this.#hasFailed) throw new ReplicaStoppedError("the replica has failed", "not-applied");
    return isConfirmed;
  }

  #rememberAuth(): void {
    if (this.replica.status().hasJoined) this.hadAuthOff = this.replica.auth?.isEnabled === false;
  }

  get #hasFailed(): boolean {
    if (this.generation.successor !== undefined) return false;
    return this.isAbsent && this.replica.status().role === "stopped";
  }

  #setPeers(peers: readonly PeerTarget[]): void {
    this.#peers = peers;
    // The lost nodes may belong to the cluster of which this node is only a copy.
    this.#network?.setPeers(peers.filter((peer) => !this.generation.isLost(peer)));
  }

  #setIdentity(problem: string | undefined, former: FormerMember | undefined): void {
    const isSame =
      this.isAbsent === (problem !== undefined) && this.#former?.memberId === former?.memberId;
    this.#problem = problem;
    this.#former = former;
    if (!isSame) {
      this.#peers = [];
      this.#network?.disconnectAll();
    }
    if (former?.membership !== undefined) {
      this.#setPeers(
        former.membership.profiles
          .filter((profile) => !isReserved(profile))
          .map((profile) => ({
            ...profile,
            otherAddresses: otherAddressesOf(profile, this.#host.nodes),
          })),
      );
    }
    this.#changed();
  }

  #changed(): void {
    for (const listener of this.#listeners) listener();
  }
}
