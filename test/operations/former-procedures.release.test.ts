// Under the guides of version 0.1.0, each of these procedures lost a keyspace or failed. Operators
// may still follow their steps.

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { formatClusterConfig } from "@holdfast/config";
import { eventually, type NodeProcess, startCluster } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { untilLogged } from "../support/process-log.ts";
import { holdfast, RunningCommand } from "../support/run-command.ts";

const POLL = { timeout: 60_000, interval: 50 };
const SETTINGS = { quotaBytes: 2 ** 30, requestsPerSecond: 5000, users: ["alice"] };

/** Starts a cluster whose keyspace `shop` has the key `cart`. */
async function startShop(nodes: number) {
  const cluster = await startCluster({ nodes, within: POLL.timeout });
  onTestFinished(() => cluster.stop());
  await using client = await cluster.connect({ callTimeoutMs: POLL.timeout });
  await client.keyspaces.create("shop", SETTINGS);
  await client.keyspace("shop").put("cart", "full");
  const placed = (await client.keyspaces.describe("shop")).nodes;
  const run = (line: string, at: readonly NodeProcess[] = cluster.nodes) =>
    holdfast(
      [...line.split(" "), "--timeout=15000", `--endpoints=${at.map((node) => node.client)}`],
      { cwd: cluster.directory },
    );
  const operate = async (line: string): Promise<string> => {
    const { code, stdout, stderr } = await run(line);
    expect(code, `${line}: ${stderr}`).toBe(0);
    return stdout;
  };
  const killAll = () => Promise.all(cluster.nodes.map((node) => node.kill()));
  const restoreOn = async (chosen: readonly NodeProcess[]): Promise<void> => {
    await operate("snapshot save all.db");
    await killAll();
    for (const node of chosen) await node.wipe();
    const listed = cluster.config.nodes.filter(({ id }) => chosen.includes(cluster.node(id)));
    await writeFile(
      join(cluster.directory, "new.yaml"),
      formatClusterConfig({ ...cluster.config, nodes: listed }),
    );
    await operate("backup restore-cluster all.db --config new.yaml");
    await Promise.all(chosen.map(startUntilReady));
  };
  const holders = cluster.nodes.filter(({ id }) => placed.includes(id));
  const others = cluster.nodes.filter(({ id }) => !placed.includes(id));
  return { cluster, holders, others, run, operate, killAll, restoreOn };
}

async function startUntilReady(node: NodeProcess): Promise<void> {
  await node.start();
  await expect
    .poll(async () => (await fetch(`http://${node.client}/readyz`)).status, POLL)
    .toBe(200);
}

test("a keyspace survives the replacement of each disk", async () => {
  const { holders, operate } = await startShop(3);

  for (const node of holders) {
    await node.kill();
    await node.wipe();
    await startUntilReady(node);
  }

  expect(await operate("get cart --keyspace shop")).toBe("full\n");
});

test("--force-new-cluster does not remove the nodes with the last copies", async () => {
  const { cluster, others, killAll } = await startShop(4);
  await killAll();

  await using forced = new RunningCommand([
    "serve",
    `--config=${cluster.configPath}`,
    `--node=${others[0]?.id}`,
    "--force-new-cluster",
  ]);

  await untilLogged(forced, { code: "NOT_RECOVERABLE", msg: expect.stringContaining("shop") });
});

test("after a restore, old nodes accept no write to their keyspace", async () => {
  const { holders, others, run, restoreOn } = await startShop(5);
  const old = holders.slice(0, 2);
  await restoreOn([...holders.slice(2), ...others]);

  await Promise.all(old.map((node) => node.start()));

  const outcome = await eventually(
    async () => {
      const probes = await Promise.all(
        old.map(async ({ client }) => (await fetch(`http://${client}/readyz`)).text()),
      );
      const { code } = await run("put cart empty --keyspace shop", old);
      return code === 0
        ? "accepted"
        : probes.every((text) => text.includes("#nodes-that-return")) && "rejected";
    },
    { within: POLL.timeout },
  );
  expect(outcome).toBe("rejected");
});

test("a keyspace keeps its settings through a save, a drop and a restore", async () => {
  const { cluster, operate } = await startShop(3);

  await operate("snapshot save shop.db --keyspace shop");
  await operate("keyspace drop shop --yes");
  await operate("backup restore-keyspace shop.db --keyspace shop");

  await using client = await cluster.connect();
  expect(await client.keyspaces.describe("shop")).toMatchObject(SETTINGS);
});

test("the snapshot of a cluster restores its keyspaces", async () => {
  const { holders, operate, restoreOn } = await startShop(3);

  await restoreOn(holders);

  expect(await operate("get cart --keyspace shop")).toBe("full\n");
});

test("root saves the data of a survivor without a quorum", async () => {
  const { holders, run, operate } = await startShop(3);
  await operate("user add root:secret");
  await operate("auth enable");
  for (const node of holders.slice(1)) await node.stop();

  const { code, stderr } = await run(
    "snapshot save last.db --serializable --user root:secret",
    holders.slice(0, 1),
  );

  expect(code, stderr).toBe(0);
});
