import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { silentLogger } from "@holdfast/base";
import { SystemRandom } from "@holdfast/base/node";
import { parseClusterConfig } from "@holdfast/config";
import { expect, test } from "vitest";
import { ArchiveContents, nameOf } from "../src/backup/archive-objects.ts";
import { restoreArchive } from "../src/backup/restore-archive.ts";
import { CLUSTER, entriesOf, openState, PUTS, revisionAt, TestArchive } from "./archive-fixture.ts";

/** The hash of the state at a revision that ends an entry, computed without a backup. */
async function hashAfter(index: number) {
  const state = await openState();
  await state.apply(entriesOf(1, index));
  const hash = await state.hashKv();
  await state.close();
  return hash;
}

test("a state is rebuilt from a snapshot and the entries after it, which may be there twice", async () => {
  const archive = await TestArchive.create();
  await archive.log(2, 12, "log");
  await archive.snapshot(10);
  await archive.log(8, 15);
  await archive.log(13, 14);
  await archive.log(15, 20);

  const state = await archive.rebuild();

  expect(state.applied).toBe(20);
  expect(await state.hashKv()).toEqual(await hashAfter(20));
  await state.close();
});

test("each revision can be restored, also one in the middle of an entry", async () => {
  const archive = await TestArchive.create();
  await archive.snapshot(2);
  await archive.log(3, 4);
  for (const revision of [revisionAt(2), revisionAt(2) + 2, revisionAt(3), revisionAt(4) - 1]) {
    const state = await archive.rebuild({ revision });
    expect(state.point.revision).toBe(revision);
    if ((revision - 1) % PUTS === 0) {
      expect(await state.hashKv()).toEqual(await hashAfter(1 + (revision - 1) / PUTS));
    }
    await state.close();
  }
  await expect(archive.rebuild({ revision: revisionAt(4) + 1 })).rejects.toMatchObject({
    code: "NOT_RESTORABLE",
    message: expect.stringContaining(`revisions ${revisionAt(2)} to ${revisionAt(4)}`),
  });
});

test("a restore to a time has no later entries, and needs all earlier ones", async () => {
  const archive = await TestArchive.create();
  await archive.snapshot(3);
  await archive.log(4, 8);
  await archive.log(10, 12);

  const state = await archive.rebuild({ time: 6 });

  expect(state.applied).toBe(6);
  await state.close();
  await expect(archive.rebuild({ time: 9 })).rejects.toMatchObject({ code: "NOT_RESTORABLE" });
  await expect(archive.rebuild({ time: 12 })).rejects.toMatchObject({ code: "NOT_RESTORABLE" });
  await expect(archive.rebuild({ time: 2 })).rejects.toMatchObject({ code: "NOT_RESTORABLE" });
});

test("a gap divides what can be restored, and the next snapshot continues", async () => {
  const archive = await TestArchive.create();
  await archive.snapshot(3);
  await archive.log(4, 8);
  await archive.log(10, 12);
  await archive.snapshot(11);

  const ranges = (await archive.contents()).ranges();

  expect(ranges.map(({ from, to }) => [from.last, to.last])).toEqual([
    [3, 8],
    [11, 12],
  ]);
});

test("after another cluster has written to the same place, the data of the earlier one can still be restored", async () => {
  const archive = await TestArchive.create();
  await archive.snapshot(3);
  const object = { kind: "recent", first: 1, last: 1, revision: 1, time: 9 } as const;
  await archive.store.write(nameOf({ cluster: "def", ...object }), (async function* () {})());

  expect(await archive.contents()).toMatchObject({ cluster: "def", earlier: [CLUSTER] });
  await expect(archive.rebuild()).rejects.toThrow(
    `the target also has earlier clusters, for --cluster: ${CLUSTER}`,
  );

  const { snapshots } = await ArchiveContents.read(archive.store, CLUSTER);
  expect(snapshots).toMatchObject([{ last: 3 }]);
});

test("if the newest snapshot is damaged, an older one and its entries give the same state", async () => {
  const archive = await TestArchive.create();
  await archive.snapshot(3);
  await archive.log(4, 12);
  const newest = await archive.snapshot(10);
  await archive.store.write(newest, (async function* () {})());

  const state = await archive.rebuild();

  expect(state.applied).toBe(12);
  await state.close();
});

test("data that no state since the retention time needs is expired", async () => {
  const archive = await TestArchive.create();
  for (const last of [3, 6, 9]) await archive.snapshot(last);
  await archive.log(4, 6);
  await archive.log(7, 9);
  const contents = await archive.contents();

  expect(contents.expired(2)).toEqual([]);
  expect(contents.expired(8).map(({ kind, last }) => `${kind} ${last}`)).toEqual([
    "snapshots 3",
    "recent 6",
  ]);
});

test("a cluster is restored to a machine that has not even the parent directory of the nodes", async () => {
  const archive = await TestArchive.create();
  await archive.snapshot(3);
  const parent = join(archive.directory, "var/lib/holdfast");
  const text = `cluster: c\nnodes:\n  - { id: n1, client: "10.0.0.1:1", peer: "10.0.0.1:2", data: ${parent}/n1 }\n`;

  const restored = await restoreArchive({
    target: pathToFileURL(join(archive.directory, "backup")).href,
    point: {},
    config: parseClusterConfig(text, "cluster.yaml"),
    bumpRevision: 0,
    random: new SystemRandom(),
    logger: silentLogger,
  });

  expect(restored.revision).toBe(revisionAt(3));
  expect(await readdir(parent)).toEqual(["n1"]);
});
