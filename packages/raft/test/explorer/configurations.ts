/**
 * The most times that one of these scenario commands may run, at any moment. `*` is each member.
 * `crash` includes the restart, and `duplicate` applies to each message.
 */
export type Budget = readonly [count: number, ...commands: string[]];

/**
 * A start state and its budgets. Deliveries and losses of messages need no budget, nor do the
 * completions of disk reads and writes. Writes are durable at once, except after `hold-writes`.
 */
export interface Configuration {
  /** Scenario commands. The member ids must begin with 1 and have no gap. */
  readonly setup: readonly string[];
  readonly budgets: readonly Budget[];
}

export const CONFIGURATIONS = {
  "two voters": {
    setup: ["cluster n1 n2", "elect n1", "hold-writes n1 n2"],
    budgets: [
      [1, "propose * x"],
      [1, "read * r"],
      [1, "timeout *"],
      [1, "crash *"],
      [1, "duplicate"],
    ],
  },
  "election of two": {
    setup: ["cluster n1 n2", "hold-writes n1 n2"],
    budgets: [
      [3, "timeout *"],
      [1, "crash *"],
      [1, "duplicate"],
    ],
  },
  "election of three": {
    setup: ["cluster n1 n2 n3", "hold-writes n2"],
    budgets: [
      [1, "timeout n1"],
      [1, "timeout n3"],
      [1, "crash n2", "gone n2 n1"],
    ],
  },
  replication: {
    setup: ["cluster n1 n2 n3", "elect n1", "hold-writes n1 n2"],
    budgets: [
      [1, "propose n1 x"],
      [1, "read * r"],
      [1, "crash n1", "crash n2", "duplicate"],
    ],
  },
  "pipelined appends": {
    setup: ["cluster n1 n2", "elect n1", "hold-writes n1 n2"],
    budgets: [
      [1, "propose n1 x"],
      [1, "propose n1 y"],
      [1, "crash *"],
      [1, "duplicate"],
    ],
  },
  // With a long round trip, the leader announces durable entries while it writes further ones.
  "distant follower": {
    setup: [
      "cluster n1 n2",
      "campaign n1",
      "deliver pre-vote-request",
      "deliver pre-vote-response",
      "deliver vote-request",
      "deliver vote-response",
      "wait 10",
      "settle",
      "timeout n1",
      "wait 10",
      "settle",
      "hold-writes n1 n2",
    ],
    budgets: [
      [1, "propose n1 x"],
      [1, "propose n1 y"],
      [1, "read * r"],
      [1, "crash *", "disconnected n1 n2", "disconnected n2 n1"],
    ],
  },
  "single voter": {
    setup: ["cluster n1 learners=n2", "elect n1", "hold-writes n1 n2"],
    budgets: [
      [1, "propose n1 x"],
      [1, "read * r"],
      [1, "timeout n1"],
      [1, "crash *"],
    ],
  },
  "fast failover": {
    setup: ["cluster n1 n2 n3", "elect n1"],
    budgets: [
      [1, "propose * x"],
      [1, "read * r"],
      [1, "timeout n2"],
      [1, "gone n3 n1", "gone n1 n2", "crash *"],
    ],
  },
  "deposed leader": {
    setup: ["cluster n1 n2 n3", "elect n1"],
    budgets: [
      [1, "timeout n1", "timeout n1 1000"],
      [1, "read * r"],
      [1, "timeout n2"],
      [1, "gone n3 n1"],
    ],
  },
  "leadership transfer": {
    setup: ["cluster n1 n2 n3", "elect n1"],
    budgets: [
      [1, "propose * x"],
      [1, "transfer n1 t n2"],
      [1, "read * r"],
    ],
  },
  // The transfer has timed out, but its last message is still in flight.
  "late timeout-now": {
    setup: [
      "cluster n1 n2 n3",
      "elect n1",
      "transfer n1 t n2",
      "sleep n2",
      "run 1050",
      "wake n2",
      "drop heartbeat-request",
      "expect n1 transferring=no role=leader",
      "hold-writes n2",
    ],
    budgets: [
      [1, "propose n1 x"],
      [1, "crash n2"],
      [1, "duplicate"],
    ],
  },
  // Figure 8 (c) of the Raft paper with three voters: n1 leads, and has entries of an earlier term.
  "figure 8": {
    setup: [
      "cluster n1 n2 n3 appendBytesMax=1",
      "disk n1 term=3 log=1t1,2..3t2",
      "disk n2 term=3 vote=n3 log=1t1",
      "disk n3 term=3 vote=n3 log=1t1,2t3",
      "campaign n1",
      "deliver pre-vote-request",
      "deliver pre-vote-response",
      "deliver vote-request",
      "deliver vote-response",
    ],
    budgets: [
      [1, "timeout n3"],
      [1, "gone n2 n1"],
    ],
  },
  // The log of n2 ends with an entry that the others have replaced.
  "divergent follower": {
    setup: [
      "cluster n1 n2 n3 appendBytesMax=1",
      "disk n1 term=3 vote=n1 log=1..2t1,3t3",
      "disk n2 term=2 vote=n2 log=1..2t1,3t2",
      "disk n3 term=3 vote=n1 log=1..2t1,3t3",
      "cut n2",
      "elect n1",
      "heal",
      "cut n3",
      "hold-writes n2",
    ],
    budgets: [
      [3, "timeout n1", "timeout n1 300"],
      [1, "crash n2", "duplicate"],
    ],
  },
  "longer log": {
    setup: [
      "cluster n1 n2 n3",
      "disk n1 term=2 log=1..3t1",
      "disk n2 term=2 vote=n2 commit=2 log=1t1,2t2",
      "disk n3 term=2 vote=n2 log=1t1,2t2",
    ],
    budgets: [
      [1, "timeout n1"],
      [1, "timeout n3"],
      [1, "read * r"],
    ],
  },
  // n3 may still be writing an entry of n1 when n2 replaces it.
  "replaced write": {
    setup: [
      "cluster n1 n2 n3",
      "elect n1",
      "hold-writes n1 n3",
      "propose n1 x",
      "crash n1",
      "restart n1",
      "free-writes n1",
      "timeout n1 999",
    ],
    budgets: [
      [2, "timeout n2"],
      [1, "crash n3"],
    ],
  },
  // n3 leads three of them. n1 and n2 do not know that.
  "five voters": {
    setup: ["cluster n1 n2 n3 n4 n5", "elect n1", "cut n1 n2", "elect n3", "heal n1->n2 n2->n1"],
    budgets: [
      [1, "propose n1 x", "propose n3 x"],
      [1, "read n1 r", "read n2 r", "read n4 r"],
    ],
  },
  learner: {
    setup: ["cluster n1 n2 learners=n3", "elect n1"],
    budgets: [
      [1, "propose n1 x"],
      [1, "read n3 r"],
      [1, "timeout n2"],
      [1, "crash n1"],
    ],
  },
  "joint change": {
    setup: ["cluster n1 n2 learners=n3", "elect n1"],
    budgets: [
      [1, "change n1 c voters=n1,n3 learners=n2", "change n1 c voters=n3 learners=n1,n2"],
      [1, "timeout n2", "timeout n3"],
      [1, "read * r"],
    ],
  },
  "added voter": {
    setup: ["cluster n1 n2 learners=n3", "elect n1"],
    budgets: [
      [1, "change n1 c voters=n1,n2,n3"],
      [1, "propose n1 x"],
      [1, "read * r"],
      [1, "crash n2"],
    ],
  },
  // As after a rebuild, n4 replaces the stopped n3.
  replacement: {
    setup: ["cluster n1 n2 n3 learners=n4", "elect n1", "cut n3"],
    budgets: [
      [1, "change n1 c promote=n4:n3"],
      [1, "propose n1 x", "read n2 r", "crash n1", "timeout n2"],
    ],
  },
  promotion: {
    setup: ["cluster n1 n2 learners=n3", "elect n1"],
    budgets: [
      [1, "change n1 c promote=n3:n1"],
      [1, "timeout n2", "timeout n3"],
      [1, "read * r"],
    ],
  },
  // n1 would be the only voter, but the others may elect a leader without that entry.
  "truncated change": {
    setup: ["cluster n1 n2 n3", "elect n1", "change n1 c voters=n1 learners=n2,n3"],
    budgets: [
      [1, "timeout n2"],
      [1, "gone n3 n1"],
    ],
  },
  "change behind a proposal": {
    setup: [
      "cluster n1 n2 n3",
      "elect n1",
      "propose n1 x",
      "deliver append-request",
      "cut n1->n3",
      "change n1 c voters=n1 learners=n2,n3",
      "drop leader-durable",
      "gone n3 n1",
    ],
    budgets: [
      [1, "timeout n2"],
      [1, "read n1 r"],
    ],
  },
  "joint election": {
    setup: [
      "cluster n1 n2 n3",
      "elect n1",
      "change n1 c voters=n1 learners=n2,n3",
      "crash n1",
      "restart n1",
      "gone n3 n1",
    ],
    budgets: [
      [1, "timeout n1"],
      [1, "timeout n2"],
    ],
  },
  "after a truncated change": {
    setup: [
      "cluster n1 n2 n3",
      "elect n1",
      "cut n1",
      "change n1 c voters=n1 learners=n2,n3",
      "run 1300",
      "heal",
      "run 200",
      "expect n1 leader=n2",
      "transfer n2 t n1",
    ],
    budgets: [
      [1, "timeout n2"],
      [1, "gone n3 n1"],
    ],
  },
  // n2 knows the term of both candidates already, so its vote needs a write of its own.
  "vote in a known term": {
    setup: [
      "cluster n1 n2 n3",
      "campaign n1",
      "campaign n3",
      "deliver pre-vote-request",
      "deliver pre-vote-response",
      "disk n2 term=1",
      "hold-writes n2",
    ],
    budgets: [
      [1, "crash n2"],
      [1, "duplicate"],
    ],
  },
  // n1 and n3 are candidates in the same term.
  "split vote": {
    setup: [
      "cluster n1 n2 n3",
      "campaign n1",
      "campaign n3",
      "deliver pre-vote-request",
      "deliver pre-vote-response",
      "expect n1 role=candidate",
      "expect n3 role=candidate",
    ],
    budgets: [
      [1, "timeout n1"],
      [1, "gone n2 n1"],
    ],
  },
} as const satisfies Record<string, Configuration>;

/** For example ``2 × `timeout *`; `crash n1` or `duplicate` ``. */
export function describeBudgets({ budgets }: Configuration): string {
  const describe = ([count, ...commands]: Budget) =>
    (count === 1 ? "" : `${count} × `) + commands.map((line) => `\`${line}\``).join(" or ");
  return budgets.map(describe).join("; ");
}
