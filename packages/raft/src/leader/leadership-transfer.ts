import type { MemberId } from "@holdfast/base";
import { becomeFollower } from "../election/roles.ts";
import { isStalled, type RaftState } from "../raft-state.ts";
import type { Outcome, TransferFailure } from "../types/effects.ts";
import type { Token } from "../types/input.ts";
import { type LeaderRole, peerOf } from "./leader-role.ts";

export function onTransferLeadership(
  state: RaftState,
  token: Token,
  to: MemberId | undefined,
): void {
  const { role, transfer } = state;
  if (role.kind !== "leader") return fail(state, [token], "not-leader");
  const target = to ?? transfer?.to ?? mostUpToDate(state, role);
  if (target === undefined || !mayLead(state, role, target))
    return fail(state, [token], "no-target");
  if (transfer?.to === target) {
    transfer.tokens.push(token);
    return;
  }
  abortTransfer(state, "aborted");
  startTransfer(state, role, target, [token]);
}

/** The leader accepts no proposals until the transfer ends, so that the target can catch up. */
export function startTransfer(
  state: RaftState,
  role: LeaderRole,
  to: MemberId,
  tokens: Token[],
): void {
  const deadline = state.now + state.options.electionTimeoutMs;
  state.transfer = { to, deadline, tokens, timeoutNowSent: false };
  continueTransfer(state, role);
}

/** Sends timeout-now once the target has the whole log. */
export function continueTransfer(state: RaftState, role: LeaderRole): void {
  const { transfer, log } = state;
  if (transfer === undefined || transfer.timeoutNowSent) return;
  if (peerOf(role, transfer.to)?.match !== log.last.index) return;
  transfer.timeoutNowSent = true;
  sendTimeoutNow(state, transfer.to);
}

export function sendTimeoutNow(state: RaftState, to: MemberId): void {
  state.outbox.messages.push({ kind: "timeout-now", from: state.id, to, term: state.term });
}

/** The live voter with the most complete log, apart from this member. */
export function mostUpToDate(state: RaftState, role: LeaderRole): MemberId | undefined {
  const { now, options } = state;
  let best: LeaderRole["peers"][number] | undefined;
  for (const peer of role.peers) {
    const able = mayLead(state, role, peer.id) && peer.isLive(now, options.electionTimeoutMs);
    if (able && (best === undefined || peer.match > best.match)) best = peer;
  }
  return best?.id;
}

export function tickTransfer(state: RaftState): void {
  const { transfer } = state;
  if (transfer !== undefined && state.now >= transfer.deadline) abortTransfer(state, "timed-out");
}

/** Called when a leader is known: another member, or this one. */
export function concludeTransfer(state: RaftState, leader: MemberId): void {
  const { transfer } = state;
  if (transfer === undefined) return;
  if (transfer.to !== leader) return abortTransfer(state, "aborted");
  state.transfer = undefined;
  const done = (token: Token): Outcome => ({ kind: "transfer-done", token, leader });
  state.outbox.outcomes.push(...transfer.tokens.map(done));
}

function abortTransfer(state: RaftState, reason: TransferFailure): void {
  const { transfer } = state;
  state.transfer = undefined;
  if (transfer !== undefined) fail(state, transfer.tokens, reason);
}

function fail(state: RaftState, tokens: readonly Token[], reason: TransferFailure): void {
  for (const token of tokens) {
    state.outbox.outcomes.push({ kind: "transfer-failed", token, reason });
  }
}

/** A voter that the current membership change removes or demotes cannot take over. */
function mayLead(state: RaftState, role: LeaderRole, id: MemberId): boolean {
  return state.memberships.effective.voters.includes(id) && peerOf(role, id) !== undefined;
}

/**
 * A leader with a stalled disk delays its clients, although the other members could continue. It
 * transfers its leadership, and steps down if nobody takes over (docs/design/raft.md F32). A sole
 * voter keeps waiting.
 */
export function reactToStalledDisk(state: RaftState, role: LeaderRole): void {
  if (!isStalled(state)) {
    role.stallHandled = false;
    return;
  }
  const alone = !state.memberships.effective.voters.some((id) => id !== state.id);
  if (state.transfer !== undefined || (alone && role.stallHandled)) return;
  const successor = role.stallHandled ? undefined : mostUpToDate(state, role);
  role.stallHandled = true;
  if (successor !== undefined) startTransfer(state, role, successor, []);
  else if (!alone) becomeFollower(state, undefined, "disk stalled");
}
