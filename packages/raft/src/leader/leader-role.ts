import type { LogIndex, MemberId, Millis } from "@holdfast/base";
import type { PeerProgress } from "../progress/peer-progress.ts";
import type { Proposal, Token } from "../types/input.ts";
import type { HeartbeatRounds } from "./heartbeat-rounds.ts";
import type { PendingReads } from "./pending-reads.ts";

/** State that only a leader has. */
export interface LeaderRole {
  readonly kind: "leader";
  /**
   * All members that receive the log, without the leader, sorted by id. Includes members that are
   * leaving.
   */
  peers: readonly PeerProgress[];
  readonly rounds: HeartbeatRounds;
  readonly reads: PendingReads;
  /** The first entry of this leadership. Reads need at least this index. */
  readonly noopIndex: LogIndex;
  /** The highest index in a `leader-durable` message: followers may have committed up to here. */
  announcedDurable: LogIndex;
  /** An entry that is not committed yet, and since when the leader could announce it. */
  measuredCommit: { readonly index: LogIndex; readonly since: Millis } | undefined;
  /** The leader announces nothing until this many further commits were fast. */
  missingFastCommits: number;
  /** Proposals of this leadership that are not committed yet, or not durable on this member. */
  readonly uncommitted: UncommittedQuota;
  /** Proposals that wait for a peer to catch up, oldest first. */
  readonly waiting: { bytes: number; readonly proposals: (Proposal & { until: Millis })[] };
  nextHeartbeatAt: number;
  /** A requested membership change that is not complete. */
  change: PendingChange | undefined;
  /** This leader has already reacted to its current disk stall (docs/design/raft.md F32). */
  stallHandled: boolean;
}

export interface UncommittedQuota {
  bytes: number;
  readonly entries: { readonly index: LogIndex; readonly bytes: number }[];
}

export interface PendingChange {
  readonly token: Token;
  /**
   * Log index of the requested membership; `undefined` while the joint configuration before it is
   * in force.
   */
  readonly finalIndex: LogIndex | undefined;
}

export function peerOf(role: LeaderRole, id: MemberId): PeerProgress | undefined {
  for (const peer of role.peers) if (peer.id === id) return peer;
  return undefined;
}
