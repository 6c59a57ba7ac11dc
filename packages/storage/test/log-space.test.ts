import { silentLogger } from "@holdfast/base";
import { expect, test } from "vitest";
import { MemoryFiles } from "../src/memory/memory-files.ts";
import { DiskFullError } from "../src/storage-errors.ts";
import type { WalWrite } from "../src/wal/wal-records.ts";
import { WriteAheadLog } from "../src/wal/write-ahead-log.ts";
import { append, entry, openLog, readAll, SECTOR } from "./log-fixture.ts";
import { ManualClock, realEventLoop } from "./manual-time.ts";
import { WatchedFiles } from "./watched-files.ts";

const SEGMENT = 8 * 1024;
/** Seven entries of this size fill a segment of 8 KiB after its first frame. */
const LARGE = 900;

async function openLimited(
  files: MemoryFiles,
  options: { readonly reserveBytes?: number; readonly clock?: ManualClock } = {},
): Promise<WriteAheadLog> {
  const { log } = await WriteAheadLog.open({
    files,
    directory: "wal",
    segmentBytes: SEGMENT,
    logger: silentLogger,
    ...options,
  });
  return log;
}

/** Appends large entries one by one and waits for the background work after each. */
async function appendAll(log: WriteAheadLog, from: number, to: number): Promise<void> {
  for (let index = from; index <= to; index++) {
    await log.append([append(entry(index, 1, LARGE))]);
    await settled();
  }
}

/**
 * Files in memory complete in microtasks, so the background work ends within a few event-loop
 * iterations.
 */
async function settled(): Promise<void> {
  for (let count = 0; count < 3; count++) await realEventLoop.next();
}

test("the next segment is ready before the current one is half full", async () => {
  const log = await openLimited(new MemoryFiles());

  await appendAll(log, 1, 2);
  const { spareReady, segments } = log.stats();

  expect({ spareReady, segments, diskFullReason: log.diskFullReason }).toEqual({
    spareReady: true,
    segments: 1,
    diskFullReason: undefined,
  });
});

test("when half of a segment is used, the WAL reports that the next one does not fit on the disk", async () => {
  const log = await openLimited(new MemoryFiles({ capacityBytes: SEGMENT + 1_000 }));
  await appendAll(log, 1, 2);
  expect(log.diskFullReason).toBeUndefined();

  await appendAll(log, 3, 4);

  expect(log.diskFullReason).toBeDefined();
});

test("a segment is not created in advance if less than the reserve would remain", async () => {
  const files = new MemoryFiles({ capacityBytes: 2 * SEGMENT + 999 });
  const log = await openLimited(files, { reserveBytes: 1_000 });
  await appendAll(log, 1, 4);
  expect(log.stats().spareReady).toBe(false);
  expect(log.diskFullReason).toMatchInlineSnapshot(
    `"the next WAL segment requires 0.0 MiB, and 0.0 MiB must remain free; 0.0 MiB are free"`,
  );

  files.capacityBytes = 2 * SEGMENT + 1_000;
  log.prepareAgain();
  await settled();

  expect(log.diskFullReason).toBeUndefined();
  expect(log.stats().spareReady).toBe(true);
});

test("a segment that does not fit leaves nothing on the disk", async () => {
  const files = new MemoryFiles();
  const limited = new WatchedFiles(files, (change) => {
    if (change.kind === "sync" && change.path.endsWith(".tmp")) {
      throw new DiskFullError(change.path, { cause: undefined });
    }
  });

  const { log } = await openLog(limited, { segmentBytes: SEGMENT });

  await expect(log.append([append(entry(1))])).rejects.toMatchObject({ code: "LOG_FAILED" });
  expect(files.paths()).toEqual([]);
});

test("an append that needs a segment waits for disk space and loses nothing", async () => {
  const files = new MemoryFiles({ capacityBytes: SEGMENT + 1_000 });
  const clock = new ManualClock();
  const log = await openLimited(files, { clock });
  await appendAll(log, 1, 6);
  let isDone = false;
  const waiting = log.append([append(entry(7, 1, LARGE))]).then(() => {
    isDone = true;
  });
  await settled();
  clock.advance(1_000);
  await settled();
  expect(isDone).toBe(false);

  files.capacityBytes = 2 * SEGMENT;
  clock.advance(1_000);
  await waiting;

  const { log: again } = await openLog(files.clone());
  expect(await readAll(again)).toHaveLength(7);
});

