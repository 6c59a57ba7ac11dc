import { createHash } from "node:crypto";
import { mkdir, readdir, readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { connect, EtcdEndpoint, type NodeUp } from "@holdfast/client";
import { type TemporaryDirectory, temporaryDirectory } from "@holdfast/testkit";
import { afterAll, beforeAll, expect, test } from "vitest";
import { etcdctl } from "../etcd/etcd-tools.ts";
import { requireTool } from "../support/require-tool.ts";
import { type CommandResult, holdfast, RunningCommand } from "../support/run-command.ts";
import { sharedCluster, untilAllCaughtUp } from "../support/shared-cluster.ts";
import { writeClusterFile } from "./cluster-file.ts";

const KEYS = 300;
const BUMP = 1_000_000_000;
const cluster = sharedCluster({ nodes: 1 });
let directory: TemporaryDirectory;

beforeAll(async () => {
  directory = await temporaryDirectory();
  await using store = await connect(cluster().endpoints);
  for (let at = 0; at < KEYS; at++) await store.put(`k${at % 100}`, `v${at}`);
  await store.delete("k0");
  await untilAllCaughtUp(cluster());
});
afterAll(() => directory.remove());

function run(...args: readonly string[]): Promise<CommandResult> {
  return holdfast(["--endpoints", cluster().endpoints.join(","), ...args]);
}

const at = (name: string): string => join(directory.path, name);

test("etcdctl saves a snapshot, and holdfast shows its summary", async (context) => {
  requireTool("etcdctl", context);
  const file = at("by-etcdctl.db");

  const saved = await etcdctl(cluster(), ["snapshot", "save", file], {
    endpoints: cluster().endpoints.slice(0, 1),
  });

  expect(saved).toMatchObject({ code: 0 });
  const { code, stdout } = await run("snapshot", "status", file, "-o", "json");
  expect(code).toBe(0);
  const bytes = await readFile(file);
  expect(JSON.parse(stdout)).toMatchObject({
    revision: KEYS + 2,
    totalKey: 99,
    totalSize: bytes.length,
    compactRevision: -1,
  });
  expect(bytes.length % 512).toBe(32);
  expect(createHash("sha256").update(bytes.subarray(0, -32)).digest()).toEqual(bytes.subarray(-32));
});

test("a snapshot file is readable by its user only, and its summary has the ids that status prints", async () => {
  const file = at("private.db");
  // Somebody may have created the temporary file of the command before.
  await writeFile(`${file}.part`, "", { mode: 0o644 });
  const [node] = cluster().endpoints;

  const saved = await run("snapshot", "save", file);

  expect((await stat(file)).mode & 0o777).toBe(0o600);
  const { clusterId, memberId } = await idsOf(node ?? "");
  expect(saved.stdout.trimEnd().split(/ +/).slice(-2)).toEqual([
    clusterId.toString(16),
    memberId.toString(16),
  ]);
});

test("a cluster from a snapshot has all its data, and reuses no revision", async () => {
  const file = at("saved.db");
  const saved = await run("snapshot", "save", file);
  expect(saved).toMatchObject({ code: 0 });
  const { path, config } = await writeClusterFile(await subdirectory("new"), { nodes: 3 });

  const restored = await holdfast([
    "backup",
    "restore-cluster",
    file,
    "--config",
    path,
    "-o",
    "json",
  ]);

  expect(restored).toMatchObject({ code: 0, stderr: "" });
  const { revision } = JSON.parse(restored.stdout);
  expect(revision).toBeGreaterThan(KEYS + 2 + BUMP);
  expect(JSON.parse(restored.stdout)).toMatchObject({
    restored: { revision: KEYS + 2 },
    compactRevision: revision,
  });
  await using up = new RunningCommand(["up", path]);
  await up.prints(/Ctrl-C/);
  await using store = await connect(config.nodes.map(({ client }) => client));
  expect((await store.get("k1"))?.text()).toBe("v201");
  expect(await store.get("k0")).toBeUndefined();
  expect(await store.put("new", "1")).toMatchObject({ revision: revision + 1 });
  const endpoints = ["--endpoints", config.nodes.map(({ client }) => client).join(",")];
  const hashes = await holdfast([...endpoints, "cluster", "hash", "-o", "json"]);
  expect([hashes.code, JSON.parse(hashes.stdout).length]).toEqual([0, 3]);
  expect(await holdfast([...endpoints, "get", "k1", "--rev", String(KEYS + 2)])).toMatchObject({
    code: 3,
    stderr: expect.stringContaining("COMPACTED"),
  });
  const [mine, theirs] = await Promise.all([
    idsOf(config.nodes[0]?.client ?? ""),
    idsOf(cluster().endpoints[0] ?? ""),
  ]);
  expect(mine.clusterId).not.toBe(theirs.clusterId);
});

async function idsOf(address: string): Promise<Pick<NodeUp, "clusterId" | "memberId">> {
  const node = new EtcdEndpoint(address);
  const status = await node.status({ timeoutMs: 5000 });
  node.close();
  if (status.kind === "down") throw new Error(`${address} is down: ${status.reason}`);
  return status;
}

test("an incomplete snapshot and a directory with data are rejected, and nothing is changed", async () => {
  const file = at("whole.db");
  const half = at("half.db");
  await run("snapshot", "save", file);
  const whole = await readFile(file);
  await writeFile(half, whole.subarray(0, whole.length - 512));
  const { path, config } = await writeClusterFile(await subdirectory("corrupt"), { nodes: 2 });

  const rejected = await holdfast(["backup", "restore-cluster", half, "--config", path]);

  expect(rejected).toMatchObject({ code: 3, stderr: expect.stringContaining("SNAPSHOT_DAMAGED") });
  expect((await readdir(join(directory.path, "corrupt"))).sort()).toEqual(["cluster.yaml"]);
  expect(await holdfast(["backup", "restore-cluster", file, "--config", path])).toMatchObject({
    code: 0,
  });
  const before = await readdir(config.nodes[1]?.data ?? "");
  expect(await holdfast(["backup", "restore-cluster", file, "--config", path])).toMatchObject({
    code: 3,
    stderr: expect.stringContaining("DIRECTORY_NOT_EMPTY"),
  });
  expect(await readdir(config.nodes[1]?.data ?? "")).toEqual(before);
});

async function subdirectory(name: string): Promise<string> {
  await mkdir(at(name));
  return at(name);
}
