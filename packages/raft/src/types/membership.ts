import { type FeatureLevel, FIRST_LEVEL, type MemberId, type StoreId } from "@holdfast/base";

/**
 * Member metadata that does not affect quorums; replicated in the membership entry (decision 28).
 */
export interface MemberProfile {
  readonly id: MemberId;
  /** The node's name in the cluster file. */
  readonly name: string;
  readonly storeId: StoreId;
  /** `host:port` for peers, or several comma-separated addresses. */
  readonly peerAddress: string;
  /** `host:port` for clients, or several comma-separated addresses or URLs. */
  readonly clientAddress: string;
}

/** The store id in the profile of a member that was added and has not joined yet (decision 8). */
export const RESERVED_STORE: StoreId = "0".repeat(32) as StoreId;

/** Whether the member was added and has not joined yet. */
export function isReserved({ storeId }: MemberProfile): boolean {
  return storeId === RESERVED_STORE;
}

/**
 * A learner that becomes a voter as soon as it has caught up. Replicated, so that a later leader
 * continues it (decision 8).
 */
export interface Promotion {
  readonly learner: MemberId;
  /**
   * The voter that leaves in the same change: the same node with its former store (decision 28).
   */
  readonly replaces: MemberId | undefined;
}

/**
 * The replicated list of members. All arrays are sorted and free of duplicates.
 *
 * In a joint configuration, `outgoing` is not empty: decisions need a majority of `voters` and one
 * of `outgoing` (Raft dissertation, section 4.3).
 */
export interface Membership {
  readonly voters: readonly MemberId[];
  /** The voters before the change. */
  readonly outgoing: readonly MemberId[];
  readonly learners: readonly MemberId[];
  /** Outgoing voters that become learners at the end of the joint configuration. */
  readonly learnersNext: readonly MemberId[];
  /** Whether the leader ends the joint configuration once it is committed. */
  readonly autoLeave: boolean;
  /** Sorted by learner, at most one for each. */
  readonly promotions: readonly Promotion[];
  /** One for each member, sorted by id. */
  readonly profiles: readonly MemberProfile[];
  /**
   * The cluster version: members write formats up to this level, and all of them can read it. It
   * never decreases.
   */
  readonly clusterVersion: FeatureLevel;
  /** An operator has paused the replacement of failed voters (decision 37). Absent if not. */
  readonly healingPaused?: true;
  /**
   * The encoded keyspace catalogue (decision 70). The core only passes it on. Absent if there
   * is none.
   */
  readonly catalogue?: string;
}

export const NO_MEMBERSHIP: Membership = {
  voters: [],
  outgoing: [],
  learners: [],
  learnersNext: [],
  autoLeave: false,
  promotions: [],
  profiles: [],
  clusterVersion: FIRST_LEVEL,
};

/**
 * The membership that a request leads to. The core plans the steps: a change of voters goes through
 * a joint configuration (Raft dissertation, section 4.3), any other change is one entry.
 */
export interface MembershipTarget {
  readonly voters: readonly MemberId[];
  readonly learners: readonly MemberId[];
  readonly promotions: readonly Promotion[];
  /** One for each voter and learner. Leaving members keep theirs until they have left. */
  readonly profiles: readonly MemberProfile[];
  /** Raises the cluster version; absent or lower values have no effect. */
  readonly clusterVersion?: FeatureLevel;
  /** Pauses or resumes the replacement of failed voters; absent: no change. */
  readonly healingPaused?: boolean;
  /** Replaces the catalogue; absent: no change. */
  readonly catalogue?: string;
}

/** All members that receive the log, sorted. */
export function membersOf(membership: Membership): readonly MemberId[] {
  const all = new Set([...membership.voters, ...membership.outgoing, ...membership.learners]);
  return [...all].sort((a, b) => a - b);
}

export function isVoter(membership: Membership, id: MemberId): boolean {
  return membership.voters.includes(id) || membership.outgoing.includes(id);
}

/** Whether this member is a quorum by itself. */
export function isOnlyVoter({ voters, outgoing }: Membership, id: MemberId): boolean {
  return [...voters, ...outgoing].every((voter) => voter === id);
}

/** Encodes the payload of membership entries. */
export interface MembershipCodec {
  encode(membership: Membership): Uint8Array;
  /** Throws if the bytes are not a membership. */
  decode(bytes: Uint8Array): Membership;
}
