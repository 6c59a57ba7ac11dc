import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { EtcdEndpoint } from "@holdfast/client";
import { type Cluster, startCluster, temporaryDirectory } from "@holdfast/testkit";
import { Etcd3, EtcdPermissionDeniedError } from "etcd3";
import { expect, test, vi } from "vitest";
import { startEtcd } from "../etcd/etcd-cluster.ts";
import { restoreEtcd } from "../etcd/etcd-tools.ts";
import { requireTool } from "../support/require-tool.ts";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const DAY_S = 86_400;
const cluster = sharedCluster({ nodes: 1 });
const run = (on: Cluster, ...args: readonly string[]) =>
  holdfast([...args, `--endpoints=${on.endpoints}`, "--timeout=1m"]);

test("neither the CLI nor an etcd client revokes or renews the lease of a key with a TTL", async () => {
  await using store = await cluster().connect();
  await store.put("token", "", { ttlSeconds: 600 });
  const id = (await store.get("token"))?.lease ?? 0n;

  for (const action of [["revoke"], ["keep-alive", "--once"]]) {
    const { code, stderr } = await run(cluster(), "lease", ...action, id.toString(16));
    expect([code, stderr]).toEqual([1, expect.stringContaining("error INVALID_ARGUMENT")]);
  }
  const etcd = new Etcd3({ hosts: `http://${cluster().endpoints[0]}` });
  const revocation = await etcd.leaseClient.leaseRevoke({ ID: `${id}` }).catch((error) => error);
  etcd.close();

  expect(revocation).toBeInstanceOf(EtcdPermissionDeniedError);
  expect(await store.timeToLive("token")).toBeCloseTo(600, -2);
});

test("an export of an earlier revision has a deleted key with its deadline", async () => {
  await using store = await cluster().connect();
  const { revision } = await store.put("deleted/token", "", { ttlSeconds: 6_000 });
  await store.delete("deleted/token");

  const { stdout } = await run(
    cluster(),
    "kv",
    "export",
    "-",
    "--prefix=deleted/",
    `--rev=${revision}`,
  );

  const remainingMs = Date.parse(JSON.parse(stdout).expiresAt) - Date.now();
  expect(remainingMs / 1000).toBeCloseTo(6_000, -2.3);
});

test("an export never shortens a TTL", async () => {
  await using store = await cluster().connect();
  const deadline = Date.now() + 600_000;
  await store.put("rounded/token", "", { ttlSeconds: 600 });

  const { stdout } = await run(cluster(), "kv", "export", "-", "--prefix=rounded/");

  expect(Date.parse(JSON.parse(stdout).expiresAt)).toBeGreaterThanOrEqual(deadline);
});

