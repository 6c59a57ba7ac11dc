import { randomBytes } from "node:crypto";
import { mkdtemp, open, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Level } from "level";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import type { Engine } from "../engine.ts";
import { DirectoryLockedError, StateCorruptError } from "../storage-errors.ts";
import { openLevelEngine } from "./level-engine.ts";
import { ScratchBuffer } from "./scratch-buffer.ts";
import { toStored } from "./stored-values.ts";

const MIB = 1024 * 1024;
const BINARY = { keyEncoding: "buffer", valueEncoding: "buffer" } as const;

async function newDirectory(): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), "holdfast-level-"));
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
  return directory;
}

test("a directory is locked while it is open", async () => {
  const directory = await newDirectory();
  const first = await openLevelEngine(directory);

  await expect(openLevelEngine(directory)).rejects.toBeInstanceOf(DirectoryLockedError);

  await first.close();
  const second = await openLevelEngine(directory);
  await second.close();
});

test("rows remain after the engine is closed and opened", async () => {
  const directory = await newDirectory();
  const first = await openLevelEngine(directory);
  await first.writeDurably([{ key: "a", value: Uint8Array.of(1) }]);
  await first.close();

  const second = await openLevelEngine(directory);

  expect(second.getSync("a")).toEqual(Buffer.of(1));
  expect(await second.approximateBytes()).toBeGreaterThan(0);
  await second.close();
});

test("corrupted files are rejected with StateCorruptError", async () => {
  const directory = await newDirectory();
  const engine = await openLevelEngine(directory);
  await engine.writeDurably([{ key: "a", value: Uint8Array.of(1) }]);
  await engine.close();
  const manifest = (await readdir(directory)).find((name) => name.startsWith("MANIFEST"));
  const path = join(directory, manifest ?? "");
  const bytes = await readFile(path);
  await writeFile(path, bytes.fill(0x55));

  await expect(openLevelEngine(directory)).rejects.toBeInstanceOf(StateCorruptError);
});

test("a corrupted table is not compacted into one with valid checksums", async () => {
  const directory = await newDirectory();
  const first = await openLevelEngine(directory);
  await first.writeDurably([{ key: "a", value: randomBytes(1_000) }]);
  await first.close();
  // LevelDB turns its log into a table when it opens.
  const engine = await openLevelEngine(directory);
  const table = (await readdir(directory)).find((name) => name.endsWith(".ldb"));
  const file = await open(join(directory, table ?? ""), "r+");
  await file.write(Buffer.alloc(20), 0, 20, 500);
  await file.close();

  await expect(engine.compact?.()).rejects.toBeInstanceOf(StateCorruptError);

  await engine.close();
});

test("close() also closes open snapshots", async () => {
  const engine = await openLevelEngine(await newDirectory());
  const snapshot = engine.snapshot();

  await engine.close();

  await expect(snapshot.scan({ from: "", to: "z", limit: 1 })).rejects.toThrow();
  await snapshot.close();
});

test("a new directory has one row, with the empty key", async () => {
  const directory = await newDirectory();
  await (await openLevelEngine(directory)).close();

  const database = new Level<Buffer, Buffer>(directory, BINARY);

  expect(await database.keys().all()).toEqual([Buffer.alloc(0)]);
  await database.close();
});

describe("a row whose value or key was changed on disk", () => {
  const key = "key";
  const scan = { from: "", to: "z", limit: 10 };
  const reads: Record<string, (engine: Engine) => unknown> = {
    getSync: async (engine) => engine.getSync(key),
    getMany: (engine) => engine.getMany(["a", key]),
    scan: (engine) => engine.scan(scan),
    "getSync of a snapshot": async (engine) => engine.snapshot().getSync(key),
    "getMany of a snapshot": (engine) => engine.snapshot().getMany([key]),
    "scan of a snapshot": (engine) => engine.snapshot().scan(scan),
    "cursor of a snapshot": (engine) => engine.snapshot().cursor(1_000).next(),
  };

  test.each(Object.entries(reads))("is rejected by %s", async (_, read) => {
    const stored = toStored(Buffer.from(key), Buffer.from("value"), new ScratchBuffer());
    const corrupted: readonly Buffer[] = [
      ...Array.from(stored, (_byte, at) => changedAt(stored, at)),
      toStored(Buffer.from("kez"), Buffer.from("value"), new ScratchBuffer()),
      stored.subarray(0, 3),
    ];
    const directory = await newDirectory();
    await (await openLevelEngine(directory)).close();
    for (const value of corrupted) {
      const database = new Level<Buffer, Buffer>(directory, BINARY);
      await database.put(Buffer.from(key), value);
      await database.close();
      const engine = await openLevelEngine(directory);

      await expect(read(engine)).rejects.toBeInstanceOf(StateCorruptError);

      await engine.close();
    }
  });
});

function changedAt(bytes: Buffer, at: number): Buffer {
  const changed = Buffer.from(bytes);
  changed.writeUInt8(changed.readUInt8(at) ^ 1, at);
  return changed;
}

test("verification finds no corruption in a table that LevelDB is writing", async () => {
  for (let round = 0; round < 10; round++) {
    const engine = await openLevelEngine(await newDirectory(), { writeBufferSize: MIB });
    const rows = Array.from({ length: 64 }, (_, at) => ({
      key: `key ${at}`,
      value: randomBytes(MIB / 8),
    }));
    await engine.writeDurably(rows);
    // This row makes LevelDB write the others to its first table.
    await engine.writeDurably([{ key: "last", value: randomBytes(1) }]);

    await expect(engine.verify?.(nextIteration)).resolves.toBeUndefined();

    await engine.close();
  }
});

function nextIteration(): Promise<void> {
  return new Promise((resume) => setImmediate(resume));
}

test("LevelDB does not read rows that have been in its tables for a while", async () => {
  const engine = await openLevelEngine(await newDirectory());
  onTestFinished(() => engine.close());
  for (const key of ["a", "b", "c"]) {
    await engine.writeDurably([{ key, value: Uint8Array.of(1) }]);
    await engine.compact?.();
  }
  const reads = vi.spyOn(Level.prototype, "getSync");
  onTestFinished(() => reads.mockRestore());

  expect([engine.getSync("a")?.[0], reads.mock.calls.length]).toEqual([1, 0]);
  expect([engine.getSync("c")?.[0], reads.mock.calls.length]).toEqual([1, 1]);
});

test("a batch does not repeat the rows of earlier ones, and fails when the engine is closed", async () => {
  const engine = await openLevelEngine(await newDirectory());
  await engine.writeDurably([{ key: "a", value: new Uint8Array(MIB) }]);
  await engine.writeDurably([{ key: "b", value: undefined }]);
  expect(await engine.approximateBytes()).toBeLessThan(1.5 * MIB);

  await engine.close();

  await expect(engine.writeDurably([{ key: "b", value: undefined }])).rejects.toThrow("not open");
});
