import { silentLogger, toByteString } from "@holdfast/base";
import { expect, test } from "vitest";
import { FullDisk } from "../../test/full-disk.ts";
import { ManualClock, realEventLoop } from "../../test/manual-time.ts";
import { StateStore } from "../overlay/state-store.ts";
import { ViewExpiredError } from "../storage-errors.ts";
import { ReopeningEngine } from "./reopening-engine.ts";

const RETRY_MS = 1_000;
const ALL = { from: "", to: "z", limit: 10 };

async function openOn(disk: FullDisk) {
  const clock = new ManualClock();
  const engine = await ReopeningEngine.open({
    open: () => disk.open(),
    path: "state.1",
    reservedSpace: disk,
    freeBytes: async () => disk.freeBytes,
    clock,
    logger: silentLogger,
    limits: { openBytes: 10, retryMs: RETRY_MS, attemptsMax: 5 },
  });
  return { engine, clock };
}

function row(key: string) {
  return { key, value: Uint8Array.from(key, (letter) => letter.charCodeAt(0)) };
}

/** Runs all tasks that wait only for the event loop. */
async function settled(): Promise<void> {
  for (let count = 0; count < 5; count++) await realEventLoop.next();
}

/** Blocks the reopening of the engine until the returned function is called. */
function holdOpening(disk: FullDisk): () => void {
  let resumeOpening: () => void = () => undefined;
  disk.beforeOpen = () =>
    new Promise((resolve) => {
      resumeOpening = resolve;
    });
  return () => resumeOpening();
}

test("a batch on a full disk is written after the reserved space is released, and older rows remain", async () => {
  const disk = new FullDisk();
  const { engine } = await openOn(disk);
  await engine.writeDurably([row("before")]);
  Object.assign(disk, { freeBytes: 0, reservedBytes: 50 });

  await engine.writeDurably([row("full")]);

  expect(disk).toMatchObject({ timesOpened: 2, reservedBytes: 0 });
  expect((await engine.scan(ALL)).map(({ key }) => key)).toEqual(["before", "full"]);
});

test("without reserved space the batch waits for disk space, and the engine stays readable", async () => {
  const disk = new FullDisk();
  const { engine, clock } = await openOn(disk);
  await engine.writeDurably([row("before")]);
  disk.freeBytes = 0;

  const writing = engine.writeDurably([row("full")]);
  await settled();
  clock.advance(RETRY_MS);
  await settled();
  expect(engine.isReopening).toBe(false);
  expect(engine.getSync("before")).toEqual(row("before").value);

  disk.freeBytes = 100;
  clock.advance(RETRY_MS);
  await writing;
  expect(engine.getSync("full")).toEqual(row("full").value);
});

test("the attempts are limited, and the error has the path, the free space and what to do", async () => {
  const disk = new FullDisk();
  const { engine, clock } = await openOn(disk);
  disk.freeBytes = 3;
  const writing = engine.writeDurably([row("full")]).catch((failure: unknown) => failure);

  for (let attempt = 1; attempt <= 5; attempt++) {
    await settled();
    clock.advance(RETRY_MS);
  }

  expect(await writing).toMatchObject({ code: "DISK_FULL" });
  expect(await writing).toMatchInlineSnapshot(
    `[DiskFullError: no space left on device to write state.1 (3 bytes free, 5 attempts): free disk space, then restart the node]`,
  );
});

test("a waiting batch fails when the member stops", async () => {
  const disk = new FullDisk();
  const { engine } = await openOn(disk);
  disk.freeBytes = 0;
  const writing = engine.writeDurably([row("full")]).catch((failure: unknown) => failure);
  await settled();

  engine.stopWaiting();

  expect(await writing).toMatchObject({ code: "DISK_FULL" });
});

test("reads wait while the engine is reopening, and see the old rows", async () => {
  const disk = new FullDisk();
  const { engine } = await openOn(disk);
  await engine.writeDurably([row("before")]);
  Object.assign(disk, { freeBytes: 0, reservedBytes: 50 });
  const resumeOpening = holdOpening(disk);
  const writing = engine.writeDurably([row("full")]);
  await settled();
  expect(engine.isReopening).toBe(true);

  const reads = Promise.all([engine.getMany(["before"]), engine.snapshot().scan(ALL)]);
  resumeOpening();
  const [[value], rows] = await reads;
  await writing;

  expect(toByteString(value ?? new Uint8Array())).toBe("before");
  expect(rows.map(({ key }) => key)).toEqual(["before"]);
});

test("reads fail if the engine cannot be reopened", async () => {
  const disk = new FullDisk();
  const { engine } = await openOn(disk);
  Object.assign(disk, { freeBytes: 0, reservedBytes: 50 });
  disk.beforeOpen = async () => {
    disk.freeBytes = 0;
  };
  const writing = engine.writeDurably([row("full")]).catch((failure: unknown) => failure);
  await settled();
  const reading = engine.getMany(["a"]).catch((failure: unknown) => failure);

  engine.stopWaiting();

  expect(await writing).toMatchObject({ code: "DISK_FULL" });
  expect(await reading).toMatchObject({ code: "DISK_FULL" });
});

test("opening on a full disk releases the reserved space", async () => {
  const disk = new FullDisk();
  Object.assign(disk, { freeBytes: 0, reservedBytes: 50 });

  await openOn(disk);

  expect(disk).toMatchObject({ timesOpened: 1, reservedBytes: 0 });
});

test("an old view expires, a new one sees everything, and no applied row is lost", async () => {
  const disk = new FullDisk();
  const { engine, clock } = await openOn(disk);
  const store = StateStore.open({ engine, clock, logger: silentLogger });
  store.put("a", row("a").value);
  store.markCommitPoint(1);
  await store.flush();
  const before = store.view();
  Object.assign(disk, { freeBytes: 0, reservedBytes: 50 });
  store.put("b", row("b").value);
  store.markCommitPoint(2);

  await store.flush();

  await expect(before.scan(ALL)).rejects.toBeInstanceOf(ViewExpiredError);
  const now = store.view();
  expect((await now.scan(ALL)).map(({ key }) => key)).toEqual(["a", "b"]);
  now.close();
  before.close();
  expect(store).toMatchObject({ durableIndex: 2 });
});

test("an applier read is retried on the reopened engine", async () => {
  const disk = new FullDisk();
  const { engine, clock } = await openOn(disk);
  const store = StateStore.open({ engine, clock, logger: silentLogger });
  store.put("a", row("a").value);
  store.markCommitPoint(1);
  await store.flush();
  // The view makes the applier use a snapshot from before the reopening.
  const view = store.view();
  Object.assign(disk, { freeBytes: 0, reservedBytes: 50 });
  const resumeOpening = holdOpening(disk);
  store.put("b", row("b").value);
  store.markCommitPoint(2);
  const flushing = store.flush();
  await settled();
  expect(store.readsNeedThreadPool).toBe(true);

  const reading = store.applyReads().rows(["a", "b"]);
  resumeOpening();

  expect(await reading).toEqual([row("a").value, row("b").value]);
  await flushing;
  view.close();
});

test("reports the waits of its engine, and whether a snapshot needs the thread pool", async () => {
  const disk = new FullDisk();
  const inner = await disk.open();
  const snapshot = () => ({ ...inner.snapshot(), readsNeedThreadPool: true });
  disk.open = async () => ({ ...inner, waitedMs: 7, snapshot });

  const { engine } = await openOn(disk);

  expect([engine.waitedMs, engine.snapshot().readsNeedThreadPool]).toEqual([7, true]);
});
