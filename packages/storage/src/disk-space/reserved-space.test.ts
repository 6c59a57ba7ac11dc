import { silentLogger } from "@holdfast/base";
import { expect, test } from "vitest";
import { MemoryFiles } from "../memory/memory-files.ts";
import { RESERVED_SPACE_PATH, ReservedSpace } from "./reserved-space.ts";

const BYTES = 3_000_000;

function openOn(files: MemoryFiles): Promise<ReservedSpace> {
  return ReservedSpace.open({ files, logger: silentLogger, bytes: BYTES });
}

async function made(files: MemoryFiles): Promise<ReservedSpace> {
  const reservedSpace = await openOn(files);
  reservedSpace.make();
  await reservedSpace.idle();
  return reservedSpace;
}

test("the reserved space occupies the disk and is released once", async () => {
  const files = new MemoryFiles({ capacityBytes: BYTES });
  const reservedSpace = await made(files);
  expect(await files.freeBytes()).toBe(0);

  const given = [await reservedSpace.release(), await reservedSpace.release()];

  expect(given).toEqual([true, false]);
  expect(await files.freeBytes()).toBe(BYTES);
});

test("an existing file is reused, and an incomplete one is removed", async () => {
  const files = new MemoryFiles();
  await made(files);
  const half = files.clone();
  half.replace(RESERVED_SPACE_PATH, new Uint8Array(BYTES - 1));

  expect((await openOn(files)).exists).toBe(true);
  expect((await openOn(half)).exists).toBe(false);
  expect(half.paths()).toEqual([]);
});

test("if the file does not fit on the disk, nothing of it remains", async () => {
  const files = new MemoryFiles({ capacityBytes: BYTES - 1 });

  const reservedSpace = await made(files);

  expect(reservedSpace.exists).toBe(false);
  expect(files.paths()).toEqual([]);
});

test("release() stops an attempt to create the file", async () => {
  const files = new MemoryFiles();
  const reservedSpace = await openOn(files);
  reservedSpace.make();

  await reservedSpace.release();

  expect(reservedSpace.exists).toBe(false);
  expect(files.paths()).toEqual([]);
});
