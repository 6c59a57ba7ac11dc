import type { PeerProgress } from "../progress/peer-progress.ts";
import type { RaftState } from "../raft-state.ts";
import { addRead } from "../read-index.ts";
import type {
  AppendAccepted,
  AppendRejected,
  HeartbeatResponse,
  ReadIndexRequest,
} from "../types/message.ts";
import { checkCatchUp } from "./change-membership.ts";
import { advanceCommit } from "./commit.ts";
import { confirmRounds, sendCommit } from "./heartbeats.ts";
import { type LeaderRole, peerOf } from "./leader-role.ts";
import { continueTransfer } from "./leadership-transfer.ts";
import { dropRemoved } from "./peers.ts";

type Response = AppendAccepted | AppendRejected | HeartbeatResponse;

/**
 * Notes that the peer responds, and returns it; ignores responses of an earlier session
 * (docs/design/raft.md F13).
 */
function noteResponse(
  state: RaftState,
  role: LeaderRole,
  response: Response,
): PeerProgress | undefined {
  const peer = peerOf(role, response.from);
  if (peer?.epoch !== response.epoch) return undefined;
  peer.heard(state.now);
  return peer;
}

/**
 * Any response of the current term shows that the peer still followed this leader when the round
 * was sent.
 */
function countRound(state: RaftState, role: LeaderRole, peer: PeerProgress, round: number): void {
  if (round > role.rounds.latest || round <= peer.ackedRound) return;
  peer.ackedRound = round;
  confirmRounds(state, role);
}

export function onAppendAccepted(
  state: RaftState,
  role: LeaderRole,
  response: AppendAccepted,
): void {
  const { match } = response;
  if (match > state.log.last.index) return probeWithEntries(role, response);
  const peer = noteResponse(state, role, response);
  if (peer === undefined) return;
  countRound(state, role, peer, response.round);
  if (match > peer.match) peer.matchRound = role.rounds.latest;
  const inFlight = peer.window.bytes;
  const isNews = peer.accepted(match, state.log.compacted.index);
  peer.pace?.received(inFlight - peer.window.bytes, state.now);
  if (isNews) {
    advanceCommit(state, role);
    if (state.role !== role) return;
    continueTransfer(state, role);
    if (peer.leaving !== undefined) informLeaving(state, role, peer);
  }
  checkCatchUp(state, role, peer);
}

/**
 * The peer has committed entries that this leader lacks, so it has their last copy. Only entries
 * show it the conflict: it would accept empty probes forever.
 */
function probeWithEntries(role: LeaderRole, { from, epoch }: AppendAccepted): void {
  const peer = peerOf(role, from);
  if (peer?.epoch === epoch) peer.probedAt = undefined;
}

/**
 * Call this when a leaving peer has received entries: perhaps it can now learn that it was removed.
 */
function informLeaving(state: RaftState, role: LeaderRole, peer: PeerProgress): void {
  sendCommit(state, role, peer);
  dropRemoved(state, role);
}

export function onAppendRejected(
  state: RaftState,
  role: LeaderRole,
  response: AppendRejected,
): void {
  const peer = noteResponse(state, role, response);
  if (peer === undefined) return;
  countRound(state, role, peer, response.round);
  reportRegression(state, peer, response);
  peer.rejected(response.rejected, state.log.lastAtMost(response.hint.index, response.hint.term));
}

/**
 * A rejection at or below `match` is stale, or the peer has lost entries. The round of the request
 * distinguishes them.
 */
function reportRegression(
  { outbox }: RaftState,
  peer: PeerProgress,
  { rejected, round, hint }: AppendRejected,
): void {
  const { id, match, matchRound, hasRegressed } = peer;
  if (rejected > match || round <= matchRound || hasRegressed) return;
  peer.hasRegressed = true;
  outbox.transitions.push({
    kind: "peer-regressed",
    peer: id,
    acknowledged: match,
    last: hint.index,
  });
}

export function onHeartbeatResponse(
  state: RaftState,
  role: LeaderRole,
  response: HeartbeatResponse,
): void {
  const peer = noteResponse(state, role, response);
  if (peer === undefined) return;
  countRound(state, role, peer, response.round);
  peer.heartbeatAcked(state.now, state.log.last.index, state.options.heartbeatMs);
  checkCatchUp(state, role, peer);
}

export function onReadIndexRequest(
  state: RaftState,
  role: LeaderRole,
  request: ReadIndexRequest,
): void {
  addRead(state, role, { kind: "peer", peer: request.from, id: request.id });
}
