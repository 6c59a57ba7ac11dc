import type { LogIndex, MemberId, Millis, Outcome, Revision, Term } from "@holdfast/base";
import type { EntryId, Epoch, Message } from "@holdfast/raft";
import type { SnapshotChunk } from "@holdfast/storage";

/** The messages between members (docs/reference/formats/peer-messages.md). Each may be lost. */
export type PeerMessage =
  | { readonly kind: "raft"; readonly message: Message }
  /**
   * A batch for the leader. It belongs to a session, so it is safe to send it twice. There is no
   * reply: the sender knows the result when it applies the batch (decision 29).
   */
  | { readonly kind: "forward"; readonly from: MemberId; readonly batch: Uint8Array }
  | {
      readonly kind: "forward-refused";
      readonly from: MemberId;
      readonly session: Uint8Array;
      readonly firstSequence: number;
      readonly reason: ForwardRefusal;
    }
  /** A follower reports whether its disk has space. It repeats the report regularly. */
  | { readonly kind: "disk-space"; readonly from: MemberId; readonly hasSpace: boolean }
  /** A request that only the leader can carry out. It is sent once; `id` grows until the process ends. */
  | {
      readonly kind: "leader-request";
      readonly from: MemberId;
      readonly id: number;
      /** How long the sender waits for the response, in ms. */
      readonly withinMs: Millis;
      readonly request: LeaderRequest;
    }
  | {
      readonly kind: "leader-response";
      readonly from: MemberId;
      readonly id: number;
      readonly response: LeaderResponse;
    }
  | LeaseMessage
  | HashMessage
  | EventMessage;

/** Why a leader refused a batch: it no longer leads, has too much to do, or its disk is nearly full. */
export type ForwardRefusal = "not-leader" | "overloaded" | "no-space";

/** Any member may send it, for an operator or for itself. */
export type LeaderRequest =
  | { readonly kind: "change-membership"; readonly request: MembershipRequest }
  /** Without `to`, the leadership goes to the voter with the longest log. */
  | { readonly kind: "transfer-leadership"; readonly to: MemberId | undefined };

export type LeaderResponse =
  /** `member` was added, changed or removed, or leads now. A change of the membership is committed. */
  | { readonly kind: "done"; readonly member: MemberId }
  | {
      readonly kind: "failed";
      /** The code of the error that the sender of the request throws. */
      readonly code: string;
      readonly message: string;
      readonly outcome: Outcome;
      readonly retryable: boolean;
    };

/** A requested change of the membership. Addresses are `host:port`. */
export type MembershipRequest =
  | {
      readonly kind: "add";
      /** Empty if the node that joins from the peer address chooses the name. */
      readonly name: string;
      readonly peerAddress: string;
      /** Empty if the node announces it when it joins. */
      readonly clientAddress: string;
      /** Whether the member remains a learner. Otherwise it becomes a voter once it has caught up (decision 8). */
      readonly learner: boolean;
    }
  | { readonly kind: "remove"; readonly id: MemberId }
  /** Promotes a learner that has caught up. */
  | { readonly kind: "promote"; readonly id: MemberId }
  | {
      readonly kind: "update";
      readonly id: MemberId;
      /** Empty to keep the address. */
      readonly peerAddress: string;
      /** Empty to keep the address. */
      readonly clientAddress: string;
    }
  /** Whether leaders replace failed voters (decision 37). */
  | { readonly kind: "pause-healing" | "resume-healing" };

/** Requests the remaining time of leases from the leader. Lost messages are repeated. */
export type LeaseMessage =
  | {
      readonly kind: "lease-request";
      readonly from: MemberId;
      readonly id: number;
      readonly leases: readonly bigint[];
    }
  | {
      readonly kind: "lease-response";
      readonly from: MemberId;
      readonly id: number;
      /** The remaining time of each lease, or -1 if it does not exist; `undefined` if this member does not know. */
      readonly remainingMs: readonly Millis[] | undefined;
    };

/** Compares the states of the members (decision 17). */
export type HashMessage =
  | {
      readonly kind: "hash-request";
      readonly from: MemberId;
      readonly id: number;
      /** The last entry that the rolling hash includes. */
      readonly index: LogIndex;
      /** The revision up to which the data on disk is hashed; 0 to hash no data. */
      readonly revision: Revision;
    }
  | {
      readonly kind: "hash-response";
      readonly from: MemberId;
      readonly id: number;
      readonly hashes: StateHashes;
    }
  /** The state of the receiver differs from that of a majority. */
  | {
      readonly kind: "hash-verdict";
      readonly from: MemberId;
      /** The id of the request whose hashes differ. */
      readonly id: number;
    };

/** Something that a node did or noticed, and that explains an incident. */
export interface ClusterEvent {
  /** The name of the node that recorded it. */
  readonly node: string;
  /** Identifies the event among those of its node, and grows. */
  readonly number: number;
  /** By the clock of its node, in ms since 1970. */
  readonly at: Millis;
  readonly severity: "info" | "warn" | "error";
  /** Such as `election`. */
  readonly kind: string;
  readonly text: string;
}

/** Copies the events of the nodes to all members, so that those of a dead node remain visible. */
export type EventMessage =
  | {
      readonly kind: "events-request";
      readonly from: MemberId;
      /** The names of the nodes of which the sender has events, with the number of the latest. */
      readonly known: readonly (readonly [node: string, number: number])[];
    }
  | { readonly kind: "events"; readonly from: MemberId; readonly events: readonly ClusterEvent[] };

/** The hashes of a member's state. A hash is `undefined` if the member does not know it. */
export interface StateHashes {
  /** The hash of all applied entries up to the requested one. */
  readonly rolling: number | undefined;
  /** The hash of all keys on disk up to the requested revision. */
  readonly kv: { readonly hash: number; readonly compactRevision: Revision } | undefined;
}

/** Requests one chunk of a snapshot that the leader has offered (decision 7). */
export interface SnapshotRequest {
  readonly from: MemberId;
  readonly to: MemberId;
  /** Term, epoch and last entry identify the offer, so that chunks of two offers cannot mix. */
  readonly term: Term;
  readonly epoch: Epoch;
  readonly last: EntryId;
  readonly sequence: number;
}

export type SnapshotAnswer =
  | { readonly kind: "chunk"; readonly chunk: SnapshotChunk }
  /** The leader no longer has the snapshot: discard the received part and wait for another offer. */
  | { readonly kind: "gone"; readonly reason: string };
