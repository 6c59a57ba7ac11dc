import { mkdir, readdir, rename, rm, symlink } from "node:fs/promises";
import { join } from "node:path";
import { startCluster } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";

const LONG = { timeout: 40_000 };

/** Starts four nodes, with the keyspace `shop` on the first three. The last one is drained. */
async function startShop() {
  const cluster = await startCluster({
    nodes: 4,
    roles: { n4: "standby" },
    healing: { deadAfterMs: 3_000 },
    enableFaults: true,
  });
  onTestFinished(() => cluster.stop());
  const store = await cluster.connect({ callTimeoutMs: 30_000 });
  onTestFinished(() => store.close());
  await expect.poll(() => store.endpoints, LONG).toHaveLength(4);
  await store.keyspaces.drain("n4");
  await store.keyspaces.create("shop");
  await store.keyspace("shop").put("kept", "");
  const state = async () => {
    const { health, members } = await store.keyspaces.describe("shop");
    return [health, ...members.map(({ node }) => node)].join(" ");
  };
  const until = (wanted: string) => expect.poll(state, LONG).toBe(wanted);
  await until("healthy n1 n2 n3");
  const root = join(cluster.node("n3").data, "keyspaces");
  const storesOfN3 = async () =>
    (await readdir(root)).filter((name) => name.includes("-")).map((name) => join(root, name));
  const [path = ""] = await storesOfN3();
  return { cluster, store, until, storesOfN3, path };
}

/**
 * Gives a store a path that is too long to delete, even for root. Returns the function that undoes
 * this.
 */
async function blockDeletion(store: string): Promise<() => Promise<void>> {
  const deep = `${"d".repeat(250)}/`.repeat(10);
  for (const top of ["a", "b"]) await mkdir(join(store, top, deep), { recursive: true });
  await rename(join(store, "b"), join(store, "a", deep, "b"));
  const former = `${store}.temporary`;
  const undo = () => rename(join(former, "a", deep, "b"), join(former, "b"));
  onTestFinished(() => undo().catch(() => undefined));
  return undo;
}

test("a directory that the node cannot delete does not keep the replica from returning", async () => {
  const { cluster, store, until, path } = await startShop();
  await blockDeletion(path);
  await store.keyspaces.drain("n4", { undo: true });
  await store.keyspaces.drain("n3");
  await until("healthy n1 n2 n4");
  await cluster.node("n3").untilLogged({ code: "replica-deletion-failed" });
  // The controller avoids a node on which the replica has failed.
  expect.soft(await cluster.node("n3").logged({ code: "replica-failed" })).toEqual([]);

  await store.keyspaces.drain("n3", { undo: true });
  await store.keyspaces.drain("n4");

  await until("healthy n1 n2 n3");
});

test("a node deletes a dropped keyspace as soon as it can, and the name is free before", async () => {
  const { cluster, store, until, storesOfN3, path } = await startShop();
  const allowDeletion = await blockDeletion(path);
  await store.keyspaces.drop("shop");
  await store.keyspaces.create("shop");
  await until("healthy n1 n2 n3");
  expect(await store.keyspace("shop").get("kept")).toBeUndefined();
  await cluster.node("n3").untilLogged({ code: "replica-deletion-failed" });

  await allowDeletion();

  await expect.poll(storesOfN3, LONG).toHaveLength(1);
});

test("a replica that fails after each start moves to another node", async () => {
  const { cluster, store, until, storesOfN3, path } = await startShop();
  await cluster.node("n3").stop();
  // The log opens, and then the state does not.
  for (const name of (await readdir(path)).filter((one) => /^state\.\d+$/.test(one))) {
    const lock = join(path, name, "LOCK");
    await rm(lock);
    await symlink(lock, lock);
  }
  await cluster.restart("n3");
  const third = async () => (await store.keyspaces.describe("shop")).members[2];
  await expect
    .poll(third, LONG)
    .toMatchObject({ role: "failed", problem: expect.stringContaining("LOCK") });

  await store.keyspaces.drain("n4", { undo: true });

  await until("healthy n1 n2 n4");
  await expect.poll(storesOfN3, LONG).toEqual([]);
  expect(await store.keyspace("shop").get("kept")).toBeDefined();
});

test("a keyspace continues while its leader's disk is full, and that replica recovers", async () => {
  const { cluster, store } = await startShop();
  const shop = store.keyspace("shop");
  const full = cluster.node((await store.keyspaces.describe("shop")).leader ?? "");
  await full.injectFaults({ disk: { full: true } });

  // More than the log has reserved.
  for (let at = 0; at < 100; at++) await shop.put("large", new Uint8Array(1_000_000));
  await full.endFaults();

  const { revision } = await shop.put("last", "");
  const applied = async () =>
    (await full.metrics()).get('holdfast_keyspace_revision{keyspace="shop"}');
  await expect.poll(applied, LONG).toBe(revision);
});
