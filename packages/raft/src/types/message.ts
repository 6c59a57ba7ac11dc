import type { LogIndex, MemberId, Term } from "@holdfast/base";
import type { Entry, EntryId } from "./entry.ts";
import type { Membership } from "./membership.ts";

interface Envelope {
  readonly from: MemberId;
  readonly to: MemberId;
  /** The sender's term. In pre-vote requests and grants, the term of the proposed election. */
  readonly term: Term;
}

/**
 * Numbers a leader's sessions with a peer: acknowledgements of an earlier session do not count
 * (docs/design/raft.md F13).
 */
export type Epoch = number;
/** Numbers the heartbeat rounds within a term (docs/design/raft.md). */
export type Round = number;

/** Asks for a vote at `term` without changing any state (Raft dissertation, section 9.6). */
export interface PreVoteRequest extends Envelope {
  readonly kind: "pre-vote-request";
  readonly last: EntryId;
}
/** A grant has the term of the request, a rejection the sender's own. */
export interface PreVoteResponse extends Envelope {
  readonly kind: "pre-vote-response";
  readonly granted: boolean;
}
export interface VoteRequest extends Envelope {
  readonly kind: "vote-request";
  readonly last: EntryId;
  /**
   * The leader asked for this election, so voters do not protect it (Raft dissertation, section
   * 3.10).
   */
  readonly transfer: boolean;
}
export interface VoteResponse extends Envelope {
  readonly kind: "vote-response";
  readonly granted: boolean;
}
export interface AppendRequest extends Envelope {
  readonly kind: "append-request";
  readonly epoch: Epoch;
  readonly round: Round;
  readonly prev: EntryId;
  readonly entries: readonly Entry[];
  readonly commit: LogIndex;
  /** Every live member has the log up to here, so the receiver need not keep it for them. */
  readonly floor: LogIndex;
}
export interface AppendAccepted extends Envelope {
  readonly kind: "append-accepted";
  readonly epoch: Epoch;
  readonly round: Round;
  /** The receiver's log is durable and equal to the leader's up to this index. */
  readonly match: LogIndex;
}
export interface AppendRejected extends Envelope {
  readonly kind: "append-rejected";
  readonly epoch: Epoch;
  readonly round: Round;
  /** The `prev.index` that did not match. */
  readonly rejected: LogIndex;
  /**
   * The last entry at or below `rejected` whose term does not exceed `prev.term`
   * (docs/design/raft.md F19).
   */
  readonly hint: EntryId;
}
export interface HeartbeatRequest extends Envelope {
  readonly kind: "heartbeat-request";
  readonly epoch: Epoch;
  readonly round: Round;
  /** At most the peer's match index. */
  readonly commit: LogIndex;
  readonly floor: LogIndex;
}
export interface HeartbeatResponse extends Envelope {
  readonly kind: "heartbeat-response";
  readonly epoch: Epoch;
  readonly round: Round;
}
/**
 * The leader's own disk has the log up to `index`, so a follower that forms a quorum with the
 * leader can commit without asking it (decision 42).
 */
export interface LeaderDurable extends Envelope {
  readonly kind: "leader-durable";
  readonly index: LogIndex;
}
/** A follower asks for a read index; its ids increase. */
export interface ReadIndexRequest extends Envelope {
  readonly kind: "read-index-request";
  readonly id: number;
}
export interface ReadIndexResponse extends Envelope {
  readonly kind: "read-index-response";
  readonly id: number;
  /** `undefined` if rejected: the sender is not the leader, or has too many reads. */
  readonly index: LogIndex | undefined;
}
/**
 * Tells the target of a leadership transfer to start an election immediately (Raft dissertation,
 * section 3.10).
 */
export interface TimeoutNow extends Envelope {
  readonly kind: "timeout-now";
}
/** Offers a snapshot to a peer that needs compacted entries; the peer fetches it separately. */
export interface SnapshotOffer extends Envelope {
  readonly kind: "snapshot-offer";
  readonly epoch: Epoch;
  readonly round: Round;
  readonly meta: SnapshotMeta;
}

/** All messages between peers. The network may drop, duplicate and reorder them. */
export type Message =
  | PreVoteRequest
  | PreVoteResponse
  | VoteRequest
  | VoteResponse
  | AppendRequest
  | AppendAccepted
  | AppendRejected
  | HeartbeatRequest
  | HeartbeatResponse
  | LeaderDurable
  | ReadIndexRequest
  | ReadIndexResponse
  | TimeoutNow
  | SnapshotOffer;

/** Identifies a snapshot: the state after `last` was applied, and the membership at that index. */
export interface SnapshotMeta {
  readonly last: EntryId;
  readonly membership: Membership;
}
