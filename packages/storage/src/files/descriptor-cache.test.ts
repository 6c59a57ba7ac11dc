import { rmSync } from "node:fs";
import { mkdtemp } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { StoreFile } from "../files.ts";
import { StateCorruptError } from "../storage-errors.ts";
import { DescriptorCache } from "./descriptor-cache.ts";
import { nodeFiles } from "./node-files.ts";

/** Five files that contain their index, and share two descriptors. */
async function openFiles() {
  const path = await mkdtemp(join(tmpdir(), "holdfast-descriptors-"));
  const deleteAll = () => rmSync(path, { recursive: true, force: true });
  onTestFinished(deleteAll);
  const directory = nodeFiles(path, undefined, new DescriptorCache(2));
  const files: StoreFile[] = [];
  for (let at = 0; at < 5; at++) {
    const file = await directory.open(`${at}`, { create: true, durableWrites: false });
    onTestFinished(() => file.close());
    await file.writeAt(0, Uint8Array.of(at));
    await file.sync();
    files.push(file);
  }
  return { files, deleteAll };
}

test("evictions do not disturb reads in flight", async () => {
  const { files } = await openFiles();

  const reads = files.map(async (file) => (await file.readAt(0, 2))[0]);

  expect(files.map((file) => file.readAtSync(0, 1)[0])).toEqual([0, 1, 2, 3, 4]);
  expect(await Promise.all(reads)).toEqual([0, 1, 2, 3, 4]);
});

test("only unsynced and recently used files stay open", async ({ skip }) => {
  skip(process.platform === "win32", "needs POSIX: deletes open files");
  const { files, deleteAll } = await openFiles();
  await files[0]?.writeAt(1, Uint8Array.of(1));
  for (const file of files) file.readAtSync(0, 1);

  deleteAll();

  const sizes = await Promise.all(files.map((file) => file.size().catch((error) => error)));
  const missing = expect.any(StateCorruptError);
  expect(sizes).toEqual([2, missing, missing, 1, 1]);
});
