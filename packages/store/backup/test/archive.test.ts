import { expect, test } from "vitest";
import { encodeBlock } from "../src/archive/archive-blocks.ts";
import { nameOf } from "../src/archive/archive-objects.ts";
import { FailedUploads } from "../src/archive/failed-uploads.ts";
import { History } from "../src/archive/history.ts";
import { readHistory } from "../src/archive/read-histories.ts";
import { SnapshotAges } from "../src/archive/snapshot-ages.ts";
import {
  entriesOf,
  HISTORY,
  objectFor,
  revisionAt,
  stateAfter,
  TestArchive,
} from "./archive-fixture.ts";

const REJECTED = { code: "NOT_RESTORABLE" };

test("a state is restored from a snapshot and the entries after it, which may be there twice", async () => {
  const archive = await TestArchive.create();
  await archive.log(2, 12, { kind: "log" });
  await archive.snapshot(10);
  await archive.log(8, 15);
  await archive.log(13, 14);
  await archive.log(15, 20);

  expect(await archive.restore()).toEqual({
    applied: 20,
    ...(await (await stateAfter(20)).hashKv()),
  });
});

test("each revision can be restored, also one in the middle of an entry", async () => {
  const archive = await TestArchive.create();
  await archive.snapshot(2);
  await archive.log(3, 4);

  for (const index of [2, 3, 4]) {
    expect(await archive.restore({ revision: revisionAt(index) })).toMatchObject(
      await (await stateAfter(index)).hashKv(),
    );
  }
  const revision = revisionAt(4) - 1;
  expect(await archive.restore({ revision })).toMatchObject({ revision, applied: 4 });
  await expect(archive.restore({ revision: revisionAt(4) + 1 })).rejects.toMatchObject({
    ...REJECTED,
    message: expect.stringMatching(new RegExp(` ${revisionAt(2)} \\w+ ${revisionAt(4)}\\b`)),
  });
});

test("a restore to a time has no later entries, and needs all earlier ones", async () => {
  const archive = await TestArchive.create();
  await archive.snapshot(3);
  await archive.log(4, 8);
  await archive.log(10, 12);

  expect(await archive.restore({ time: 6 })).toMatchObject({ applied: 6 });
  for (const time of [2, 9, 12, undefined])
    await expect(archive.restore({ time })).rejects.toMatchObject(REJECTED);
});

test("a time during an outage of the target is rejected, with the revisions of the outage", async () => {
  const archive = await TestArchive.create();
  await archive.snapshot(3);
  await archive.log(4, 4, { time: 60_000 });

  await expect(archive.restore({ time: 30_000 })).rejects.toThrowErrorMatchingInlineSnapshot(
    `[NotRestorableError: the backup of cluster abc.0 was interrupted from 1970-01-01T00:00:00.003Z to 1970-01-01T00:01:00.000Z; it contains the changes from that period, but not their timestamps: use --revision, from 11 to 16]`,
  );
});

test("an outage without a new revision is rejected only if it has changed a queue", async () => {
  const grant = { kind: "lease-grant", id: 1n, ttlSeconds: 60 } as const;
  const pause = { kind: "queue", queue: Uint8Array.of(1), change: { action: "pause" } } as const;
  const [quiet, busy] = [await TestArchive.create(), await TestArchive.create()];
  for (const archive of [quiet, busy]) await archive.snapshot(3);
  await quiet.logAfter(3, [grant], 60_000);
  await busy.logAfter(3, [grant, pause], 60_000);

  expect(await quiet.restore({ time: 30_000 })).toMatchObject({ applied: 3 });
  await expect(busy.restore({ time: 30_000 })).rejects.toThrowErrorMatchingInlineSnapshot(
    `[NotRestorableError: the backup of cluster abc.0 was interrupted from 1970-01-01T00:00:00.003Z to 1970-01-01T00:01:00.000Z; it contains the changes of jobs from that period, but not their timestamps: use --at with one of these two times]`,
  );
  expect(await busy.restore({ time: 3 })).toMatchObject({ applied: 3 });
  expect(await busy.restore({ time: 60_000 })).toMatchObject({ applied: 5 });
});

test("a snapshot during an outage does not show that no later entry existed at its time", async () => {
  const archive = await TestArchive.create();
  await archive.log(2, 3);
  const late = nameOf({ ...objectFor("snapshots", 1, 3), time: 29_000 });
  await archive.store.write(late, archive.store.read(await archive.snapshot(3)));
  await archive.log(4, 4, { time: 60_000 });

  await expect(archive.restore({ time: 30_000 })).rejects.toMatchObject({
    ...REJECTED,
    message: expect.stringContaining("--revision"),
  });
});

test("a snapshot is not the newest state if a later object ends at its index with other entries", async () => {
  const archive = await TestArchive.create();
  await archive.snapshot(3);
  await archive.log(2, 3, { hash: 1, time: 9 });

  await expect(archive.restore()).rejects.toMatchObject(REJECTED);
});

