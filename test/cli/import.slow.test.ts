import { connect, EtcdEndpoint } from "@holdfast/client";
import { type Cluster, eventually } from "@holdfast/testkit";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { startEtcd } from "../etcd/etcd-cluster.ts";
import { etcdctl } from "../etcd/etcd-tools.ts";
import { masked } from "../support/masked.ts";
import { isInstalled, requireTool } from "../support/require-tool.ts";
import { type CommandOptions, holdfast, RunningCommand } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const KEYS = 1500;
const CALL = { timeoutMs: 30_000 };
const COPIED_WITHIN_MS = 20_000;
/** Long enough for busy machines to copy and renew a lease. */
const TTL_SECONDS = 8;
const target = sharedCluster({ nodes: 1 });
let etcd: Cluster;

beforeAll(async () => {
  if (isInstalled("etcd") && isInstalled("etcdctl")) etcd = await startEtcd();
});
afterAll(() => etcd?.stop());
beforeEach(async (context) => {
  requireTool("etcd", context);
  requireTool("etcdctl", context);
  await etcdctl(etcd, ["del", "", "--prefix"]);
  await using store = await connect(target().endpoints);
  await store.delete({ all: true });
});

const command = (...options: readonly string[]): string[] => [
  "--endpoints",
  target().endpoints.join(","),
  "cluster",
  "import",
  `etcd://${etcd.endpoints.join(",")}`,
  ...options,
];
const run = (args: readonly string[] = [], options: CommandOptions = {}) =>
  holdfast(command(...args), options);

test("all keys, values and leases are copied, also large and binary ones", async () => {
  using source = new EtcdEndpoint(etcd.endpoints[0] ?? "");
  const names = Array.from({ length: KEYS }, (_, at) => `small/${at}`);
  await Promise.all(names.map((name) => source.put(name, `value of ${name}`, CALL)));
  const large = Buffer.alloc(1_500_000, 7);
  for (let at = 0; at < 5; at++) await source.put(`large/${at}`, large, CALL);
  await source.put(Buffer.from([0xff, 0x00]), Buffer.from([0xfe]), CALL);
  const granted = await etcdctl(etcd, ["lease", "grant", "600"]);
  const [, lease = ""] = granted.stdout.split(" ");
  await etcdctl(etcd, ["put", `--lease=${lease}`, "leased", "1"]);

  const copied = await run(["-o", "json"]);

  expect(copied).toMatchObject({ code: 0, stderr: "" });
  expect(JSON.parse(copied.stdout)).toMatchObject({ keys: KEYS + 7 });
  await using store = await connect(target().endpoints);
  expect((await store.get("small/1499"))?.text()).toBe("value of small/1499");
  expect((await store.get("large/4"))?.value.length).toBe(large.length);
  expect((await store.get(Buffer.from([0xff, 0x00])))?.value).toEqual(Uint8Array.from([0xfe]));
  using node = new EtcdEndpoint(target().endpoints[0] ?? "");
  const copiedLease = await node.timeToLive(BigInt(`0x${lease}`), { ...CALL, keys: true });
  expect(copiedLease).toMatchObject({ grantedSeconds: 600, keys: [Buffer.from("leased")] });
});

test("a cluster that has keys with the prefix is rejected, and other prefixes are not", async () => {
  await etcdctl(etcd, ["put", "shop/1", "new"]);
  await etcdctl(etcd, ["put", "other/1", "new"]);
  await using store = await connect(target().endpoints);
  await store.put("shop/2", "old");

  const rejected = await run();

  expect(rejected).toMatchObject({ code: 3, stderr: expect.stringContaining("KEYS_EXIST") });
  expect(masked(rejected.stderr)).toMatchInlineSnapshot(`
    "error KEYS_EXIST: the cluster already contains keys (1); nothing was changed
      next: import another --prefix, or into an empty keyspace. If an interrupted import left these keys, back up this cluster with holdfast snapshot save, run holdfast del PREFIX --prefix, and import again"
  `);
  expect(await run(["--prefix", "other/"])).toMatchObject({ code: 0 });
  const { entries } = await store.range({ prefix: "" });
  expect(entries.map(({ key }) => key)).toEqual(["other/1", "shop/2"]);
});

