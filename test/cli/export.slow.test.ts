import { join } from "node:path";
import { connect } from "@holdfast/client";
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { startEtcd } from "../etcd/etcd-cluster.ts";
import { etcdctl, restoreEtcd } from "../etcd/etcd-tools.ts";
import { requireTool } from "../support/require-tool.ts";
import { type CommandResult, holdfast, RunningCommand } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";
import { writeClusterFile } from "./cluster-file.ts";

const cluster = sharedCluster({ nodes: 1 });
const KEYS = 12_000;
const KEYS_PER_WRITE = 100;
/** Larger than a page of etcd's database. */
const LARGE = "x".repeat(10_000);

test("etcd starts from an exported snapshot with the same keys, revisions and leases", async (context) => {
  requireTool("etcd", context);
  requireTool("etcdctl", context);
  await using directory = await temporaryDirectory();
  const revisions = await fill();
  const at = (name: string): string => join(directory.path, name);
  const options = ["--endpoints", cluster().endpoints.join(",")];
  expect(await holdfast([...options, "snapshot", "save", at("saved")])).toMatchObject({ code: 0 });

  const exported = await holdfast(["snapshot", "export", at("saved"), at("etcd.db"), "-o", "json"]);

  expect(exported).toMatchObject({ code: 0, stderr: "" });
  expect(JSON.parse(exported.stdout)).toMatchObject({ totalKey: KEYS + 2 });
  expect(await restoreEtcd(at("etcd.db"), at("etcd"))).toMatchObject({ code: 0 });
  await using etcd = await startEtcd({ flags: [`--data-dir=${at("etcd")}`] });
  for (const request of [
    ["get", "", "--prefix"],
    ["get", "changed", `--rev=${revisions.first}`],
    ["get", "deleted", `--rev=${revisions.beforeDeletion}`],
    ["get", "deleted"],
    ["get", "changed", "--rev=2"],
    ["lease", "list"],
  ]) {
    const [there, here] = [await etcdctl(etcd, request), await etcdctl(cluster(), request)];
    expect(there.stdout, request.join(" ")).toBe(here.stdout);
    expect(there.code).toBe(here.code);
  }
  expect(await revisionOf(etcd)).toBe(await revisionOf(cluster()));
});

test("etcd continues at the revision of a restored cluster, although no change has that revision", async (context) => {
  requireTool("etcd", context);
  requireTool("etcdctl", context);
  await using directory = await temporaryDirectory();
  const at = (name: string): string => join(directory.path, name);
  const save = (file: string, endpoint = ""): Promise<CommandResult> =>
    holdfast(["--endpoints", endpoint, "snapshot", "save", file]);
  expect(await save(at("first"), cluster().endpoints[0])).toMatchObject({ code: 0 });
  const { path, config } = await writeClusterFile(directory.path, { nodes: 1 });
  const restored = await holdfast(["backup", "restore-cluster", at("first"), "--config", path]);
  expect(restored).toMatchObject({ code: 0 });
  await using up = new RunningCommand(["up", path]);
  await up.prints(/Ctrl-C/);
  expect(await save(at("second"), config.nodes[0]?.client)).toMatchObject({ code: 0 });

  const exported = await holdfast(["snapshot", "export", at("second"), at("db"), "-o", "json"]);

  const { revision } = JSON.parse(exported.stdout);
  expect(revision).toBeGreaterThan(1_000_000_000);
  expect(await restoreEtcd(at("db"), at("etcd"))).toMatchObject({ code: 0 });
  await using etcd = await startEtcd({ flags: [`--data-dir=${at("etcd")}`] });
  expect(await revisionOf(etcd)).toBe(revision);
});

/** Writes enough keys for a tree of three levels. */
async function fill(): Promise<{ readonly first: number; readonly beforeDeletion: number }> {
  await using store = await connect(cluster().endpoints);
  await store.put("changed", "compacted");
  const { revision: first } = await store.put("changed", "first");
  await store.put("changed", LARGE);
  expect(await etcdctl(cluster(), ["compact", String(first)])).toMatchObject({ code: 0 });
  for (let at = 0; at < KEYS; at += KEYS_PER_WRITE) {
    const keys = Array.from({ length: KEYS_PER_WRITE }, (_, next) => `k${at + next}`);
    await Promise.all(keys.map((key) => store.put(key, `value of ${key}`)));
  }
  const granted = await etcdctl(cluster(), ["lease", "grant", "600"]);
  const [, lease = ""] = granted.stdout.split(" ");
  await etcdctl(cluster(), ["put", `--lease=${lease}`, "leased", "1"]);
  const { revision: beforeDeletion } = await store.put("deleted", "still here");
  await store.delete("deleted");
  return { first, beforeDeletion };
}

async function revisionOf(store: Parameters<typeof etcdctl>[0]): Promise<number> {
  const { stdout } = await etcdctl(store, ["get", "none", "-w", "json"]);
  return JSON.parse(stdout).header.revision;
}
