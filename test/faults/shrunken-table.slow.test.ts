import { readdir, truncate } from "node:fs/promises";
import { join } from "node:path";
import { eventually } from "@holdfast/testkit";
import { connect } from "holdfast";
import { expect, test } from "vitest";
import { untilVoter } from "../operations/operator.ts";
import { sharedCluster, untilAllCaughtUp } from "../support/shared-cluster.ts";

const KEYS = Array.from({ length: 100 }, (_, at) => `key/${at}`);
const cluster = sharedCluster({ expectsErrors: true });

// LevelDB maps its tables into memory (util/env_posix.cc), and a read beyond the end of a mapped
// file raises SIGBUS (mmap(2)). Node.js cannot handle that signal.
test("a node whose table shrinks names the file at its next start, and is rebuilt", async () => {
  await using client = await cluster().connect();
  await Promise.all(KEYS.map((key) => client.put(key, key.repeat(50))));
  await untilAllCaughtUp(cluster());
  const [node] = cluster().others(await cluster().leader());
  if (node === undefined) throw new Error("there is no follower");
  // When LevelDB opens a store, it writes the rows of its log to a table, and maps that.
  await node.stop();
  await node.start();
  await untilAllCaughtUp(cluster());
  const list = async () => {
    await using local = await connect(node.client, { callTimeoutMs: 2_000 });
    const keys: string[] = [];
    for await (const { key } of local.list({ prefix: "key/" })) keys.push(key);
    return keys;
  };

  const files = await readdir(node.data, { recursive: true });
  const tables = files.filter((path) => /^state\.\d+\/\d+\.ldb$/.test(path));
  for (const table of tables) await truncate(join(node.data, table));
  const isFound = async () => (await node.logged({ code: "store-corrupt" })).length > 0;
  // The node's own verification of its tables may come first.
  await eventually(
    async () => {
      await list().catch(() => undefined);
      return !node.isRunning || isFound();
    },
    { within: 30_000, what: "a read of the table" },
  );
  if (!node.isRunning) expect(await node.exited()).toMatchObject({ signal: "SIGBUS" });
  await node.start();

  const line = await node.untilLogged(/"code":"store-corrupt"/);
  expect(tables.filter((table) => line.includes(table))).toHaveLength(1);
  await untilVoter(cluster(), node);
  await expect.poll(list).toEqual(KEYS.toSorted());
});
