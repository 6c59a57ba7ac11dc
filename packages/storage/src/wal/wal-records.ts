import type { ClusterId, GroupId, LogIndex, MemberId, Term } from "@holdfast/base";

/** An entry in a group's log. The payload is opaque to the storage. */
export interface WalEntry {
  readonly index: LogIndex;
  readonly term: Term;
  readonly kind: "noop" | "commands" | "membership";
  readonly payload: Uint8Array;
}

export interface WalHardState {
  readonly term: Term;
  readonly vote: MemberId | undefined;
  readonly commit: LogIndex;
}

/**
 * Each segment starts with this record of every group's state at that time, so that the WAL can
 * remove older segments without reading them (decision 14).
 */
export interface WalGroupHead {
  readonly group: GroupId;
  /** `undefined` until the store is initialized. */
  readonly clusterId: ClusterId | undefined;
  readonly hardState: WalHardState;
  /** The last removed entry. */
  readonly compacted: { readonly index: LogIndex; readonly term: Term };
  /** The encoded membership at `compacted`; empty until the store is initialized. */
  readonly membership: Uint8Array;
  /** The directory of the applied state, such as `state.1` (decision 7). */
  readonly stateDirectory: string;
}

/**
 * One atomic write. It is stored in one frame.
 *
 * An entry at or below the last index replaces the old entry at its index and all later ones.
 */
export interface WalWrite {
  readonly group: GroupId;
  readonly hardState?: WalHardState | undefined;
  readonly entries?: readonly WalEntry[];
  /** Entries up to `index` are no longer needed. `membership` is the membership at that index. */
  readonly compact?:
    | {
        readonly index: LogIndex;
        readonly term: Term;
        readonly membership: Uint8Array;
      }
    | undefined;
  /** The store becomes part of a cluster; only once. */
  readonly initialize?: { readonly clusterId: ClusterId; readonly membership: Uint8Array };
  /** A snapshot was installed. The log continues after it (decision 7). */
  readonly reset?:
    | {
        readonly index: LogIndex;
        readonly term: Term;
        readonly membership: Uint8Array;
        readonly stateDirectory: string;
      }
    | undefined;
}

/** The content of a group's log after recovery. */
export interface WalRecovered {
  readonly head: WalGroupHead;
  /** The last index; `head.compacted.index` if there are no entries. */
  readonly lastIndex: LogIndex;
  /**
   * `[first index, term]` for each run of entries with the same term after `compacted`, in
   * ascending order.
   */
  readonly termRuns: readonly (readonly [LogIndex, Term])[];
  /** The membership entries after `compacted`, in ascending order. */
  readonly memberships: readonly WalEntry[];
  /** A torn last write, which was truncated. It was never acknowledged. */
  readonly torn: { readonly file: string; readonly offset: number } | undefined;
}

/** A write that only compacts the log. */
export interface WalCompaction {
  readonly group: GroupId;
  readonly compact: NonNullable<WalWrite["compact"]>;
}
