import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { startCluster, temporaryDirectory } from "@holdfast/testkit";
import { Etcd3 } from "etcd3";
import { expect, test } from "vitest";
import { MemoryGroup } from "../../performance/memory-group.ts";
import { requireTool } from "../../support/require-tool.ts";
import { COMMAND_PATH, holdfast } from "../../support/run-command.ts";
import { untilArchived } from "../backed-up-node.ts";
import { commandOf, RELEASES, type Release, toolNameOf } from "./releases.ts";

/** The last release without replicated limits. */
const OLD = RELEASES.find(({ version }) => version === "0.2.0") as Release;
const CONTAINER_BYTES = 512 * 1024 * 1024;
const KEYS = 60_000;
const DAY_MS = 86_400_000;

test("upgraded nodes and a restore apply the large deletes and lease expirations that 0.2.0 accepted", {
  timeout: 600_000,
}, async (context) => {
  requireTool(toolNameOf(OLD), context);
  if (!MemoryGroup.isAvailable) context.skip("needs cgroups: run as root on Linux");
  await using directory = await temporaryDirectory();
  const target = pathToFileURL(join(directory.path, "backup")).href;
  using first = new MemoryGroup(CONTAINER_BYTES);
  using second = new MemoryGroup(CONTAINER_BYTES);
  using third = new MemoryGroup(CONTAINER_BYTES);
  await using cluster = await startCluster({
    start: [],
    hosts: [first, second, third].map(({ prefix }) => ({ ip: "127.0.0.1", enter: prefix })),
    backup: { target, snapshotEveryMs: DAY_MS, retentionMs: DAY_MS, drillEveryMs: DAY_MS },
  });
  for (const node of cluster.nodes) node.command = commandOf(OLD);
  await cluster.start();
  await using store = await cluster.connect({ callTimeoutMs: 60_000 });
  const fill = async (prefix: string, options = {}): Promise<void> => {
    for (let from = 0; from < KEYS; from += 500) {
      const keys = Array.from({ length: 500 }, (_, at) => `${prefix}${from + at}`.padEnd(200, "k"));
      await Promise.all(keys.map((key) => store.put(key, "", options)));
    }
  };
  const deleteThrough = async (id: string, prefix: string) => {
    const client = new Etcd3({ hosts: `http://${cluster.node(id).client}` });
    context.onTestFinished(() => client.close());
    return await client.delete().prefix(prefix).exec();
  };
  await fill("plain/");
  for (const node of cluster.nodes.slice(0, 2)) {
    node.command = COMMAND_PATH;
    await cluster.restart(node);
  }
  const lease = await store.lease({ ttlSeconds: 20 });
  await fill("leased/", { lease: lease.id });

  await expect(deleteThrough("n1", "plain/")).rejects.toThrow(/RESOURCE_EXHAUSTED/);
  await deleteThrough("n3", "plain/");
  expect(await store.get("plain/0".padEnd(200, "k"))).toBeUndefined();
  lease.abandon();
  await expect
    .poll(() => store.get("leased/0".padEnd(200, "k")), { timeout: 120_000 })
    .toBeUndefined();

  await untilArchived(target, (await store.put("last", "")).revision);
  expect(cluster.nodes.filter((node) => node.isRunning)).toHaveLength(3);
  await store.close();
  await cluster.stop();
  const [config, data] = [join(directory.path, "cluster.yaml"), join(directory.path, "restored")];
  const node = { id: "n1", client: "127.0.0.1:1", peer: "127.0.0.1:2", data };
  await writeFile(config, JSON.stringify({ cluster: "restored", nodes: [node] }));
  const restored = await holdfast(
    ["snapshot", "restore", target, `--config=${config}`, "-o", "json"],
    {
      enter: first.prefix,
    },
  );
  expect(restored.code, restored.stderr).toBe(0);
  expect(JSON.parse(restored.stdout)).toMatchObject({ restored: { keys: 1 } });
});
