import { expect, test } from "vitest";
import { entryBytes, type Message } from "../../src/index.ts";
import { type Node, RaftCluster } from "../harness/raft-cluster.ts";

const SECONDS = 60;

/** Stalls the disk of one follower. Returns its pending responses, and the bytes sent to it. */
function stall({ reconnects }: { readonly reconnects: boolean }) {
  const cluster = new RaftCluster();
  const leader = cluster.elect();
  const [quick, stalled] = cluster.nodes.filter(({ id }) => id !== leader.id);
  if (quick === undefined || stalled === undefined) throw new Error("three nodes");
  cluster.settle();
  let sentBytes = 0;
  cluster.delivers = (message) => {
    if (message.to === stalled.id) sentBytes += bytesIn(message);
    return true;
  };
  for (let tick = 0; tick < SECONDS * 10; tick++) {
    cluster.propose(leader.id, "a value", tick);
    if (reconnects && tick === 50) {
      cluster.step(leader.id, { kind: "peer-connected", peer: stalled.id });
    }
    cluster.now += 100;
    cluster.step(leader.id, { kind: "tick" });
    exchange(cluster, [leader, quick]);
  }
  const { lastIndex } = stalled.raft.status();
  cluster.network = [];
  cluster.persist(stalled.id);
  const held = cluster.network.length;
  cluster.advance(2_000);
  expect(stalled.raft.status().lastIndex).toBe(leader.raft.status().lastIndex);
  return { held, sentBytes, lastIndex };
}

/** Delivers messages and responses; only `writers` complete their writes. */
function exchange(cluster: RaftCluster, writers: readonly Node[]): void {
  for (let round = 0; round < 4; round++) {
    cluster.deliver();
    for (const { id } of writers) cluster.persist(id);
  }
}

function bytesIn(message: Message): number {
  if (message.kind !== "append-request") return 0;
  return message.entries.reduce((sum, entry) => sum + entryBytes(entry), 0);
}

test("the number of responses that wait for a stalled disk is limited", () => {
  // One response for each append in the window. It used to grow with every heartbeat.
  expect(stall({ reconnects: false }).held).toBeLessThan(100);
});

test("a probe that waits for a stalled disk is not resent with all its entries", () => {
  const { held, sentBytes, lastIndex } = stall({ reconnects: true });

  expect(held).toBeLessThan(100);
  expect(lastIndex).toBeLessThan(100);
  // At 40 bytes an entry, this is 20 times the log; it used to be over 100 times.
  expect(sentBytes).toBeLessThan(20 * 40 * lastIndex);
});
