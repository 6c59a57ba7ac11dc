import { rmSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { FIRST_GROUP } from "@holdfast/base";
import type { HashKv } from "@holdfast/protocol/commands";
import { hashKvSteps, rowLayout } from "@holdfast/state-machine";
import { expect, test } from "vitest";
import { type ArchiveObject, hex32, nameOf } from "../src/archive/archive-objects.ts";
import { writeRecord } from "../src/archive/archive-records.ts";
import { checkObjects } from "../src/archive/check-objects.ts";
import { drillWithoutCluster, runDrill } from "../src/drill.ts";
import { objectFor, revisionAt, stateAfter, TestArchive } from "./archive-fixture.ts";

const FLIPS = 100;
/** Long enough for busy machines: each flip reads and writes files. */
const FLIPS_MS_MAX = 120_000;

/**
 * Runs a drill against a cluster that has applied `last` entries, and has other data at the
 * revisions that `differs` selects.
 */
async function drill(archive: TestArchive, last: number, differs = (_revision: number) => false) {
  const cluster = await stateAfter(last);
  const hashAt = async (revision: number) => {
    const found = (await cluster.read((point) =>
      hashKvSteps(revision, point, rowLayout(FIRST_GROUP)),
    )) as HashKv;
    return { ...found, hash: found.hash + Number(differs(revision)) };
  };
  return runDrill(archive.host, {
    history: await archive.history(),
    revision: revisionAt(last),
    index: last,
    hashAt,
  });
}

async function filled(): Promise<TestArchive> {
  const archive = await TestArchive.create();
  await archive.snapshot(5);
  await archive.log(6, 9, { kind: "log" });
  return archive;
}

test("a drill restores the newest state and an earlier one, compares them with the cluster, and records that it passed", async () => {
  const archive = await filled();

  const passed = await drill(archive, 9);

  expect(passed).toMatchObject({ revision: revisionAt(9), objects: 2 });
  expect(passed.earlierRevision).toBeGreaterThan(revisionAt(5));
  expect(passed.earlierRevision).toBeLessThan(revisionAt(9));
  await drill(archive, 9);
  expect((await archive.history()).all("drills")).toMatchObject([
    { last: 9, revision: revisionAt(9) },
  ]);
});

test.each([
  ["the newest revision", (revision: number) => revision === revisionAt(9)],
  ["the revisions inside the log", (revision: number) => revision < revisionAt(9)],
])("a drill fails if the cluster has other data at %s, and records nothing", async (_, differs) => {
  const archive = await filled();

  await expect(drill(archive, 9, differs)).rejects.toMatchObject({ code: "DRILL_FAILED" });

  expect((await archive.history()).all("drills")).toEqual([]);
});

test.each([5, 7, 9])(
  "a drill compares the hash that the leader recorded at entry %i, also without a cluster",
  async (index) => {
    const archive = await filled();
    const record = (stateHash: number) =>
      writeRecord(archive.store, nameOf(objectFor("hashes", 1, index)), { stateHash });
    const hash = await (await stateAfter(index)).hashState();
    await record(hash);
    await drill(archive, 9);

    await record(hash + 1);

    // The message has the hash that the leader recorded.
    const mismatch = { code: "DRILL_FAILED", message: expect.stringContaining(hex32(hash + 1)) };
    await expect(drill(archive, 9)).rejects.toMatchObject(mismatch);
    await expect(drillWithoutCluster(archive.host, await archive.history())).rejects.toMatchObject(
      mismatch,
    );
  },
);

test("a drill finds an object that has lost whole blocks, even before the newest snapshot", async () => {
  const archive = await filled();
  await archive.snapshot(9);
  const name = await archive.log(6, 8, objectFor("log", 6, 9));

  await expect(checkObjects(await archive.history(), archive.store)).rejects.toMatchObject({
    code: "SNAPSHOT_DAMAGED",
    message: expect.stringContaining(name),
  });
});

test(
  "any changed byte in any object is found, and the object is named",
  async () => {
    const archive = await filled();
    await archive.log(10, 12);
    await drill(archive, 12);
    const contents = await archive.history();
    expect(contents.objects.length).toBe(4);

    for (let flip = 0; flip < FLIPS; flip++) {
      const object = contents.objects[flip % contents.objects.length] as ArchiveObject;
      const name = nameOf(object);
      const path = join(archive.directory, name);
      const whole = await readFile(path);
      const changed = Buffer.from(whole);
      const at = Math.floor(Math.random() * whole.length);
      changed[at] = (changed[at] ?? 0) ^ (1 + Math.floor(Math.random() * 255));
      await writeFile(path, changed);
      await expect(
        checkObjects(contents, archive.store),
        `byte ${at} of ${name}`,
      ).rejects.toMatchObject({
        code: "SNAPSHOT_DAMAGED",
        message: expect.stringContaining(name),
      });
      await writeFile(path, whole);
    }
    await expect(checkObjects(contents, archive.store)).resolves.toBeGreaterThan(0);
  },
  FLIPS_MS_MAX,
);

test("a drill passes if its earlier revision expires meanwhile", async () => {
  const archive = await filled();
  await archive.snapshot(9);
  const oldest = join(archive.directory, nameOf(objectFor("snapshots", 1, 5)));

  const passed = await drill(archive, 9, () => {
    rmSync(oldest, { force: true });
    return false;
  });

  expect(passed).toMatchObject({ revision: revisionAt(9), earlierRevision: undefined });
});
