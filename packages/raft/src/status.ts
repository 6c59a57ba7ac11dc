import type { LogIndex, MemberId, Millis, Term } from "@holdfast/base";
import { isNeeded } from "./leader/needed-peers.ts";
import { isSnapshotUrgent } from "./log/retention.ts";
import { knownLeader, type RaftState } from "./raft-state.ts";
import type { RoleName } from "./types/effects.ts";
import { isOnlyVoter, type Membership } from "./types/membership.ts";

export interface PeerStatus {
  readonly id: MemberId;
  readonly state: "probe" | "replicate" | "snapshot";
  readonly match: LogIndex;
  readonly next: LogIndex;
  /** Whether the peer has responded within the last election timeout. */
  readonly isLive: boolean;
  /** Whether its snapshot will soon throttle clients, or makes the log exceed `retainBytesMax`. */
  readonly isSnapshotUrgent: boolean;
  /** Whether the cluster needs it for its fault tolerance. */
  readonly isNeeded: boolean;
  /** Whether writes are being throttled so that it can catch up. */
  readonly isThrottling: boolean;
}

/** A core's state at one moment. */
export interface RaftStatus {
  readonly id: MemberId;
  readonly role: RoleName;
  readonly term: Term;
  readonly vote: MemberId | undefined;
  readonly leader: MemberId | undefined;
  readonly commit: LogIndex;
  readonly durable: LogIndex;
  readonly lastIndex: LogIndex;
  readonly compacted: LogIndex;
  readonly uncommittedBytes: number;
  readonly membership: Membership;
  /** Log index of the membership in effect. */
  readonly membershipIndex: LogIndex;
  /** Set while the leader transfers its leadership and rejects proposals. */
  readonly transferringTo: MemberId | undefined;
  /** Empty unless this member leads. */
  readonly peers: readonly PeerStatus[];
  /**
   * At this time every entry that was committed was also known as committed here, except entries
   * whose messages were still in flight. Minus infinity if this member has not heard from a
   * leader since it started.
   */
  readonly currentAt: Millis;
}

export function statusOf(state: RaftState): RaftStatus {
  const { role, log, memberships } = state;
  const peers = role.kind === "leader" ? role.peers : [];
  return {
    id: state.id,
    role: role.kind,
    term: state.term,
    vote: state.vote,
    leader: knownLeader(state),
    commit: log.commit,
    durable: log.durable,
    lastIndex: log.last.index,
    compacted: log.compacted.index,
    uncommittedBytes: role.kind === "leader" ? role.uncommitted.bytes : 0,
    membership: memberships.effective,
    membershipIndex: memberships.effectiveIndex,
    transferringTo: role.kind === "leader" ? state.transfer?.to : undefined,
    peers: peers.map((peer) => ({
      id: peer.id,
      state: peer.state,
      match: peer.match,
      next: peer.next,
      isLive: peer.isLive(state.now, state.options.electionTimeoutMs),
      isSnapshotUrgent: isSnapshotUrgent(state, peer),
      isNeeded: role.kind === "leader" && isNeeded(state, role, peer),
      isThrottling: peer.pace?.isThrottling(state.now) === true,
    })),
    currentAt: currentAt(state),
  };
}

function currentAt({ role, id, memberships, now, currentAt: heardAt }: RaftState): Millis {
  if (role.kind !== "leader") return heardAt;
  return isOnlyVoter(memberships.effective, id) ? now : role.rounds.contactAt;
}
