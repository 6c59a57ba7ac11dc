import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { FilesUnusableError } from "../../src/files/files-unusable.ts";
import { nodeFiles } from "../../src/files/node-files.ts";
import { openLevelEngine } from "../../src/level/level-engine.ts";
import { toOpeningError } from "../../src/level/level-errors.ts";
import { StateCorruptError, StateFailedError } from "../../src/storage-errors.ts";

const OPENED = { create: true, durableWrites: false };

async function emptyDirectory(): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), "holdfast-unusable-"));
  onTestFinished(() => rm(path, { recursive: true, force: true }));
  return path;
}

/** The rejection must name the path, and its cause must have this code. */
async function expectUnusable(
  attempt: Promise<unknown>,
  path: string,
  code: string,
): Promise<void> {
  await expect(attempt).rejects.toThrow(FilesUnusableError);
  await expect(attempt).rejects.toThrow(path);
  await expect(attempt).rejects.toMatchObject({ cause: { code } });
}

test("a directory in place of a WAL file is rejected with its path", async ({ skip }) => {
  skip(process.platform === "win32", "needs POSIX: Windows opens a directory like a file");
  const root = await emptyDirectory();
  mkdirSync(join(root, "file"));
  writeFileSync(join(root, "spare"), "x");

  await expectUnusable(nodeFiles(root).open("file", OPENED), join(root, "file"), "EISDIR");
  await expectUnusable(nodeFiles(root).rename("spare", "file"), join(root, "file"), "EISDIR");
});

test("a file in place of the WAL directory is rejected with its path", async () => {
  const root = await emptyDirectory();
  writeFileSync(join(root, "wal"), "x");

  await expectUnusable(nodeFiles(root).list("wal"), join(root, "wal"), "ENOTDIR");
});

test.for<readonly [string, string, string]>([
  ["the log", "000003.log", "EISDIR"],
  ["CURRENT", "CURRENT", "EISDIR"],
  ["the lock file", "LOCK", "LEVEL_DATABASE_NOT_OPEN"],
])(
  "an applied state with a directory in place of %s cannot be opened, and the error names it",
  async ([, name, code], { skip }) => {
    skip(
      process.platform === "win32" && name === "LOCK",
      "needs POSIX: Windows reports a held lock",
    );
    const directory = join(await emptyDirectory(), "state.1");
    const engine = await openLevelEngine(directory);
    await engine.writeDurably([{ key: "a", value: Uint8Array.of(1) }]);
    await engine.close();
    rmSync(join(directory, name));
    mkdirSync(join(directory, name));

    await expectUnusable(openLevelEngine(directory), directory, code);
  },
);

test("an applied state without its manifest is corrupted", async () => {
  const directory = join(await emptyDirectory(), "state.1");
  await (await openLevelEngine(directory)).close();
  rmSync(join(directory, "MANIFEST-000002"));

  const opening = openLevelEngine(directory).then((engine) => engine.close());

  await expect(opening).rejects.toThrow(StateCorruptError);
  await expect(opening).rejects.toMatchObject({
    cause: { kind: "missing", file: join(directory, "MANIFEST-000002") },
  });
});

test("a file in place of the applied state's directory is rejected with its path", async () => {
  const directory = join(await emptyDirectory(), "state.1");
  writeFileSync(directory, "x");

  await expectUnusable(openLevelEngine(directory), directory, "ENOTDIR");
});

test("an error of LevelDB names the cause and suggests no deletion", () => {
  const messages = [
    "IO error: 000007.log: Too many open files",
    "IO error: 000007.log: Too many open files in system",
    "IO error: 000007.ldb: Cannot allocate memory",
    "process.resourceUsage is not a function",
  ].map(
    (text) => new StateFailedError({ cause: toOpeningError(new Error(text), "state.1") }).message,
  );

  expect(messages).toMatchInlineSnapshot(`
    [
      "the applied state could not be written to disk, so this member has stopped: state.1 cannot be used: this process has run out of file descriptors: raise ulimit -n. Keep the data directory, fix the cause, and restart",
      "the applied state could not be written to disk, so this member has stopped: state.1 cannot be used: this machine has run out of file descriptors: raise fs.file-max. Keep the data directory, fix the cause, and restart",
      "the applied state could not be written to disk, so this member has stopped: state.1 cannot be used: this process has run out of memory or address space. Keep the data directory, fix the cause, and restart",
      "the applied state could not be written to disk, so this member has stopped: state.1 cannot be used: process.resourceUsage is not a function. Keep the data directory, fix the cause, and restart",
    ]
  `);
});
