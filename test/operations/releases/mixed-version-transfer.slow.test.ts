import { NEWEST_LEVEL } from "@holdfast/base";
import { connect } from "@holdfast/client";
import { type NodeProcess, startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { requireTool } from "../../support/require-tool.ts";
import { COMMAND_PATH } from "../../support/run-command.ts";
import { untilAllCaughtUp } from "../../support/shared-cluster.ts";
import { fillForSnapshot } from "../../support/slow-snapshot.ts";
import { operate, untilVoter } from "../operator.ts";
import { commandOf, PREVIOUS_RELEASE as OLD, toolNameOf } from "./releases.ts";

test("snapshots travel in both directions during an upgrade, and as files after it", async (context) => {
  requireTool(toolNameOf(OLD), context);
  await using cluster = await startCluster({ start: [] });
  for (const node of cluster.nodes) node.command = commandOf(OLD);
  await cluster.start();
  await using store = await cluster.connect({ callTimeoutMs: 60_000 });
  await fillForSnapshot(store, 3);
  const expected = (await store.get("large/0"))?.value ?? new Uint8Array(1);
  const [n1, n2, n3] = cluster.nodes as [NodeProcess, NodeProcess, NodeProcess];
  /** Returns whether the sender announced the size of files. */
  const replace = async (node: NodeProcess, sender: NodeProcess): Promise<boolean> => {
    if ((await cluster.leader()) !== sender)
      await operate(cluster, "member", "move-leader", sender.id);
    const logged = (await sender.logs()).length;
    await node.kill();
    await node.wipe();
    await node.start();
    await untilVoter(cluster, node);
    await untilAllCaughtUp(cluster);
    await using own = await connect(node.client, { limits: { addressesMax: 1 } });
    const found = await own.get("large/0", { serializable: true });
    expect(Buffer.from(expected).equals(found?.value ?? Buffer.alloc(0))).toBe(true);
    const lines = (await sender.logs()).slice(logged).split("\n");
    // The line has no code in 0.4.0.
    const start = /"sending-snapshot-to-peer"|"sending a snapshot/;
    return "bytes" in JSON.parse(lines.find((line) => start.test(line)) ?? "");
  };

  n1.command = COMMAND_PATH;
  expect(await replace(n1, n2)).toBe(false);
  expect(await replace(n2, n1)).toBe(false);
  for (const node of [n2, n3]) {
    await node.stop();
    node.command = COMMAND_PATH;
    await node.start();
    await untilAllCaughtUp(cluster);
  }
  await n1.untilLogged({ clusterVersion: NEWEST_LEVEL });
  expect(await replace(n1, n3)).toBe(true);
});