test("--follow copies puts, deletions and leases until it is stopped", async () => {
  for (const key of ["a", "b", "c"]) await etcdctl(etcd, ["put", key, "before"]);
  await using store = await connect(target().endpoints);
  await using importing = new RunningCommand(command("--follow", "-o", "json"));
  await importing.prints(/"keys":3,/, { within: COPIED_WITHIN_MS });

  await etcdctl(etcd, ["put", "a", "after"]);
  await etcdctl(etcd, ["del", "b"]);
  const granted = await etcdctl(etcd, ["lease", "grant", String(TTL_SECONDS)]);
  const [, lease = ""] = granted.stdout.split(" ");
  await etcdctl(etcd, ["put", `--lease=${lease}`, "leased", "1"]);
  await etcdctl(etcd, ["txn"], { input: "\nput d 1\nput e 1\n\n\n" });
  await eventually(async () => (await store.get("leased"))?.lease === BigInt(`0x${lease}`), {
    within: COPIED_WITHIN_MS,
    what: "a key with a lease in the target",
  });
  // Nobody renews the lease in etcd.
  await eventually(async () => (await store.get("leased")) === undefined, {
    within: COPIED_WITHIN_MS,
    what: "the end of the lease in the target",
  });
  importing.signal("SIGINT");

  expect(await importing.exited).toBe(0);
  expect(importing.stdout).toMatch(/"keys":4,/);
  const { entries } = await store.range({ prefix: "" });
  expect(entries.map((entry) => `${entry.key}=${entry.text()}`)).toEqual([
    "a=after",
    "c=before",
    "d=1",
    "e=1",
  ]);
  const [, , d, e] = entries;
  expect(d?.modRevision).toBe(e?.modRevision);
});

test("--follow keeps the leases in the target while the source does not respond", async () => {
  await using source = await startEtcd();
  await using store = await connect(target().endpoints);
  const from = `etcd://${source.endpoints.join(",")}`;
  await using importing = new RunningCommand([
    ...command().slice(0, -1),
    from,
    "--follow",
    "-o",
    "json",
  ]);
  await importing.prints(/"hash":/, { within: COPIED_WITHIN_MS });
  const granted = await etcdctl(source, ["lease", "grant", String(TTL_SECONDS)]);
  const [, lease = ""] = granted.stdout.split(" ");
  await etcdctl(source, ["put", `--lease=${lease}`, "leased", "1"]);
  await eventually(async () => (await store.get("leased")) !== undefined, {
    within: COPIED_WITHIN_MS,
  });

  process.kill(Number(source.nodes[0]?.pid), "SIGSTOP");

  const end = performance.now() + 1.5 * TTL_SECONDS * 1000;
  await eventually(() => performance.now() > end, { within: COPIED_WITHIN_MS });
  expect(await store.get("leased")).toBeDefined();
});

test("an etcd with authentication is copied with --source-user", async () => {
  await using guarded = await startEtcd();
  await etcdctl(guarded, ["put", "secret/1", "1"]);
  for (const step of ["user add root:pw", "user grant-role root root", "auth enable"]) {
    expect(await etcdctl(guarded, step.split(" "))).toMatchObject({ code: 0 });
  }
  const source = `etcd://${guarded.endpoints.join(",")}`;
  const args = ["--endpoints", target().endpoints.join(","), "cluster", "import", source];
  const login = ["--source-user", "root", "--allow-anonymous"];

  expect(await holdfast(args)).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/SOURCE_REFUSED.*--source-user/s),
  });
  const copied = await holdfast([...args, ...login], { input: "pw\n" });

  expect(copied.code).toBe(0);
  expect(masked(copied.stdout)).toMatchInlineSnapshot(
    `"copied and verified 1 key at source revision 2; hash of keys and values: ID"`,
  );
});

test("a wrong address and a wrong scheme are rejected with a next step", async () => {
  const args = ["--endpoints", target().endpoints.join(","), "cluster", "import"];

  const unreachable = await holdfast([...args, "etcd://127.0.0.1:1"]);

  expect(unreachable).toMatchObject({
    code: 4,
    stderr: expect.stringMatching(
      /^(?=.*SOURCE_UNAVAILABLE)(?=.*127\.0\.0\.1:1\b).*--source-cacert/s,
    ),
  });
  expect(await holdfast([...args, "http://127.0.0.1:1"])).toMatchObject({ code: 1 });
});
