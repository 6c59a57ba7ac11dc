import { readFile, writeFile } from "node:fs/promises";
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { masked } from "../support/masked.ts";
import { type CommandResult, holdfast } from "../support/run-command.ts";
import { writeClusterFile } from "./cluster-file.ts";

/** Runs `up` with a valid file in which this line is replaced. Returns the output. */
async function upWith(mistake: {
  readonly replace: string;
  readonly by: string;
}): Promise<CommandResult> {
  await using directory = await temporaryDirectory();
  const { path } = await writeClusterFile(directory.path, { nodes: 3 });
  const text = await readFile(path, "utf8");
  expect(text).toContain(mistake.replace);
  await writeFile(path, text.replace(mistake.replace, mistake.by));
  return await holdfast(["up", path]);
}

test("an unknown field is reported with its file, its line and a similar field", async () => {
  const { code, stderr } = await upWith({ replace: "heartbeatMs", by: "heartbeatMS" });

  expect(code).toBe(1);
  expect(stderr).toContain("CONFIG_INVALID");
  expect(masked(stderr)).toMatchInlineSnapshot(`
    "error CONFIG_INVALID: DIRECTORY/cluster.yaml:3: raft.heartbeatMS: expected only the fields heartbeatMs, electionTimeoutMs, leaderZone, found "heartbeatMS" (did you mean heartbeatMs?)
      next: correct the configuration; docs/reference/configuration.md describes every field"
  `);
});

test("a wrong value is reported with the expected one", async () => {
  const { code, stderr } = await upWith({ replace: "heartbeatMs: 100", by: "heartbeatMs: often" });

  expect(code).toBe(1);
  expect(masked(stderr)).toMatchInlineSnapshot(`
    "error CONFIG_INVALID: DIRECTORY/cluster.yaml:3: raft.heartbeatMs: expected a whole number of milliseconds from 1 to 10000, found "often"
      next: correct the configuration; docs/reference/configuration.md describes every field"
  `);
});

test("a missing file is reported", async () => {
  const { code, stderr } = await holdfast(["up", "nowhere/cluster.yaml"]);

  expect(code).toBe(1);
  expect(stderr).toContain("nowhere/cluster.yaml");
});

test("an unknown HOLDFAST_ variable is rejected", async () => {
  await using directory = await temporaryDirectory();
  const { path } = await writeClusterFile(directory.path, { nodes: 1 });

  const { code, stderr } = await holdfast(["up", path], { env: { HOLDFAST_HARTBEAT_MS: "50" } });

  expect(code).toBe(1);
  expect(stderr).toContain("HOLDFAST_HARTBEAT_MS");
});

test("an unknown node id is rejected with a list of the ids in the file", async () => {
  await using directory = await temporaryDirectory();
  const { path } = await writeClusterFile(directory.path, { nodes: 2 });

  const { code, stdout } = await holdfast(["serve", "--config", path, "--node", "n9"]);

  expect(code).toBe(1);
  const { msg } = JSON.parse(stdout);
  for (const name of ["n9", "n1", "n2"]) expect(msg).toContain(name);
});
