import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { type NodeProcess, startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { NodeClient } from "../../../packages/ops/kubernetes-controller/src/node-client.ts";
import { requireTool } from "../../support/require-tool.ts";
import { COMMAND_PATH, holdfast } from "../../support/run-command.ts";
import { untilAllCaughtUp } from "../../support/shared-cluster.ts";
import { operate } from "../operator.ts";
import { commandOf, PREVIOUS_RELEASE as OLD, toolNameOf } from "./releases.ts";

const POLL = { timeout: 30_000 };

test("during an upgrade, both releases see each other's events and full disks", {
  timeout: 180_000,
}, async (context) => {
  requireTool(toolNameOf(OLD), context);
  await using cluster = await startCluster({ start: [], enableFaults: true });
  for (const node of cluster.nodes) node.command = commandOf(OLD);
  await cluster.start();
  const [upgraded, old] = cluster.others(await cluster.leader()) as [NodeProcess, NodeProcess];
  await upgraded.stop();
  upgraded.command = COMMAND_PATH;
  await upgraded.start();
  await untilAllCaughtUp(cluster);
  const oldCommand = async (...args: readonly string[]): Promise<string> => {
    const line = [commandOf(OLD), "--endpoints", old.client, ...args];
    return (await promisify(execFile)(process.execPath, line)).stdout;
  };
  const startsIn = (lines: string) =>
    lines
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line))
      .filter(({ kind }) => kind === "start");
  const events = ["cluster", "events", "--node", upgraded.id, "--json"];

  const own = await holdfast(["--endpoints", upgraded.client, ...events]);
  const starts = startsIn(own.stdout);
  expect(starts.map(({ code }) => code)).toEqual([undefined, "node-started"]);
  expect(starts[0].text).toContain("node started");
  await expect
    .poll(async () => startsIn(await oldCommand(...events)).map(({ text }) => text), POLL)
    .toEqual(starts.map(({ text }) => text));

  for (const node of [old, upgraded]) {
    using controller = new NodeClient(node.client, undefined, undefined);
    await expect
      .poll(() => controller.report(), POLL)
      .toMatchObject({ node: "confirmed", problem: undefined });

    await node.injectFaults({ disk: { full: true } });

    // With this problem, the controller restarts no other node.
    await expect
      .poll(() => controller.report(), POLL)
      .toMatchObject({ problem: expect.stringContaining(node.data) });
    const status = await node.status();
    const [text = ""] = status.kind === "up" ? status.errors : [];
    // The controller of 0.4.0 looks for this prefix.
    expect(text).toMatch(/^NOSPACE/);
    expect(await oldCommand("status")).toContain(`${node.id} has a full disk`);
    const tolerance = JSON.parse(await operate(cluster, "cluster", "tolerance", "-o", "json"));
    expect(tolerance.criticalNodes).toEqual(cluster.others(node).map(({ id }) => id));
    await node.endFaults();
    await expect.poll(() => node.status(), POLL).toMatchObject({ problems: [] });
  }
});
