import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { OPEN_TABLE_MS, OPEN_TABLES_MAX, TableFiles } from "./table-files.ts";

test("keeps a limited number of files open, for a limited time", async ({ skip }) => {
  skip(process.platform === "win32", "needs POSIX: deletes open files");
  const directory = await mkdtemp(join(tmpdir(), "holdfast-table-files-"));
  const paths = Array.from({ length: OPEN_TABLES_MAX + 2 }, (_, at) => join(directory, `${at}`));
  for (const path of paths) await writeFile(path, "ab");
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const files = new TableFiles();
  const isReadable = (path: string): boolean => {
    try {
      files.read(path, 1, new Uint8Array(1));
      return true;
    } catch {
      return false;
    }
  };
  expect(paths.every(isReadable)).toBe(true);

  expect(() => files.read(paths[0] ?? "", 1, new Uint8Array(2))).toThrow(
    expect.objectContaining({ kind: "truncated", file: paths[0], offset: 1 }),
  );

  await rm(directory, { recursive: true });

  expect(paths.filter(isReadable)).toHaveLength(OPEN_TABLES_MAX);
  vi.advanceTimersByTime(OPEN_TABLE_MS);
  expect(paths.filter(isReadable)).toHaveLength(0);
});
