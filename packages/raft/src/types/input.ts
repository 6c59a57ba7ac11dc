import type { LogIndex, MemberId } from "@holdfast/base";
import type { Entry } from "./entry.ts";
import type { MembershipTarget } from "./membership.ts";
import type { Epoch, Message, SnapshotMeta } from "./message.ts";

/** The caller's id for a request; it comes back in one {@link import("./effects.ts").Outcome}. */
export type Token = number;

export interface Proposal {
  readonly token: Token;
  readonly payload: Uint8Array;
  /**
   * Whether it bypasses backpressure, as a lease renewal must (decision 22). Called only under
   * backpressure, so it may decode the payload. Default: false.
   */
  readonly isUrgent?: () => boolean;
}

/** Sequence number of a write; writes become durable in this order. */
export type WriteSeq = number;

/** Every input that a core accepts. */
export type Input =
  | { readonly kind: "tick" }
  /** From a peer of the same cluster, already decoded. */
  | { readonly kind: "message"; readonly message: Message }
  | { readonly kind: "propose"; readonly proposals: readonly Proposal[] }
  /** Requests an index: a state applied up to it is fresh enough for a linearizable read. */
  | { readonly kind: "read-index"; readonly token: Token }
  /** All writes up to `seq` are durable. */
  | { readonly kind: "persisted"; readonly seq: WriteSeq }
  /**
   * The applied state is durable up to `index`: this member no longer needs the log up to there.
   * With `isDiskTight`, it keeps little of the log for members that are absent or slow.
   */
  | { readonly kind: "state-durable"; readonly index: LogIndex; readonly isDiskTight?: boolean }
  /** Reply to a fetch; `undefined` if the entries could not be read. */
  | {
      readonly kind: "entries-fetched";
      readonly fetchId: number;
      readonly entries: readonly Entry[] | undefined;
    }
  /**
   * Requests another membership. `basedOn` is the log index of the membership that the target was
   * computed from (`RaftStatus.membershipIndex`); the request is rejected if that is outdated.
   */
  | {
      readonly kind: "change-membership";
      readonly token: Token;
      readonly basedOn: LogIndex;
      readonly target: MembershipTarget;
    }
  /** Transfers leadership to `to`, or to the voter with the most complete log. */
  | {
      readonly kind: "transfer-leadership";
      readonly token: Token;
      readonly to: MemberId | undefined;
    }
  /**
   * Reply to {@link import("./effects.ts").SnapshotWanted}: the peer can fetch a durable snapshot
   * that is applied up to `index`; `undefined` if there is none now.
   */
  | {
      readonly kind: "snapshot-opened";
      readonly peer: MemberId;
      readonly epoch: Epoch;
      readonly index: LogIndex | undefined;
    }
  /** The caller has read the first `bytes` of the open snapshot for the peer. */
  | {
      readonly kind: "snapshot-progress";
      readonly peer: MemberId;
      readonly epoch: Epoch;
      readonly bytes: number;
    }
  /** The peer's download has ended or was abandoned; the leader probes the peer again. */
  | { readonly kind: "snapshot-closed"; readonly peer: MemberId; readonly epoch: Epoch }
  /** A snapshot was fetched and verified, and is durable beside the current state. */
  | { readonly kind: "snapshot-staged"; readonly meta: SnapshotMeta }
  /** A snapshot could not be fetched; the next offer starts a new attempt. */
  | { readonly kind: "snapshot-given-up"; readonly meta: SnapshotMeta }
  /** The peer's process is known to have exited (decision 31). */
  | { readonly kind: "peer-gone"; readonly peer: MemberId }
  | { readonly kind: "peer-disconnected"; readonly peer: MemberId }
  | { readonly kind: "peer-connected"; readonly peer: MemberId };
