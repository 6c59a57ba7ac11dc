import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { writeClusterFile } from "../cli/cluster-file.ts";
import { holdfast } from "../support/run-command.ts";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));

test("the cluster file of the compose file is valid", async () => {
  const file = join(ROOT, "cluster-configs/container/cluster.yaml");

  const { code, stdout } = await holdfast(["serve", "--config", file, "--node", "n3", "--check"]);

  expect(code).toBe(0);
  expect(stdout).toContain("n3");
});

test("a check names the line of a mistake, and a certificate that is missing", async () => {
  await using directory = await temporaryDirectory();
  const { path } = await writeClusterFile(directory.path, { nodes: 1 });
  const text = await readFile(path, "utf8");
  const check = async (changed: string) => {
    await writeFile(path, changed);
    return holdfast(["serve", "--config", path, "--node", "n1", "--check"]);
  };

  const mistake = await check(text.replace("heartbeatMs: 100", "heartbeatMs: often"));
  expect(mistake.code).toBe(1);
  expect(mistake.stderr).toContain(`${path}:3`);
  expect(mistake.stderr).toContain("raft.heartbeatMs");

  const tls = "tls: { client: { certFile: none.crt, keyFile: none.key } }";
  const missing = await check(text.replace("tls: {}", tls));
  expect(missing.code).toBe(1);
  expect(missing.stderr).toContain("none.crt");
});
