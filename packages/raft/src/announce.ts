import { knownLeader, type RaftState } from "./raft-state.ts";
import type { RoleName } from "./types/effects.ts";

export function announceRole(state: RaftState, role: RoleName, reason: string): void {
  state.outbox.transitions.push({
    kind: "role",
    role,
    term: state.term,
    leader: knownLeader(state),
    reason,
  });
}

export function announceMembership(state: RaftState): void {
  const membership = state.memberships.effective;
  state.outbox.transitions.push({ kind: "membership", membership });
}
