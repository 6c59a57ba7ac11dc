import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fromByteString, type Row, SeededRandom, silentLogger, toByteString } from "@holdfast/base";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { CrashDisk } from "../../src/faults/index.ts";
import {
  type EngineReads,
  MemoryEngine,
  MemoryFiles,
  nodeFiles,
  openLevelEngine,
  type RowChange,
  StateCorruptError,
  StateStore,
  VALUE_LIMITS,
} from "../../src/index.ts";
import {
  ALL,
  DIRECTORY,
  noise,
  openValues,
  rest,
  SMALL_LIMITS,
  valueBytesIn,
} from "./value-fixture.ts";

const MIB = 1024 * 1024;
const FIRST_FILE = `${DIRECTORY}/000001.values`;

function rowsOf(count: number, valueBytes: number, seed = 1): Row[] {
  const random = new SeededRandom(seed);
  const keyOf = (at: number) => `v${String(at).padStart(6, "0")}`;
  return Array.from({ length: count }, (_, at) => ({
    key: keyOf(at),
    value: noise(random, valueBytes),
  }));
}

function deletionsOf(rows: readonly Row[]): RowChange[] {
  return rows.map(({ key }) => ({ key, value: undefined }));
}

function texts(rows: readonly Row[]): string[] {
  return rows.map(({ key, value }) => `${key}=${toByteString(value)}`);
}

async function expectRows(reads: EngineReads, rows: readonly Row[]): Promise<void> {
  expect(texts(await reads.scan(ALL))).toEqual(texts(rows));
}

/** 200 kB in 25 files. Each file has one of the `kept` values. */
async function startSpread() {
  const files = new MemoryFiles();
  const opened = await openValues(new MemoryEngine(), files);
  const rows = rowsOf(200, 1_000);
  await opened.engine.writeDurably(rows);
  const kept = rows.filter((_, at) => at % 8 === 0);
  const deletions = deletionsOf(rows.filter((row) => !kept.includes(row)));
  const atRest = 1.5 * 25_000 + SMALL_LIMITS.garbageBytes;
  return { ...opened, files, rows, kept, deletions, atRest };
}

async function realDirectory(): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), "holdfast-values-"));
  onTestFinished(() => rm(path, { recursive: true, force: true }));
  return path;
}

async function openReal(prefix?: null) {
  const path = await realDirectory();
  const rows = await openLevelEngine(join(path, DIRECTORY));
  const opened = await openValues(rows, nodeFiles(path), VALUE_LIMITS, prefix);
  onTestFinished(() => opened.engine.close());
  return opened;
}

test("the rows stay as in version 0.2.0 until the separation is allowed", async () => {
  const [inner, files, rows] = [new MemoryEngine(), new MemoryFiles(), rowsOf(20, 5_000)];
  const { engine } = await openValues(inner, files, {}, null);

  await engine.writeDurably(rows);
  await engine.writeDurably(deletionsOf(rows.slice(10)));
  await engine.compact();

  await expectRows(inner, rows.slice(0, 10));
  expect(files.paths()).toEqual([]);
});

test("the value file formats never change", async () => {
  const [inner, files] = [new MemoryEngine(), new MemoryFiles()];
  const { engine } = await openValues(inner, files);

  await engine.writeDurably(rowsOf(2, 64));
  await engine.writeDurably([{ key: "vtext", value: fromByteString("text ".repeat(20)) }]);

  const rows = (await inner.scan(ALL)).flatMap(({ key, value }) => [fromByteString(key), value]);
  const lines = [...rows, files.bytes(FIRST_FILE)].map((one) => Buffer.from(one).toString("hex"));
  await expect(`${lines.join("\n")}\n`).toMatchFileSnapshot("../golden/values-1.hex");
});

test("scans and cursors limit the bytes of the values, not those of the pointers", async () => {
  const { engine, rows } = await startSpread();
  const cursor = engine.snapshot().cursor(2_500);

  expect(await engine.scan({ ...ALL, bytesMax: 4_500 })).toHaveLength(5);
  expect(texts([...(await cursor.next()), ...(await cursor.next())])).toEqual(
    texts(rows.slice(0, 6)),
  );
});

