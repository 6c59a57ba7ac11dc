import type { MemberId } from "@holdfast/base";
import { followLeader } from "./follower/append.ts";
import type { LeaderRole } from "./leader/leader-role.ts";
import type { PeerProgress } from "./progress/peer-progress.ts";
import { areQuorum, quorumValue } from "./quorum.ts";
import { knownLeader, type RaftState } from "./raft-state.ts";
import type { LeaderDurable } from "./types/message.ts";

/**
 * Reads wait until announced entries are committed. If the commit follows the leader's write later
 * than this and two round trips, in ms, the followers are slow, and the leader stops announcing
 * entries.
 */
const SLOW_COMMIT_MS = 50;
/** Below this round trip, in ms, a busy leader saves more by omitting the announcement. */
const NEAR_MS = 5;
/** The leader announces entries again after this many consecutive faster commits. */
export const FAST_COMMITS_MIN = 64;

/**
 * Tells a follower what this leader has on disk if the two form a quorum: the follower commits as
 * soon as its own disk has the entries, instead of waiting for two more messages (decision 42). A
 * leader that is still writing sends nothing if it has a nearby quorum, because its next append
 * contains the commit index.
 */
export function announceDurable(state: RaftState, role: LeaderRole, peer: PeerProgress): void {
  const { log, persist, memberships, outbox, id: from, term } = state;
  const index = Math.min(log.durable, peer.next - 1);
  if (!persist.idle && role.rounds.roundTripMs < NEAR_MS) return;
  if (index <= peer.sentCommit || log.termAt(index) !== term) return;
  if (peer.state !== "replicate" || peer.hasRegressed) return;
  if (!areQuorum(memberships.effective, [from, peer.id])) return;
  if (index > log.commit) role.measuredCommit ??= { index, since: state.now };
  measureCommits(state, role);
  if (role.missingFastCommits > 0) return;
  outbox.messages.push({ kind: "leader-durable", from, to: peer.id, term, index });
  peer.sentCommit = index;
  role.announcedDurable = Math.max(role.announcedDurable, index);
}

/** Call this also when the commit index has increased. */
export function measureCommits({ now, log }: RaftState, role: LeaderRole): void {
  const { measuredCommit: measured } = role;
  if (measured === undefined) return;
  const isSlow = now - measured.since > SLOW_COMMIT_MS + 2 * role.rounds.roundTripMs;
  if (isSlow) role.missingFastCommits = FAST_COMMITS_MIN;
  if (log.commit < measured.index) return;
  role.measuredCommit = undefined;
  if (isSlow) return;
  // A distant commit counts several times, so that the pause has about the same duration.
  const commits = Math.max(1, Math.floor(role.rounds.roundTripMs / NEAR_MS));
  role.missingFastCommits = Math.max(0, role.missingFastCommits - commits);
}

/** The caller has checked that the message has this member's term. */
export function onLeaderDurable(state: RaftState, { from, term, index }: LeaderDurable): void {
  followLeader(state, from);
  if (state.leaderDurable.term === term && state.leaderDurable.index >= index) return;
  state.leaderDurable = { term, index };
  commitWithLeader(state);
}

/**
 * Commits the entries that this follower and its leader have on disk, if these two alone are a
 * quorum. An entry of the current term came from this leader, so both have the same log up to there
 * (Raft, section 5.3).
 */
export function commitWithLeader(state: RaftState): void {
  const { log, memberships, leaderDurable, term, id: self } = state;
  const leader = knownLeader(state);
  if (leader === undefined || leaderDurable.term !== term) return;
  const durableOn = (id: MemberId): number => {
    if (id === self) return log.durable;
    return id === leader ? leaderDurable.index : 0;
  };
  const held = Math.min(quorumValue(memberships.effective, durableOn), log.durable);
  if (held > log.commit && log.termAt(held) === term) log.advanceCommit(held);
}
