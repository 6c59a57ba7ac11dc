import { readFile, rename, stat } from "node:fs/promises";
import { join } from "node:path";
import { silentLogger } from "@holdfast/base";
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { AuditFile } from "./audit-file.ts";

const LINE = `${"x".repeat(1024 * 1024 - 1)}\n`;
/** More than the node keeps for a slow disk. */
const LINES = 20;
const KEPT = 16;

async function openFile(
  path?: string,
): Promise<{ readonly file: AuditFile; readonly path: string }> {
  const directory = await temporaryDirectory();
  onTestFinished(() => directory[Symbol.asyncDispose]());
  const used = path ?? join(directory.path, "audit.log");
  const file = new AuditFile(used, silentLogger, (lost) => `lost ${lost}\n`);
  await file.open();
  return { file, path: used };
}

test("only the owner can read the file", async ({ skip }) => {
  skip(process.platform === "win32", "needs POSIX file modes");
  const { file, path } = await openFile();
  await file.close();

  expect((await stat(path)).mode & 0o777).toBe(0o600);
});

test("after the file was moved, lines go to a new one", async () => {
  const { file, path } = await openFile();
  file.add("a\n");
  await expect.poll(() => readFile(path, "utf8")).toBe("a\n");

  await rename(path, `${path}.1`);
  file.add("b\n");
  await file.close();

  expect(await readFile(path, "utf8")).toBe("b\n");
  expect(await readFile(`${path}.1`, "utf8")).toBe("a\n");
});

test("lines that wait for the disk are limited, and the file says how many are missing", async () => {
  const { file, path } = await openFile();
  for (let at = 0; at < LINES; at++) file.add(LINE);
  expect(file.lost).toBe(LINES - KEPT);
  await file.close();

  const text = await readFile(path, "utf8");
  expect(text).toHaveLength(KEPT * LINE.length + "lost 4\n".length);
  expect(text).toMatch(/lost 4\n$/);
});

test("a full disk neither prevents the start nor delays the end", async ({ skip }) => {
  skip(process.platform !== "linux", "needs Linux: /dev/full");
  const { file } = await openFile("/dev/full");
  for (let at = 0; at < LINES; at++) file.add(LINE);
  await file.close();

  expect(file.lost).toBe(LINES - KEPT);
});

test("the node does not start if it cannot open the file", async () => {
  const file = new AuditFile("/none/audit.log", silentLogger, String);

  await expect(file.open()).rejects.toThrowErrorMatchingInlineSnapshot(
    `[ConfigError: cluster file: audit.file: expected a file writable by the node, found ENOENT: no such file or directory, open '/none/audit.log']`,
  );
});
