import { connect, type Mirror } from "@holdfast/client";
import { startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { TcpForwarder } from "../operations/tcp-forwarder.ts";
import { sharedCluster } from "../support/shared-cluster.ts";
import { startAdvertising } from "./advertising-cluster.ts";

const cluster = sharedCluster({ nodes: 1 });
const PATIENT = { timeoutMs: 30_000 };

function changesOf(mirror: Mirror): readonly string[] {
  const seen: string[] = [];
  mirror.onChange((changes) => seen.push(changes.map(({ kind, key }) => `${kind} ${key}`).join()));
  return seen;
}

test("a mirror applies whole transactions, reaches the store's revision, and ends only with its client", async () => {
  await using store = await cluster().connect();
  await store.put("m/a", "1");
  const mirror = await store.mirror({ prefix: "m/" });
  expect(mirror.get("m/a")?.text()).toBe("1");
  const seen = changesOf(mirror);
  (await store.mirror({ prefix: "m/" })).close();

  await store.transaction((tx) => {
    tx.delete("m/a");
    tx.put("m/ä", "2");
  });
  const { revision } = await store.put("outside", "");
  await mirror.sync(PATIENT);

  expect(seen).toEqual(["delete m/a,put m/ä"]);
  expect(mirror.revision).toBe(revision);
  await store.close();
  expect([mirror.isStale, mirror.has("m/ä"), mirror.size]).toEqual([true, true, 1]);
  await expect(mirror.sync()).rejects.toMatchObject({ code: "CLOSED" });
});

test("a mirror is stale while its node is paused", async () => {
  await using store = await cluster().connect();
  const mirror = await store.mirror("quiet", { staleAfterMs: 500 });

  await cluster().node("n1").pause();
  await expect.poll(() => mirror.isStale).toBe(true);
  await cluster().node("n1").resume();

  await expect.poll(() => mirror.isStale).toBe(false);
});

test("a mirror ends above its limit", async () => {
  await using store = await cluster().connect();
  const mirror = await store.mirror("large", { bytesMax: 10 });
  for (let round = 0; round < 3; round++) await store.put("large", "12345");
  await mirror.sync();

  await store.put("large", "123456");

  const tooLarge = { code: "MIRROR_TOO_LARGE" };
  await expect(mirror.sync()).rejects.toMatchObject(tooLarge);
  await expect(store.mirror("large", { bytesMax: 10 })).rejects.toMatchObject(tooLarge);
});

test("after a cut connection and a compaction, a mirror reports what it has missed", async () => {
  const address = await startAdvertising("127.0.0.1:1");
  await using other = await connect(address, PATIENT);
  for (const key of ["same", "changed", "deleted"]) await other.put(key, "", PATIENT);
  await using tunnel = await TcpForwarder.open(Number(address.split(":")[1]));
  await using store = await connect(tunnel.address);
  const mirror = await store.mirror({ prefix: "" });
  const seen = changesOf(mirror);

  tunnel.cut();
  await other.delete("deleted");
  await other.compact((await other.put("changed", "new")).revision);
  tunnel.repair();
  await mirror.sync(PATIENT);

  expect(seen).toEqual(["put changed,delete deleted"]);
  expect([...mirror.keys()].sort()).toEqual(["changed", "same"]);
});

test("a mirror and a transaction start again in a new cluster with the same revisions", async () => {
  await using own = await startCluster({ nodes: 1 });
  await using store = await own.connect({ callTimeoutMs: 30_000 });
  await store.put("k", "old");
  const mirror = await store.mirror("k");
  const seen = changesOf(mirror);

  await store.transaction(async (tx) => {
    const value = (await tx.get("k"))?.text() ?? "";
    tx.put("copy", value);
    if (value !== "old") return;
    await own.node("n1").kill();
    await own.node("n1").wipe();
    await own.node("n1").start();
    await using other = await own.connect(PATIENT);
    await other.put("k", "new", PATIENT);
    await mirror.sync();
  });

  expect([mirror.get("k")?.text(), seen.at(-1)]).toEqual(["new", "put k"]);
  expect((await store.get("copy"))?.text()).toBe("new");
});
