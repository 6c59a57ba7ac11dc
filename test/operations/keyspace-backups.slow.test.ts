import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { gunzipSync } from "node:zlib";
import { keyspaceStore, openBackupStore, readHistories, readSettings } from "@holdfast/backup";
import { connectKeyspaces, type Holdfast } from "@holdfast/client";
import { type Cluster, eventually, startCluster, temporaryDirectory } from "@holdfast/testkit";
import { afterAll, beforeAll, expect, test } from "vitest";
import { enableAuthOnlyIn } from "../support/keyspace-auth.ts";
import { masked } from "../support/masked.ts";
import { holdfast, RunningCommand } from "../support/run-command.ts";

// The tests share one cluster, and each continues where the last one ended.
const POLL = { timeout: 60_000, interval: 200 };
const PATIENT = { timeoutMs: POLL.timeout, callTimeoutMs: POLL.timeout };
const HOUR_MS = 3_600_000;
const ETCD_SNAPSHOT = new URL(
  "../../packages/store/backup/test/golden/etcd-3.7.4.db.gz",
  import.meta.url,
);

const directory = await temporaryDirectory();
const at = (name: string): string => join(directory.path, name);
const target = pathToFileURL(at("backup")).href;
let cluster: Cluster;
let store: Holdfast;

beforeAll(async () => {
  const backup = { target, snapshotEveryMs: HOUR_MS, retentionMs: HOUR_MS, drillEveryMs: HOUR_MS };
  cluster = await startCluster({ backup, audit: { file: at("audit.log") } });
  store = await cluster.connect(PATIENT);
  await store.keyspaces.create("shop", { quotaBytes: 1e9, users: ["ann"] });
  await untilArchived("shop", 1);
  const shop = store.keyspace("shop");
  await shop.put("price", "1");
  await shop.put("price", "2");
  await shop.put("leased", "x".repeat(1_000_000), { ttlSeconds: 3_600 });
  await untilArchived("shop", 4);
});

afterAll(async () => {
  await store.close();
  await cluster.stop();
  await directory.remove();
});

async function run(line: string, code = 0): Promise<string> {
  const result = await holdfast([
    ...line.split(" "),
    "--endpoints",
    cluster.endpoints.join(),
    "--timeout",
    "60000",
  ]);
  expect(result.code, `${line}: ${result.stderr}`).toBe(code);
  return result.stdout + result.stderr;
}

/**
 * Waits until the backup has the settings and a revision of the keyspace that has this name now.
 */
async function untilArchived(name: string, revision: number): Promise<void> {
  const id = (await store.keyspaces.describe(name)).id.toString(16);
  const part = keyspaceStore(openBackupStore(target), name);
  const newest = async () => (await readHistories(part, id)).at(-1)?.ranges().at(-1)?.to.revision;
  const isArchived = async () => ((await newest()) ?? 0) >= revision && readSettings(part, id);
  await eventually(isArchived, { within: POLL.timeout, what: `the backup of ${name}` });
}

/** Reads with a new client, because a client stays with the keyspace that first had the name. */
async function entriesOf(keyspace: string, user = {}) {
  await using client = await cluster.connect({ ...PATIENT, ...user, keyspace });
  const { entries } = await client.range({ prefix: "" });
  return entries.map(({ key, value, modRevision, version, lease }) => ({
    key,
    bytes: value.length,
    modRevision,
    version,
    lease,
  }));
}

test("status and drill work for a keyspace", async () => {
  const status = JSON.parse(await run(`backup status ${target} --keyspace shop -o json`));
  expect(status.restorable).toMatchObject([{ to: { revision: 4 } }]);
  const drill = JSON.parse(await run(`backup drill ${target} --keyspace shop -o json`));
  expect(drill).toMatchObject({ revision: 4 });
  expect(await run(`backup status ${target} --keyspace shpo`, 2)).toContain("shpo");
  expect((await cluster.nodes[0]?.metrics())?.get('holdfast_backup_failing{keyspace="shop"}')).toBe(
    0,
  );
});

test("only a snapshot of default says that it lacks keyspaces", async () => {
  const warningOf = async (name: string) => {
    const save = ["snapshot", "save", at(`${name}.db`), "--keyspace", name, "--timeout", "60000"];
    const { code, stderr } = await holdfast([...save, "--endpoints", cluster.endpoints.join()]);
    expect(code, stderr).toBe(0);
    return masked(stderr);
  };

  expect(await warningOf("default")).toMatchInlineSnapshot(
    `"warning: this snapshot is missing 1 named keyspace (shop): run holdfast snapshot save without --keyspace to save all keyspaces"`,
  );
  expect(await warningOf("shop")).toBe("");
});

