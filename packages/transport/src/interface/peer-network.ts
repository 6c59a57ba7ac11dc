import type { BootId, ClusterId, FeatureLevel, MemberId, Millis, StoreId } from "@holdfast/base";
import type { MemberProfile, Membership } from "@holdfast/raft";
import type { PeerMessage, SnapshotReply, SnapshotRequest } from "./peer-messages.ts";

/**
 * Sends messages to peers. It may lose them, but never blocks and never throws, because Raft does
 * not distinguish lost messages from slow ones. Each peer has a bounded queue; messages that do not
 * fit are dropped and counted. It never duplicates a message: a proposer counts the copies of a
 * batch and their rejections to know whether the batch may be in a log.
 */
export interface PeerNetwork {
  /** Chooses the peers to connect to. */
  setPeers(peers: readonly PeerTarget[]): void;
  send(to: MemberId, messages: readonly PeerMessage[]): void;
  /**
   * Requests the identity of the node at an address. Rejects if it does not respond within
   * `timeoutMs`.
   */
  hello(address: string, timeoutMs: number): Promise<PeerIdentity>;
  /** Connects to a peer that has offered a snapshot. The caller closes the connection. */
  snapshotSource(from: MemberId): SnapshotSource;
}

/** The network of a whole node. */
export interface NodeNetwork extends PeerNetwork {
  /**
   * Ends the streams from and to all peers, and forgets the peers. Call this when the identity of
   * the node has changed, because only a handshake carries it.
   */
  disconnectAll(): void;
}

/** A node as its network sees it. */
export interface PeerEndpoint {
  /** The current identity, for handshakes and requests for snapshots. */
  readonly identity: () => PeerIdentity;
  /** The identity in the request and the response of a `Hello`. Default: the same. */
  readonly helloIdentity?: () => PeerIdentity;
  readonly events: PeerEvents;
}

/** The events that a network reports to its replica. */
export interface PeerEvents {
  received(messages: readonly PeerMessage[]): void;
  /** Called when a stream is open to the process `node` of the peer, at `address`. */
  connected(peer: MemberId, node: PeerProcess, address: string): void;
  /** Called when the stream has broken. The process of the peer may still run. */
  disconnected(peer: MemberId): void;
  /**
   * Called when the peer's process is known to have ended: it refuses connections, or has another
   * boot id (decision 31).
   */
  gone(peer: MemberId): void;
  /**
   * A node requests the identity of this one. From an uninitialized node, this is also a join
   * request (decision 8). Resolves with {@link PeerIdentity.membershipConfirmed} when the identity
   * may be sent. Rejects if the node does not respond.
   */
  identityRequested(caller: PeerIdentity): Promise<boolean>;
  /** A peer of the same cluster requests a chunk of a snapshot. Never rejects. */
  snapshotRequested(request: SnapshotRequest): Promise<SnapshotReply>;
}

/** The identity of a node. Nodes reject connections to themselves and to other clusters. */
export interface PeerIdentity {
  readonly name: string;
  readonly storeId: StoreId;
  readonly bootId: BootId;
  /** `undefined` while the node is uninitialized (decision 28). */
  readonly clusterId: ClusterId | undefined;
  readonly memberId: MemberId | undefined;
  /** The node's current membership; `undefined` while it is uninitialized. */
  readonly membership: Membership | undefined;
  /** Whether the node knows that the membership is committed. Otherwise it may be rolled back. */
  readonly membershipCommitted: boolean;
  /**
   * Whether the membership contains everything that was committed before this request. False if the
   * node did not check. To a caller from outside its generation and cluster, a node confirms only
   * that its cluster has had a quorum.
   */
  readonly membershipConfirmed: boolean;
  /** The newest feature level that the node reads. */
  readonly readsLevel: FeatureLevel;
  /**
   * The node is uninitialized because its former store, which belonged to a cluster, was corrupted.
   */
  readonly isRebuilt: boolean;
  /**
   * Why the node takes no part in its cluster, and what to do, for operators. Absent if it takes
   * part.
   */
  readonly problem?: string;
  /**
   * Describes the last recovery or restore of the node's cluster (decision 73). Nodes connect only
   * if it is equal. Absent if there was none.
   */
  readonly generation?: string | undefined;
  readonly heartbeatMs: number;
  readonly electionTimeoutMs: number;
  /** The `host:port` of the node's own configuration. */
  readonly peerAddress: string;
  readonly clientAddress: string;
  /** The zone in the node's own configuration. */
  readonly zone?: string | undefined;
  readonly region?: string | undefined;
  /** Whether the node must never vote, as its own configuration says. */
  readonly isReadReplica?: boolean | undefined;
}

/** A connected process. */
export type PeerProcess = Pick<
  PeerIdentity,
  "name" | "bootId" | "readsLevel" | "zone" | "region" | "isReadReplica" | "problem"
>;

/** A member to connect to. */
export interface PeerTarget extends MemberProfile {
  /** Addresses to try if the member does not respond at the one in the membership. */
  readonly otherAddresses?: readonly string[];
}

/** A connection for one snapshot, separate from all other traffic (decision 32). */
export interface SnapshotSource {
  /**
   * Rejects with a retryable error if there is no connection, or no response within `timeoutMs`.
   * Rejects immediately after
   * {@link close}.
   */
  request(request: SnapshotRequest, timeoutMs: Millis): Promise<SnapshotReply>;
  /** Makes the current request fail. May be repeated. */
  close(): void;
}
