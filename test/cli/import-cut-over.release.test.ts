import { generateKeyPairSync } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { connect, EtcdEndpoint } from "@holdfast/client";
import { type Cluster, eventually, startCluster, temporaryDirectory } from "@holdfast/testkit";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { startEtcd } from "../etcd/etcd-cluster.ts";
import { etcdctl } from "../etcd/etcd-tools.ts";
import { requireTool } from "../support/require-tool.ts";
import { holdfast, RunningCommand } from "../support/run-command.ts";

const CALL = { timeoutMs: 30_000 };
const SOON = { within: 30_000 };
/** Like the revision of a restored cluster. */
const HIGH_REVISION = 1_800_000_000_000_000;

type Nodes = { readonly endpoints: readonly string[] };

beforeEach((context) => {
  requireTool("etcd", context);
  requireTool("etcdctl", context);
});

async function newEtcd(...flags: readonly string[]): Promise<Cluster> {
  const etcd = await startEtcd({ flags });
  onTestFinished(() => etcd.stop());
  return etcd;
}

async function newCluster(revision?: number): Promise<Nodes> {
  const cluster = await startCluster({ nodes: 1 });
  onTestFinished(() => cluster[Symbol.asyncDispose]());
  await using store = await connect(cluster.endpoints);
  if (revision !== undefined) await store.raiseRevision(revision);
  return cluster;
}

function importArgs(from: Nodes, to: Nodes, ...options: readonly string[]): string[] {
  return [
    "--endpoints",
    to.endpoints.join(),
    "cluster",
    "import",
    `etcd://${from.endpoints.join()}`,
    ...options,
  ];
}

/** Imports while `changes` runs, and then presses Ctrl-C. */
async function follow(args: readonly string[], changes: () => Promise<unknown>): Promise<void> {
  await using importing = new RunningCommand([...args, "--follow", "-o", "json"]);
  await importing.prints(/"hash":/, SOON);
  await changes();
  importing.signal("SIGINT");
  expect(await importing.exited, importing.stderr).toBe(0);
}

function send({ endpoints }: Nodes, path: string, request: object): Promise<Response> {
  return fetch(`http://${endpoints[0]}/v3/${path}`, {
    method: "POST",
    body: JSON.stringify(request),
  });
}

async function post(nodes: Nodes, path: string, request: object): Promise<void> {
  const response = await send(nodes, path, request);
  expect(response.status, await response.text()).toBe(200);
}

const grant = (nodes: Nodes, ID: number) => post(nodes, "lease/grant", { ID, TTL: 600 });
const put = (nodes: Nodes, key: string, lease = 0) =>
  post(nodes, "kv/put", { key: btoa(key), lease });
const remove = (nodes: Nodes, key: string) => post(nodes, "kv/deleterange", { key: btoa(key) });

async function stateOf({ endpoints }: Nodes) {
  using node = new EtcdEndpoint(endpoints[0] ?? "");
  const { entries, revision } = await node.range({ prefix: "" }, { limit: 0, revision: 0 }, CALL);
  const keys = entries.map(({ key, createRevision, modRevision, lease }) => {
    return { key, createRevision, modRevision, lease };
  });
  return { keys, revision, leases: (await node.leases(CALL)).toSorted() };
}

/** Lease b holds the lock `job` and has changed its key, as a leader does. Lease a waits. */
async function queueForLock(source: Nodes): Promise<void> {
  for (const id of [0xa, 0xb]) await grant(source, id);
  for (let at = 0; at < 5; at++) await put(source, "other");
  await put(source, "job/b", 0xb);
  await put(source, "job/a", 0xa);
  await put(source, "job/b", 0xb);
  await remove(source, "other");
}

async function expectContinuesAbove(source: Nodes, target: Nodes): Promise<void> {
  const { revision } = await stateOf(source);
  await using store = await connect(target.endpoints);
  expect((await store.put("next", "")).revision).toBeGreaterThan(revision + 1);
  await using resumed = store.watch({ prefix: "" }, { from: revision + 1 });
  await expect(resumed.next()).rejects.toMatchObject({ code: "COMPACTED" });
}

test.each([
  { what: "etcd", start: () => newEtcd() },
  { what: "a restored cluster", start: () => newCluster(HIGH_REVISION) },
])("keys from $what keep their revisions, so a lock keeps its holder", async ({ start }) => {
  const [source, target] = await Promise.all([start(), newCluster()]);
  await queueForLock(source);
  using node = new EtcdEndpoint(source.endpoints[0] ?? "");
  // More than one page and one batch.
  for (let first = 0; first < 1500; first += 25) {
    await Promise.all(
      Array.from({ length: 25 }, (_, at) => node.put(`${(first + at) % 1100}`, "", CALL)),
    );
  }

  expect(await holdfast(importArgs(source, target))).toMatchObject({ code: 0, stderr: "" });

  expect((await stateOf(target)).keys).toEqual((await stateOf(source)).keys);
  const lock = (lease: number) => post(target, "lock/lock", { name: btoa("job"), lease });
  const waiting = lock(0xa).then(() => "a");
  expect(await Promise.race([waiting, lock(0xb).then(() => "b")])).toBe("b");
  await remove(target, "job/b");
  await waiting;
  await expectContinuesAbove(source, target);
});

