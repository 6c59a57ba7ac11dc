import { assert, type LogIndex } from "@holdfast/base";
import { announceDurable } from "../early-commit.ts";
import { minLiveMatchIndex } from "../log/retention.ts";
import type { PeerProgress } from "../progress/peer-progress.ts";
import type { RaftState } from "../raft-state.ts";
import { type Entry, entryBytes } from "../types/entry.ts";
import { continueMembershipChange } from "./change-membership.ts";
import { confirmRounds, sendCommit, sendHeartbeat } from "./heartbeats.ts";
import type { LeaderRole } from "./leader-role.ts";
import { repeatOffer, wantSnapshot } from "./offer-snapshot.ts";
import { continueWaiting } from "./proposals.ts";

/**
 * Runs at the end of a batch of inputs: sends new entries as far as the peers' windows allow, and
 * starts a round for new reads.
 */
export function replicate(state: RaftState, role: LeaderRole): void {
  continueWaiting(state, role);
  if (role.reads.wantsRound(role.rounds.roundTripMs)) startReadRound(state, role);
  const floor = minLiveMatchIndex(state, role);
  for (const peer of role.peers) {
    sendEntries(state, role, peer, floor);
    sendCommit(state, role, peer);
    announceDurable(state, role, peer);
  }
}

/** Sends heartbeats, and advances time-based work. */
export function heartbeat(state: RaftState, role: LeaderRole): void {
  role.nextHeartbeatAt = state.now + state.options.heartbeatMs;
  role.rounds.start(state.now);
  for (const peer of role.peers) {
    sendHeartbeat(state, role, peer);
    repeatOffer(state, role, peer);
  }
  confirmRounds(state, role);
  continueMembershipChange(state, role);
}

function startReadRound(state: RaftState, role: LeaderRole): void {
  role.reads.assign(role.rounds.start(state.now));
  for (const peer of role.peers) sendHeartbeat(state, role, peer);
  confirmRounds(state, role);
}

function sendEntries(
  state: RaftState,
  role: LeaderRole,
  peer: PeerProgress,
  floor: LogIndex,
): void {
  if (peer.state === "snapshot") return;
  if (peer.next <= state.log.compacted.index) return wantSnapshot(state, peer);
  // Heartbeats overtake entries, so a response to one does not show that a probe was lost.
  // Resending its entries for longer would delay a slow peer even more.
  const takes = peer.takesEntries(state.now, 2 * state.options.heartbeatMs);
  while (takes && peer.open && peer.next <= lastFor(state, peer)) {
    if (!sendBatch(state, role, peer, floor)) return;
  }
  if (peer.resend || (peer.state === "probe" && peer.open)) {
    peer.resend = false;
    sendAppend(state, role, peer, [], floor);
    if (peer.state === "probe") peer.probing = true;
  }
}

/**
 * Returns the last entry that a peer receives. For a removed one, this is its removal: later
 * entries may have a format that its build cannot read.
 */
function lastFor({ log }: RaftState, { leaving }: PeerProgress): LogIndex {
  return leaving === undefined ? log.last.index : Math.min(log.last.index, leaving.index);
}

/** Returns whether another batch may follow. */
function sendBatch(
  state: RaftState,
  role: LeaderRole,
  peer: PeerProgress,
  floor: LogIndex,
): boolean {
  const { log, options } = state;
  const entries = log.slice(peer.next, lastFor(state, peer), options.appendBytesMax);
  if (entries === undefined) {
    requestFetch(state, peer);
    return false;
  }
  sendAppend(state, role, peer, entries, floor);
  return peer.state === "replicate";
}

/** The caller reads the entries from disk (docs/design/raft.md F39). */
function requestFetch(state: RaftState, peer: PeerProgress): void {
  const { log, outbox, options } = state;
  state.lastFetchId++;
  const fetchId = state.lastFetchId;
  peer.fetchId = fetchId;
  const to = Math.min(log.durable, lastFor(state, peer));
  outbox.fetches.push({ fetchId, from: peer.next, to, bytesMax: options.appendBytesMax });
}

/** Reply to a fetch. Ignored if the leadership or the peer's state has changed since. */
export function onEntriesFetched(
  state: RaftState,
  role: LeaderRole,
  fetchId: number,
  entries: readonly Entry[] | undefined,
): void {
  const peer = role.peers.find((waiting) => waiting.fetchId === fetchId);
  if (peer === undefined) return;
  peer.fetchId = undefined;
  const first = entries?.[0];
  const last = entries?.at(-1);
  if (entries === undefined || first === undefined || last === undefined) {
    peer.fetchFailed();
    return;
  }
  const { log } = state;
  if (first.index !== peer.next || log.termAt(last.index) !== last.term) return;
  // Compacted meanwhile: the term of the entry before these is unknown.
  if (peer.next <= log.compacted.index) return;
  sendAppend(state, role, peer, entries, minLiveMatchIndex(state, role));
}

function sendAppend(
  state: RaftState,
  role: LeaderRole,
  peer: PeerProgress,
  entries: readonly Entry[],
  floor: LogIndex,
): void {
  const index = peer.next - 1;
  const term = state.log.termAt(index);
  assert(term !== undefined, "only entries after the compacted index are sent");
  const { commit } = state.log;
  const last = index + entries.length;
  state.outbox.messages.push({
    kind: "append-request",
    from: state.id,
    to: peer.id,
    term: state.term,
    epoch: peer.epoch,
    round: role.rounds.latest,
    prev: { index, term },
    entries,
    commit,
    floor,
  });
  peer.sentCommit = Math.max(peer.sentCommit, Math.min(commit, last));
  if (entries.length > 0) peer.sent(last, bytesOf(entries), state.now);
}

function bytesOf(entries: readonly Entry[]): number {
  let bytes = 0;
  for (const entry of entries) bytes += entryBytes(entry);
  return bytes;
}
