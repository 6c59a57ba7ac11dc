import type { LogIndex, MemberId, Term } from "@holdfast/base";
import type { Entry, EntryId } from "./entry.ts";
import type { Token, WriteSeq } from "./input.ts";
import type { Membership } from "./membership.ts";
import type { Epoch, Message, SnapshotMeta } from "./message.ts";

/**
 * Persistent state besides the log. Term and vote are one record (docs/design/raft.md G1); `commit`
 * is a hint that speeds up a restart.
 */
export interface HardState {
  readonly term: Term;
  /** The candidate that this member voted for in `term`. */
  readonly vote: MemberId | undefined;
  readonly commit: LogIndex;
}

export const NO_HARD_STATE: HardState = { term: 0, vote: undefined, commit: 0 };

/**
 * An atomic write. Writes become durable in the order of `seq`; the caller may merge consecutive
 * ones and report only the last.
 */
export interface PersistBatch {
  readonly seq: WriteSeq;
  readonly hardState: HardState | undefined;
  /**
   * If the first index is not above the last index of the log, the entries replace the log from
   * there on.
   */
  readonly entries: readonly Entry[];
  readonly compact: { readonly upTo: EntryId; readonly membership: Membership } | undefined;
  /**
   * The fetched snapshot replaces applied state and log in this same write (decision 7); `entries`
   * follow it.
   */
  readonly install: SnapshotMeta | undefined;
}

/**
 * The log no longer has the entries that a peer needs: open a snapshot for it and reply with
 * `snapshot-opened`.
 */
export interface SnapshotWanted {
  readonly peer: MemberId;
  readonly epoch: Epoch;
}

/**
 * The leader offers a snapshot: fetch it and reply with `snapshot-staged` or `snapshot-given-up`. A
 * later offer replaces this one.
 */
export interface SnapshotFetch {
  readonly from: MemberId;
  readonly term: Term;
  readonly epoch: Epoch;
  readonly meta: SnapshotMeta;
}

/**
 * Entries for a slow peer that are no longer in memory: read them and reply with `entries-fetched`.
 */
export interface Fetch {
  readonly fetchId: number;
  readonly from: LogIndex;
  readonly to: LogIndex;
  readonly bytesMax: number;
}

export type Rejection = "not-leader" | "busy" | "transferring";

/** Why a membership change was rejected; no log contains any part of it. */
export type MembershipRejection =
  | "not-leader"
  /**
   * An earlier change is not complete, or the leader has not committed an entry of its term yet.
   */
  | "in-progress"
  /** The membership has changed since the target was computed. */
  | "outdated"
  | "transferring"
  /**
   * For example, the target has no voters, a member with two roles, or a member without a profile.
   */
  | "invalid";

export type TransferFailure =
  | "not-leader"
  /** The target is not another voter, or no other voter has responded recently. */
  | "no-target"
  /** The target did not take over within an election timeout; the leader continues. */
  | "timed-out"
  /** Another member became leader, or a transfer to another target was requested. */
  | "aborted";

/** The result for a token; each token gets exactly one. */
export type Outcome =
  /** The entry is in the leader's log. A member that applies it knows that it is committed. */
  | { readonly kind: "accepted"; readonly token: Token; readonly id: EntryId }
  /** The entry is in no log. */
  | { readonly kind: "rejected"; readonly token: Token; readonly reason: Rejection }
  /** The read may run once the state is applied up to `index`. */
  | { readonly kind: "read-ready"; readonly token: Token; readonly index: LogIndex }
  /** Retry: there is no leader, it changed, it did not respond, or too many reads wait. */
  | { readonly kind: "read-failed"; readonly token: Token }
  /** The requested membership is committed. */
  | { readonly kind: "membership-done"; readonly token: Token; readonly index: LogIndex }
  | {
      readonly kind: "membership-rejected";
      readonly token: Token;
      readonly reason: MembershipRejection;
    }
  /** The change is in this log, but this member no longer leads: check the membership later. */
  | { readonly kind: "membership-unknown"; readonly token: Token }
  | { readonly kind: "transfer-done"; readonly token: Token; readonly leader: MemberId }
  | { readonly kind: "transfer-failed"; readonly token: Token; readonly reason: TransferFailure };

export type RoleName = "follower" | "pre-candidate" | "candidate" | "leader";

/** Events for logs, metrics and observers. */
export type Transition =
  | {
      readonly kind: "role";
      readonly role: RoleName;
      readonly term: Term;
      readonly leader: MemberId | undefined;
      readonly reason: string;
    }
  | { readonly kind: "membership"; readonly membership: Membership }
  /** A peer lacks entries that it had acknowledged; its acknowledgements no longer count. */
  | {
      readonly kind: "peer-regressed";
      readonly peer: MemberId;
      readonly acknowledged: LogIndex;
      readonly last: LogIndex;
    }
  /** A peer sent an invalid message; it was dropped. */
  | {
      readonly kind: "malformed";
      readonly from: MemberId;
      readonly message: Message["kind"];
      readonly problem: string;
    };

/** What the caller must do after a batch of inputs. */
export interface Effects {
  /** Reply with `persisted` when it is durable. */
  readonly persist: PersistBatch | undefined;
  /** To send immediately; the core has already held back what must wait for the disk. */
  readonly messages: readonly Message[];
  /** Entries up to here are committed and durable on this member: apply them in order. */
  readonly applyTo: LogIndex;
  readonly fetches: readonly Fetch[];
  readonly snapshotsWanted: readonly SnapshotWanted[];
  readonly snapshotFetch: SnapshotFetch | undefined;
  /** A fetched snapshot that is no longer needed: delete it. */
  readonly snapshotDropped: SnapshotMeta | undefined;
  readonly outcomes: readonly Outcome[];
  readonly transitions: readonly Transition[];
}
