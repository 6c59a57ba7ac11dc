import { randomBytes } from "node:crypto";
import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { openBackupStore } from "@holdfast/backup";
import { formatClusterConfig } from "@holdfast/config";
import {
  eventually,
  hasS3Server,
  startCluster,
  startS3Server,
  temporaryDirectory,
} from "@holdfast/testkit";
import { open } from "holdfast";
import { expect, test } from "vitest";
import { requireTool } from "../support/require-tool.ts";
import { holdfast } from "../support/run-command.ts";
import { Deployment } from "./deployment.ts";
import { goProgram, THIS_CHECKOUT } from "./load-process.ts";
import { MemoryGroup } from "./memory-group.ts";

test("a member with TLS and a backup serves more large requests than fit into its 256 MiB", {
  tags: "release",
  timeout: 300_000,
}, async (context) => {
  for (const tool of ["go", "etcdctl"]) requireTool(tool, context);
  if (!MemoryGroup.isAvailable) context.skip("needs cgroups: run as root on Linux");
  await using program = await goProgram();
  await using backup = await temporaryDirectory();
  const conditions = {
    nodes: 1,
    tls: true,
    memoryMiB: 256,
    flags: [`--holdfast-backup-target=file://${backup.path}`],
  };
  await using cluster = await Deployment.start(THIS_CHECKOUT, conditions, program);
  using clients = program.connect(cluster, { keys: 30_000, isRandom: true });

  for (const load of ["objects:30000", "put:256", "large:32", "getlarge:128"]) {
    const { failed } = await clients.run(load, 2);
    await cluster.checkRunning(load);
    expect(failed, load).toBe(0);
  }

  await cluster.etcdctl("get", "--prefix", "/registry/", "--command-timeout=120s");
  await expect(cluster.etcdctl("del", "--prefix", "/registry/")).rejects.toThrow("--no-atomic");
  await cluster.etcdctl("del", "/registry/pods-0", "/registry/pods-4", "--command-timeout=120s");
  await cluster.checkRunning("the deletion");
});

test("a member with 256 MiB rejects what clients ask beyond its memory, and keeps serving", {
  tags: "release",
  timeout: 300_000,
}, async (context) => {
  requireTool("go", context);
  if (!MemoryGroup.isAvailable) context.skip("needs cgroups: run as root on Linux");
  await using program = await goProgram();
  await using cluster = await Deployment.start(
    THIS_CHECKOUT,
    { nodes: 3, tls: true, memoryMiB: 256 },
    program,
  );
  await cluster.holdfast("keyspace", "create", "other", "--timeout=60000");
  const first = { endpoints: cluster.endpoints.slice(0, 1), certificates: cluster.certificates };
  using clients = program.connect(first, { valueBytes: 1 });
  const run = async (load: string, from = clients) => {
    const { outcomes } = await from.run(load, 1);
    await cluster.checkRunning(load);
    return Object.keys(outcomes).sort();
  };

  await run("unread:200");
  expect(await run("large:4"), "beside stalled watches").toEqual(["OK"]);
  await run("fill:50000");
  for (const load of ["sorted:4", "byvalue:4", "copy:1"])
    expect(await run(load), load).toEqual(["ResourceExhausted"]);
  expect(await run("leases:100000")).toEqual(["OK", "ResourceExhausted"]);
  using other = program.connect(first, { keyspace: "other" });
  expect(await run("leases:1", other)).toEqual(["OK"]);
  const { stdout } = await cluster.holdfast("status");
  expect(String(stdout)).toMatch(/^DEGRADED: .*; \w+ default /);
  expect(await run("connections:9000")).toEqual(["OK", "Unavailable"]);
  // etcd's client has no code for a rejected watch.
  expect(await run("watches:100000")).toEqual(["OK", "Unknown"]);
  expect(await run("watches:1", other)).toEqual(["OK"]);
  expect(await run("large:4")).toEqual(["OK"]);
});

test.for([
  ["differ from their first byte", (_: number) => randomBytes(1_000_000)],
  ["differ only at their end", (at: number) => String(at).padStart(100_000, "k")],
] as const)(
  "long keys that %s stop puts before they fill 256 MiB, until they are deleted",
  {
    tags: "release",
    timeout: 300_000,
  },
  async ([, keyOf], context) => {
    if (!MemoryGroup.isAvailable) context.skip("needs cgroups: run as root on Linux");
    using container = new MemoryGroup(256 * 1024 * 1024);
    await using cluster = await startCluster({
      nodes: 1,
      hosts: [{ ip: "127.0.0.1", enter: container.prefix }],
    });
    await using store = await cluster.connect({ callTimeoutMs: 30_000 });
    const fill = async (): Promise<void> => {
      for (let at = 0; at < 3_000; at++) await store.put(keyOf(at), "");
    };

    await expect(fill()).rejects.toMatchObject({ code: "NO_SPACE" });
    await cluster.node("n1").kill();
    await cluster.node("n1").start();
    await store.get("ready");
    const { stdout } = await holdfast(["status", "-o", "json", `--endpoints=${cluster.endpoints}`]);
    expect(stdout).toContain('"long-keys"');
    await store.delete({ all: true }, { atomic: false });

    await eventually(() => store.put(keyOf(0), ""), { within: 60_000, what: "a put" });
  },
);