test("a restore is rejected if the entries do not lead to the hash or the revision in their name", async () => {
  const archive = await TestArchive.create();
  await archive.snapshot(3);
  const foreign = await archive.log(4, 8, { hash: 1 });
  await expect(
    archive.restore({ revision: revisionAt(5) }),
  ).rejects.toThrowErrorMatchingInlineSnapshot(
    `[OtherHistoryError: abc/recent/0000000000000004-0000000000000008-0000000000000036-a11beec4-00000001-1970-01-01T000000.008Z.v1 contains entries from another history]`,
  );

  await archive.store.remove(foreign);
  await archive.log(4, 8, { revision: revisionAt(9) });
  await expect(archive.restore()).rejects.toThrowErrorMatchingInlineSnapshot(
    `[SnapshotFileCorruptError: the entries of abc/recent/0000000000000004-0000000000000008-0000000000000041-a11beec4-8d5d80b5-1970-01-01T000000.008Z.v1 lead to revision 36, not to the revision in its name; --revision 11 is the last state before it]`,
  );
});

test("a restore finds entries that were merged after its list, and is rejected if they were lost", async () => {
  const archive = await TestArchive.create();
  await archive.snapshot(3);
  const part = await archive.log(4, 8);
  const listed = await archive.history();
  await archive.store.remove(part);

  await expect(archive.restore({}, listed)).rejects.toMatchObject(REJECTED);

  await archive.log(4, 12, { kind: "log" });
  expect(await archive.restore({}, listed)).toMatchObject({ applied: 8 });
});

test("if a copy of the cluster wrote the newest snapshot, the restore uses an older one", async () => {
  const archive = await TestArchive.create();
  await archive.snapshot(3);
  await archive.log(4, 8);
  await archive.snapshot(6, "the copy");

  expect(await archive.restore()).toEqual({
    applied: 8,
    ...(await (await stateAfter(8)).hashKv()),
  });
});

test("if the newest snapshot is corrupted, an older one and its entries give the same state", async () => {
  const archive = await TestArchive.create();
  await archive.snapshot(3);
  await archive.log(4, 12);
  await archive.store.write(await archive.snapshot(10), []);

  expect(await archive.restore()).toMatchObject({ applied: 12 });
});

test("a gap divides what can be restored, and the next snapshot continues", () => {
  const objects = [
    objectFor("snapshots", 1, 3),
    objectFor("recent", 4, 8),
    objectFor("recent", 10, 12),
  ];
  const healed = new History(HISTORY, [...objects, objectFor("snapshots", 1, 11)]);

  expect(new History(HISTORY, objects).isComplete).toBe(false);
  expect(healed.isComplete).toBe(true);
  expect(healed.ranges().map(({ from, to }) => `${from.last} to ${to.last}`)).toEqual([
    "3 to 8",
    "11 to 12",
  ]);
});

test("only objects that continue each other are merged", () => {
  const linked = [objectFor("recent", 4, 12), objectFor("recent", 13, 14)];
  const foreign = { ...objectFor("recent", 15, 16), hashBefore: 1 };

  expect(
    new History(HISTORY, [...linked, objectFor("recent", 6, 8), foreign]).recentRuns(),
  ).toEqual([linked]);
});

test("data that no state since the retention time needs is expired", () => {
  const snapshots = [3, 6, 9].map((last) => objectFor("snapshots", 1, last));
  const whileIdle = { ...objectFor("snapshots", 1, 9), time: 99 };
  const history = new History(HISTORY, [
    ...snapshots,
    whileIdle,
    objectFor("recent", 4, 6),
    objectFor("recent", 7, 9),
  ]);

  const expiredAt = (now: number) => history.expired(({ time }) => now + 100 - time, 100).objects;

  expect(expiredAt(2)).toEqual([]);
  expect(expiredAt(8).map(({ kind, last }) => `${kind} ${last}`)).toEqual([
    "snapshots 3",
    "recent 6",
  ]);
  expect(expiredAt(50)).not.toContain(whileIdle);
});

test.each([-1e9, 1e9])("a merged object without clock marks hides no jump by %i ms", async (ms) => {
  const start = 2e9;
  const archive = await TestArchive.create();
  await archive.snapshot(3);
  await archive.log(4, 4, { kind: "log", time: start });
  const blocks = [start + ms, start + 60_000].map((time, at) =>
    encodeBlock({
      since: time,
      time,
      revision: revisionAt(5 + at),
      entries: entriesOf(5 + at, 5 + at),
    }),
  );
  await archive.store.write(nameOf({ ...objectFor("log", 5, 6), time: start + 60_000 }), blocks);

  await expect(archive.restore({ time: start + 1_000 })).rejects.toThrowErrorMatchingSnapshot();
});

test.each(["1", "3"])(
  "of two uploads of the same entries, the failed upload %s is removed",
  async (upload) => {
    const archive = await TestArchive.create();
    const { store, host } = archive;
    const whole = await archive.log(2, 5, { kind: "log", upload: "2" });
    await store.write(nameOf({ ...objectFor("log", 2, 5), upload }), [Uint8Array.of(1)]);
    const history = await readHistory(store, HISTORY);
    const ages = await SnapshotAges.read(host, history);

    await new FailedUploads(host, ages, async () => undefined).remove(history, 5);

    expect(await store.list("")).toEqual([whole]);
  },
);

test("without a confirmation of the leader, the check of uploads fails and removes nothing", async () => {
  const { store, host } = await TestArchive.create();
  const name = nameOf(objectFor("snapshots", 1, 5));
  await store.write(name, [Uint8Array.of(1)]);
  const history = await readHistory(store, HISTORY);
  const ages = await SnapshotAges.read(host, history);
  const uploads = new FailedUploads(host, ages, () => Promise.reject(new Error("no quorum")));

  await expect(uploads.remove(history, 5)).rejects.toThrow("no quorum");

  expect(await store.list("")).toEqual([name]);
});
