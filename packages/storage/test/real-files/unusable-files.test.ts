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

const A_DIRECTORY = "expected a file, found a directory";
const A_FILE = "expected a directory, found a file";
const OPENED = { create: true, durableWrites: false };

async function emptyDirectory(): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), "holdfast-unusable-"));
  onTestFinished(() => rm(path, { recursive: true, force: true }));
  return path;
}

/** The message of the rejection. It must name the path and say what to do. */
async function refusal(attempt: Promise<unknown>): Promise<string> {
  const failure = await attempt.then(
    () => "it was not rejected",
    (reason: unknown) => reason,
  );
  expect(failure).toBeInstanceOf(FilesUnusableError);
  expect(String(failure)).toContain("Keep the data directory");
  return String(failure);
}

test("a directory in place of a WAL file is rejected with its path", async ({ skip }) => {
  skip(process.platform === "win32", "needs POSIX: Windows opens a directory like a file");
  const root = await emptyDirectory();
  mkdirSync(join(root, "file"));
  writeFileSync(join(root, "spare"), "x");

  const text = `${join(root, "file")} cannot be used: ${A_DIRECTORY}`;
  expect(await refusal(nodeFiles(root).open("file", OPENED))).toContain(text);
  expect(await refusal(nodeFiles(root).rename("spare", "file"))).toContain(text);
});

test("a file in place of the WAL directory is rejected with its path", async () => {
  const root = await emptyDirectory();
  writeFileSync(join(root, "wal"), "x");

  expect(await refusal(nodeFiles(root).list("wal"))).toContain(
    `${join(root, "wal")} cannot be used: ${A_FILE}`,
  );
});

test.for<readonly [string, string, string]>([
  ["the log", "000003.log", A_DIRECTORY],
  ["CURRENT", "CURRENT", A_DIRECTORY],
  ["the lock file", "LOCK", "LOCK"],
])(
  "an applied state with a directory in place of %s cannot be opened, and the error names it",
  async ([, name, why], { skip }) => {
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

    const text = await refusal(openLevelEngine(directory));

    expect(text).toContain(`${directory} cannot be used: `);
    expect(text).toContain(why);
  },
);

test("an applied state without its manifest is corrupted", async () => {
  const directory = join(await emptyDirectory(), "state.1");
  await (await openLevelEngine(directory)).close();
  rmSync(join(directory, "MANIFEST-000002"));

  const opening = openLevelEngine(directory).then((engine) => engine.close());

  await expect(opening).rejects.toThrow(StateCorruptError);
  await expect(opening).rejects.toThrow("MANIFEST-000002");
});

test("a file in place of the applied state's directory is rejected with its path", async () => {
  const directory = join(await emptyDirectory(), "state.1");
  writeFileSync(directory, "x");

  expect(await refusal(openLevelEngine(directory))).toContain(directory);
});

test.each([
  ["IO error: 000007.log: Too many open files", "ulimit -n"],
  ["IO error: 000007.log: Too many open files in system", "fs.file-max"],
  ["IO error: 000007.ldb: Cannot allocate memory", "out of memory"],
  ["process.resourceUsage is not a function", "is not a function"],
])("%s: the error names the cause and suggests no deletion", (text, expected) => {
  const { message } = new StateFailedError({ cause: toOpeningError(new Error(text), "state.1") });

  expect(message).toContain(expected);
  expect(message).not.toMatch(/remove|delete|wipe/i);
});
