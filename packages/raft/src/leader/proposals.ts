import type { CatchUpThrottle } from "../progress/catch-up-throttle.ts";
import type { PeerProgress } from "../progress/peer-progress.ts";
import type { RaftState } from "../raft-state.ts";
import type { Rejection } from "../types/effects.ts";
import { ENTRY_OVERHEAD_BYTES } from "../types/entry.ts";
import type { Proposal } from "../types/input.ts";
import type { LeaderRole } from "./leader-role.ts";
import { isNeeded } from "./needed-peers.ts";

/** Urgent proposals may exceed the limit for uncommitted entries by this much. */
const URGENT_RESERVE_BYTES = 1024 * 1024;
/** Entries up to this size may overtake waiting proposals. */
const SMALL_ENTRY_BYTES = 2048;
/**
 * A proposal waits for this fraction of an election timeout. After a whole one it is sent again.
 */
const WAITS_PER_TIMEOUT = 2;

const IN_ORDER = { overtakes: false } as const;
const OVERTAKING = { overtakes: true } as const;

/**
 * Appends proposals or rejects them; a rejected proposal is in no log. They wait while a
 * catching-up peer requires it (decision 11).
 */
export function propose(state: RaftState, role: LeaderRole, proposals: readonly Proposal[]): void {
  for (const proposal of proposals) proposeOne(state, role, proposal);
}

function proposeOne(state: RaftState, role: LeaderRole, proposal: Proposal): void {
  if (state.transfer !== undefined) return reject(state, proposal, "transferring");
  const { uncommitted, waiting } = role;
  const bytes = bytesOf(proposal);
  const isNext = waiting.bytes === 0 && mayAppend(state, role, IN_ORDER);
  const excess = uncommitted.bytes + bytes - state.uncommittedBytesMax;
  if ((!isNext || excess > 0) && excess <= URGENT_RESERVE_BYTES && proposal.isUrgent?.())
    return append(state, role, proposal, IN_ORDER);
  const overtakes = !isNext && bytes <= SMALL_ENTRY_BYTES && mayAppend(state, role, OVERTAKING);
  const ahead = uncommitted.bytes + (overtakes ? 0 : waiting.bytes);
  if (ahead > 0 && ahead + bytes > state.uncommittedBytesMax)
    return reject(state, proposal, "busy");
  if (isNext || overtakes) return append(state, role, proposal, isNext ? IN_ORDER : OVERTAKING);
  const until = state.now + state.options.electionTimeoutMs / WAITS_PER_TIMEOUT;
  waiting.proposals.push({ ...proposal, until });
  waiting.bytes += bytes;
}

/** Appends the proposals that need not wait any longer, and rejects those that waited too long. */
export function continueWaiting(state: RaftState, role: LeaderRole): void {
  const { waiting } = role;
  let ended = 0;
  for (const proposal of waiting.proposals) {
    if (state.transfer !== undefined) reject(state, proposal, "transferring");
    else if (mayAppend(state, role, IN_ORDER)) append(state, role, proposal, IN_ORDER);
    else if (state.now >= proposal.until) reject(state, proposal, "busy");
    else break;
    waiting.bytes -= bytesOf(proposal);
    ended++;
  }
  if (ended > 0) waiting.proposals.splice(0, ended);
}

/** Call this when the leadership ends. */
export function rejectWaiting(state: RaftState, { waiting }: LeaderRole): void {
  for (const proposal of waiting.proposals) reject(state, proposal, "not-leader");
}

type Order = typeof IN_ORDER | typeof OVERTAKING;

function mayAppend(state: RaftState, role: LeaderRole, order: Order): boolean {
  for (const peer of role.peers)
    if (peer.answering && throttleOf(state, role, peer)?.admit(state.now, order) === false)
      return false;
  return true;
}

function throttleOf(
  state: RaftState,
  role: LeaderRole,
  peer: PeerProgress,
): CatchUpThrottle | undefined {
  return peer.pace !== undefined && isNeeded(state, role, peer) ? peer.pace : undefined;
}

function append(state: RaftState, role: LeaderRole, proposal: Proposal, order: Order): void {
  const { log, outbox, term, now } = state;
  const bytes = bytesOf(proposal);
  const { index } = log.append(term, "commands", proposal.payload);
  role.uncommitted.bytes += bytes;
  role.uncommitted.entries.push({ index, bytes });
  for (const peer of role.peers) throttleOf(state, role, peer)?.written(bytes, now, order);
  outbox.outcomes.push({ kind: "accepted", token: proposal.token, id: { index, term } });
}

function reject({ outbox }: RaftState, { token }: Proposal, reason: Rejection): void {
  outbox.outcomes.push({ kind: "rejected", token, reason });
}

function bytesOf({ payload }: Proposal): number {
  return payload.length + ENTRY_OVERHEAD_BYTES;
}