test("a wrong clock on the operator's machine changes no TTL in an export, import or restore", async () => {
  await using files = await temporaryDirectory();
  const [saved, exported] = [join(files.path, "saved.db"), join(files.path, "keys.jsonl")];
  await using store = await cluster().connect();
  await store.put("shifted/token", "", { ttlSeconds: 6_000 });
  await run(cluster(), "snapshot", "save", saved);
  const shifted = (days: number, ...args: readonly string[]) => {
    const shift = `const{now}=Date;Date.now=()=>now()+${days * DAY_S * 1000}`;
    return holdfast([...args, "--prefix=shifted/", `--endpoints=${cluster().endpoints}`], {
      env: { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(shift)}` },
    });
  };

  await shifted(-1, "kv", "export", exported);
  await shifted(1, "kv", "import", exported, "--into=imported/");
  await shifted(1, "backup", "restore-keys", saved, "--into=from-backup/");

  for (const key of ["imported/token", "from-backup/token"])
    expect(await store.timeToLive(key), key).toBeCloseTo(6_000, -2.5);
});

test("a restored cluster keeps the deadlines of its snapshot", async () => {
  await using files = await temporaryDirectory();
  const file = join(files.path, "saved.db");
  await using store = await cluster().connect();
  const deadline = Date.now() + 8_000;
  await store.put("restored/short", "", { ttlSeconds: 8 });
  await store.put("restored/long", "", { ttlSeconds: 30 * DAY_S });
  await run(cluster(), "snapshot", "save", file);
  await using restored = await startCluster({ nodes: 1, start: [] });

  await holdfast(["backup", "restore-cluster", file, "--config", restored.configPath]);
  await restored.start();

  await using copy = await restored.connect();
  await expect.poll(() => copy.get("restored/short"), { timeout: 20_000 }).toBeUndefined();
  expect(Date.now()).toBeGreaterThanOrEqual(deadline);
  const remainingSeconds = (await store.timeToLive("restored/long")) ?? 0;
  expect(await copy.timeToLive("restored/long")).toBeCloseTo(remainingSeconds, -1);
});

test.for([
  { aheadS: 0, flags: [], leftS: 6_000 },
  { aheadS: 400, flags: [], leftS: 6_000 },
  { aheadS: 3_600, flags: ["--trust-clock"], leftS: 2_400 },
])(
  "etcd gives an exported key a lease of $leftS s, with a clock that is $aheadS s ahead and $flags",
  async ({ aheadS, flags, leftS }, context) => {
    requireTool("etcd", context);
    requireTool("etcdctl", context);
    await using files = await temporaryDirectory();
    const at = (name: string): string => join(files.path, name);
    await using source = await startCluster({ nodes: 1 });
    await using store = await source.connect();
    await store.put("exported", "", { ttlSeconds: 6_000 });
    await run(source, "snapshot", "save", at("saved"));

    await exportLater(aheadS, at("saved"), at("etcd.db"), ...flags);

    await restoreEtcd(at("etcd.db"), at("etcd"));
    await using etcd = await startEtcd({ flags: [`--data-dir=${at("etcd")}`] });
    using node = new EtcdEndpoint(etcd.endpoints[0] ?? "");
    const id = (await store.get("exported"))?.lease ?? 0n;
    const lease = await node.timeToLive(id, { timeoutMs: 30_000, keys: true });
    expect(lease?.keys).toEqual([Buffer.from("exported")]);
    expect(lease?.remainingSeconds).toBeCloseTo(leftS, -2.3);
  },
);

test.for([
  { ttlSeconds: DAY_S, aheadS: 700, why: "and may be old" },
  { ttlSeconds: 200, aheadS: 300, why: "which may have expired" },
])(
  "an export does not guess whether the clock is right, after $aheadS s",
  async ({ ttlSeconds, aheadS, why }) => {
    await using files = await temporaryDirectory();
    await using source = await startCluster({ nodes: 1 });
    const saved = join(files.path, "saved");
    await run(source, "put", "session", "ada", `--ttl=${ttlSeconds}`);
    await run(source, "snapshot", "save", saved);

    const { code, stderr } = await exportLater(aheadS, saved, join(files.path, "etcd.db"));

    expect([code, stderr]).toEqual([1, expect.stringMatching(`${why}.*--trust-clock`)]);
    expect(await readdir(files.path)).toEqual(["saved"]);
  },
);

function exportLater(seconds: number, ...args: readonly string[]) {
  vi.setSystemTime(Date.now() + seconds * 1000);
  return holdfast(["snapshot", "export", ...args]).finally(() => vi.useRealTimers());
}

test("an import from another Holdfast cluster keeps each deadline, and protects it", async () => {
  await using store = await cluster().connect({ callTimeoutMs: 60_000 });
  const ttls = Array.from({ length: 500 }, (_, at) => DAY_S + at);
  await Promise.all(ttls.map((ttlSeconds) => store.put(`many/${ttlSeconds}`, "", { ttlSeconds })));
  await using target = await startCluster({ nodes: 1 });

  const source = `etcd://${cluster().endpoints}`;
  const imported = await run(target, "cluster", "import", source, "--prefix=many/");

  expect(imported).toMatchObject({ code: 0 });
  await using copy = await target.connect();
  const { entries } = await copy.range({ prefix: "many/" });
  expect(entries).toHaveLength(ttls.length);
  for (const key of [`many/${DAY_S}`, `many/${DAY_S + 499}`]) {
    const [original, copied] = await Promise.all([store.timeToLive(key), copy.timeToLive(key)]);
    expect(copied).toBeCloseTo(original ?? 0, -1.3);
  }
  await expect(copy.revokeLease(entries[0]?.lease ?? 0n)).rejects.toMatchObject({
    code: "INVALID_ARGUMENT",
  });
});

test("an import succeeds although keys expire meanwhile", async () => {
  await using store = await cluster().connect({ callTimeoutMs: 60_000 });
  await using target = await startCluster({ nodes: 1 });
  let isImporting = true;
  const writing = (async () => {
    for (let at = 0; isImporting; at++) await store.put(`brief/${at}`, "", { ttlSeconds: 1 });
  })();

  const source = `etcd://${cluster().endpoints}`;
  const imported = await run(target, "cluster", "import", source, "--prefix=brief/");
  isImporting = false;
  await writing;

  expect(imported).toMatchObject({ code: 0 });
  await using copy = await target.connect();
  const count = async () => (await copy.range({ prefix: "brief/" })).count;
  await expect.poll(count, { timeout: 20_000 }).toBe(0);
});
