import type { CONFIGURATIONS } from "../explorer/configurations.ts";
import type { Property } from "../harness/safety.ts";

/** A mutant: a change in one place of the core. */
export interface Mutant {
  /** Where the bug occurred first. */
  readonly from?: string;
  /** Below `packages/raft/src`. */
  readonly file: string;
  /** Must occur exactly once. */
  readonly line: string;
  readonly instead: string;
  /** Below `scenarios`: fails with this bug. */
  readonly scenario: string;
  /**
   * A configuration in which the explorer finds this bug, and the violated property.
   * docs/design/raft-deviations.md explains each mutant that has none.
   */
  readonly explored?: readonly [keyof typeof CONFIGURATIONS, Property];
}

/** Bugs that implementations of Raft have had. */
export const MUTANTS: Readonly<Record<string, Mutant>> = {
  "a follower commits entries that the message did not verify": {
    from: "CCF#8172, scylladb#9965",
    file: "follower/append.ts",
    line: "Math.min(leaderCommit, verified)",
    instead: "Math.min(leaderCommit, state.log.last.index)",
    scenario: "replication/commit-is-bounded-by-what-was-verified.txt",
    explored: ["divergent follower", "leader completeness"],
  },
  "a leader commits entries of earlier terms by counting replicas": {
    from: "Raft, figure 8",
    file: "leader/commit.ts",
    line: " || state.log.termAt(held) !== state.term",
    instead: "",
    scenario: "replication/figure-8.txt",
    explored: ["figure 8", "leader completeness"],
  },
  "a voter compares logs by their length only": {
    from: "dotNext#298",
    file: "election/voting.ts",
    line: "return compareEntryIds(last, voter.last) >= 0;",
    instead: "return last.index >= voter.last.index;",
    scenario: "votes/up-to-date-is-lexicographic.txt",
    explored: ["longer log", "leader completeness"],
  },
  "a member forgets its vote when it steps down": {
    from: "CCF#5891",
    file: "election/roles.ts",
    line: "const before = state.role;",
    instead: "const before = state.role; state.vote = undefined;",
    scenario: "votes/same-term-keeps-vote.txt",
    explored: ["split vote", "election safety"],
  },
  "a member votes twice in a term": {
    from: "Raft, section 5.2",
    file: "election/voting.ts",
    line: "const free = voter.vote === undefined || voter.vote === request.from;",
    instead: "const free = true;",
    scenario: "votes/vote-then-crash-then-vote.txt",
    explored: ["election of three", "election safety"],
  },
  "a vote is sent before it is durable": {
    file: "election/voting.ts",
    line: 'state.outbox.hold({\n    kind: "vote-response",',
    instead: 'state.outbox.messages.push({\n    kind: "vote-response",',
    scenario: "votes/vote-then-crash-then-vote.txt",
    explored: ["election of three", "election safety"],
  },
  "a follower acknowledges entries before they are durable": {
    from: "etcd#14370",
    file: "follower/append.ts",
    line: 'state.outbox.hold({ kind: "append-accepted"',
    instead: 'state.outbox.messages.push({ kind: "append-accepted"',
    scenario: "disk/pipelined-writes.txt",
    explored: ["two voters", "durability"],
  },
  "a leader counts itself before its entries are durable": {
    from: "etcd#14370",
    file: "leader/commit.ts",
    line: "state.log.durable",
    instead: "state.log.last.index",
    scenario: "replication/single-voter-commits-by-its-disk.txt",
    explored: ["two voters", "durability"],
  },
  "a candidate requests votes before its log is durable": {
    file: "election/campaign.ts",
    line: 'state.outbox.hold({\n      kind: "vote-request",',
    instead: 'state.outbox.messages.push({\n      kind: "vote-request",',
    scenario: "votes/vote-request-waits-for-disk.txt",
    explored: ["late timeout-now", "leader completeness"],
  },
  "a write of replaced entries makes the new ones durable": {
    file: "persist-queue.ts",
    line: "pending.lastIndex = Math.min(pending.lastIndex, from - 1)",
    instead: "void pending",
    scenario: "disk/aba.txt",
    explored: ["replaced write", "state machine safety"],
  },
  "a follower truncates entries that match": {
    from: "openraft 9540c904",
    file: "follower/append.ts",
    line: "if (known === undefined || known === entry.term)",
    instead: "if (known === undefined)",
    scenario: "replication/late-append-truncates-nothing.txt",
    explored: ["pipelined appends", "assertions"],
  },
  "a follower acknowledges its whole log": {
    from: "raft#86",
    file: "follower/append.ts",
    line: "const match = Math.max(verified, log.commit);",
    instead: "const match = log.last.index;",
    scenario: "replication/match-is-the-verified-index.txt",
    explored: ["divergent follower", "assertions"],
  },
  "a late response decreases the match index": {
    from: "raft.tla#18",
    file: "progress/peer-progress.ts",
    line: "if (match > this.match) this.match = match;",
    instead: "this.match = match;",
    scenario: "replication/match-never-falls.txt",
  },
  "the quorum index is taken from an unsorted list": {
    from: "openraft#1802",
    file: "quorum.ts",
    line: "(descending[at - 1] as number) < value",
    instead: "false",
    scenario: "reads/before-own-term-commit.txt",
    explored: ["two voters", "durability"],
  },
  "half of the voters commit an entry": {
    from: "openraft d60f1e85",
    file: "quorum.ts",
    line: "descending[voters.length >> 1]",
    instead: "descending[(voters.length - 1) >> 1]",
    scenario: "membership/one-at-a-time.txt",
    explored: ["two voters", "durability"],
  },
  "half of the votes win an election": {
    file: "quorum.ts",
    line: "(voters.length >> 1) + 1",
    instead: "(voters.length + 1) >> 1",
    scenario: "replication/match-never-falls.txt",
    explored: ["election of two", "election safety"],
  },
  "in a joint configuration the new voters alone commit": {
    from: "openraft 2896b98e",
    file: "quorum.ts",
    line: "majorityValue(membership.outgoing, reachedBy)",
    instead: "majorityValue(membership.voters, reachedBy)",
    scenario: "membership/new-half-commits-nothing.txt",
    explored: ["truncated change", "durability"],
  },
  "in a joint configuration the new voters alone elect": {
    from: "openraft 2896b98e",
    file: "quorum.ts",
    line: 'incoming === "won" && outgoing === "won"',
    instead: 'incoming === "won"',
    scenario: "membership/new-half-elects-nobody.txt",
    explored: ["joint election", "election safety"],
  },
  "a truncated membership stays in force": {
    from: "NuRaft#67, camunda#60086",
    file: "follower/append.ts",
    line: "state.memberships.truncate(from)",
    instead: "false",
    scenario: "membership/removal-rolled-back.txt",
    explored: ["after a truncated change", "leader completeness"],
  },
  "learners count for the quorum": {
    file: "leader/commit.ts",
    line: "quorumValue(state.memberships.effective,",
    instead:
      "quorumValue({ ...state.memberships.effective, voters: [...state.memberships.effective.voters, ...state.memberships.effective.learners] },",
    scenario: "membership/learner-promoted.txt",
    explored: ["learner", "durability"],
  },
  "a new leader serves reads before it has committed an entry": {
    from: "etcd#7331",
    file: "read-index.ts",
    line: "Math.max(log.commit, noopIndex)",
    instead: "log.commit",
    scenario: "reads/before-own-term-commit.txt",
    explored: ["fast failover", "renewal confirmation"],
  },
  "an earlier heartbeat round confirms a read": {
    from: "etcd#20418",
    file: "leader/pending-reads.ts",
    line: "round <= confirmed &&",
    instead: "round <= confirmed + 1 &&",
    scenario: "reads/late-responses-to-an-earlier-round.txt",
    explored: ["fast failover", "read freshness"],
  },
  "the request of any follower confirms its read": {
    file: "read-index.ts",
    line: "areQuorum(state.memberships.effective, [state.id, origin.peer])",
    instead: "true",
    scenario: "reads/follower-of-five.txt",
    explored: ["five voters", "read freshness"],
  },
  "a response confirms all heartbeat rounds that were sent": {
    from: "etcd#20418",
    file: "leader/responses.ts",
    line: "peer.ackedRound = round;",
    instead: "peer.ackedRound = role.rounds.latest;",
    scenario: "reads/late-responses-to-an-earlier-round.txt",
    explored: ["deposed leader", "read freshness"],
  },
  "a rejected pre-vote does not carry the voter's term": {
    from: "openraft#1796",
    file: "election/voting.ts",
    line: "term: granted ? request.term : state.term,",
    instead: "term: request.term,",
    scenario: "elections/pre-vote-does-not-disturb.txt",
  },
  "a member in a later term does not respond to the leader": {
    from: "etcd#3866",
    file: "receive.ts",
    line: 'state.outbox.hold({ kind: "heartbeat-response", ...response, epoch: 0, round: 0 });',
    instead: "",
    scenario: "elections/stranded-by-higher-term.txt",
  },
  "a lost probe is never repeated": {
    from: "hashicorp#612",
    file: "progress/peer-progress.ts",
    line: 'if (this.state === "probe") this.probing = false;',
    instead: "",
    scenario: "replication/probe-lost.txt",
  },
  "an entry needs one more than a quorum": {
    file: "quorum.ts",
    line: "return descending[voters.length >> 1] ?? 0;",
    instead: "return descending[Math.min(voters.length - 1, (voters.length >> 1) + 1)] ?? 0;",
    scenario: "disk/applies-what-is-durable.txt",
  },
  "acknowledged bytes stay in the window": {
    from: "raft#54",
    file: "progress/in-flight-window.ts",
    line: "this.#bytes -= oldest.bytes;",
    instead: "",
    scenario: "replication/window-bytes.txt",
  },
  "committed bytes stay in the limit for uncommitted entries": {
    from: "etcd#10199",
    file: "leader/commit.ts",
    line: "uncommitted.bytes -= bytes;",
    instead: "",
    scenario: "replication/quota.txt",
  },
  "a snapshot replaces a log that contains its last entry": {
    from: "camunda#6092",
    file: "follower/install-snapshot.ts",
    line: "meta.last.index <= log.commit || log.termAt(meta.last.index) === meta.last.term;",
    instead: "false;",
    scenario: "snapshots/matching-suffix-is-kept.txt",
  },
  "a removed leader does not step down": {
    from: "raft-rs#584",
    file: "leader/change-membership.ts",
    line: "if (effective.voters.includes(state.id))",
    instead: "if (true)",
    scenario: "membership/removed-leader.txt",
  },
  "a leader with a stalled disk keeps sending heartbeats": {
    from: "hashicorp#503",
    file: "leader/leadership-transfer.ts",
    line: "if (!isStalled(state))",
    instead: "if (true)",
    scenario: "disk-stall/recovers.txt",
  },
  "a member keeps its vote in a new term": {
    file: "election/roles.ts",
    line: "state.vote = undefined;",
    instead: "",
    scenario: "disk-stall/recovers.txt",
  },
  "entries are applied before they are durable": {
    file: "log/raft-log.ts",
    line: "return Math.min(this.#commit, this.#durable);",
    instead: "return this.#commit;",
    scenario: "disk/applies-what-is-durable.txt",
    explored: ["replication", "assertions"],
  },
  "a removed member receives entries after its removal": {
    file: "leader/replicate.ts",
    line: "leaving === undefined ? log.last.index : Math.min(log.last.index, leaving.index)",
    instead: "log.last.index",
    scenario: "membership/leaving-member-does-not-count.txt",
  },
  "a follower that commits with its leader counts copies of earlier terms": {
    from: "Raft, figure 8",
    file: "early-commit.ts",
    line: "if (held > log.commit && log.termAt(held) === term)",
    instead: "if (held > log.commit)",
    scenario: "replication/follower-commits-entries-of-this-term.txt",
    explored: ["figure 8", "leader completeness"],
  },
  "a follower commits with its leader although the two are no quorum": {
    file: "early-commit.ts",
    line: "quorumValue(memberships.effective, durableOn)",
    instead: "leaderDurable.index",
    scenario: "replication/commit-with-one-of-four-followers.txt",
  },
  "a read misses an entry that a follower has committed with the leader": {
    file: "read-index.ts",
    line: "Math.max(readable, role.announcedDurable)",
    instead: "readable",
    scenario: "reads/entries-that-a-follower-has-committed.txt",
    explored: ["two voters", "read freshness"],
  },
  "a lease renewal misses an entry that a follower has committed with the leader": {
    file: "read-index.ts",
    line: "Math.max(readableIndex(state, role), role.announcedDurable)",
    instead: "readableIndex(state, role)",
    scenario: "reads/entries-that-a-follower-has-committed.txt",
    explored: ["two voters", "renewal confirmation"],
  },
  "the request of any follower confirms its lease renewal": {
    file: "read-index.ts",
    line: "!areQuorum(memberships.effective, [id, sender])",
    instead: "false",
    scenario: "reads/follower-of-five.txt",
    explored: ["five voters", "renewal confirmation"],
  },
  "a leader confirms a lease renewal of a later term": {
    file: "read-index.ts",
    line: "senderTerm !== term",
    instead: "false",
    scenario: "reads/renewal-of-a-later-term.txt",
    explored: ["deposed leader", "renewal confirmation"],
  },
  "a vote is only written together with a new term": {
    file: "election/voting.ts",
    line: "state.outbox.hardStateDirty = true;",
    instead: "",
    scenario: "votes/vote-in-a-known-term.txt",
    explored: ["vote in a known term", "election safety"],
  },
  "a distant leader announces entries that it is still writing": {
    file: "early-commit.ts",
    line: "Math.min(log.durable, peer.next - 1)",
    instead:
      "role.rounds.roundTripMs < NEAR_MS ? Math.min(log.durable, peer.next - 1) : peer.next - 1",
    scenario: "replication/distant-leader-announces-what-is-durable.txt",
    explored: ["distant follower", "durability"],
  },
  "a leader leaves a joint configuration before it is committed": {
    file: "leader/change-membership.ts",
    line: "log.commit < effectiveIndex",
    instead: "(!isJoint(effective) && log.commit < effectiveIndex)",
    scenario: "membership/new-half-commits-nothing.txt",
    explored: ["change behind a proposal", "leader completeness"],
  },
  "in a joint configuration the new voters alone confirm a request": {
    file: "quorum.ts",
    line: "quorumValue(membership, (id) => (members.includes(id) ? 1 : 0))",
    instead: "majorityValue(membership.voters, (id) => (members.includes(id) ? 1 : 0))",
    scenario: "membership/new-half-commits-nothing.txt",
    explored: ["change behind a proposal", "renewal confirmation"],
  },
  "a leader changes the membership before it has committed an entry": {
    from: "Raft dissertation, errata of 2015",
    file: "leader/change-membership.ts",
    line: " && role.noopIndex <= log.commit",
    instead: "",
    scenario: "membership/own-term-first.txt",
  },
};
