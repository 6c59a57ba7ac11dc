import { randomBytes } from "node:crypto";
import { readdir, stat, truncate } from "node:fs/promises";
import { join } from "node:path";
import {
  AdminEndpoint,
  AuthEndpoint,
  connectAdmin,
  type KeysSize,
  NodeAccess,
} from "@holdfast/client";
import { eventually, type NodeProcess, startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { startEtcd } from "../etcd/etcd-cluster.ts";
import { requireTool } from "../support/require-tool.ts";
import { holdfast } from "../support/run-command.ts";
import { repair, sharedCluster, untilAllCaughtUp } from "../support/shared-cluster.ts";

const CALL = { timeoutMs: 60_000 };

const cluster = sharedCluster();
const run = (...args: readonly string[]) =>
  holdfast([...args, `--endpoints=${cluster().endpoints}`]);

interface Output {
  readonly total: KeysSize;
  readonly largest: readonly (KeysSize & { readonly prefix: string })[];
  readonly isPartial: boolean;
  readonly isStale: boolean;
}

async function du(...args: readonly string[]): Promise<Output> {
  const { code, stdout, stderr } = await run("kv", "du", "-o", "json", ...args);
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  return JSON.parse(stdout);
}

function expectAbout(measured: number | undefined, bytes: number): void {
  expect(Math.abs((measured ?? 0) - bytes)).toBeLessThanOrEqual(0.1 * bytes);
}

/** Afterwards, the nodes read the values from their files and not from memory. */
async function restart(): Promise<void> {
  await Promise.all(cluster().nodes.map((node) => node.stop()));
  await Promise.all(cluster().nodes.map((node) => node.start()));
  await cluster().leader();
}

test("a rewritten key that owns half of the space comes first, and the totals are right", {
  timeout: 120_000,
}, async () => {
  const cases = [
    { root: "large/", value: () => randomBytes(60_000), versions: 40 },
    { root: "compressible/", value: () => Buffer.alloc(60_000), versions: 40 },
    { root: "medium/", value: () => Buffer.alloc(2_000), versions: 1_200 },
    { root: "small/", value: () => randomBytes(200), versions: 12_000 },
  ].map((one) => ({ ...one, hotBytes: `${one.root}jobs/state`.length + one.value().length }));
  await using store = await cluster().connect({ callTimeoutMs: 60_000 });
  for (const { root, value, versions } of cases) {
    const puts = Array.from({ length: versions }, () => store.put(`${root}jobs/state`, value()));
    for (let n = 1_000; n < 3_000; n++)
      puts.push(store.put(`${root}${n % 2 ? "users" : "carts"}/${n}`, randomBytes(1_200)));
    await Promise.all(puts);
  }
  await restart();

  for (const { root, versions, hotBytes } of cases) {
    const { total, largest } = await du(root);
    expect(largest[0]).toMatchObject({ prefix: `${root}jobs/`, keys: 1 });
    expectAbout(largest[0]?.historyBytes, (versions - 1) * hotBytes);
    expectAbout(total.liveBytes + total.historyBytes, versions * hotBytes + 2_000 * 1_220);
    expect(total.keys).toBe(2_001);
  }

  await store.delete({ prefix: "large/carts/" });
  const deleted = await du("large/carts/");
  expect(deleted.total).toMatchObject({ keys: 0, liveBytes: 0 });
  expectAbout(deleted.total.historyBytes, 1_000 * 1_232);

  await store.compact((await store.put("other", "")).revision);
  const compacted = await du("large/");
  expect(compacted.largest.map(({ prefix }) => prefix)).toEqual(["large/users/", "large/jobs/"]);
  expect(compacted.total.historyBytes).toBe(0);
  expectAbout(compacted.total.liveBytes, 1_000 * 1_216 + 60_016);
});

test("a node runs eight measurements at once, and stops those whose callers leave", async () => {
  await using store = await cluster().connect({ callTimeoutMs: 60_000 });
  await Promise.all(Array.from({ length: 30_000 }, (_, n) => store.put(`slow/${n}`, "v")));
  const [node] = cluster().nodes as [NodeProcess];
  using admin = new AdminEndpoint(node.client);
  const handled = async (code: string): Promise<number> => {
    const name = new RegExp(`^grpc_server_handled_total(?=.*"MeasurePrefixes")(?=.*"${code}")`);
    return [...(await node.metrics())].find(([one]) => name.test(one))?.[1] ?? 0;
  };
  const finished = await handled("OK");
  const leaving = new AbortController();

  const calls = Array.from({ length: 9 }, () =>
    admin.measurePrefixes({ ...CALL, signal: leaving.signal }).catch(({ code }) => code),
  );
  expect(await Promise.race(calls)).toBe("OVERLOADED");
  leaving.abort();

  expect((await Promise.all(calls)).filter((code) => code === "ABORTED")).toHaveLength(8);
  await eventually(async () => (await handled("Canceled")) === 8);
  expect(await handled("OK")).toBe(finished);
  expect((await admin.measurePrefixes({ prefix: "slow/", ...CALL })).total.keys).toBe(30_000);
});

test("needs no file of a large value", async () => {
  await using single = await startCluster({ nodes: 1 });
  const [node] = single.nodes as [NodeProcess];
  await using store = await single.connect();
  for (let n = 0; n < 20; n++) await store.put("blob", randomBytes(100_000));
  await node.stop();
  await node.start();
  await single.leader();
  const names = await readdir(node.data, { recursive: true });
  const files = names.filter((name) => name.endsWith(".values")).map((n) => join(node.data, n));
  const sizes = await Promise.all(files.map(async (file) => (await stat(file)).size));
  expect(Math.max(...sizes)).toBeGreaterThan(1_000_000);
  await Promise.all(files.map((file) => truncate(file)));
  using admin = connectAdmin(single.endpoints);

  const { total } = await admin.measurePrefixes(CALL);

  expectAbout(total.historyBytes, 1_900_000);
});

test("prints a table", async () => {
  await using store = await cluster().connect();
  for (const key of ["a/b/1", "a/b/2", "a/\u001b", "c", "c"])
    await store.put(`table/${key}`, "v".repeat(1_000));

  const { stdout } = await run("kv", "du", "table/", "--depth=2", "--limit=4");

  expect(stdout).toMatchInlineSnapshot(`
    "SIZE     SHARE  LIVE     HISTORY  KEYS  PREFIX
    3.0 KiB  60%    3.0 KiB  0 B      3     table/a/
    2.0 KiB  40%    2.0 KiB  0 B      2     table/a/b/
    2.0 KiB  40%    1007 B   1007 B   1     table/c
    1009 B   20%    1009 B   0 B      1     table/a/\\u{1b}
    4.9 KiB  100%   3.9 KiB  1007 B   4     (total)
    "
  `);
});

test("a node rejects requests beyond its limits", async () => {
  const [{ client }] = cluster().nodes as [NodeProcess];
  for (const request of [{ depth: 17 }, { limit: 1001 }, { prefix: btoa("x".repeat(1024)) }]) {
    const init = { method: "POST", body: JSON.stringify(request) };
    expect((await fetch(`http://${client}/v3/holdfast/prefixes`, init)).status).toBe(400);
  }
});

test("works without a quorum, and says that the sizes may be stale", async () => {
  await using store = await cluster().connect();
  await store.put("alone/a", "v");
  expect(await du("alone/")).toMatchObject({ isStale: false });
  await untilAllCaughtUp(cluster());
  await Promise.all(
    cluster()
      .nodes.slice(1)
      .map((node) => node.kill()),
  );

  try {
    expect(await du("alone/")).toMatchObject({ total: { keys: 1 }, isStale: true });
    expect((await run("kv", "du", "alone/")).stderr).toMatchInlineSnapshot(`
      "the node cannot reach a leader, so these sizes may be out of date
      "
    `);
  } finally {
    await repair(cluster());
  }
});

test("a node without a replica forwards the call to its keyspace", async () => {
  await using four = await startCluster({ nodes: 4 });
  await holdfast(["keyspace", "create", "shop", `--endpoints=${four.endpoints}`]);
  await using store = await four.connect({ keyspace: "shop" });
  await store.put("orders/1", "tea");

  for (const endpoint of four.endpoints) {
    using admin = connectAdmin(endpoint, { keyspace: "shop" });
    expect((await admin.measurePrefixes(CALL)).total).toMatchObject({ keys: 1, liveBytes: 11 });
  }
});

test("each keyspace has its own sizes", async () => {
  expect(await run("keyspace", "create", "shop")).toMatchObject({ code: 0 });
  expect(await run("put", "orders/1", "tea", "--keyspace=shop")).toMatchObject({ code: 0 });

  const { largest } = await du("--keyspace=shop");

  expect(largest).toMatchObject([{ prefix: "orders/", keys: 1, liveBytes: 11 }]);
  expect((await du("orders/")).total.keys).toBe(0);
});

test("measurements count for the rate limit of their keyspace", async () => {
  expect(await run("keyspace", "create", "limited", "--rate-limit=1")).toMatchObject({ code: 0 });
  await du("--keyspace=limited");
  using admin = connectAdmin(cluster().endpoints, { keyspace: "limited" });
  await admin.measurePrefixes(CALL);

  const calls = Array.from({ length: 8 }, () =>
    admin.measurePrefixes(CALL).catch(({ code }) => code),
  );

  expect(await Promise.all(calls)).toContain("OVERLOADED");
});

test("one user cannot take all measurements, and appears among the busiest clients", async () => {
  await using single = await startCluster({ nodes: 1 });
  const [{ client }] = single.nodes as [NodeProcess];
  await using store = await single.connect({ callTimeoutMs: 60_000 });
  await Promise.all(Array.from({ length: 30_000 }, (_, n) => store.put(`slow/${n}`, "v")));
  using auth = new AuthEndpoint(client);
  await auth.addUser("ann", "secret", CALL);
  await auth.addRole("reader", CALL);
  await auth.grantRole("ann", "reader", CALL);
  await auth.grantPermission("reader", { type: "read", keys: { prefix: "slow/" } }, CALL);
  await auth.enableWithRoot("secret", CALL);
  using ann = connectAdmin(client, { user: "ann", password: "secret" });
  using root = new AdminEndpoint(client, new NodeAccess({ user: "root", password: "secret" }));
  await Promise.all([ann.members(CALL), root.members(CALL)]);

  const calls = Array.from({ length: 9 }, () =>
    ann.measurePrefixes(CALL).catch(({ code }) => code),
  );
  expect(await Promise.race(calls)).toBe("OVERLOADED");

  expect((await root.measurePrefixes(CALL)).total.keys).toBe(30_000);
  expect((await Promise.all(calls)).filter((code) => code === "OVERLOADED")).toHaveLength(5);
  await eventually(async () => {
    await ann.measurePrefixes({ ...CALL, prefix: "slow/none" });
    return (await root.load(CALL)).clients.some(({ user }) => user === "ann");
  });
}, 60_000);

test("a quota finding of doctor names the largest prefix of its keyspace", async () => {
  await using full = await startCluster({ limits: { quotaBytes: 2 * 1024 * 1024 } });
  const on = (...args: readonly string[]) => holdfast([...args, `--endpoints=${full.endpoints}`]);
  expect(await on("keyspace", "create", "shop", "--quota=2MiB")).toMatchObject({ code: 0 });
  await using store = await full.connect();
  await using shop = await full.connect({ keyspace: "shop" });
  for (let n = 0; n < 28; n++) {
    await store.put(`/registry/${n < 25 ? "events" : "pods"}/${n}`, randomBytes(64 * 1024));
    await shop.put(`${n < 20 ? "orders" : "carts"}/${n}`, randomBytes(64 * 1024));
  }

  const [ofDefault, ofShop] = await eventually(
    async () => {
      const { findings } = JSON.parse((await on("doctor", "--json")).stdout);
      const found = ["quota", "keyspace-quota"].map((wanted) =>
        findings.find(({ code }: { readonly code: string }) => code === wanted),
      );
      return found.every(Boolean) && found;
    },
    { within: 40_000 },
  );

  expect(ofDefault.largestPrefix).toMatchObject({ prefix: "/registry/events/", keys: 25 });
  expect(ofShop.largestPrefix).toMatchObject({ prefix: "orders/", keys: 20 });
  const masked = ofShop.cause.replace(/\d\.\d MiB/, "SIZE");
  expect(`${masked}\n${ofShop.next}`).toMatchInlineSnapshot(`
    "it is using SIZE of 2.0 MiB; the largest prefix is orders/ (71%), with 1.3 MiB live and 0 B of history
    delete keys and compact, or run holdfast keyspace update shop --quota SIZE; holdfast kv du --keyspace shop lists the largest prefixes"
  `);
}, 90_000);

test("a user sees only the keys that it may read", async () => {
  await using store = await cluster().connect();
  for (const key of ["team/a/1", "team/a/2", "team/b/1", "team/c/1", "team/c/2"])
    await store.put(key, "v");
  await store.delete("team/b/1");
  using auth = new AuthEndpoint(cluster().endpoints[0] as string);
  await auth.addUser("ann", "secret", CALL);
  await auth.addRole("team", CALL);
  await auth.grantRole("ann", "team", CALL);
  await auth.grantPermission("team", { type: "read", keys: { prefix: "team/a/" } }, CALL);
  await auth.grantPermission("team", { type: "write", keys: { prefix: "team/b/" } }, CALL);
  await auth.grantPermission("team", { type: "read", keys: "team/c/2" }, CALL);
  await auth.enableWithRoot("secret", CALL);
  const ann = "--user=ann:secret";

  expect(await du("team/", ann)).toMatchObject({
    total: { keys: 3, liveBytes: 27, historyBytes: 0 },
    largest: [
      { prefix: "team/a/", keys: 2 },
      { prefix: "team/c/", keys: 1 },
    ],
    omitted: 0,
    isPartial: true,
  });
  expect(await du("team/a/", ann)).toMatchObject({ total: { keys: 2 }, isPartial: false });
  using admin = connectAdmin(cluster().endpoints, { user: "ann", password: "secret" });
  await expect(admin.measurePrefixes({ prefix: "team/b/", ...CALL })).rejects.toMatchObject({
    code: "PERMISSION_DENIED",
  });
});

test("etcd says that it cannot measure", async (context) => {
  requireTool("etcd", context);
  await using etcd = await startEtcd({ nodes: 1 });
  const address = etcd.endpoints.join();

  const { code, stderr } = await holdfast(["kv", "du", `--endpoints=${address}`]);

  expect(code).toBe(1);
  expect(stderr.replace(address, "ADDRESS")).toMatchInlineSnapshot(`
    "error UNIMPLEMENTED: ADDRESS cannot measure prefixes: it is not a Holdfast node
    "
  `);
});
