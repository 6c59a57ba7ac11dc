import { measureCommits } from "../early-commit.ts";
import { quorumValue } from "../quorum.ts";
import type { RaftState } from "../raft-state.ts";
import { resolveConfirmedReads } from "../read-index.ts";
import { continueMembershipChange } from "./change-membership.ts";
import { type LeaderRole, peerOf } from "./leader-role.ts";

/**
 * Commits entries that a quorum has on disk. Only an entry of the leader's own term can be
 * committed by counting; it commits the older ones too (Raft, section 5.4.2). Afterwards this
 * member may no longer lead: it may have committed its own removal.
 */
export function advanceCommit(state: RaftState, role: LeaderRole): void {
  const held = quorumValue(state.memberships.effective, (id) => {
    if (id === state.id) return state.log.durable;
    const peer = peerOf(role, id);
    return peer === undefined || peer.hasRegressed ? 0 : peer.match;
  });
  if (held <= state.log.commit || state.log.termAt(held) !== state.term) return;
  state.log.advanceCommit(held);
  measureCommits(state, role);
  releaseQuota(state, role);
  resolveConfirmedReads(state, role);
  continueMembershipChange(state, role);
}

/**
 * Releases the quota of entries that are committed and durable on this member. A leader with a
 * stalled disk therefore accepts no more, even if its followers commit without it.
 */
export function releaseQuota({ log }: RaftState, { uncommitted }: LeaderRole): void {
  let released = 0;
  for (const { index, bytes } of uncommitted.entries) {
    if (index > log.applicable) break;
    uncommitted.bytes -= bytes;
    released++;
  }
  if (released > 0) uncommitted.entries.splice(0, released);
}
