import { readFile } from "node:fs/promises";
import { buffer } from "node:stream/consumers";
import { expect, test } from "vitest";
import { encodeBlock } from "../src/archive/archive-blocks.ts";
import { corruptionMarkOf, nameOf } from "../src/archive/archive-objects.ts";
import { writeRecord } from "../src/archive/archive-records.ts";
import type { Origin } from "../src/archive/history.ts";
import { writeSettings } from "../src/archive/keyspace-archive.ts";
import { originName, readHistories } from "../src/archive/read-histories.ts";
import {
  type ArchivedSettings,
  drillWithoutCluster,
  keyspaceStore,
  readSettings,
} from "../src/index.ts";
import { encodeHead } from "../src/snapshot-file/snapshot-format.ts";
import { HISTORY, objectFor, revisionAt, stateAfter, TestArchive } from "./archive-fixture.ts";

/** One line for each object: its name, and its content in hexadecimal digits. */
const GOLDEN = "golden/backup-1.txt";
const ORIGIN: Required<Omit<Origin, "restoreId" | "sourceAgesNumbers">> = {
  clusterName: "c",
  time: 1,
  restoredFrom: "12.0",
  follows: "abc.0000000f",
};
const SETTINGS: Required<ArchivedSettings> = {
  name: "shop",
  replicas: 5,
  quotaBytes: 9,
  leaderZone: "a",
  requestsPerSecond: 7,
  users: ["u"],
  isDropped: true,
};

test("the objects of a backup never change", async () => {
  const archive = await TestArchive.create();
  const { store } = archive;
  const stateHash = await (await stateAfter(4)).hashState();

  await writeRecord(store, originName(HISTORY), ORIGIN);
  await archive.snapshot(2);
  await archive.log(3, 4, { kind: "log" });
  await archive.log(5, 5);
  await writeRecord(store, nameOf(objectFor("hashes", 1, 4)), { stateHash });
  await writeRecord(store, nameOf(objectFor("drills", 1, 4)), { revision: revisionAt(4) });
  await writeRecord(store, corruptionMarkOf(objectFor("recent", 2, 2)), {});
  await writeSettings(keyspaceStore(store, "shop"), "def", SETTINGS);

  const lines = (await store.list("")).map(
    async (name) => `${name} ${(await buffer(store.read(name))).toString("hex")}\n`,
  );
  await expect((await Promise.all(lines)).join("")).toMatchFileSnapshot(GOLDEN);
});

test("the origin of a first-start restore never changes", async () => {
  const { store } = await TestArchive.create();

  const origin = { ...ORIGIN, restoreId: "1f", sourceAgesNumbers: { "12.0": 7 } };
  await writeRecord(store, originName(HISTORY), origin);

  expect((await readHistories(store))[0]?.origin).toEqual(origin);
});

test("a backup of version 1 passes a drill", async () => {
  const archive = await TestArchive.create();
  for (const line of (await readFile(new URL(GOLDEN, import.meta.url), "utf8"))
    .trim()
    .split("\n")) {
    const [name = "", hex = ""] = line.split(" ");
    await archive.store.write(name, [Buffer.from(hex, "hex")]);
  }
  const history = await archive.history();

  expect(await drillWithoutCluster(archive.host, history)).toBe(revisionAt(5));
  expect(history.origin).toEqual(ORIGIN);
  expect(await readSettings(keyspaceStore(archive.store, "shop"), "def")).toEqual(SETTINGS);
});

test("no field of a block or of the head of a snapshot moves", async () => {
  const entries = (["noop", "commands", "membership"] as const).map((kind, at) => {
    return { kind, index: 4 + at, term: 7, payload: new Uint8Array(at) };
  });

  const encoded = [
    encodeBlock({ since: 1, time: 2, revision: 3, entries }),
    encodeHead({
      clusterId: 1,
      memberId: 2,
      appliedIndex: 3,
      appliedTerm: 4,
      revision: 5,
      compactRevision: 5,
      otherKeyspaces: 7,
    }),
  ];

  await expect(
    encoded.map((bytes) => `${Buffer.from(bytes).toString("hex")}\n`).join(""),
  ).toMatchFileSnapshot("golden/heads-1.txt");
});
