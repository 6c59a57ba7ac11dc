import { execFile } from "node:child_process";
import * as fs from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { crc32 } from "node:zlib";
import { type TemporaryDirectory, temporaryDirectory } from "@holdfast/testkit";
import { afterEach, beforeEach, expect, type TestContext, test } from "vitest";
import { COMMAND_PATH } from "../support/run-command.ts";

const OTHER_USER = 65_534;
const CHECKSUM_BYTES = 4;

let directory: TemporaryDirectory;
let main: string;
let cache: string;

beforeEach(async () => {
  directory = await temporaryDirectory();
  main = join(directory.path, "bundle/main.js");
  cache = `${main}.cache`;
  await fs.cp(dirname(COMMAND_PATH), join(directory.path, "bin"), { recursive: true });
  await fs.mkdir(dirname(main));
  await install("older");
});

afterEach(() => directory.remove());

test("a later run uses the cache, also for a function that the first run has called", async () => {
  await plantForgery();

  expect(await run()).toBe("forge");
});

test("an upgrade to code of the same length does not run the old code", async () => {
  await run();
  const outdated = await fs.readFile(cache);

  await install("newer");

  expect(await run()).toBe("newer");
  expect(await fs.readFile(cache)).not.toEqual(outdated);
});

test.for<[string, (bytes: Buffer) => Buffer]>([
  ["is empty", () => Buffer.alloc(0)],
  ["is truncated", (bytes) => bytes.subarray(0, bytes.length / 2)],
  ["has changed bytes", withOtherWord],
])("a cache that %s is ignored and replaced", async ([, corrupt]) => {
  await run();
  const corrupted = corrupt(await fs.readFile(cache));
  await fs.writeFile(cache, corrupted);

  expect(await run()).toBe("older");
  expect(await fs.readFile(cache)).not.toEqual(corrupted);
});

test("a run with other V8 flags ignores the cache", async () => {
  await plantForgery();

  expect(await run({ flags: ["--no-opt"] })).toBe("older");
});

test("a process that changes V8's flags writes no cache", async () => {
  await fs.appendFile(main, 'require("node:v8").setFlagsFromString("--no-flush-bytecode");');

  expect(await run()).toBe("older");
  expect(await fs.readdir(dirname(main))).toEqual(["main.js"]);
});

test("concurrent first runs succeed, and leave a valid cache", async () => {
  const printed = await Promise.all(Array.from({ length: 8 }, () => run()));

  expect(new Set(printed)).toEqual(new Set(["older"]));
  expect(await fs.readdir(dirname(main))).toEqual(["main.js", "main.js.cache"]);
  await fs.writeFile(cache, forged(await fs.readFile(cache)));
  expect(await run()).toBe("forge");
});

test("a failing command keeps its exit status, and its stack has the right line", async () => {
  await fs.writeFile(main, '\nthrow new Error("failed");');
  const failure = { code: 1, stderr: expect.stringContaining("main.js:2:7") };

  await expect(run()).rejects.toMatchObject(failure);
  await expect(run()).rejects.toMatchObject(failure);
});

test("a read-only installation runs without a cache", async (context) => {
  await shareInstallation(context);

  expect(await run({ uid: OTHER_USER })).toBe("older");
  expect(await fs.readdir(dirname(main))).toEqual(["main.js"]);
});

test("other users read the cache of the installation's owner", async (context) => {
  await shareInstallation(context);
  await plantForgery();

  expect(await run({ uid: OTHER_USER })).toBe("forge");
});

test("a cache that belongs to another user is ignored", async (context) => {
  await shareInstallation(context);
  await plantForgery();
  await fs.chown(cache, OTHER_USER, OTHER_USER);

  expect(await run()).toBe("older");
});

test.for(["664", "646"])("a cache with the mode %s is ignored", async (mode) => {
  await plantForgery();
  await fs.chmod(cache, mode);

  expect(await run()).toBe("older");
});

test("a link in place of the cache is neither read nor written through", async () => {
  const forgery = await plantForgery();
  const target = join(directory.path, "target");
  await fs.rename(cache, target);
  await fs.symlink(target, cache);

  expect(await run()).toBe("older");
  expect(await fs.readFile(target)).toEqual(forgery);
});

/** Writes a bundle that prints a word from a function, which V8 compiles only at its call. */
function install(word: string): Promise<void> {
  return fs.writeFile(main, `function word() { return "${word}"; } process.stdout.write(word());`);
}

/** Runs the command, and returns all that it prints. */
async function run({ uid, flags = [] }: { uid?: number; flags?: string[] } = {}): Promise<string> {
  const args = [...flags, join(directory.path, "bin/holdfast.mjs")];
  const options = { uid, cwd: directory.path, env: { ...process.env, NODE_OPTIONS: "" } };
  const { stdout, stderr } = await promisify(execFile)(process.execPath, args, options);
  return stdout + stderr;
}

/** Leaves a cache that prints "forge" if the command uses it, and returns its bytes. */
async function plantForgery(): Promise<Buffer> {
  expect(await run()).toBe("older");
  const forgery = forged(await fs.readFile(cache));
  await fs.writeFile(cache, forgery);
  return forgery;
}

function withOtherWord(bytes: Buffer): Buffer {
  const changed = Buffer.from(bytes);
  changed.write("forge", bytes.indexOf("older"));
  return changed;
}

/** A CRC is linear, so the change of the data determines that of the checksum. */
function forged(bytes: Buffer): Buffer {
  const changed = withOtherWord(bytes);
  const change = crc32(bytes.subarray(CHECKSUM_BYTES)) ^ crc32(changed.subarray(CHECKSUM_BYTES));
  changed.writeInt32LE(bytes.readInt32LE() ^ change);
  return changed;
}

/** Lets other users read the installation. */
async function shareInstallation({ skip }: TestContext): Promise<void> {
  skip(process.geteuid?.() !== 0, "only root can act as another user");
  for (const path of ["", ...(await fs.readdir(directory.path, { recursive: true }))])
    await fs.chmod(join(directory.path, path), 0o755);
}
