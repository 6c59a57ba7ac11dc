import { startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { requireTool } from "../../support/require-tool.ts";
import { holdfast } from "../../support/run-command.ts";
import { commandOf, PREVIOUS_RELEASE as OLD, toolNameOf } from "./releases.ts";

test("during an upgrade, top shows all nodes, and the clients of the new ones", async (context) => {
  requireTool(toolNameOf(OLD), context);
  await using cluster = await startCluster({ nodes: 2, start: [] });
  cluster.node("n1").command = commandOf(OLD);
  await cluster.start();
  for (const { id, client } of cluster.nodes) {
    const headers = { "grpc-metadata-holdfast-client-name": `of-${id}` };
    await fetch(`http://${client}/v3/kv/put`, { method: "POST", body: '{"key":"YQ=="}', headers });
  }

  const args = ["cluster", "top", "-o", "json", "--interval", "1"];
  const { stdout } = await holdfast([...args, "--endpoints", cluster.endpoints.join()]);

  expect(JSON.parse(stdout)).toMatchObject({
    nodes: [{ name: "n1" }, { name: "n2" }],
    clients: [{ name: "of-n2" }],
  });
});