describe("space is reclaimed without further writes", () => {
  test("when few values stay in each file", async () => {
    const store = await startSpread();

    await store.engine.writeDurably(store.deletions);
    await rest(store);

    expect(await valueBytesIn(store.files)).toBeLessThan(store.atRest);
    await expectRows(store.engine, store.kept);
  });

  test("from the last file", async () => {
    const files = new MemoryFiles();
    const store = await openValues(new MemoryEngine(), files, { fileBytes: MIB });
    const rows = rowsOf(100, 1_000);
    await store.engine.writeDurably(rows);

    await store.engine.writeDurably(deletionsOf(rows.slice(1)));
    await rest(store);

    expect(await valueBytesIn(files)).toBeLessThan(1_100);
  });

  test("after a restart", async () => {
    const disk = new CrashDisk({ random: new SeededRandom(1) });
    const boot = async () => {
      const { files, openEngine } = disk.boot();
      return { files, ...(await openValues(await openEngine(DIRECTORY), files)) };
    };
    const { rows, deletions, atRest } = await startSpread();
    const { engine } = await boot();
    for (const batch of [rows, deletions]) await engine.writeDurably(batch);
    disk.crash("power cut");

    const store = await boot();
    await rest(store);

    expect(await valueBytesIn(store.files)).toBeLessThan(atRest);
  });

  test("on a disk that has room for less than one file", async () => {
    const store = await startSpread();
    await store.engine.writeDurably(store.deletions);
    const used = await valueBytesIn(store.files);
    store.files.capacityBytes = used + 10;
    await rest(store);
    expect(await valueBytesIn(store.files)).toBe(used);

    store.files.capacityBytes = used + 5_000;
    await rest(store);

    expect(await valueBytesIn(store.files)).toBeLessThan(store.atRest);
  });

  test("when a snapshot is closed, although later ones are open", async () => {
    const store = await startSpread();
    const used = await valueBytesIn(store.files);
    let snapshot = store.engine.snapshot();
    await store.engine.writeDurably(store.deletions);
    await rest(store);
    await expectRows(snapshot, store.rows);
    expect(await valueBytesIn(store.files)).toBeLessThan(used + SMALL_LIMITS.fileBytes);

    for (let left = 10; left > 0; left--) {
      const next = store.engine.snapshot();
      await snapshot.close();
      snapshot = next;
      await rest(store);
    }

    expect(await valueBytesIn(store.files)).toBeLessThan(store.atRest + 3 * SMALL_LIMITS.fileBytes);
  });

  test("while views overlap", async () => {
    const store = await startSpread();
    await store.engine.writeDurably(store.deletions);
    const state = StateStore.open({ ...store, logger: silentLogger });
    let view = state.view();

    for (let left = 20; left > 0; left--) {
      const next = state.view();
      view.close();
      view = next;
      await rest(store);
    }

    expect(await valueBytesIn(store.files)).toBeLessThan(store.atRest);
  });

  test("after another program has filled the disk during a copy", async () => {
    const store = await startSpread();
    await store.engine.writeDurably(store.deletions);
    store.files.capacityBytes = await valueBytesIn(store.files);
    store.files.freeBytes = async () => MIB;
    const names = store.files.paths();
    await expect(store.engine.compact()).rejects.toMatchObject({ code: "DISK_FULL" });
    await rest(store);
    expect(store.files.paths()).toEqual(names);

    store.files.capacityBytes = undefined;
    await rest(store);

    expect(await valueBytesIn(store.files)).toBeLessThan(store.atRest);
    await expectRows(store.engine, store.kept);
  });

  test("from LevelDB, which has the small values", async () => {
    const { engine, clock } = await openReal();
    const rows = rowsOf(20_000, 500);
    await engine.writeDurably(rows);
    await engine.compact();
    await engine.writeDurably(deletionsOf(rows));
    expect(await engine.approximateBytes()).toBeGreaterThan(9 * MIB);

    clock.advance(VALUE_LIMITS.collectionDelayMs);

    const isFree = async () => expect(await engine.approximateBytes()).toBeLessThan(MIB);
    await vi.waitFor(isFree, { timeout: 20_000 });
  });
});

test("a requested compaction frees all garbage, or names the snapshot that keeps it", async () => {
  const { engine, files, deletions } = await startSpread();
  const snapshot = engine.snapshot();
  await engine.writeDurably(deletions);

  const { heldUntil } = await engine.compact();
  expect(heldUntil).toBeDefined();
  await snapshot.close();
  await heldUntil;

  expect(await engine.compact()).toEqual({ heldUntil: undefined });
  expect(await valueBytesIn(files)).toBeLessThan(26_000);
});

test("a snapshot pins only the files that it can see, and they do not count as state", async () => {
  const { engine, files, rows } = await startSpread();
  const before = await valueBytesIn(files);
  const snapshot = engine.snapshot();

  for (let round = 0; round < 5; round++) await engine.writeDurably(rows);
  await engine.compact();

  await expectRows(snapshot, rows);
  expect(engine.pinnedBytes / before).toBeCloseTo(1, 1);
  expect(await valueBytesIn(files)).toBeLessThan(2.1 * before);
  expect(await engine.approximateBytes()).toBeLessThan(await valueBytesIn(files));
});

