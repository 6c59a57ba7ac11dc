import { randomBytes } from "node:crypto";
import { mkdtemp, readdir, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { toByteString } from "@holdfast/base";
import { openLevelEngine, type RowChange } from "@holdfast/storage";
import { expect, test } from "vitest";

const MIB = 1024 * 1024;
const ROWS = 64;

async function bytesIn(directory: string): Promise<number> {
  const files = await Promise.all(
    (await readdir(directory)).map((name) => stat(join(directory, name))),
  );
  return files.reduce((sum, { size }) => sum + size, 0);
}

test.each(["is pinned", "has a cursor"])(
  "a compaction reports a snapshot from after the deletion that %s",
  async (state) => {
    const directory = await mkdtemp(join(tmpdir(), "compact-"));
    const engine = await openLevelEngine(directory);
    try {
      await engine.writeDurably([{ key: "a", value: randomBytes(2 * MIB) }]);
      await engine.compact?.();
      await engine.writeDurably([{ key: "a", value: undefined }]);
      const snapshot = engine.snapshot();
      if (state === "has a cursor") snapshot.cursor(1);
      else await engine.writeDurably([{ key: "b", value: Uint8Array.of(1) }]);

      const result = await engine.compact?.();

      expect(await bytesIn(directory)).toBeGreaterThan(MIB);
      expect(result?.heldUntil).toBeDefined();
      expect(await engine.approximateBytes()).toBeLessThan(MIB);
      expect(engine.pinnedBytes).toBeGreaterThan(MIB);
    } finally {
      await engine.close();
      await rm(directory, { recursive: true });
    }
  },
);

test("LevelDB frees the space of deleted rows when no snapshot needs them", async () => {
  const directory = await mkdtemp(join(tmpdir(), "compact-"));
  const engine = await openLevelEngine(directory, { writeBufferSize: MIB });
  try {
    const keys = Array.from({ length: ROWS }, (_, at) => toByteString(Buffer.from(`key ${at}`)));
    await engine.writeDurably(keys.map((key) => ({ key, value: randomBytes(MIB / 8) })));
    await engine.compact?.();
    const before = engine.snapshot();
    await engine.writeDurably(keys.map((key): RowChange => ({ key, value: undefined })));

    const later = engine.snapshot();
    const held = await engine.compact?.();
    await engine.compact?.();
    expect(await bytesIn(directory)).toBeGreaterThan((ROWS / 8) * MIB * 0.9);

    await before.close();
    await held?.heldUntil;
    // A snapshot from after the deletion keeps nothing on disk.
    expect(await engine.compact?.()).toEqual({ heldUntil: undefined });
    await later.close();
    expect(await engine.approximateBytes()).toBeLessThan(MIB);
    // Windows lists a deleted file until it is closed.
    await expect.poll(() => bytesIn(directory)).toBeLessThan(MIB);
  } finally {
    await engine.close();
    await rm(directory, { recursive: true });
  }
});

test.for([
  ["random long keys", 30, () => toByteString(randomBytes(500_000)), true],
  ["long keys with a common start", 100, (at: number) => `${at}`.padStart(50_000, "k"), true],
  ["ordinary keys", 50_000, (at: number) => `${at}`.padStart(200, "k"), false],
] as const)(
  "the engine knows the memory for %s until they are gone",
  async ([, count, keyOf, isCounted]) => {
    const directory = await mkdtemp(join(tmpdir(), "compact-"));
    const engine = await openLevelEngine(directory);
    const keys = Array.from({ length: count }, (_, at) => keyOf(at));
    const memoryWith = async (value: Uint8Array | undefined) => {
      await engine.writeDurably(keys.map((key) => ({ key, value })));
      await engine.compact?.();
      await engine.approximateBytes();
      return engine.longKeyBytes ?? 0;
    };
    try {
      expect((await memoryWith(Uint8Array.of(1))) > 400_000).toBe(isCounted);
      expect(await memoryWith(undefined)).toBe(0);
    } finally {
      await engine.close();
      await rm(directory, { recursive: true });
    }
  },
);
