import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { open, rm } from "node:fs/promises";
import { join } from "node:path";
import { type Cluster, eventually, startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { holdfast } from "../support/run-command.ts";

const VALUE = randomBytes(1_000_000);
const KEYS = 40;

/** Returns the first value file of each node, once it is complete. */
async function fill(cluster: Cluster): Promise<readonly string[]> {
  await using client = await cluster.connect({ callTimeoutMs: 30_000 });
  for (let at = 0; at < KEYS; at++) await client.put(`key/${at}`, VALUE);
  const paths = (name: string) => cluster.nodes.map(({ data }) => join(data, "state.1", name));
  await eventually(() => paths("000003.values").every(existsSync), { within: 30_000 });
  return paths("000001.values");
}

test.each([1, 3])(
  "a value file deleted on all %d nodes is reported and rewritten",
  async (nodes) => {
    await using cluster = await startCluster({ nodes });

    for (const path of await fill(cluster)) await rm(path);

    // The loss is an error, and the recovery a warning.
    for (const node of cluster.nodes)
      await node.untilLogged({ code: "value-file-missing", level: "warn" });
    const json = async (...command: string[]) =>
      (await holdfast([...command, "--json", "--endpoints", cluster.endpoints.join()])).stdout;
    expect(await json("cluster", "events")).toContain('"value-file-missing"');
    expect(await json("doctor")).toContain('"file-deleted"');
    await Promise.all(cluster.nodes.map((node) => cluster.restart(node)));
    await using client = await cluster.connect({ callTimeoutMs: 30_000 });
    for (let at = 0; at < KEYS; at++)
      expect(VALUE.compare((await client.get(`key/${at}`))?.value ?? Buffer.of())).toBe(0);
  },
);

test("a member with a corrupt value that nobody reads is rebuilt", async () => {
  await using cluster = await startCluster();
  const [path = ""] = await fill(cluster);

  const file = await open(path, "r+");
  await file.write("bit rot", 5_500_000).finally(() => file.close());
  // A restart begins a new pass. The first one may be over already.
  await cluster.restart(cluster.node("n1"));

  await cluster.node("n1").untilLogged(/"level":"error".*000001\.values/);
  await cluster.node("n1").untilLogged({ code: "rebuild-finished" });
});
