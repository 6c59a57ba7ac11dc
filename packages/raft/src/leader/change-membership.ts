import { announceMembership } from "../announce.ts";
import { becomeFollower } from "../election/roles.ts";
import { isJoint, leaveJoint, planChange, promoted } from "../membership/plan-change.ts";
import type { PeerProgress } from "../progress/peer-progress.ts";
import type { RaftState } from "../raft-state.ts";
import type { MembershipRejection } from "../types/effects.ts";
import type { EntryId } from "../types/entry.ts";
import type { Input } from "../types/input.ts";
import type { Membership } from "../types/membership.ts";
import { sendCommit } from "./heartbeats.ts";
import type { LeaderRole } from "./leader-role.ts";
import { mostUpToDate, sendTimeoutNow } from "./leadership-transfer.ts";
import { dropRemoved, followMembership } from "./peers.ts";

type ChangeMembership = Extract<Input, { readonly kind: "change-membership" }>;

export function onChangeMembership(state: RaftState, input: ChangeMembership): void {
  const { token } = input;
  const reason = tryChange(state, input);
  if (reason !== undefined) {
    state.outbox.outcomes.push({ kind: "membership-rejected", token, reason });
  }
}

/** Returns why the change was rejected, if it was. */
function tryChange(
  state: RaftState,
  { token, basedOn, target }: ChangeMembership,
): MembershipRejection | undefined {
  const { role, memberships } = state;
  if (role.kind !== "leader") return "not-leader";
  if (state.transfer !== undefined) return "transferring";
  if (!mayChange(state, role)) return "in-progress";
  if (basedOn !== memberships.effectiveIndex) return "outdated";
  const next = planChange(memberships.effective, target);
  if (next === undefined) return "invalid";
  const { index } = appendMembership(state, role, next);
  role.change = { token, finalIndex: isJoint(next) ? undefined : index };
  return undefined;
}

/**
 * Only one change at a time, and none before the leader has committed an entry of its term.
 * Otherwise two memberships without a common quorum could be in force together (a flaw found in
 * 2015 in the dissertation's single-server changes; docs/design/raft.md F08).
 */
function mayChange({ log, memberships }: RaftState, role: LeaderRole): boolean {
  const settled = memberships.effectiveIndex <= log.commit && role.noopIndex <= log.commit;
  return settled && !isJoint(memberships.effective) && role.change === undefined;
}

/** The membership takes effect immediately (Raft dissertation, section 4.1). */
function appendMembership(state: RaftState, role: LeaderRole, membership: Membership): EntryId {
  const payload = state.membershipCodec.encode(membership);
  const entry = state.log.append(state.term, "membership", payload);
  state.memberships.append(entry.index, membership);
  announceMembership(state);
  followMembership(state, role);
  return entry;
}

/**
 * Runs when the commit index or time advances. Any leader ends a committed joint configuration and
 * reports a completed change; a leader that is no longer a voter steps down (Raft dissertation,
 * sections 4.2.2 and 4.3).
 */
export function continueMembershipChange(state: RaftState, role: LeaderRole): void {
  const { log, memberships } = state;
  const { effective, effectiveIndex } = memberships;
  if (log.commit < effectiveIndex || log.commit < role.noopIndex) return;
  if (isJoint(effective)) {
    // A new entry would delay a leadership transfer, because the target needs the whole log.
    if (effective.autoLeave && state.transfer === undefined)
      endJointConfiguration(state, role, effective);
    return;
  }
  reportDone(state, role);
  if (effective.voters.includes(state.id)) dropRemoved(state, role);
  else stepDown(state, role);
}

function endJointConfiguration(state: RaftState, role: LeaderRole, joint: Membership): void {
  const { index } = appendMembership(state, role, leaveJoint(joint));
  if (role.change !== undefined) role.change = { ...role.change, finalIndex: index };
}

function reportDone(state: RaftState, role: LeaderRole): void {
  const { change } = role;
  if (change?.finalIndex === undefined || change.finalIndex > state.log.commit) return;
  role.change = undefined;
  const { token, finalIndex: index } = change;
  state.outbox.outcomes.push({ kind: "membership-done", token, index });
}

/**
 * Sends the commit index to all peers and names a successor, so that no election timeout passes.
 */
function stepDown(state: RaftState, role: LeaderRole): void {
  for (const peer of role.peers) sendCommit(state, role, peer);
  const successor = mostUpToDate(state, role);
  if (successor !== undefined) sendTimeoutNow(state, successor);
  becomeFollower(state, undefined, "no longer a voter");
}

/**
 * Once a peer keeps up, clients no longer wait for it (decision 11). A learner with a planned
 * promotion then becomes a voter, and the voter that it replaces is removed (decision 8).
 */
export function checkCatchUp(state: RaftState, role: LeaderRole, peer: PeerProgress): void {
  const { effective } = state.memberships;
  if (effective.promotions.length === 0 && peer.pace === undefined) return;
  const promotion = effective.promotions.find(({ learner }) => learner === peer.id);
  if (promotion === undefined && peer.pace === undefined) return;
  const view = { now: state.now, lastIndex: state.log.last.index };
  const keepsUp = peer.catchUp.answered(peer.match, {
    ...view,
    withinMs: state.options.electionTimeoutMs,
  });
  if (keepsUp && peer.state === "replicate") peer.pace = undefined;
  if (promotion === undefined) return;
  if (!keepsUp || state.transfer !== undefined || !mayChange(state, role)) return;
  const next = planChange(effective, promoted(effective, promotion));
  if (next !== undefined) appendMembership(state, role, next);
}
