import { assert, type LogIndex } from "@holdfast/base";
import type { LeaderRole } from "./leader/leader-role.ts";
import { partsProblem } from "./membership/membership-problem.ts";
import { isJoint } from "./membership/plan-change.ts";
import type { PeerProgress } from "./progress/peer-progress.ts";
import type { RaftState } from "./raft-state.ts";
import { membersOf } from "./types/membership.ts";

/**
 * Cheap invariants, checked after every input (docs/design/raft.md). A broken one is a bug and
 * stops the member.
 */
export function checkInvariants(state: RaftState): void {
  const { log, role, memberships, outbox } = state;
  const { compacted, commit, durable, last } = log;
  assert(compacted.index <= commit, "compacted ≤ commit");
  assert(compacted.index <= durable, "compacted ≤ durable");
  assert(commit <= last.index, "commit ≤ last");
  assert(durable <= last.index, "durable ≤ last");
  assert(last.term <= state.term, "no entry has a later term than the member");
  assert(memberships.effectiveIndex <= last.index, "the effective membership is in the log");
  assert(log.applicable >= state.lastApplyTo, "applyTo never decreases");
  if (role.kind !== "leader") return;
  assert(outbox.install === undefined, "a leader's log is never replaced");
  assert(role.uncommitted.bytes >= 0, "the quota is never negative");
  for (const peer of role.peers) checkPeer(peer, last.index);
}

function checkPeer(peer: PeerProgress, lastIndex: LogIndex): void {
  assert(peer.match < peer.next, "match < next");
  assert(peer.match <= lastIndex, "match is within the leader's log");
  assert(peer.next <= lastIndex + 1, "next is at most one after the leader's log");
  assert(
    peer.offered === undefined || peer.state === "snapshot",
    "a snapshot is offered only in snapshot state",
  );
}

/** Expensive invariants: compares derived data with its source. */
export function checkExpensiveInvariants(state: RaftState): void {
  const { log, memberships, role } = state;
  log.checkExpensiveInvariants();
  let before = -1;
  for (const { index, membership } of memberships.all) {
    assert(index > before, "memberships are in log order");
    assert(
      before < 0 || index > log.compacted.index,
      "only one membership is at or below the compacted index",
    );
    before = index;
    if (membersOf(membership).length === 0) continue;
    const problem = partsProblem(membership);
    assert(problem === undefined, `invalid membership in the log: ${problem}`);
    assert(
      !isJoint(membership) || membership.autoLeave,
      "a joint configuration ends automatically",
    );
  }
  if (role.kind === "leader") checkLeader(state, role);
}

function checkLeader(state: RaftState, role: LeaderRole): void {
  const { memberships, log } = state;
  const members = membersOf(memberships.effective).filter((id) => id !== state.id);
  const staying = role.peers.filter(({ leaving }) => leaving === undefined);
  assert(
    staying.length === members.length && staying.every(({ id }, at) => id === members[at]),
    "a leader's peers match the effective membership",
  );
  const open = memberships.all.filter(({ index }) => index > log.commit);
  const own = open.filter(({ index }) => index > role.noopIndex);
  assert(own.length <= 1, "one membership change at a time");
  let bytes = 0;
  for (const entry of role.uncommitted.entries) bytes += entry.bytes;
  assert(bytes === role.uncommitted.bytes, "the quota is the sum of the uncommitted entries");
  for (const { window } of role.peers) {
    assert(
      window.bytes === window.recount(),
      "the bytes in flight are the sum of the unacknowledged appends",
    );
  }
}
