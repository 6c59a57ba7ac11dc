import type { Clock, FeatureLevel, MemberId, Millis, Problem } from "@holdfast/base";
import type { Membership } from "@holdfast/raft";

interface Connection {
  /** The newest feature level that the peer reads. */
  readonly readsLevel: FeatureLevel;
  readonly address: string;
}

/** Tracks which peers this node is connected to, and how long the others have been disconnected. */
export class PeerPresence {
  readonly #clock: Clock;
  readonly #startedAt: Millis;
  readonly #connections = new Map<MemberId, Connection>();
  /**
   * When the last connection to each peer ended. Entries are never removed, but there are few
   * peers.
   */
  readonly #lostAt = new Map<MemberId, Millis>();
  readonly #readReplicas = new Set<MemberId>();
  /** The problems that nodes have reported since they were last connected. */
  readonly #problems = new Map<MemberId, string>();

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#startedAt = clock.now();
  }

  connected(
    peer: MemberId,
    readsLevel: FeatureLevel,
    address: string,
    isReadReplica = false,
  ): void {
    this.#connections.set(peer, { readsLevel, address });
    if (isReadReplica) this.#readReplicas.add(peer);
    else this.#readReplicas.delete(peer);
    this.#problems.delete(peer);
  }

  disconnected(peer: MemberId): void {
    if (this.#connections.delete(peer)) this.#lostAt.set(peer, this.#clock.now());
  }

  /** Notes why a peer takes no part in the cluster. Returns whether that is new. */
  reportedProblem(peer: MemberId, problem: string): boolean {
    if (this.#problems.get(peer) === problem) return false;
    this.#problems.set(peer, problem);
    return true;
  }

  /** Lists the problems that the members have reported, with their names. */
  problemsOf({ profiles }: Membership): readonly Problem[] {
    if (this.#problems.size === 0) return [];
    return profiles.flatMap(({ id, name }) => {
      const problem = this.#problems.get(id);
      return problem === undefined
        ? []
        : [{ code: "peer-not-serving", peer: name, reason: problem }];
    });
  }

  isConnected(peer: MemberId): boolean {
    return this.#connections.has(peer);
  }

  /** Whether the peer has announced that it must never vote. */
  isReadReplica(peer: MemberId): boolean {
    return this.#readReplicas.has(peer);
  }

  /** The address at which the peer is connected; `undefined` if it is not. */
  addressOf(peer: MemberId): string | undefined {
    return this.#connections.get(peer)?.address;
  }

  /** The newest feature level that a connected peer has announced. */
  announcedBy(peer: MemberId): FeatureLevel | undefined {
    return this.#connections.get(peer)?.readsLevel;
  }

  /**
   * Whether a peer has been disconnected for at least `forMs`. Peers that never connected count
   * from the start.
   */
  isLost(peer: MemberId, forMs: Millis): boolean {
    if (this.#connections.has(peer)) return false;
    return this.#clock.now() - (this.#lostAt.get(peer) ?? this.#startedAt) >= forMs;
  }

  /** Whether a quorum of the voters, including this node, was connected within the last `forMs`. */
  reachesQuorum(self: MemberId, { voters, outgoing }: Membership, forMs: Millis): boolean {
    const hasMajority = (members: readonly MemberId[]): boolean => {
      const lost = members.filter((id) => id !== self && this.isLost(id, forMs));
      return lost.length <= (members.length - 1) >> 1;
    };
    return hasMajority(voters) && (outgoing.length === 0 || hasMajority(outgoing));
  }

  /** Explains to operators why this node knows no leader. */
  explainNoLeader(self: MemberId, { voters, profiles }: Membership): string {
    const missing = voters.filter((id) => id !== self && !this.#connections.has(id));
    const reachable = voters.length - missing.length;
    const needed = (voters.length >> 1) + 1;
    if (reachable >= needed) return "no leader: an election is in progress";
    const names = missing.map((id) => profiles.find((profile) => profile.id === id)?.name ?? id);
    return `no leader: ${needed} of ${voters.length} members are required, ${reachable} reachable; missing: ${names.join(", ")}`;
  }
}
