import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type ClusterId, type StoreId, toByteString } from "@holdfast/base";
import { MemoryFiles, nodeFiles } from "@holdfast/storage";
import { expect, onTestFinished, test } from "vitest";
import type { Catalogue, Keyspace } from "../src/catalogue.ts";
import { firstMembership } from "../src/catalogue.ts";
import { KeyspaceFiles } from "../src/keyspace-files.ts";

const id = 0x1f_1234_5678_9abc as ClusterId;
const storeId = "a".repeat(32) as StoreId;
const SHOP: Required<Omit<Keyspace, "standbys" | "restoredFrom">> = {
  id,
  name: "shop",
  replicas: 3,
  quotaBytes: 5_000_000_000,
  leaderZone: "a",
  requestsPerSecond: 100,
  users: ["jürgen"],
  nodes: ["n1", "n2", "n3"],
  founders: [{ name: "n1", storeId }],
  level: 1,
  isRestoring: true,
};

test("the file with the catalogue never changes", async () => {
  const disk = new MemoryFiles();
  const files = new KeyspaceFiles(disk);
  const catalogue: Required<Omit<Catalogue, "absent">> = {
    version: 7,
    keyspaces: [SHOP],
    dropped: [5 as ClusterId],
    drained: ["n4"],
  };

  await files.writeCatalogue(catalogue);

  await expect(toByteString(disk.bytes("keyspaces/catalogue"))).toMatchFileSnapshot(
    "golden/catalogue-1.txt",
  );
  expect(await files.readCatalogue()).toEqual(catalogue);
});

test("the standbys in the catalogue never change", async () => {
  const disk = new MemoryFiles();
  const files = new KeyspaceFiles(disk);
  const catalogue = {
    version: 7,
    keyspaces: [{ ...SHOP, standbys: ["n4"] }],
    dropped: [],
    drained: [],
  };

  await files.writeCatalogue(catalogue);

  await expect(toByteString(disk.bytes("keyspaces/catalogue"))).toMatchFileSnapshot(
    "golden/standbys-2.txt",
  );
  expect(await files.readCatalogue()).toEqual(catalogue);
});

test("the fields for absent and restored keyspaces never change", async () => {
  const disk = new MemoryFiles();
  const files = new KeyspaceFiles(disk);
  const absent = (["dropped", "not-restored", "unnamed"] as const).map((reason) => ({
    name: reason,
    replicas: 3,
    users: [reason],
    reason,
  }));
  const keyspaces = [{ ...SHOP, restoredFrom: "1f.0" }];
  const catalogue = { version: 7, keyspaces, dropped: [], drained: [], absent };

  await files.writeCatalogue(catalogue);

  await expect(toByteString(disk.bytes("keyspaces/catalogue"))).toMatchFileSnapshot(
    "golden/catalogue-absent-2.txt",
  );
  expect(await files.readCatalogue()).toEqual(catalogue);
});

test("the names of the directories of replicas never change", async () => {
  const path = await mkdtemp(join(tmpdir(), "holdfast-golden-"));
  onTestFinished(() => rm(path, { recursive: true }));
  const disk = nodeFiles(path);
  const files = new KeyspaceFiles(disk);
  const stores = ([undefined, "damaged", "kept", "temporary", "prepared"] as const).map(
    (state, at) => {
      return { keyspace: (id + at) as ClusterId, storeId, state };
    },
  );

  for (const { state, ...store } of stores) {
    await files.create(store);
    if (state !== undefined) await files.setState(store, state);
  }

  const lines = (await disk.list("keyspaces"))
    .toSorted()
    .map(async (name) => `${name}/${await disk.list(`keyspaces/${name}`)}\n`);
  await expect((await Promise.all(lines)).join("")).toMatchFileSnapshot("golden/directories-1.txt");
  expect(await files.stores()).toEqual(stores);
});

test("the first membership never changes, because founders with different builds each compute it", async () => {
  const founders = ["b", "a", "c"].map((name) => ({ name, storeId: name.repeat(32) as StoreId }));

  const membership = firstMembership({ id, founders, level: 1 });

  await expect(`${JSON.stringify(membership)}\n`).toMatchFileSnapshot(
    "golden/first-membership-1.txt",
  );
});
