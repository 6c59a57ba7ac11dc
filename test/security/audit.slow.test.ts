import { readFile, rename } from "node:fs/promises";
import { join } from "node:path";
import { temporaryDirectory } from "@holdfast/testkit";
import { afterAll, expect, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const directory = await temporaryDirectory();
afterAll(() => directory[Symbol.asyncDispose]());
const file = join(directory.path, "audit.log");

const cluster = sharedCluster({ nodes: 1, audit: { file, exclude: ["noise"] } });

test("a node writes its audit log, and continues in a new file after a rotation", async () => {
  const { code } = await holdfast(["user", "add", "root:hidden", ...endpoints()]);
  expect(code).toBe(0);
  await using client = await cluster().connect();
  await client.put("noise", "hidden");
  await client.put("a", "hidden");
  await expect.poll(() => readFile(file, "utf8")).toContain('"writes":["a"]');

  await rename(file, `${file}.1`);
  await client.delete("a");

  await expect.poll(() => readFile(file, "utf8").catch(() => "")).toContain("delete-range");
  const text = (await readFile(`${file}.1`, "utf8")) + (await readFile(file, "utf8"));
  expect(text).toContain('"request":{"name":"root"}');
  expect(text).not.toMatch(/hidden|noise/);
  const [address = ""] = cluster().endpoints;
  expect(await (await fetch(`http://${address}/metrics`)).text()).toContain(
    "holdfast_audit_lost_lines_total 0",
  );
});

function endpoints(): readonly string[] {
  return ["--endpoints", cluster().endpoints.join(",")];
}
