import { temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { writeClusterFile } from "./cluster-file.ts";
import { writeEtcdSnapshot } from "./etcd-snapshot.ts";

async function restoredRevision(...options: readonly string[]): Promise<number> {
  await using directory = await temporaryDirectory();
  const file = await writeEtcdSnapshot(directory.path);
  const { path } = await writeClusterFile(directory.path, { nodes: 1 });
  const restore = ["backup", "restore-cluster", file, "--config", path, "-o", "json"];
  return JSON.parse((await holdfast([...restore, ...options])).stdout).revision;
}

test("a cluster from a snapshot of etcd reuses none of etcd's later revisions", async () => {
  expect(await restoredRevision()).toBeGreaterThan(1_000_000_000);
});

test("--bump-revision 0 continues at the revision of the snapshot", async () => {
  expect(await restoredRevision("--bump-revision", "0")).toBe(64);
});