test("a node rejects a deletion and a lease that its memory could not end", async () => {
  await using cluster = await startCluster({
    nodes: 1,
    limits: { memoryBytes: 256 * 1024 * 1024 },
  });
  await using store = await cluster.connect({ callTimeoutMs: 60_000 });
  const { id: lease } = await store.lease({ ttlSeconds: 600 });
  const fill = async (prefix: string, options: { lease?: typeof lease }): Promise<void> => {
    for (let part = 0; part < 30; part++)
      await Promise.all(
        Array.from({ length: 1000 }, (_, at) => store.put(`${prefix}/${part}/${at}`, "", options)),
      );
  };
  const rejection = { code: "TOO_MANY_KEYS", outcome: "not-applied" };

  await fill("plain", {});

  await expect(store.delete({ prefix: "plain/" })).rejects.toMatchObject(rejection);
  await expect(fill("leased", { lease })).rejects.toMatchObject(rejection);
  await store.put("leased/0/0", "an update", { lease });
  expect(await store.delete({ prefix: "plain/1" })).toMatchObject({ deleted: 11_000 });
  const metrics = await cluster.node("n1").metrics();
  const ofLease = 'holdfast_limit_used_ratio{keyspace="default",limit="lease-keys"}';
  expect(metrics.get(ofLease)).toBeCloseTo(1);
  const { stdout } = await holdfast(["status", `--endpoints=${cluster.endpoints}`]);
  expect(stdout).toContain("99%");
});

test("a node with 256 MiB deletes 26,000 keys of 2,000 bytes only in steps", {
  tags: "release",
  timeout: 300_000,
}, async (context) => {
  requireTool("go", context);
  if (!MemoryGroup.isAvailable) context.skip("needs cgroups: run as root on Linux");
  await using program = await goProgram();
  const conditions = { nodes: 1, tls: false, memoryMiB: 256 };
  await using cluster = await Deployment.start(THIS_CHECKOUT, conditions, program);
  await using store = await cluster.connect({ callTimeoutMs: 60_000 });
  const keyOf = (at: number) => `p/${at}/${randomBytes(1_000).toString("hex")}`;
  for (let part = 0; part < 52; part++)
    await Promise.all(Array.from({ length: 500 }, (_, at) => store.put(keyOf(at), "")));

  await expect(store.delete({ prefix: "p/" })).rejects.toMatchObject({ code: "TOO_MANY_KEYS" });
  const { deleted } = await store.delete({ prefix: "p/" }, { atomic: false });

  expect(deleted).toBe(26_000);
  await cluster.checkRunning("the deletion");
});

test("a node whose memory is lowered runs the oldest keyspaces that fit, and reports the others", {
  tags: "release",
  timeout: 300_000,
}, async () => {
  await using cluster = await startCluster({ nodes: 3 });
  await using store = await cluster.connect({ timeoutMs: 60_000, callTimeoutMs: 60_000 });
  const names = Array.from({ length: 13 }, (_, at) => `tenant-${13 - at}`);
  for (const name of names) await store.keyspaces.create(name);
  const node = cluster.node("n1");
  const waiting = async () =>
    (await store.keyspaces.list()).flatMap(({ name, members }) =>
      members.flatMap(({ node, problem }) => (problem ? `${name} on ${node}: ${problem}` : [])),
    );
  const readiness = async () => (await fetch(`http://${node.client}/readyz`)).status;
  const WITHIN = { timeout: 90_000 };

  const limits = { ...cluster.config.limits, memoryBytes: 256 * 1024 * 1024 };
  await writeFile(cluster.configPath, formatClusterConfig({ ...cluster.config, limits }));
  await cluster.restart(node);

  await expect
    .poll(waiting, WITHIN)
    .toEqual([
      expect.stringMatching(/^tenant-1 on n1: (?=.*\b12\b).*\b14\b/),
      expect.stringMatching(/^tenant-2 on n1: /),
    ]);
  expect(await readiness()).toBe(503);
  // The leader of `default` has more memory.
  await expect(store.keyspaces.create("another")).rejects.toMatchObject({
    code: "TOO_MANY_REPLICAS",
    message: expect.stringMatching(/\b12\b/),
  });

  for (const name of names.slice(0, 2)) await store.keyspaces.drop(name);
  await expect.poll(waiting, WITHIN).toEqual([]);
  await expect.poll(readiness, WITHIN).toBe(200);
});

