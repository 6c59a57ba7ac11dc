import { randomBytes } from "node:crypto";
import { eventually } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { type CommandResult, holdfast } from "../support/run-command.ts";
import { sharedCluster, untilAllCaughtUp } from "../support/shared-cluster.ts";

const cluster = sharedCluster();

function run(...args: readonly string[]): Promise<CommandResult> {
  return holdfast(["--endpoints", cluster().endpoints.join(","), ...args]);
}

async function lastRevision(): Promise<number> {
  const { stdout } = await run("put", "key", "value", "-o", "json");
  return Number(JSON.parse(stdout).header.revision);
}

test("compact removes the history, and reads of it exit with 3", async () => {
  const first = await lastRevision();
  const revision = await lastRevision();

  const { code, stdout } = await run("cluster", "compact", String(revision));
  expect(code).toBe(0);
  expect(stdout.replace(`${revision}`, "REVISION")).toMatchInlineSnapshot(`
    "compacted revision REVISION
    "
  `);

  const past = await run("get", "key", "--rev", String(first));
  const again = await run("cluster", "compact", String(revision));
  expect(past).toMatchObject({ code: 3, stderr: expect.stringContaining("COMPACTED") });
  expect(again).toMatchObject({ code: 3, stderr: expect.stringContaining("COMPACTED") });
});

test("compact --physical waits for the disk space, and -o json has etcd's header", async () => {
  const revision = await lastRevision();

  const done = await run("cluster", "compact", String(revision), "--physical", "-o", "json");

  expect(done).toMatchObject({ code: 0, stderr: "" });
  expect(JSON.parse(done.stdout)).toEqual({ header: { revision: String(revision) } });
});

test("after a compaction, deleted data no longer counts as in use, although the files still have it", async () => {
  await using client = await cluster().connect();
  const value = randomBytes(1_000_000);
  // A value file without any live value would leave the disk at once.
  await client.put("kept", value.subarray(0, 2_000));
  for (let count = 0; count < 4; count++) await client.put("large", value);
  await client.delete("large");
  const [node] = cluster().nodes;
  if (node === undefined) throw new Error("the cluster has no node");
  const size = async (name: string) => (await node.metrics()).get(`etcd_mvcc_db_total_${name}`);
  // Values that are collected while they are in the overlay never reach the files.
  await eventually(async () => Number(await size("size_in_bytes")) > 4 * value.length, {
    within: 15_000,
    what: "the values in the files",
  });

  await run("cluster", "compact", String(await lastRevision()), "--physical");

  await eventually(
    async () =>
      Number(await size("size_in_bytes")) > 4 * value.length &&
      Number(await size("size_in_use_in_bytes")) < value.length,
    { within: 15_000, what: "a size in use below the size of the files" },
  );
});

test("compact rejects text that is not a revision, and a future revision", async () => {
  expect(await run("cluster", "compact", "latest")).toMatchObject({ code: 1 });
  expect(await run("cluster", "compact", "100000")).toMatchObject({
    code: 3,
    stderr: expect.stringContaining("FUTURE_REVISION"),
  });
});

test("hash shows each node and that all have the same data", async () => {
  const revision = await lastRevision();
  await untilAllCaughtUp(cluster());

  const { code, stdout } = await run("cluster", "hash");

  expect(code).toBe(0);
  const [verdict, , , ...rows] = stdout.trimEnd().split("\n");
  expect(verdict?.replace(`${revision}`, "REVISION")).toMatchInlineSnapshot(
    `"AGREE: 3 nodes have identical data up to revision REVISION"`,
  );
  const cells = rows.map((row) => row.split(/ {2,}/));
  expect(cells.map(([endpoint]) => endpoint).sort()).toEqual([...cluster().endpoints].sort());
  expect(new Set(cells.map(([, hash]) => hash)).size).toBe(1);
  expect(cells[0]?.[1]).toMatch(/^[0-9a-f]{8}$/);
});

test("hash exits with 4 if a node does not respond", async () => {
  const leader = await cluster().leader();
  const [node] = cluster().others(leader);
  await node?.kill();

  const { code, stdout } = await run("cluster", "hash", "--timeout", "2000");
  await node?.start();

  expect(code).toBe(4);
  expect(stdout.split("\n")[0]).toMatchInlineSnapshot(
    `"UNCLEAR: 2 of 3 nodes responded, and their data matches"`,
  );
});