test("a bound user does not get default while the keyspace has authentication off", async () => {
  expect(await run("put stray 1 --user ann:example", 1)).toMatch(/NOT_AUTHENTICATED.*shop/);
});

test("the commands that complete a restore name the history", async () => {
  const nodes = [{ id: "n1", client: "127.0.0.1:3000", peer: "127.0.0.1:3001", data: at("lone") }];
  await writeFile(at("lone.yaml"), JSON.stringify({ cluster: "lone", nodes }));
  const restore = `backup restore-cluster ${target} --config ${at("lone.yaml")}`;
  const { id } = await store.keyspaces.describe("shop");

  expect(masked(await run(restore, 3))).toMatchInlineSnapshot(
    `"error TOO_FEW_NODES: keyspace "shop" requires 3 nodes, but only 1 can host a replica (n1): start or add a node. Use --keyspace default to omit the named keyspaces"`,
  );
  expect(await run(`${restore} --keyspace default`)).toContain(
    `--cluster ${id.toString(16)} --keyspace shop`,
  );
});

test("a corrupted file, a broken transfer and a name in use leave nothing behind", async () => {
  const files = () =>
    Promise.all(cluster.nodes.map(({ data }) => readdir(join(data, "keyspaces"))));
  const before = await files();
  const bytes = await readFile(at("shop.db"));
  const hashAt = -5 - bytes.readUInt32BE(bytes.length - 4);
  await writeFile(at("corrupted.db"), bytes.with(hashAt, (bytes.at(hashAt) ?? 0) ^ 1));
  async function* broken() {
    yield bytes.subarray(8, 600);
    throw new Error("cannot read");
  }
  const options = { replicas: 3, bumpRevision: 0, highestRevision: 0, history: "" };

  expect(
    await run(`backup restore-keyspace ${at("corrupted.db")} --keyspace copy --allow-anonymous`, 3),
  ).toContain("SNAPSHOT_DAMAGED");
  expect(await run(`backup restore-keyspace ${at("shop.db")} --keyspace shop`, 3)).toContain(
    "KEYSPACE_EXISTS",
  );
  await expect(
    connectKeyspaces(cluster.endpoints, POLL.timeout).restore("copy", broken(), options),
  ).rejects.toThrow("cannot read");

  await expect.poll(files, POLL).toEqual(before);
  expect(await store.keyspaces.list()).toMatchObject([{ name: "shop" }]);
});

test("a restore does not guess its source keyspace", async () => {
  const keys = `backup restore-keys ${target} --prefix price`;
  for (const restore of [`backup restore-keyspace ${target} --into copy`, keys])
    expect(await run(restore, 1)).toMatch(/USAGE: .*--keyspace .*, shop\)/);
  expect(await run(`${keys} --dry-run --keyspace shop`)).toContain("shop");

  const env = { HOLDFAST_KEYSPACE: "shop" };
  const { stderr } = await holdfast(["backup", "restore-cluster", target, "--config", "new.yaml"], {
    env,
  });
  expect(stderr).toContain("HOLDFAST_KEYSPACE");
});

test("an earlier state becomes a keyspace beside its source", async () => {
  await run(
    `backup restore-keyspace ${target} --keyspace shop --revision 2 --into copy --bump-revision 0`,
  );

  expect(await entriesOf("copy")).toMatchObject([{ key: "price", modRevision: 2 }]);
  expect(await store.keyspace("copy").put("own", "")).toMatchObject({ revision: 3 });
  expect(await store.keyspaces.describe("copy")).toMatchObject({ quotaBytes: 1e9, users: [] });
  expect(await entriesOf("shop")).toMatchObject([
    { key: "leased" },
    { key: "price", modRevision: 3 },
  ]);
});