test("a requested compaction does not fill a low disk with copies of pinned files", async () => {
  const { engine, files, kept } = await startSpread();
  const before = await valueBytesIn(files);
  engine.snapshot();
  await engine.writeDurably(deletionsOf(kept));
  files.capacityBytes = 1.5 * before;

  await engine.compact();

  expect(await valueBytesIn(files)).toBeLessThan(1.2 * before);
});

test("a garbage collection step limits the size of its values before compression", async () => {
  const inner = new MemoryEngine();
  const { engine } = await openValues(inner, new MemoryFiles());
  const rows = rowsOf(20, 0).map(({ key }) => ({ key, value: new Uint8Array(5_000) }));
  await engine.writeDurably(rows);
  await engine.writeDurably(deletionsOf(rows.slice(10)));
  const batches = vi.spyOn(inner, "writeDurably");

  await engine.compact();

  expect(batches.mock.calls.length).toBeGreaterThanOrEqual(10);
});

test("the wait for a snapshot ends when the engine closes", async () => {
  const { engine, deletions } = await startSpread();
  engine.snapshot();
  await engine.writeDurably(deletions);
  const { heldUntil } = await engine.compact();

  await engine.close();

  await expect(heldUntil).resolves.toBeUndefined();
});

test.for([1_200, 2_048, 16_384, 200_000])(
  "JSON of %i bytes takes about as much space as in LevelDB",
  async (valueBytes) => {
    const random = new SeededRandom(1);
    const item = () => ({
      uid: random.uint32(),
      phase: "Running",
      image: `web:${random.uint32() % 50}`,
    });
    const rows = rowsOf(Math.ceil((2 * MIB) / valueBytes), 0).map(({ key }) => {
      const json = JSON.stringify(Array.from({ length: valueBytes / 40 }, item));
      return { key, value: fromByteString(json.slice(0, valueBytes)) };
    });
    const sizeIn = async ({ engine }: Awaited<ReturnType<typeof openReal>>) => {
      await engine.writeDurably(rows);
      await engine.compact();
      return engine.approximateBytes();
    };

    const ratio = (await sizeIn(await openReal())) / (await sizeIn(await openReal(null)));

    expect(ratio).toBeLessThan(1.04);
  },
);

