import { memberOf, numberOf } from "./command-line.ts";
import type { Command, ScenarioCluster } from "./scenario-cluster.ts";

const STEP_MS = 1;
/** Other deadlines may come before the election timeout. */
const ROUNDS_MAX = 100;

export const TIME_COMMANDS: Readonly<Record<string, Command>> = {
  // campaign n1: advances the clock until n1 starts an election
  campaign(cluster, { plain }) {
    campaign(cluster, plain[0]);
  },

  // elect n1: n1 starts an election and everything settles; prints only the result
  elect(cluster, { plain: [at] }) {
    quietly(cluster, () => {
      campaign(cluster, at);
      cluster.settle();
    });
    const { role, term, commit } = cluster.node(memberOf(at)).raft.status();
    if (role !== "leader") throw new Error(`${at} is ${role} instead of leader`);
    cluster.takeLines();
    cluster.print(`${at} leads, term ${term}, commit ${commit}`);
  },

  // wait 100: advances the clock without any tick
  wait(cluster, { plain }) {
    cluster.now += numberOf(plain[0]);
  },

  // tick n1 n2: passes the current time to n1 and n2
  tick(cluster, { plain }) {
    for (const word of plain) cluster.step(memberOf(word), { kind: "tick" });
  },

  // timeout n1 [1000]: advances only the clock of n1, to its next deadline or by 1000 ms, and ticks
  timeout(cluster, { plain: [at, ms] }) {
    const node = cluster.node(memberOf(at));
    const untilDeadline = node.raft.nextDeadline() - cluster.now - node.clockSkewMs;
    node.clockSkewMs += ms === undefined ? Math.max(0, untilDeadline) : numberOf(ms);
    cluster.step(node.id, { kind: "tick" });
  },

  // run 500: advances the clock step by step, with all ticks, messages and writes
  run(cluster, { plain }) {
    quietly(cluster, () => {
      cluster.settle();
      cluster.advance(numberOf(plain[0]), STEP_MS);
    });
  },

  // sleep n1: pauses the process until `wake n1`; messages to it wait
  sleep(cluster, { plain }) {
    for (const word of plain) cluster.node(memberOf(word)).asleep = true;
  },
  wake(cluster, { plain }) {
    for (const word of plain) cluster.node(memberOf(word)).asleep = false;
  },

  // settle: delivers messages and completes writes until none are left
  settle(cluster) {
    quietly(cluster, () => cluster.settle());
  },
};

function campaign(cluster: ScenarioCluster, word: string | undefined): void {
  const id = memberOf(word);
  const { raft, clockSkewMs } = cluster.node(id);
  if (raft.status().role === "leader") throw new Error(`${word} already leads`);
  const { term } = raft.status();
  for (let round = 0; round < ROUNDS_MAX; round++) {
    cluster.now = Math.max(cluster.now, raft.nextDeadline() - clockSkewMs);
    cluster.step(id, { kind: "tick" });
    const { role, term: after } = raft.status();
    if (role !== "follower" || after !== term) return;
  }
  throw new Error(`${word} starts no election`);
}

function quietly(cluster: ScenarioCluster, work: () => void): void {
  cluster.quiet = true;
  try {
    work();
  } finally {
    cluster.quiet = false;
  }
}
