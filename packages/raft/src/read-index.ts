import type { LogIndex, MemberId, Term } from "@holdfast/base";
import type { LeaderRole } from "./leader/leader-role.ts";
import type { ReadOrigin } from "./leader/pending-reads.ts";
import { areQuorum } from "./quorum.ts";
import { knownLeader, type RaftState } from "./raft-state.ts";
import type { Token } from "./types/input.ts";
import type { ReadIndexRequest, ReadIndexResponse } from "./types/message.ts";

/** A read on this member. A leader confirms it itself, a follower asks the leader. */
export function onReadIndex(state: RaftState, token: Token): void {
  const { role, reads, options } = state;
  if (role.kind === "leader") return addRead(state, role, { kind: "local", token });
  if (knownLeader(state) === undefined || reads.count >= options.pendingReadsMax) {
    state.outbox.outcomes.push({ kind: "read-failed", token });
    return;
  }
  reads.add(token);
}

export function onReadIndexResponse(state: RaftState, message: ReadIndexResponse): void {
  const { index } = message;
  const isConfirmed = knownLeader(state) === message.from && index !== undefined;
  for (const token of state.reads.takeAnswered(message.id, isConfirmed)) {
    state.outbox.outcomes.push(
      isConfirmed ? { kind: "read-ready", token, index } : { kind: "read-failed", token },
    );
  }
}

/** Responds to a member that wrongly believes that this one leads. */
export function rejectReadIndex(state: RaftState, { from: to, id }: ReadIndexRequest): void {
  const { id: from, term } = state;
  const index = undefined;
  state.outbox.messages.push({ kind: "read-index-response", from, to, term, id, index });
}

/** Unanswered requests fail after an election timeout. */
export function tickReads(state: RaftState): void {
  const asked = state.reads.oldestAskedAt;
  if (asked !== undefined && state.now - asked >= state.options.electionTimeoutMs) {
    failForwardedReads(state);
  }
}

export function failForwardedReads(state: RaftState): void {
  for (const token of state.reads.takeAll()) {
    state.outbox.outcomes.push({ kind: "read-failed", token });
  }
}

/**
 * A read must see everything that was committed when it arrived. A new leader does not know the
 * commit index yet, but its first entry follows all committed ones (Raft, section 8).
 */
export function addRead(state: RaftState, role: LeaderRole, origin: ReadOrigin): void {
  const readable = readableIndex(state, role);
  // A follower may have committed, and acknowledged, what this leader has announced as durable.
  const index = Math.max(readable, role.announcedDurable);
  // The request itself shows that its sender followed this leader after the read began.
  const isConfirmed =
    origin.kind === "peer" && areQuorum(state.memberships.effective, [state.id, origin.peer]);
  // That follower commits the announced entries itself, and reads only after it has applied them.
  if (isConfirmed) serveRead(state, origin, index);
  else if (role.reads.count >= state.options.pendingReadsMax) serveRead(state, origin, undefined);
  else role.reads.add({ origin, index });
}

/** See {@link import("./raft.ts").Raft.confirmedReadIndex}. */
export function confirmedReadIndex(
  state: RaftState,
  sender: MemberId,
  senderTerm: Term,
): LogIndex | undefined {
  const { role, memberships, id, term } = state;
  if (role.kind !== "leader" || senderTerm !== term) return undefined;
  if (!areQuorum(memberships.effective, [id, sender])) return undefined;
  return Math.max(readableIndex(state, role), role.announcedDurable);
}

function readableIndex({ log }: RaftState, { noopIndex }: LeaderRole): LogIndex {
  return Math.max(log.commit, noopIndex);
}

/** Call this when a round is confirmed or the commit index has increased. */
export function resolveConfirmedReads(state: RaftState, role: LeaderRole): void {
  const { reads, rounds } = role;
  for (const { origin, index } of reads.takeReady(rounds.confirmed, readableIndex(state, role))) {
    serveRead(state, origin, index);
  }
}

export function failPendingReads(state: RaftState, role: LeaderRole): void {
  for (const { origin } of role.reads.takeAll()) serveRead(state, origin, undefined);
}

function serveRead(state: RaftState, origin: ReadOrigin, index: LogIndex | undefined): void {
  if (origin.kind === "local") {
    const { token } = origin;
    state.outbox.outcomes.push(
      index === undefined ? { kind: "read-failed", token } : { kind: "read-ready", token, index },
    );
    return;
  }
  state.outbox.messages.push({
    kind: "read-index-response",
    from: state.id,
    to: origin.peer,
    term: state.term,
    id: origin.id,
    index,
  });
}
