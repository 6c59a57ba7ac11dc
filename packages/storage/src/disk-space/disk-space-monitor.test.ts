import type { Logger } from "@holdfast/base";
import { expect, test } from "vitest";
import { ManualClock, realEventLoop } from "../../test/manual-time.ts";
import { DiskSpaceMonitor, RESERVED_SPACE_DELAY_MS, SPACE_CHECK_MS } from "./disk-space-monitor.ts";

const RESERVE = 1_000;

/** A disk with adjustable free space, and a log that records messages. */
async function watched(volumeBytes?: number) {
  const disk = { free: 5_000 as number | undefined };
  const log = {
    diskFullReason: undefined as string | undefined,
    asked: 0,
    prepareAgain: () => log.asked++,
  };
  const reservedSpace = { bytes: 2_000, made: 0, make: () => reservedSpace.made++ };
  const lines: string[] = [];
  const logger: Logger = {
    debug: () => undefined,
    info: () => void lines.push("info"),
    warn: () => void lines.push("warn"),
    error: () => undefined,
    child: () => logger,
  };
  const clock = new ManualClock();
  const space = new DiskSpaceMonitor({
    files: { freeBytes: async () => disk.free },
    path: "data/n1",
    log,
    reservedSpace,
    clock,
    logger,
    reserveBytes: RESERVE,
    volumeBytes,
  });
  await space.start();
  const look = async (): Promise<void> => {
    clock.advance(SPACE_CHECK_MS);
    await realEventLoop.next();
  };
  return { disk, log, reservedSpace, lines, space, look };
}

test("a disk below the reserve stays full until 125% of the reserve is free", async () => {
  const { disk, space, look } = await watched();
  const short: boolean[] = [];
  for (const free of [RESERVE, RESERVE - 1, RESERVE, RESERVE * 1.25 - 1, RESERVE * 1.25]) {
    disk.free = free;
    await look();
    short.push(space.diskFullReason !== undefined);
  }

  expect(short).toEqual([false, true, true, true, false]);
});

test("a disk below that margin accepts writes again once its reserve has stayed free", async () => {
  const { disk, space, look } = await watched();
  disk.free = RESERVE - 1;
  await look();
  disk.free = RESERVE;

  for (let ms = 0; ms < 30_000; ms += SPACE_CHECK_MS) await look();
  expect(space.diskFullReason).toBeDefined();
  await look();

  expect(space.diskFullReason).toBeUndefined();
});

test("a full disk is logged once, with the path, the free space, the reserve and what to do", async () => {
  const { disk, space, lines, look } = await watched();
  let changes = 0;
  space.onChange(() => changes++);
  disk.free = 10;
  for (let times = 0; times < 3; times++) await look();

  expect(space.diskFullReason).toMatchInlineSnapshot(
    `"data/n1 is nearly full: 0.0 MiB are free, but 0.0 MiB are required (limits.diskReserveBytes plus a margin). Reads and deletions still work: add or free disk space"`,
  );
  expect({ changes, lines }).toEqual({
    changes: 1,
    lines: ["warn"],
  });

  disk.free = 5_000;
  await look();
  expect({ changes, last: lines.at(-1) }).toEqual({
    changes: 2,
    last: "info",
  });
});

test("if the WAL has no next segment, writes are rejected and the WAL tries again", async () => {
  const { log, space, look } = await watched();
  log.diskFullReason = "the file would be too large";
  expect(space.diskFullReason).toContain("the file would be too large");
  await look();
  expect(log.asked).toBe(1);

  log.diskFullReason = undefined;
  await look();
  expect(space.diskFullReason).toBeUndefined();
});

test("the reserved space is created some time after the start, if 125% of the reserve remains free", async () => {
  const { disk, reservedSpace, look } = await watched();
  disk.free = 2_000 + RESERVE * 1.25 - 1;
  for (let ms = 0; ms < RESERVED_SPACE_DELAY_MS; ms += SPACE_CHECK_MS) await look();
  expect(reservedSpace.made).toBe(0);

  disk.free = 2_000 + RESERVE * 1.25;
  await look();

  expect(reservedSpace.made).toBe(1);
});

test("if the system does not report the free space, only the WAL decides", async () => {
  const { disk, space, look } = await watched();
  disk.free = undefined;

  await look();

  expect(space.status).toEqual({
    freeBytes: undefined,
    reserveBytes: RESERVE,
    diskFullReason: undefined,
  });
});

test("puts stop a margin above the reserve, and those of a small keyspace later", async () => {
  const { disk, space, look } = await watched(8_000);
  expect([space.roomBytes, space.usedShare]).toEqual([2_000, 0.6]);
  disk.free = 2_900;
  await look();
  expect([space.roomBytes, space.usedShare]).toEqual([0, 1]);

  space.isSmallKeyspace = true;
  await look();

  expect([space.diskFullReason, space.roomBytes]).toEqual([undefined, 900]);
});
