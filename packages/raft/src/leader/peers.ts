import type { LogIndex, MemberId } from "@holdfast/base";
import { PeerProgress } from "../progress/peer-progress.ts";
import type { RaftState } from "../raft-state.ts";
import { isVoter, membersOf } from "../types/membership.ts";
import type { Round } from "../types/message.ts";
import { type LeaderRole, peerOf } from "./leader-role.ts";

/** Starts a session with a peer. Its number is never reused (docs/design/raft.md F13). */
export function newPeer(
  state: RaftState,
  id: MemberId,
  next: LogIndex,
  round: Round,
): PeerProgress {
  state.lastEpoch++;
  return new PeerProgress(
    { id, epoch: state.lastEpoch, next, round, now: state.now },
    state.options,
  );
}

/**
 * Updates the peers after a membership change. A learner that becomes a voter keeps its progress.
 * Leaving members receive the log up to their removal, until they were told of it.
 */
export function followMembership(state: RaftState, role: LeaderRole): void {
  const { effective, effectiveIndex } = state.memberships;
  const former = state.memberships.at(effectiveIndex - 1);
  const members = membersOf(effective).filter((id) => id !== state.id);
  const { latest } = role.rounds;
  const staying = members.map((id) => {
    const known = peerOf(role, id);
    // A member that is added again while it leaves is a new peer: its log may have been deleted
    // meanwhile.
    if (known === undefined || known.leaving !== undefined) {
      return newPeer(state, id, effectiveIndex, latest);
    }
    // A new voter counts as just contacted. Earlier rounds needed only the former voters, because
    // nobody else could win an election before this membership was committed. Former voters keep
    // their acknowledged rounds; otherwise a deposed leader could confirm a read.
    if (isVoter(effective, id) && !isVoter(former, id)) {
      known.ackedRound = Math.max(known.ackedRound, latest);
    }
    return known;
  });
  const leaving = role.peers.filter(({ id }) => !members.includes(id));
  for (const peer of leaving) peer.leaving ??= { index: effectiveIndex, until: undefined };
  role.peers = [...staying, ...leaving].sort((a, b) => a.id - b.id);
}

/**
 * Ends the sessions with members whose removal is committed, once they were told so, or after an
 * election timeout.
 */
export function dropRemoved(state: RaftState, role: LeaderRole): void {
  if (!role.peers.some(({ leaving }) => leaving !== undefined)) return;
  role.peers = role.peers.filter((peer) => {
    const { leaving } = peer;
    if (leaving === undefined || leaving.index > state.log.commit) return true;
    leaving.until ??= state.now + state.options.electionTimeoutMs;
    return peer.sentCommit < leaving.index && state.now < leaving.until;
  });
}
