import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Row, toByteString } from "@holdfast/base";
import * as fc from "fast-check";
import { describe, expect, onTestFinished, test } from "vitest";
import type { Engine, EngineSnapshot } from "../engine.ts";
import { MemoryEngine } from "../memory/memory-engine.ts";
import { openLevelEngine } from "./level-engine.ts";
import { LevelJobs } from "./level-jobs.ts";

const bound = fc.string({ unit: fc.constantFrom("\0", "a", "b", "\xff"), maxLength: 4 });
const key = bound.filter((text) => text !== "");
/** Some values are so large that a scan needs several steps. */
const value = fc.option(
  fc
    .tuple(fc.constantFrom(0, 3, 9_000), fc.nat(255))
    .map(([length, byte]) => new Uint8Array(length).fill(byte)),
  { nil: undefined },
);
const batch = fc.array(fc.record({ key, value }), { minLength: 5, maxLength: 40 });
const scan = fc.record({
  from: bound,
  to: bound,
  limit: fc.constantFrom(1, 2, 7, Number.POSITIVE_INFINITY),
  reverse: fc.boolean(),
  keysOnly: fc.boolean(),
  bytesMax: fc.constantFrom(1, 5, 40, Infinity, Infinity, Infinity),
});

async function openEngine(existing?: string): Promise<Engine> {
  const directory = existing ?? (await mkdtemp(join(tmpdir(), "holdfast-snapshot-")));
  const engine = await openLevelEngine(directory, {
    writeBufferSize: 64 * 1024,
    jobs: new LevelJobs(1),
  });
  onTestFinished(async () => {
    await engine.close();
    await rm(directory, { recursive: true });
  });
  return engine;
}

function shown(rows: readonly Row[]): readonly string[] {
  return rows.map((row) => `${row.key}=${row.value.length} times ${row.value[0]}`);
}

async function allRows(snapshot: EngineSnapshot): Promise<readonly string[]> {
  const cursor = snapshot.cursor(20_000);
  const rows: Row[] = [];
  for (let step = await cursor.next(); step.length > 0; step = await cursor.next())
    rows.push(...step);
  await cursor.close();
  return shown(rows);
}

test("concurrent reads of a snapshot find the same rows before, while and after it is pinned", async () => {
  const engines = [await openEngine(), new MemoryEngine()];
  const batches = fc.array(batch, { minLength: 4, maxLength: 4 });
  await fc.assert(
    fc.property(
      batches,
      fc.array(key),
      fc.array(scan, { minLength: 20 }),
      async (writes, keys, scans) => {
        const snapshots = engines.map((engine) => engine.snapshot());
        const read = (snapshot: EngineSnapshot) =>
          Promise.all([
            ...scans.map((one) => snapshot.scan(one).then(shown)),
            snapshot.getMany(keys).then((found) => found.map((row) => row && toByteString(row))),
            allRows(snapshot),
          ]);

        for (const changes of writes) {
          const writing = Promise.all(engines.map((engine) => engine.writeDurably(changes)));
          const [found, expected] = await Promise.all(snapshots.map(read));
          await writing;
          expect(found).toEqual(expected);
        }

        expect(snapshots[0]?.readsNeedThreadPool).toBe(true);
        for (const snapshot of snapshots) await snapshot.close();
      },
    ),
    { numRuns: 40 },
  );
});

test("a snapshot can be read synchronously until the second batch after it", async () => {
  const engine = await openEngine();
  const write = (byte: number) => engine.writeDurably([{ key: "a", value: Uint8Array.of(byte) }]);
  await write(1);
  const snapshot = engine.snapshot();

  await write(2);
  expect([snapshot.readsNeedThreadPool, snapshot.getSync("a")?.[0]]).toEqual([false, 1]);
  await write(3);

  expect(snapshot.readsNeedThreadPool).toBe(true);
});

test.each([0, 2])(
  "reads of a snapshot fail when it was closed after %i batches",
  async (batches) => {
    const engine = await openEngine();
    const snapshot = engine.snapshot();
    for (let at = 0; at < batches; at++)
      await engine.writeDurably([{ key: "a", value: undefined }]);

    await snapshot.close();

    await expect(snapshot.scan({ from: "a", to: "b", limit: 1 })).rejects.toThrow("not open");
    await expect(snapshot.getMany(["a"])).rejects.toThrow("not open");
    await expect(allRows(snapshot)).rejects.toThrow("not open");
  },
);

const READS: Record<string, (snapshot: EngineSnapshot) => Promise<unknown>> = {
  getMany: (snapshot) => snapshot.getMany(["a"]),
  "a scan that reaches its limit": (snapshot) => snapshot.scan({ from: "a", to: "z", limit: 1 }),
  "a scan that reaches its bound": (snapshot) => snapshot.scan({ from: "a", to: "b", limit: 2 }),
  "a descending scan": (snapshot) => snapshot.scan({ from: "a", to: "b", limit: 1, reverse: true }),
  "a cursor": allRows,
};

describe.each([0, 2])("after %i batches, a table that cannot be opened fails", (batches) => {
  test.for(Object.entries(READS))("%s", async ([, read], { skip }) => {
    skip(process.platform === "win32", "needs POSIX: deletes open files");
    const directory = await mkdtemp(join(tmpdir(), "holdfast-snapshot-"));
    const first = await openLevelEngine(directory);
    // The row with the empty key gets a table of its own, which is the only one that the next
    // engine opens.
    await first.compact?.();
    await first.writeDurably([{ key: "a", value: Uint8Array.of(1) }]);
    await first.compact?.();
    await first.close();
    const engine = await openEngine(directory);
    await engine.writeDurably(
      ["0", "c", "d", "e"].map((other) => ({ key: other, value: Uint8Array.of(1) })),
    );
    const snapshot = engine.snapshot();
    for (let at = 0; at < batches; at++)
      await engine.writeDurably([{ key: "x", value: undefined }]);

    for (const name of await readdir(directory))
      if (name.endsWith(".ldb")) await rm(join(directory, name));

    await expect(read(snapshot)).rejects.toThrow("No such file");
  });
});