test("in a cluster with a higher revision, keys keep their order", async () => {
  const [source, target] = await Promise.all([newEtcd(), newCluster(HIGH_REVISION)]);
  await queueForLock(source);

  expect(await holdfast(importArgs(source, target))).toMatchObject({ code: 0, stderr: "" });

  expect((await stateOf(target)).keys).toMatchObject([
    { key: "job/a", createRevision: HIGH_REVISION + 2, modRevision: HIGH_REVISION + 2 },
    { key: "job/b", createRevision: HIGH_REVISION + 1, modRevision: HIGH_REVISION + 3 },
  ]);
  await expectContinuesAbove(source, target);
});

test.each([
  { options: [], leases: [1n, 2n] },
  { options: ["--prefix", "shop/"], leases: [1n] },
  { options: ["--prefix", "none/"], leases: [] },
])("an import with $options has the leases $leases, and a higher revision", async (expected) => {
  const [source, target] = await Promise.all([newEtcd(), newCluster()]);
  for (const id of [1, 2]) await grant(source, id);
  for (let at = 0; at < 5; at++) await put(source, "shop/1", 1);

  expect(await holdfast(importArgs(source, target, ...expected.options))).toMatchObject({
    code: 0,
  });

  expect((await stateOf(target)).leases).toEqual(expected.leases);
  await expectContinuesAbove(source, target);
});

test("--follow ends with the revisions and the leases of the source", async () => {
  const [source, target] = await Promise.all([newEtcd(), newCluster()]);
  await queueForLock(source);
  await grant(source, 1);
  await put(source, "revoked", 1);
  using node = new EtcdEndpoint(source.endpoints[0] ?? "");

  await follow(importArgs(source, target), async () => {
    await Promise.all(Array.from({ length: 300 }, (_, at) => node.put(`${at % 200}`, "", CALL)));
    await post(source, "lease/revoke", { ID: 1 });
    await grant(source, 2);
    // The holder queues again: the keys and values are as before, but not their order.
    await remove(source, "job/b");
    await put(source, "job/b", 0xb);
  });

  const { keys, leases } = await stateOf(source);
  expect(await stateOf(target)).toMatchObject({ keys, leases });
  await expectContinuesAbove(source, target);
});

async function asRoot(nodes: Nodes, ...steps: readonly string[]): Promise<void> {
  for (const step of steps) {
    expect(await etcdctl(nodes, ["--user=root:pw", ...step.split(" ")])).toMatchObject({ code: 0 });
  }
}

/** Turns authentication on. The user `mover` can read and write all keys. */
async function secure(nodes: Nodes): Promise<void> {
  const perm = { permType: "READWRITE", key: btoa("\0"), range_end: btoa("\0") };
  for (const name of ["root", "mover"]) {
    await post(nodes, "auth/user/add", { name, password: "pw" });
    await post(nodes, "auth/role/add", { name });
    await post(nodes, "auth/role/grant", { name, perm });
    await post(nodes, "auth/user/grant", { user: name, role: name });
  }
  await post(nodes, "auth/enable", {});
}

async function etcdWithJwt(): Promise<Cluster> {
  const directory = await temporaryDirectory();
  onTestFinished(() => directory.remove());
  const file = join(directory.path, "key.pem");
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  await writeFile(file, privateKey.export({ type: "sec1", format: "pem" }));
  return newEtcd(`--auth-token=jwt,priv-key=${file},sign-method=ES256`);
}

test.each([
  // Turning authentication off ends all simple tokens, as their TTL does.
  { what: "simple token", start: () => newEtcd(), steps: ["auth disable", "auth enable"] },
  { what: "JWT", start: etcdWithJwt, steps: ["role add other"] },
])(
  "--follow logs in again when its $what has ended, also after a restart",
  async ({ start, steps }) => {
    const [source, target] = await Promise.all([start(), newCluster()]);
    await secure(source);
    const copiedKeys = async () => (await stateOf(target)).keys.map(({ key }) => key);
    const login = ["--source-user", "mover:pw", "--allow-anonymous"];

    await follow(importArgs(source, target, ...login), async () => {
      await asRoot(source, "put a 1");
      await eventually(async () => (await copiedKeys()).length > 0, SOON);
      await asRoot(source, ...steps);
      source.nodes[0]?.killNow();
      await source.nodes[0]?.exited();
      // With authentication, etcd does not tell an anonymous client of its leader.
      await source.nodes[0]?.start();
      await eventually(() => asRoot(source, "get a").then(() => true), SOON);
      await asRoot(source, "put b 1", "lease grant 600");
    });

    expect(await copiedKeys()).toEqual(["a", "b"]);
    expect((await stateOf(target)).leases).toHaveLength(1);
  },
);

test("a user without the role root is rejected before the import writes anything", async () => {
  const [source, target] = await Promise.all([newEtcd(), newCluster()]);
  await put(source, "a");
  await secure(target);

  const rejected = await holdfast(importArgs(source, target, "--user", "mover:pw"));

  expect(rejected.stderr).toContain("PERMISSION_DENIED");
  expect(await holdfast(importArgs(source, target, "--user", "root:pw"))).toMatchObject({
    code: 0,
  });
});
