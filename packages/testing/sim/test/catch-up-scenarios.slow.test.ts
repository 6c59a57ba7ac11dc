import { resolveRaftOptions } from "@holdfast/raft";
import { expect, test } from "vitest";
import { statusOf } from "../src/cluster-status.ts";
import type { Machine } from "../src/machine/machine.ts";
import { Scenario } from "./scenario.ts";

const KIB = 1024;
const VALUE = new Uint8Array(16 * KIB);

/** A writer that is about six times as fast as the link to a member with an empty disk. */
async function startCatchingUp() {
  const cluster = await Scenario.start({
    flushDelayMs: 100,
    segmentBytes: 1024 * KIB,
    network: { latencyMs: 5, slowProbability: 0, lossProbability: 0, distanceMs: 100 },
    raft: resolveRaftOptions({
      appendBytesMax: 20 * KIB,
      inFlightMessagesMax: 1,
      trailingBytes: 32 * KIB,
      retainBytesMax: 512 * KIB,
    }),
  });
  const [, leader, far] = cluster.machines as [Machine, Machine, Machine];
  const leaderId = statusOf(leader)?.memberId;
  if (cluster.leader !== leader)
    await cluster.operate((replica, call) => replica.transferLeadership(leaderId, call));
  await cluster.untilSettled();
  const load = { writes: 0, isOver: false };
  const [writer, client] = [cluster.connect(), cluster.connect()];
  // The clients move to the leader, so that the loss of the other node does not stop them.
  await cluster.until(() =>
    [writer, client].every(({ endpoint }) => endpoint === leader.clientAddress),
  );
  const writing = (async () => {
    while (!load.isOver) await writer.put(`bulk/${load.writes++ % 40}`, VALUE);
  })();
  await cluster.until(() => load.writes > 60);
  const stop = () => {
    load.isOver = true;
    return cluster.call(writing);
  };
  return { cluster, client, far, stop };
}

test("an empty member catches up with a faster writer, and small writes do not wait", async () => {
  const { cluster, client, far, stop } = await startCatchingUp();
  const votes = () => cluster.voters.includes(far);
  let slowestMs = 0;
  await cluster.call(client.put("small", ""));

  cluster.wipe(far);
  for (let round = 0; round < 100 && !votes(); round++) {
    const since = cluster.timeline.now;
    await cluster.call(client.put("small", ""));
    slowestMs = Math.max(slowestMs, cluster.timeline.now - since);
    await cluster.run(500);
  }

  expect(votes()).toBe(true);
  expect(slowestMs).toBeLessThan(500);
  await stop();
});
