import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { CLUSTER_MAGIC, encodeIndex } from "@holdfast/protocol/snapshot-index";
import { expect, onTestFinished, test } from "vitest";
import { nameOf } from "../src/archive/archive-objects.ts";
import { writeRecord } from "../src/archive/archive-records.ts";
import { readInventory, writeInventory } from "../src/archive/archived-inventory.ts";
import { History } from "../src/archive/history.ts";
import { inventoryOf } from "../src/inventory.ts";
import { decodeIndex } from "../src/snapshot-file/cluster-snapshot.ts";
import { openBackupStore } from "../src/store/open-backup-store.ts";
import { objectFor } from "./archive-fixture.ts";

const SHOP = {
  name: "shop",
  replicas: 3,
  quotaBytes: 5,
  leaderZone: "a",
  requestsPerSecond: 7,
  users: ["alice"],
};
const WITH_SHOP = inventoryOf({ keyspaces: [{ ...SHOP, id: 0xb }] });
const DROPPED = inventoryOf({ keyspaces: [], absent: [{ ...SHOP, reason: "dropped" }] });
const PROD = new History("a.0", [], { clusterName: "prod", time: 10 });

async function emptyStore() {
  const path = await mkdtemp(join(tmpdir(), "holdfast-inventory-"));
  onTestFinished(() => rm(path, { recursive: true }));
  return openBackupStore(pathToFileURL(path).href);
}

test("a keyspace belongs to the times between its creation and its drop", async () => {
  const store = await emptyStore();
  await writeInventory(store, "a", WITH_SHOP, { time: 20, version: 1 });
  await writeInventory(store, "a", WITH_SHOP, { time: 30, version: 2 });
  await writeInventory(store, "a", DROPPED, { time: 100, version: 3 });

  const found = await Promise.all([19, 99, 100].map((time) => readInventory(store, PROD, time)));

  expect(found).toEqual([{ keyspaces: [], absent: [] }, WITH_SHOP, DROPPED]);
  expect((await store.list("")).toSorted()).toEqual(["inventories/a/100-3", "inventories/a/20-1"]);
});

test("a leader with a slow clock still writes the last inventory", async () => {
  const store = await emptyStore();
  await writeInventory(store, "a", WITH_SHOP, { time: 20, version: 1 });
  await writeInventory(store, "a", DROPPED, { time: 15, version: 2 });

  expect(await readInventory(store, PROD, 99)).toEqual(DROPPED);
});

test("a keyspace whose creation has a date in the future is not left out", async () => {
  const store = await emptyStore();
  await writeInventory(store, "a", inventoryOf({ keyspaces: [] }), { time: 10, version: 1 });
  await writeInventory(store, "a", WITH_SHOP, { time: 1e9, version: 2 });
  const snapshot = { ...objectFor("snapshots", 1, 2), history: "b.0", time: 30 };
  await store.write(`keyspaces/shop/${nameOf(snapshot)}`, []);

  expect(await readInventory(store, PROD, 29)).toEqual({ keyspaces: [], absent: [] });
  expect(await readInventory(store, PROD, 50)).toEqual(WITH_SHOP);
});

test("without an inventory, a restore takes no dropped, later or foreign keyspace", async () => {
  const store = await emptyStore();
  const begin = (directory: string, time: number, clusterName = "prod") =>
    writeRecord(store, `${directory}/origin`, { clusterName, time });
  await begin("9", 1);
  await begin("keyspaces/earlier/1", 2);
  await begin("a", 10);
  await begin("keyspaces/shop/b", 20);
  await begin("keyspaces/shop/c", 30, "staging");
  await begin("keyspaces/gone/d", 20);
  await begin("keyspaces/later/e", 60);
  await writeRecord(store, "keyspaces/shop/b/settings", SHOP);
  await writeRecord(store, "keyspaces/gone/d/settings", {
    name: "gone",
    replicas: 3,
    isDropped: true,
  });

  expect(await readInventory(store, PROD, 50)).toMatchObject({
    keyspaces: WITH_SHOP.keyspaces,
    absent: [
      { name: "earlier", reason: "not-restored" },
      { name: "gone", reason: "dropped" },
    ],
  });
});

test("the magic and the index of a file with keyspaces never change", async () => {
  const index = {
    ...WITH_SHOP,
    absent: DROPPED.absent,
    parts: [{ keyspace: "default", bytes: 1 }],
  };
  const file = Buffer.concat([CLUSTER_MAGIC, Buffer.of(0), encodeIndex(index)]);

  await expect(`${file.toString("hex")}\n`).toMatchFileSnapshot("golden/index-2.hex");
  expect(await decodeIndex("file", file, file.length)).toEqual(index);
  await expect(
    decodeIndex("file", file, file.length - 1),
  ).rejects.toThrowErrorMatchingInlineSnapshot(
    `[SnapshotFileCorruptError: file: it is incomplete, or its index is corrupted]`,
  );
});
