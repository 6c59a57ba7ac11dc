import { join } from "node:path";
import { expect, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster();

async function run(endpoints: readonly string[], ...args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await holdfast(["--endpoints", endpoints.join(), ...args]);
  expect(code, stderr).toBe(0);
  return stdout;
}

test("a table truncates long keys and values, and the other formats do not", async () => {
  const { endpoints } = cluster();
  const value = "v".repeat(60_000);
  await using store = await cluster().connect();
  await store.put("long/value", value);
  await store.put(`long/${"k".repeat(10_000)}`, new Uint8Array(2_000).fill(0xff));

  const table = await run(endpoints, "get", "long/", "--prefix", "-o", "table");

  expect(table.length).toBeLessThan(1_000);
  expect(table).toContain("58.6 KiB");
  expect(await run(endpoints, "get", "long/", "--prefix", "-o", "simple")).toContain(value);
});

test("status lists the nodes in the same order, whichever it asks first", async () => {
  const { endpoints } = cluster();

  for (const given of [endpoints.toReversed(), endpoints.slice(1, 2)])
    expect((await run(given, "status")).match(/^n\d/gm)).toEqual(["n1", "n2", "n3"]);
});

test("snapshot save shows the size with a unit", async () => {
  const { endpoints, directory } = cluster();
  await run(endpoints, "put", "padding", "p".repeat(2_000));

  expect(await run(endpoints, "snapshot", "save", join(directory, "a.db"))).toMatch(
    / \d+\.\d KiB /,
  );
});
