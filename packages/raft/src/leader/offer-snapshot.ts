import { assert } from "@holdfast/base";
import { CatchUpThrottle } from "../progress/catch-up-throttle.ts";
import type { PeerProgress } from "../progress/peer-progress.ts";
import type { RaftState } from "../raft-state.ts";
import type { Input } from "../types/input.ts";
import { type LeaderRole, peerOf } from "./leader-role.ts";

type SnapshotOpened = Extract<Input, { readonly kind: "snapshot-opened" }>;
type SnapshotProgress = Extract<Input, { readonly kind: "snapshot-progress" }>;
type SnapshotClosed = Extract<Input, { readonly kind: "snapshot-closed" }>;

/**
 * Call this when the peer needs compacted entries (Raft, section 7). Only a responsive peer gets
 * a snapshot, because the caller must keep it open; other peers are probed until they respond.
 */
export function wantSnapshot(state: RaftState, peer: PeerProgress): void {
  const waits = peer.state === "probe" && peer.probing;
  const responses = peer.answering && peer.isLive(state.now, state.options.electionTimeoutMs);
  if (waits || !responses) return;
  peer.wantSnapshot();
  state.outbox.snapshotsWanted.push({ peer: peer.id, epoch: peer.epoch });
}

/**
 * Call this when the caller has opened a snapshot for the peer, or could not: then `index` is
 * `undefined`.
 */
export function onSnapshotOpened(
  state: RaftState,
  role: LeaderRole,
  { peer: id, epoch, index }: SnapshotOpened,
): void {
  const peer = peerOf(role, id);
  if (peer?.epoch !== epoch || peer.state !== "snapshot" || peer.offered !== undefined) return;
  const { log, memberships } = state;
  // The entries after the snapshot may have been compacted meanwhile: then it is useless.
  const term = index === undefined || index < log.compacted.index ? undefined : log.termAt(index);
  if (index === undefined || term === undefined) {
    peer.snapshotEnded();
    return;
  }
  assert(index <= log.commit, "a snapshot contains only committed entries");
  peer.offer({ last: { index, term }, membership: memberships.at(index) });
  peer.pace = new CatchUpThrottle(state.options);
  sendOffer(state, role, peer);
}

/** Records the largest size, so that a restarted download does not lower the log size limit. */
export function onSnapshotProgress(
  { now }: RaftState,
  role: LeaderRole,
  { peer: id, epoch, bytes }: SnapshotProgress,
): void {
  const peer = peerOf(role, id);
  if (peer?.epoch !== epoch || peer.offered === undefined) return;
  peer.pace?.received(Math.max(0, bytes - peer.snapshotBytes), now);
  peer.snapshotBytes = Math.max(peer.snapshotBytes, bytes);
}

/**
 * Call this when the peer's download has ended. Ignored while the next snapshot is being opened,
 * because the download belonged to an earlier one.
 */
export function onSnapshotClosed(role: LeaderRole, { peer: id, epoch }: SnapshotClosed): void {
  const peer = peerOf(role, id);
  if (peer?.epoch === epoch && peer.offered !== undefined) peer.snapshotEnded();
}

/**
 * Repeats the offer with each heartbeat, because it may be lost; withdraws the offer if the peer is
 * silent.
 */
export function repeatOffer(state: RaftState, role: LeaderRole, peer: PeerProgress): void {
  if (peer.state !== "snapshot") return;
  if (peer.isLive(state.now, state.options.snapshotTimeoutMs)) sendOffer(state, role, peer);
  else peer.snapshotEnded();
}

function sendOffer(state: RaftState, role: LeaderRole, peer: PeerProgress): void {
  if (peer.offered === undefined) return;
  state.outbox.messages.push({
    kind: "snapshot-offer",
    from: state.id,
    to: peer.id,
    term: state.term,
    epoch: peer.epoch,
    round: role.rounds.latest,
    meta: peer.offered,
  });
}
