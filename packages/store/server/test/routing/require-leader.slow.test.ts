import { eventually } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { clientAt, startFourNodes } from "./four-nodes.ts";

const cluster = await startFourNodes(async () => ({ raft: { electionTimeoutMs: 1_000 } }));

test("a write that requires a leader succeeds on a follower that has just lost its link to it", async () => {
  const statusOf = (at: number) => cluster.nodes[at]?.node.services.replica.status();
  const [follower = 0, leader = 0] = ["follower", "leader"].map((role) =>
    cluster.nodes.findIndex((_, at) => statusOf(at)?.role === role),
  );
  const address = cluster.config.nodes[follower]?.client ?? "";
  const client = clientAt(address, { hasleader: "true" });
  await client.put("key", "before");

  const faults = `http://${address}/faults`;
  const blocked = { send: { blocked: true }, receive: { blocked: true } };
  const body = JSON.stringify({ links: { [statusOf(leader)?.name ?? ""]: blocked } });
  expect((await fetch(faults, { method: "PUT", body })).status).toBe(200);
  onTestFinished(async () => void (await fetch(faults, { method: "DELETE" })));
  await eventually(() => statusOf(follower)?.leader === undefined);
  await client.put("key", "during");

  expect(await client.get("key")).toBe("during");
});
