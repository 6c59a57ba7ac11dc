import { expect, test } from "vitest";
import { type Node, RaftCluster } from "../harness/raft-cluster.ts";

function others(cluster: RaftCluster, leader: Node): [Node, Node] {
  const [a, b] = cluster.nodes.filter(({ id }) => id !== leader.id);
  if (a === undefined || b === undefined) throw new Error("three nodes");
  return [a, b];
}

test("a returning member catches up with a new leader whose log is compacted", () => {
  const cluster = new RaftCluster({ trailingEntries: 2 });
  const first = cluster.elect();
  for (let at = 0; at < 30; at++) cluster.propose(first.id, `v${at}`);
  cluster.settle();
  cluster.advance(300);
  for (const { id, raft } of cluster.nodes) {
    cluster.step(id, { kind: "state-durable", index: raft.status().commit });
  }
  cluster.settle();
  cluster.crash(first.id);
  const second = cluster.elect();
  expect(second.raft.status().compacted).toBeGreaterThan(10);

  cluster.restart(first.id);
  cluster.step(second.id, { kind: "peer-connected", peer: first.id });
  cluster.propose(second.id, "after");
  cluster.advance(1_000);

  const peer = second.raft.status().peers.find(({ id }) => id === first.id);
  expect(peer).toMatchObject({ state: "replicate", match: second.raft.status().lastIndex });
});

test("a follower's read-index requests have new ids after each restart", () => {
  // The leader may still hold a request from before the restart, with an index that is too old for
  // the new read.
  const cluster = new RaftCluster();
  const [requester] = others(cluster, cluster.elect());
  const asked = new Set<number>();
  for (let life = 0; life < 5; life++) {
    cluster.restart(requester.id);
    cluster.advance(500);
    cluster.step(requester.id, { kind: "read-index", token: life });
    for (const message of cluster.network) {
      if (message.kind === "read-index-request") asked.add(message.id);
    }
    cluster.settle();
  }

  expect(asked.size).toBe(5);
});

test("a leader with a stalled disk accepts no more than its quota, although its followers commit", () => {
  const cluster = new RaftCluster({ uncommittedBytesMax: 1_000 });
  const leader = cluster.elect();
  cluster.advance(200);
  const [a, b] = others(cluster, leader);
  for (let at = 0; at < 100; at++) {
    cluster.propose(leader.id, "x".repeat(100), at);
    cluster.deliver();
    for (const { id } of [a, b]) cluster.persist(id);
    cluster.deliver();
  }

  const rejected = leader.outcomes.filter(({ kind }) => kind === "rejected");
  expect(leader.raft.status().commit).toBeGreaterThan(leader.raft.status().durable);
  expect(rejected.length).toBeGreaterThan(90);
});

test("a failed read of old entries is retried with the next heartbeat, not immediately", () => {
  const cluster = new RaftCluster({ cacheBytesMax: 64 });
  const leader = cluster.elect();
  const [late] = others(cluster, leader);
  cluster.crash(late.id);
  for (let at = 0; at < 20; at++) {
    cluster.propose(leader.id, `v${at}`);
    cluster.settle();
  }
  cluster.canReadEntries = false;
  cluster.restart(late.id);
  cluster.advance(1_000);
  expect(cluster.entryReads).toBeLessThan(30);

  cluster.canReadEntries = true;
  cluster.advance(500);
  expect(cluster.applied(late.id)).toHaveLength(20);
});

test("a sole voter's read needs no heartbeat", () => {
  const cluster = new RaftCluster({ members: 1 });
  cluster.elect();
  cluster.settle();

  cluster.step(1, { kind: "read-index", token: 4 });

  expect(cluster.node(1).outcomes.at(-1)).toMatchObject({ kind: "read-ready", token: 4 });
});

test("after a tick the next deadline is in the future", () => {
  const cluster = new RaftCluster();
  const leader = cluster.elect();
  cluster.delivers = () => false;

  for (let round = 0; round < 50; round++) {
    cluster.now = leader.raft.nextDeadline();
    cluster.step(leader.id, { kind: "tick" });
    expect(leader.raft.nextDeadline()).toBeGreaterThan(cluster.now);
  }
});