test("a restore rejects a deletion in the backup that needs more than its memory", {
  tags: "release",
  timeout: 300_000,
}, async (context) => {
  if (!MemoryGroup.isAvailable) context.skip("needs cgroups: run as root on Linux");
  await using directory = await temporaryDirectory();
  const at = (name: string) => join(directory.path, name);
  const target = pathToFileURL(at("backup")).href;
  const timeoutMs = 120_000;
  await using store = await open({ data: at("first"), config: { backup: { target } } });
  // Otherwise the first snapshot of the backup could follow the deletion.
  await expect
    .poll(async () => (await holdfast(["backup", "status", target])).stdout, { timeout: timeoutMs })
    .toContain("to revision");
  for (let part = 0; part < 80; part++)
    await Promise.all(Array.from({ length: 1000 }, (_, key) => store.put(`${part}/${key}`, "")));
  const { revision } = await store.delete({ all: true }, { timeoutMs });
  await store.close();
  const node = { id: "n1", client: "127.0.0.1:1", peer: "127.0.0.1:2", data: at("restored") };
  await writeFile(at("cluster.yaml"), JSON.stringify({ cluster: "restored", nodes: [node] }));
  const bytes = 256 * 1024 * 1024;
  using container = new MemoryGroup(bytes);
  const restore = (...flags: string[]) =>
    holdfast(["backup", "restore-cluster", target, `--config=${at("cluster.yaml")}`, ...flags], {
      enter: container.prefix,
    });
  const rejection = /TOO_LITTLE_MEMORY: .* 48 MiB.* 49 MiB/;
  const embedded = { data: at("embedded"), restoreFrom: target, timeoutMs };

  expect(await restore()).toMatchObject({ code: 1, stderr: expect.stringMatching(rejection) });

  expect(await readdir(directory.path)).not.toContain("restored");
  expect((await restore(`--revision=${revision - 1}`)).stdout).toContain("80000 keys");
  // A configured budget does not keep an old write from replaying.
  await using small = await open({ ...embedded, config: { limits: { memoryBytes: bytes } } });
  expect(await small.get("0/0")).toBeUndefined();
});

test("the conversion of a snapshot of etcd rejects a revision before it fills the memory", {
  timeout: 300_000,
}, async (context) => {
  for (const tool of ["go", "etcd", "etcdctl"]) requireTool(tool, context);
  if (!MemoryGroup.isAvailable) context.skip("needs cgroups: run as root on Linux");
  await using program = await goProgram();
  await using directory = await temporaryDirectory();
  await using etcd = await Deployment.start("etcd", { nodes: 1, tls: false }, program);
  using clients = program.connect(etcd, { valueBytes: 1 });
  const file = join(directory.path, "etcd.db");
  await clients.run("fill:80000");
  await etcd.etcdctl("del", "--prefix", "load/", "--command-timeout=120s");
  await etcd.etcdctl("snapshot", "save", file);
  using container = new MemoryGroup(256 * 1024 * 1024);

  const { stderr } = await holdfast(["snapshot", "status", file], { enter: container.prefix });

  expect(stderr).toMatch(/TOO_LITTLE_MEMORY: .* 78643 /);
});

test("a node with little memory serves more large JSON requests at once than fit into it", {
  tags: "release",
  timeout: 180_000,
}, async () => {
  await using cluster = await startCluster({
    nodes: 1,
    limits: { memoryBytes: 256 * 1024 * 1024 },
  });
  const body = JSON.stringify({ key: "aw==", value: randomBytes(1_400_000).toString("base64") });
  const put = async () =>
    (await fetch(`http://${cluster.endpoints[0]}/v3/kv/put`, { method: "POST", body })).status;

  expect(await Promise.all(Array.from({ length: 40 }, put))).toEqual(Array(40).fill(200));
});

test("members with 256 MiB, TLS, passwords and S3 run as many keyspaces as they accept", {
  tags: "release",
  timeout: 600_000,
}, async (context) => {
  for (const tool of ["go", "etcdctl"]) requireTool(tool, context);
  if (!MemoryGroup.isAvailable) context.skip("needs cgroups: run as root on Linux");
  if (!hasS3Server()) context.skip("needs weed: npm run install:tools -- weed");
  await using program = await goProgram();
  await using s3 = await startS3Server((target) => openBackupStore(target).write("started", []));
  const flags = [`--holdfast-backup-target=${s3.target("cluster")}`];
  await using cluster = await Deployment.start(
    THIS_CHECKOUT,
    { nodes: 3, tls: true, memoryMiB: 256, flags },
    program,
  );
  const create = (name: string) => cluster.holdfast("keyspace", "create", name, "--timeout=60000");
  const names = Array.from({ length: 11 }, (_, at) => `tenant-${at + 1}`);
  for (const name of names) await create(name);
  await expect(create("another")).rejects.toThrow(/TOO_MANY_REPLICAS.*\b12\b/);
  await cluster.requirePassword();

  for (const keyspace of names) {
    const { answered } = await program.load(cluster, "large:2", { keyspace, seconds: 2 });
    expect(answered, keyspace).toBeGreaterThan(0);
  }
  await cluster.restart({ emptied: true });

  await cluster.checkRunning("the return of an emptied member");
});
