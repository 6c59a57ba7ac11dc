import type { MemberId, Term } from "@holdfast/base";
import { knownLeader, leaderAlive, type RaftState } from "../raft-state.ts";
import { compareEntryIds, type EntryId } from "../types/entry.ts";
import type { PreVoteRequest, VoteRequest } from "../types/message.ts";
import { becomeFollower } from "./roles.ts";

/** The voter state that determines its vote. */
export interface VoterView {
  readonly term: Term;
  readonly vote: MemberId | undefined;
  readonly last: EntryId;
  /** This member leads, or has heard from its leader within the minimum election timeout. */
  readonly leaderAlive: boolean;
}

/**
 * Whether to grant a pre-vote (Raft dissertation, section 9.6): no leader is alive, the candidate's
 * log is up to date, and the voter could vote for it in that term.
 */
export function wouldVote(
  voter: VoterView,
  request: { readonly from: MemberId; readonly term: Term; readonly last: EntryId },
): boolean {
  if (voter.leaderAlive || !isUpToDate(request.last, voter)) return false;
  if (request.term > voter.term) return true;
  return request.term === voter.term && (voter.vote === undefined || voter.vote === request.from);
}

/** Whether to grant a vote (Raft, sections 5.2 and 5.4.1). The terms are already equal. */
export function mayVote(
  voter: Omit<VoterView, "leaderAlive">,
  request: { readonly from: MemberId; readonly last: EntryId },
): boolean {
  const free = voter.vote === undefined || voter.vote === request.from;
  return free && isUpToDate(request.last, voter);
}

/**
 * Whether a log with this last entry is at least as up to date as the voter's (Raft, section
 * 5.4.1).
 */
function isUpToDate(last: EntryId, voter: Pick<VoterView, "last">): boolean {
  return compareEntryIds(last, voter.last) >= 0;
}

/**
 * Learners respond too: entries that they lack may have made them voters (docs/design/raft.md F11).
 */
export function onPreVoteRequest(state: RaftState, request: PreVoteRequest): void {
  const voter = {
    term: state.term,
    vote: state.vote,
    last: state.log.last,
    leaderAlive: leaderAlive(state),
  };
  const granted = wouldVote(voter, request);
  state.outbox.hold({
    kind: "pre-vote-response",
    from: state.id,
    to: request.from,
    // A rejection has the voter's own term, so that a candidate with a lower term can catch up
    // (docs/design/raft.md F01).
    term: granted ? request.term : state.term,
    granted,
  });
}

/** Requires that the request has this member's term. */
export function onVoteRequest(state: RaftState, request: VoteRequest): void {
  const voter = { term: state.term, vote: state.vote, last: state.log.last };
  const granted = knownLeader(state) === undefined && mayVote(voter, request);
  if (granted) {
    if (state.role.kind === "pre-candidate")
      becomeFollower(state, undefined, "voted for another candidate");
    if (state.vote === undefined) {
      state.vote = request.from;
      state.outbox.hardStateDirty = true;
    }
    state.timer.reset(state.now);
  }
  state.outbox.hold({
    kind: "vote-response",
    from: state.id,
    to: request.from,
    term: state.term,
    granted,
  });
}
