import { minLiveMatchIndex } from "../log/retention.ts";
import type { PeerProgress } from "../progress/peer-progress.ts";
import type { RaftState } from "../raft-state.ts";
import { resolveConfirmedReads } from "../read-index.ts";
import { type LeaderRole, peerOf } from "./leader-role.ts";

/**
 * Updates the confirmed round from the peers' responses (a sole voter needs none), and serves its
 * reads.
 */
export function confirmRounds(state: RaftState, role: LeaderRole): void {
  const confirmed = role.rounds.advanceConfirmed(
    state.id,
    state.memberships.effective,
    (id) => peerOf(role, id)?.ackedRound ?? 0,
  );
  if (!confirmed) return;
  role.rounds.measure(state.now);
  resolveConfirmedReads(state, role);
}

/** Heartbeats have their own stream, so that they never wait behind an append. */
export function sendHeartbeat(state: RaftState, role: LeaderRole, peer: PeerProgress): void {
  const commit = Math.min(peer.match, state.log.commit);
  peer.sentCommit = Math.max(peer.sentCommit, commit);
  state.outbox.messages.push({
    kind: "heartbeat-request",
    from: state.id,
    to: peer.id,
    term: state.term,
    epoch: peer.epoch,
    round: role.rounds.latest,
    commit,
    floor: minLiveMatchIndex(state, role),
  });
}

/**
 * Sends a new commit index immediately if no append has carried it: followers need it to serve
 * reads and clients.
 */
export function sendCommit(state: RaftState, role: LeaderRole, peer: PeerProgress): void {
  const commit = Math.min(peer.match, state.log.commit);
  if (commit > peer.sentCommit) sendHeartbeat(state, role, peer);
}
