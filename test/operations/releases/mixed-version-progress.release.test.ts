import { eventually, startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { requireTool } from "../../support/require-tool.ts";
import { holdfast } from "../../support/run-command.ts";
import { fillForSnapshot, SLOW_SNAPSHOTS } from "../../support/slow-snapshot.ts";
import { operate } from "../operator.ts";
import { commandOf, PREVIOUS_RELEASE as OLD, toolNameOf } from "./releases.ts";

test("status shows a snapshot from a 0.4.0 leader without a total, and that of 0.4.0 still works", async (context) => {
  requireTool(toolNameOf(OLD), context);
  const program = commandOf(OLD);
  await using cluster = await startCluster({ start: [], limits: SLOW_SNAPSHOTS });
  for (const node of cluster.nodes) node.command = program;
  await cluster.start();
  await using store = await cluster.connect();
  await fillForSnapshot(store, 20);
  const node = await cluster.addNode();
  await operate(cluster, "member", "add", node.id, "--peer", node.peer);

  await node.start();

  await eventually(
    async () => {
      const status = await operate(cluster, "status");
      if (!/^n4 +n\d +default +[\d.]+ MiB, [\d.]+ [KM]iB\/s$/m.test(status))
        throw new Error(status);
      return true;
    },
    { within: 30_000, what: "the transfer in the status" },
  );
  const old = await holdfast(["--endpoints", cluster.endpoints.join(","), "status"], { program });
  expect(old).toMatchObject({ code: 0, stdout: expect.stringMatching(/^n4 .* MiB/m), stderr: "" });
});
