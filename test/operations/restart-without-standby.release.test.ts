import type { NodeProcess } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { lineWith } from "../support/line-with.ts";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster, untilAllCaughtUp } from "../support/shared-cluster.ts";
import { operate } from "./operator.ts";

const cluster = sharedCluster({ nodes: 5, roles: { n4: "standby", n5: "read-replica" } });

test("a rolling restart skips and names the dead nodes that do not vote", async () => {
  await untilAllCaughtUp(cluster());
  const { nodes } = cluster();
  for (const node of nodes.slice(3)) await node.kill();
  let isSupervised = true;
  const supervise = async (node: NodeProcess): Promise<void> => {
    await node.exited();
    if (isSupervised) await node.start();
  };
  for (const node of nodes.slice(0, 3)) void supervise(node);

  const output = await operate(cluster(), "cluster", "rolling-restart", "-o", "json").finally(
    () => {
      isSupervised = false;
    },
  );

  const { restarted, skipped } = JSON.parse(output);
  expect(restarted.map(({ node }: { node: string }) => node).sort()).toEqual(["n1", "n2", "n3"]);
  expect(skipped).toEqual(["n4", "n5"]);
});

test("a dead voter stops a rolling restart before the first node, even with --force", async () => {
  await cluster().nodes[0]?.kill();
  await cluster().leader();

  const endpoints = cluster().endpoints.join();
  const { stdout, stderr } = await holdfast([
    "--endpoints",
    endpoints,
    "cluster",
    "rolling-restart",
    "--force",
  ]);

  expect(stdout).toBe("");
  expect(stderr).toMatch(lineWith("NODES_NOT_READY", "n1"));
});
