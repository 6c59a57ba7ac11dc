import { randomBytes } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import type { Engine } from "../../src/engine.ts";
import { openLevelEngine } from "../../src/level/level-engine.ts";
import { LevelManifest } from "../../src/level/level-manifest.ts";

// LevelDB 1.20 can move the newer of two versions of a row below the older one, if a snapshot made
// it keep both (decision 50).
const MIB = 1024 * 1024;
const KEYS = Array.from({ length: 120 }, (_, at) => `k${1_000 + at}`);
const VERSIONS = 7;
/** LevelDB moves tables to the next level until level 1 is smaller than this. */
const LEVEL_1_BYTES = 10 * MIB;

async function write(engine: Engine, version: number): Promise<void> {
  const value = randomBytes(16 * 1024).fill(version, 0, 1);
  await engine.writeDurably(KEYS.map((key) => ({ key, value })));
}

async function tablesOf(directory: string) {
  return [...((await LevelManifest.read(directory))?.tables.values() ?? [])];
}

/** Opens an engine with version 0 of all rows in a table of level 0. */
async function opened(writeBufferSize: number) {
  const directory = await mkdtemp(join(tmpdir(), "holdfast-old-rows-"));
  const first = await openLevelEngine(directory);
  await write(first, 0);
  await first.close();
  const engine = await openLevelEngine(directory, { writeBufferSize });
  onTestFinished(async () => {
    await engine.close();
    await rm(directory, { recursive: true });
  });
  return { directory, engine };
}

test.each(["a snapshot", "a cursor"])(
  "reads return the latest versions after a compaction with %s",
  async (reader) => {
    const { directory, engine } = await opened(64 * MIB);
    const snapshot = engine.snapshot();
    if (reader === "a cursor") await snapshot.cursor(1).next();
    for (let version = 1; version < VERSIONS; version++) await write(engine, version);

    await engine.compact?.();
    await vi.waitFor(async () => {
      const first = (await tablesOf(directory)).filter(({ level }) => level === 1);
      expect(first.reduce((sum, { bytes }) => sum + bytes, 0)).toBeLessThan(LEVEL_1_BYTES);
    }, 30_000);

    const versions = (await engine.getMany(KEYS)).map((value) => value?.[0]);
    expect(versions).toEqual(KEYS.map(() => VERSIONS - 1));
    expect((await snapshot.getMany(KEYS)).map((value) => value?.[0])).toEqual(KEYS.map(() => 0));
  },
);

test("compactions that LevelDB starts automatically keep one version of each row despite a snapshot", async () => {
  const { directory, engine } = await opened(MIB);
  engine.snapshot();

  for (let version = 1; version < VERSIONS; version++) await write(engine, version);

  const compacted = await vi.waitUntil(async () => {
    const tables = (await tablesOf(directory)).filter(({ level }) => level > 0);
    return tables.length > 0 && tables;
  }, 30_000);
  expect(compacted.reduce((sum, { bytes }) => sum + bytes, 0)).toBeLessThan(2 * MIB);
});

test("a batch during a compaction does not reach a table while an older snapshot is open", async () => {
  const { directory, engine } = await opened(64 * MIB);
  for (let version = 1; version <= 20; version++) {
    const snapshot = engine.snapshot();
    const compacting = engine.compact?.();
    // Varies the order of the two.
    for (let turn = 0; turn < version; turn++) await engine.approximateBytes();
    await Promise.all([write(engine, version), compacting]);

    const bytes = (await tablesOf(directory)).reduce((sum, table) => sum + table.bytes, 0);
    expect(bytes).toBeLessThan(2 * MIB);
    await snapshot.close();
  }
});