/** Fills a disk of three segments, and returns an append that waits for a fourth. */
async function blockedAppend(last: (index: number) => readonly WalWrite[]) {
  const files = new MemoryFiles({ capacityBytes: 3 * SEGMENT + 1_000 });
  const clock = new ManualClock();
  const log = await openLimited(files, { clock });
  const state = { isDone: true, index: 0 };
  while (state.isDone) {
    state.isDone = false;
    // Entries of one sector fill the segments completely.
    const writes = [append(entry(++state.index)), ...last(state.index)];
    log.append(writes).then(
      () => Object.assign(state, { isDone: true }),
      () => undefined,
    );
    await settled();
  }
  const retry = async (): Promise<void> => {
    for (let count = 0; count < 2; count++) {
      clock.advance(250);
      await settled();
    }
  };
  return { files, log, state, retry };
}

function compaction(index: number) {
  return { group: 1, compact: { index, term: 1, membership: new Uint8Array(100) } };
}

test("a compaction overtakes an append that waits for disk space, and frees a segment for it", async () => {
  const { files, log, state, retry } = await blockedAppend(() => []);

  log.announceCompaction(compaction(25));
  await retry();

  expect(state.isDone).toBe(true);
  const { log: reopened } = await openLog(files.clone());
  expect(await readAll(reopened)).toHaveLength(state.index - 25);
});

test("a compaction that frees no segment leaves the reserved sectors to a later one", async () => {
  const { log, state, retry } = await blockedAppend(() => []);
  for (let index = 1; index <= 5; index++) {
    log.announceCompaction(compaction(index));
    await retry();
  }
  expect(state.isDone).toBe(false);

  log.announceCompaction(compaction(25));
  await retry();

  expect(state.isDone).toBe(true);
});

test("the compactions that were overtaken are skipped", async () => {
  const { files, log, state, retry } = await blockedAppend((index) =>
    index > 2 ? [compaction(2)] : [],
  );
  log.announceCompaction(compaction(25));
  await retry();

  await log.append([compaction(20), compaction(25), append(entry(state.index + 1))]);

  const { log: reopened } = await openLog(files.clone());
  expect(reopened.head(1).compacted.index).toBe(25);
  expect(reopened.lastIndex(1)).toBe(state.index + 1);
});

test("a waiting append fails when the member stops", async () => {
  const clock = new ManualClock();
  const log = await openLimited(new MemoryFiles({ capacityBytes: 100 }), { clock });
  const waiting = log.append([append(entry(1))]);
  waiting.catch(() => undefined);
  await settled();
  expect(log.diskFullReason).toBeDefined();

  await log.close();

  await expect(waiting).rejects.toMatchObject({ code: "LOG_FAILED" });
});

test("if a file size limit prevents a segment, retries back off and write little", async () => {
  const clock = new ManualClock();
  const written: number[] = [];
  const files = new WatchedFiles(new MemoryFiles(), (change) => {
    if (change.kind !== "write" || !change.path.endsWith(".tmp")) return;
    written.push(change.bytes.length);
    const isBeyond = change.offset + change.bytes.length > SEGMENT / 2;
    if (isBeyond) throw new DiskFullError(change.path, { cause: undefined });
  });
  const { log } = await WriteAheadLog.open({
    files,
    directory: "wal",
    segmentBytes: SEGMENT,
    logger: silentLogger,
    clock,
  });
  const waiting = log.append([append(entry(1))]);
  waiting.catch(() => undefined);

  for (let ms = 0; ms < 60_000; ms += 250) {
    await settled();
    clock.advance(250);
  }

  expect(written.length).toBeLessThan(20);
  expect(new Set(written)).toEqual(new Set([SECTOR]));
  await log.close();
});

test("a write that exceeds a small segment needs no disk space for the largest one", async () => {
  const files = new MemoryFiles({ capacityBytes: 6 * SEGMENT });
  const options = { files, directory: "wal", segmentBytes: 8 * SEGMENT, logger: silentLogger };
  const { log } = await WriteAheadLog.open({ ...options, usualSegmentBytes: SEGMENT });
  await appendAll(log, 1, 3);

  await log.append([append(entry(4, 1, 2 * SEGMENT))]);
  await appendAll(log, 5, 6);
  await log.close();

  expect(await readAll((await WriteAheadLog.open(options)).log)).toHaveLength(6);
});

test("a WAL with small segments creates a large one only for a write that needs it", async () => {
  const files = new MemoryFiles();
  const options = { files, directory: "wal", segmentBytes: 8 * SEGMENT, logger: silentLogger };
  const { log } = await WriteAheadLog.open({ ...options, usualSegmentBytes: SEGMENT });
  await appendAll(log, 1, 3);
  expect(log.sizeBytes()).toBe(2 * SEGMENT);

  await log.append([append(entry(4, 1, 2 * SEGMENT))]);
  await appendAll(log, 5, 6);
  await log.close();

  expect(await readAll((await WriteAheadLog.open(options)).log)).toHaveLength(6);
});