describe("corruption", () => {
  async function start(seed = 1) {
    const [inner, files, rows] = [new MemoryEngine(), new MemoryFiles(), rowsOf(4, 100, seed)];
    const { engine } = await openValues(inner, files);
    for (const row of rows) await engine.writeDurably([row]);
    const stored = await inner.scan(ALL);
    const reopen = async (changed: MemoryFiles) => {
      const copy = new MemoryEngine();
      await copy.writeDurably(stored);
      return (await openValues(copy, changed)).engine;
    };
    return { files, rows, reopen };
  }

  test("each kind of read reports each flipped byte", async () => {
    const { files, rows, reopen } = await start();
    const keys = rows.map(({ key }) => key);
    const whole = files.bytes(FIRST_FILE);
    for (let at = 0; at < whole.length; at++) {
      files.replace(
        FIRST_FILE,
        whole.map((byte, place) => (place === at ? byte ^ 4 : byte)),
      );
      const engine = await reopen(files);

      expect(() => keys.map((key) => engine.getSync(key))).toThrow(StateCorruptError);
      await expect(engine.getMany(keys)).rejects.toThrow(StateCorruptError);
      await expect(engine.scan(ALL)).rejects.toMatchObject({
        code: "STATE_DAMAGED",
        cause: { file: "000001.values", offset: expect.any(Number) },
      });
    }
  });

  test("the scrub reports a corrupt value in any file, after the pause between passes", async () => {
    for (const name of ["000001.values", "000020.values"]) {
      const { engine, files, clock } = await startSpread();
      await engine.verify(async () => undefined);
      const file = await files.open(`${DIRECTORY}/${name}`, {
        create: false,
        durableWrites: false,
      });
      await file.writeAt(100, new Uint8Array(8));
      await expect(engine.verify(async () => undefined)).resolves.toBeUndefined();
      clock.advance(600_000);

      await expect(engine.verify(async () => undefined)).rejects.toMatchObject({
        code: "STATE_DAMAGED",
        cause: { kind: "checksum", file: name },
      });
    }
  });

  test("an interrupted scrub resumes, and finishes even if writes outpace it", async () => {
    const { engine } = await startSpread();
    const later = rowsOf(1_000, 1_000).slice(200);
    let scrubbedBytes = 0;
    const interrupt = async (bytes: number) => {
      scrubbedBytes += bytes;
      await engine.writeDurably(later.splice(0, 10));
      throw new Error("interrupted");
    };

    while (later.length > 0 && (await engine.verify(interrupt).catch(() => true)));

    expect(later).not.toHaveLength(0);
    expect(scrubbedBytes).toBeGreaterThanOrEqual(200_000);
  });

  test("the scrub recovers deleted files from their open descriptors", async ({ skip }) => {
    skip(process.platform === "win32", "needs POSIX: deletes open files");
    const path = await realDirectory();
    const files = nodeFiles(path);
    const open = async () =>
      (await openValues(await openLevelEngine(join(path, DIRECTORY)), files)).engine;
    const [engine, rows] = [await open(), rowsOf(22, 1_000)];
    await engine.writeDurably(rows);
    for (const name of await files.list(DIRECTORY))
      if (name.endsWith(".values")) await files.unlink(`${DIRECTORY}/${name}`);

    await engine.verify(async () => undefined);

    await engine.close();
    const reopened = await open();
    await expectRows(reopened, rows);
    await reopened.close();
  });

  test("the scrub reports a deleted table", async ({ skip }) => {
    skip(process.platform === "win32", "needs POSIX: deletes open files");
    const path = await realDirectory();
    const engine = await openLevelEngine(path);
    onTestFinished(() => engine.close());
    await engine.writeDurably(rowsOf(1, 10));
    await engine.compact?.();
    for (const name of await readdir(path)) if (name.endsWith(".ldb")) await rm(join(path, name));

    await expect(engine.verify?.(async () => undefined)).rejects.toMatchObject({
      code: "STATE_DAMAGED",
      cause: { kind: "missing", file: expect.stringMatching(/\.ldb$/) },
    });
  });

  test("a read from another store's file fails", async () => {
    const { rows, reopen } = await start();
    const engine = await reopen((await start(2)).files);

    expect(() => engine.getSync(rows[0]?.key ?? "")).toThrowErrorMatchingInlineSnapshot(
      `[StateCorruptError: state.1 has corrupted files: 000001.values is corrupted at offset 0: found a different record at this offset]`,
    );
  });

  test("a state with a missing or truncated file does not open", async () => {
    const { files, reopen } = await start();

    files.replace(FIRST_FILE, files.bytes(FIRST_FILE).subarray(1));
    await expect(reopen(files)).rejects.toThrow(StateCorruptError);
    await files.unlink(FIRST_FILE);
    await expect(reopen(files)).rejects.toMatchObject({
      code: "STATE_DAMAGED",
      cause: { kind: "missing", file: "000001.values" },
    });
  });

  test("garbage collection copies no corrupted value, and the next scrub reports it", async () => {
    const store = await startSpread();
    await store.engine.writeDurably(store.deletions);
    const file = await store.files.open(FIRST_FILE, { create: false, durableWrites: false });
    await file.writeAt(100, Uint8Array.of(~(file.readAtSync(100, 1)[0] ?? 0)));

    await rest(store);

    await expect(store.engine.verify(async () => undefined)).rejects.toThrow(StateCorruptError);
  });
});

test("point reads of the engine and of an older snapshot each see their own version", async () => {
  const { engine } = await openValues(new MemoryEngine(), new MemoryFiles());
  const [before, after] = [rowsOf(2, 1_000, 1), rowsOf(1, 1_000, 2)];
  const valuesIn = (reads: EngineReads) =>
    before.map(({ key }) => reads.getSync(key)).map((value) => value && Uint8Array.from(value));
  await engine.writeDurably(before);
  const snapshot = engine.snapshot();
  onTestFinished(() => snapshot.close());

  await engine.writeDurably([...after, ...deletionsOf(before.slice(1))]);

  expect(valuesIn(snapshot)).toEqual(before.map(({ value }) => value));
  expect(valuesIn(engine)).toEqual([after[0]?.value, undefined]);
});

test("the estimate of the uncompressed size counts live values before their compression", async () => {
  const rows = new MemoryEngine();
  const { engine } = await openValues(rows, new MemoryFiles());
  const written = rowsOf(100, 2_000).map(({ key, value }) => ({ key, value: value.fill(0, 500) }));
  await engine.writeDurably(written);
  await engine.writeDurably(deletionsOf(written.filter((_, at) => at % 4 === 0)));

  const valueBytes = (await engine.uncompressedBytes()) - (await rows.approximateBytes());

  expect(valueBytes / (75 * 2_000)).toBeCloseTo(1, 1);
});
