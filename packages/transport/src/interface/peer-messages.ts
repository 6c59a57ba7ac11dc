import type { ClusterId, MemberId, Millis, Outcome, Term } from "@holdfast/base";
import type { EntryId, Epoch, Message } from "@holdfast/raft";
import type { SnapshotChunk } from "@holdfast/storage";

/** The messages between members (docs/reference/formats/peer-messages.md). Each may be lost. */
export type PeerMessage =
  | { readonly kind: "raft"; readonly message: Message }
  /**
   * A batch for the leader. It belongs to a session, so it is safe to send it twice. There is no
   * reply: the sender knows the result when it applies the batch (decision 29).
   */
  | {
      readonly kind: "forward";
      readonly from: MemberId;
      readonly batch: Uint8Array;
      /** Lets it overtake bulk messages in the sender's queue. Not sent on the wire. */
      readonly isUrgent?: boolean | undefined;
    }
  | {
      readonly kind: "forward-rejected";
      readonly from: MemberId;
      readonly session: Uint8Array;
      readonly firstSequence: number;
      readonly reason: ForwardRejection;
    }
  /** A follower reports whether its disk has space. It repeats the report regularly. */
  | { readonly kind: "disk-space"; readonly from: MemberId; readonly hasSpace: boolean }
  | KeyspaceMessage
  | RequestMessage
  | ResponseMessage
  | {
      readonly kind: "notification";
      readonly from: MemberId;
      readonly name: string;
      readonly body: unknown;
    };

/**
 * Carries a message between two replicas of a keyspace, over the connection between their nodes
 * (decision 70).
 */
export interface KeyspaceMessage {
  readonly kind: "keyspace";
  /** The sending node, as a member of the system group. */
  readonly from: MemberId;
  readonly keyspace: ClusterId;
  /** The receiving member of the keyspace. */
  readonly to: MemberId;
  /** Any other kind of message. */
  readonly message: PeerMessage;
}

/**
 * Carries a request of any type, so a new type needs no new kind of message.
 */
export interface RequestMessage {
  readonly kind: "request";
  readonly from: MemberId;
  /** Unique among the requests of all processes of the sender. */
  readonly id: string;
  readonly name: string;
  /** How long the sender waits for the response, in ms. */
  readonly timeoutMs: Millis;
  readonly body: unknown;
  /** Sends it on the side connection, which carries no large messages. Not sent on the wire. */
  readonly usesSideConnection?: boolean | undefined;
}

export interface ResponseMessage {
  readonly kind: "response";
  readonly from: MemberId;
  readonly id: string;
  readonly body: unknown;
  /** `undefined` if the request succeeded. */
  readonly failure: RequestFailure | undefined;
  /** See {@link RequestMessage.usesSideConnection}. */
  readonly usesSideConnection?: boolean | undefined;
}

/** The fields of the `HoldfastError` with which a request failed. */
export interface RequestFailure {
  readonly code: string;
  readonly message: string;
  readonly outcome: Outcome;
  readonly retryable: boolean;
}

/**
 * Why a leader rejected a batch: it no longer leads, has too much to do, or the disks are nearly
 * full.
 */
export type ForwardRejection = "not-leader" | "overloaded" | "no-space";

/** Requests one chunk of a snapshot that the leader has offered (decision 7). */
export interface SnapshotRequest {
  readonly from: MemberId;
  readonly to: MemberId;
  /** Term, epoch and last entry identify the offer, so that chunks of two offers cannot mix. */
  readonly term: Term;
  readonly epoch: Epoch;
  readonly last: EntryId;
  readonly sequence: number;
  /** Requests no chunk, but reports that a file of the checkpoint has failed its verification. */
  readonly isCorrupt?: boolean;
  /**
   * For a snapshot of a keyspace: its id, and its member that asks. `from` and `to` then name the
   * two nodes.
   */
  readonly keyspace?: { readonly id: ClusterId; readonly member: MemberId };
}

export type SnapshotReply =
  | { readonly kind: "chunk"; readonly chunk: SnapshotChunk }
  /**
   * The leader no longer has the snapshot: discard the received part and wait for another offer.
   */
  | { readonly kind: "gone"; readonly reason: string };
