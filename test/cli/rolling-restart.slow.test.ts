import { UniqueWrites } from "@holdfast/chaos";
import { connect } from "@holdfast/client";
import { expect, test } from "vitest";
import { disorderIn, FollowingClients } from "../failover/following-clients.ts";
import { masked, NODE_NAMES } from "../support/masked.ts";
import { show } from "../support/show.ts";
import { localCluster } from "./local-cluster.ts";

const LOAD = { perSecond: 200 };

const cluster = localCluster();

test("a rolling restart fails no request of SDK clients, and watches lose or repeat no event", async () => {
  const writes = new UniqueWrites("restarted/", LOAD);
  await using client = await connect(cluster().endpoints);
  const { revision: before } = await client.range({ prefix: "restarted/" }, { limit: 1 });
  const watch = { prefix: "restarted/", from: before + 1, count: 3 };
  await using following = await FollowingClients.start(cluster(), watch);
  await writes.addSdk(cluster(), 4);
  await writes.untilMore(50);

  const { code, stdout, stderr } = await cluster().run("cluster", "rolling-restart");

  await writes.untilMore(50);
  await writes.stop();
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  expect(stdout.match(NODE_NAMES)?.sort()).toEqual(["n1", "n2", "n3"]);
  expect(masked(stdout, NODE_NAMES, /\d{2,}/g)).toMatchInlineSnapshot(`
    "… has restarted and caught up in … ms (1 of 3)
    … has restarted and caught up in … ms (2 of 3)
    … has restarted and caught up in … ms (3 of 3)"
  `);
  expect(writes.failed).toEqual([]);
  expect(await writes.lost(client)).toEqual([]);
  const { revision } = await client.range({ prefix: "restarted/" }, { limit: 1 });
  await following.untilReceived(revision);
  const keys = writes.acknowledged.map(({ key }) => key).sort();
  for (const changes of following.received) {
    expect(disorderIn(changes)).toEqual([]);
    expect(changes.map(({ key }) => key).sort()).toEqual(keys);
  }
  const slowest = Math.max(...writes.acknowledged.map((one) => one.acknowledgedAt - one.startedAt));
  show("rolling restart", { requests: keys.length, failed: 0, slowestMs: Math.round(slowest) });
});

test("drain moves leadership away, and says when the node is safe to stop", async () => {
  const { stdout: members } = await cluster().run("member", "list");
  const leader = /(n\d) .* leader$/m.exec(members)?.[1] ?? "";

  const { code, stdout } = await cluster().run("member", "drain", leader);

  expect(code).toBe(0);
  expect(masked(stdout.replaceAll(leader, "OLD"), NODE_NAMES)).toMatchInlineSnapshot(`
    "checking that the cluster can tolerate the loss of OLD
    leadership moved from OLD to …
    OLD is safe to stop"
  `);
});