test("the audit log has the outcome of each restore", async () => {
  const outcomes = async () =>
    (await readFile(at("audit.log"), "utf8")).match(/(?<=RestoreKeyspace.*"status":")\w+/g);

  await expect.poll(outcomes, POLL).toHaveLength(4);
  expect((await outcomes())?.filter((status) => status === "OK")).toHaveLength(1);
});

test("a dropped keyspace stays restorable, apart from the next one of its name", async () => {
  await untilArchived("copy", 3);
  const { id } = await store.keyspaces.describe("copy");
  await store.keyspaces.drop("copy");
  await store.keyspaces.create("copy");
  await untilArchived("copy", 1);
  await store.keyspaces.drop("copy");
  const restore = `backup restore-keyspace ${target} --keyspace copy --into old`;

  expect(await run(restore, 3)).toContain("CLUSTER_NOT_CHOSEN");
  await run(`${restore} --cluster ${id.toString(16)}`);

  expect(await entriesOf("old")).toMatchObject([{ key: "own" }, { key: "price" }]);
});

test("a snapshot of etcd becomes a keyspace", async () => {
  await writeFile(at("etcd.db"), gunzipSync(await readFile(ETCD_SNAPSHOT)));

  const { revision, restored } = JSON.parse(
    await run(`backup restore-keyspace ${at("etcd.db")} --keyspace etcd --allow-anonymous -o json`),
  );

  expect(restored.keys).toBeGreaterThan(0);
  expect(revision).toBeGreaterThan(restored.revision + 1_000_000_000);
});

/** The last replica of a keyspace can be saved without a quorum. */
async function saveFromLastReplica(): Promise<void> {
  await cluster.node("n1").start();
  const keyspaces = connectKeyspaces(cluster.endpoints, POLL.timeout);
  await expect
    .poll(() => keyspaces.describe("shop"), POLL)
    .toMatchObject({ health: "unavailable", revision: 5 });
  const save = (file: string) =>
    `snapshot save ${at(file)} --serializable --keyspace shop --user root`;
  const [rejection] = await Promise.all([
    run(`${save("rejected.db")}:wrong`, 1),
    run(`${save("last.db")}:example`),
  ]);
  expect(rejection).toContain("NOT_AUTHENTICATED");
  await cluster.node("n1").kill();
}

test("after the loss of all nodes, the backup and the last replica bring back keys, leases and users", {
  timeout: 300_000,
}, async () => {
  const root = { user: "root", password: "example" };
  for (const line of ["user add root:example", "user grant-role root root"])
    await run(`${line} --keyspace shop`);
  await enableAuthOnlyIn("shop", cluster.node("n1").client);
  {
    await using shop = await cluster.connect({ ...PATIENT, ...root, keyspace: "shop" });
    await untilArchived("shop", (await shop.put("last", "")).revision);
  }
  const entries = await entriesOf("shop", root);
  const [last] = cluster.nodes;
  const revisionOfLast = async () =>
    (await last?.metrics())?.get('holdfast_keyspace_revision{keyspace="shop"}');
  await expect.poll(revisionOfLast, POLL).toBe(5);
  await store.close();
  // After a crash, only a quorum could tell the last replica that its newest entries are committed.
  await Promise.all(cluster.nodes.map((node) => (node === last ? node.stop() : node.kill())));
  await saveFromLastReplica();
  await Promise.all(cluster.nodes.map((node) => node.wipe()));

  const printed = await run(
    `backup restore-cluster ${target} --config ${cluster.configPath} -o json`,
  );
  await cluster.start();
  await run(`backup restore-keyspace ${at("last.db")} --keyspace saved --allow-anonymous`);

  expect(JSON.parse(printed.split("\n")[0] ?? "").keyspaces).toMatchObject([
    { keyspace: "shop" },
    { keyspace: "old" },
    { keyspace: "etcd" },
  ]);
  for (const name of ["shop", "saved"]) expect(await entriesOf(name, root)).toEqual(entries);
  await expect(entriesOf("shop")).rejects.toMatchObject({ code: "NOT_AUTHENTICATED" });
  store = await cluster.connect(PATIENT);
  expect(await store.keyspaces.describe("shop")).toMatchObject({ quotaBytes: 1e9, users: ["ann"] });
  await untilArchived("shop", 1e9);
  const [lost, next] = await readHistories(keyspaceStore(openBackupStore(target), "shop"));
  expect(next?.origin?.restoredFrom).toBe(lost?.id);
});

test("--force-new-cluster also forces the named keyspaces of its node", async () => {
  const { revision } = await store.keyspaces.describe("old");
  await store.close();
  await Promise.all(cluster.nodes.map((node) => node.stop()));

  await using forced = new RunningCommand([
    "serve",
    "--config",
    cluster.configPath,
    "--node",
    "n1",
    "--force-new-cluster",
  ]);
  await forced.prints(/"event":"start"/, { within: POLL.timeout });

  await using old = await cluster.connect({ ...PATIENT, keyspace: "old" });
  expect((await old.put("forced", "")).revision).toBeGreaterThan(revision + 1);
});
