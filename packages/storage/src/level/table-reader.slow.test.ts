import { closeSync, openSync, writeSync } from "node:fs";
import { mkdtemp, readdir, rename, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { below, SeededRandom } from "@holdfast/base";
import { type DatabaseOptions, Level } from "level";
import { expect, onTestFinished, test, vi } from "vitest";
import { fileName } from "./level-files.ts";
import { LevelManifest } from "./level-manifest.ts";
import { ASK_LEVELDB, OWN_BLOCK_BYTES_MAX } from "./table-index.ts";
import { TableReader } from "./table-reader.ts";
import { TABLE_KEY_BYTES_MAX } from "./version-edit.ts";

type Changes = readonly (readonly [key: Buffer, value: Buffer | undefined])[];

/** A database with the smallest memtable that LevelDB allows, and a reader of its tables. */
async function opened(options: DatabaseOptions<Buffer, Buffer> = {}) {
  const directory = await mkdtemp(join(tmpdir(), "holdfast-table-reader-"));
  const database = new Level<Buffer, Buffer>(directory, {
    keyEncoding: "buffer",
    valueEncoding: "buffer",
    writeBufferSize: 64 * 1024,
    ...options,
  });
  onTestFinished(async () => {
    await database.close();
    await rm(directory, { recursive: true });
  });
  await database.open();
  const reader = await TableReader.open(directory);
  const write = async (changes: Changes): Promise<void> => {
    for (const [key] of changes) reader.willWrite(key);
    await database.batch(
      changes.map(([key, value]) =>
        value === undefined ? { type: "del", key } : { type: "put", key, value },
      ),
    );
    await reader.written();
  };
  const compact = (): Promise<void> =>
    (database as unknown as { compactRange(from: Buffer, to: Buffer): Promise<void> }).compactRange(
      Buffer.alloc(0),
      Buffer.alloc(9, 255),
    );
  return { directory, database, reader, write, compact };
}

/** Keys of 1 to 9 bytes, of which some are prefixes of others. */
function keyOf(number: number): Buffer {
  return Buffer.from(
    Array.from(number.toString(3), (digit) => [0, 0x61, 0xfe][Number(digit)] ?? 0),
  );
}

const KEY = Buffer.from("key");
const VALUE = Buffer.from("value");

test.each(process.env["TESTS"] === "release" ? [true, false] : [true])(
  "agrees with the writes while LevelDB compacts, with compression %s",
  async (compression) => {
    const { directory, reader, write } = await opened({ compression, writeBufferSize: 256 * 1024 });
    const random = new SeededRandom(1);
    const model = new Map<number, Buffer | undefined>();
    const seen = { found: 0, missing: 0, asked: 0, wrong: 0 };
    const randomValue = (): Buffer | undefined => {
      const pattern = Array.from({ length: [1, 3, 20, 900][below(random, 4)] ?? 0 }, () =>
        below(random, 256),
      );
      return below(random, 5) === 0
        ? undefined
        : Buffer.alloc(below(random, 900), Buffer.from(pattern));
    };
    const read = (number: number): keyof typeof seen => {
      const [found, expected] = [reader.get(keyOf(number)), model.get(number)];
      if (found === ASK_LEVELDB) return "asked";
      if (expected === undefined) return found === undefined ? "missing" : "wrong";
      return found?.equals(expected) === true ? "found" : "wrong";
    };

    let recent: number[] = [];
    for (let batch = 0; batch < 400; batch++) {
      const numbers = Array.from({ length: 150 }, () => below(random, 19_000));
      for (const number of numbers) model.set(number, randomValue());
      await write(numbers.map((number) => [keyOf(number), model.get(number)]));
      recent = [...numbers.slice(0, 10), ...recent.slice(0, 100)];
      for (const number of recent) seen[read(number)]++;
      for (let count = 0; count < 50; count++) seen[read(below(random, 19_000))]++;
    }

    expect(seen.wrong).toBe(0);
    expect(Math.min(seen.found, seen.missing, seen.asked)).toBeGreaterThan(3_000);
    const tables = (await LevelManifest.read(directory))?.tables.values() ?? [];
    expect(Array.from(tables).filter(({ level }) => level > 0).length).toBeGreaterThan(1);
  },
);

test("leaves a key to LevelDB until two memtables have been rotated", async () => {
  const { reader, write, compact } = await opened();
  await write([[KEY, VALUE]]);
  expect(reader.get(KEY)).toBe(ASK_LEVELDB);

  for (let count = 0; count < 2; count++) {
    await compact();
    await write([]);
  }

  expect(reader.get(KEY)).toEqual(VALUE);
});

test("leaves a read to LevelDB if a compaction has removed its table, and then finds the new table", async () => {
  const { directory, database, compact } = await opened();
  await database.put(KEY, VALUE);
  await compact();
  const reader = await TableReader.open(directory);
  expect(reader.get(KEY)).toEqual(VALUE);

  await database.put(KEY, VALUE);
  await compact();
  reader.files.closeAll();

  expect(reader.get(KEY)).toBe(ASK_LEVELDB);
  await vi.waitFor(() => expect(reader.get(KEY)).toEqual(VALUE));
});

test("keeps leaving written keys to LevelDB while it cannot read the manifest", async () => {
  const { directory, reader, write, compact } = await opened();
  await write([[KEY, VALUE]]);
  await compact();
  await rename(directory, `${directory}-away`);

  for (let count = 0; count < 3; count++) await reader.written();

  await rename(`${directory}-away`, directory);
  expect(reader.get(KEY)).toBe(ASK_LEVELDB);
});

test("follows a manifest of several blocks", async () => {
  const { directory, database, compact } = await opened();
  const manifest = await LevelManifest.read(directory);

  for (let count = 0; count < 30; count++) {
    // Each edit names the first and the last key of a table.
    await database.put(Buffer.alloc(1_000 * count + 1, count + 1), VALUE);
    await compact();
    await manifest?.update();

    expect(manifest).toEqual(await LevelManifest.read(directory));
  }
  expect(manifest?.tables.size).toBe(30);
});

test.each([true, false])(
  "leaves large blocks to LevelDB, with compression %s",
  async (compression) => {
    const { directory, database, compact } = await opened({ compression });
    await database.put(KEY, Buffer.alloc(OWN_BLOCK_BYTES_MAX));
    await compact();

    expect((await TableReader.open(directory)).get(KEY)).toBe(ASK_LEVELDB);
  },
);

test("leaves further tables to LevelDB while its indexes are at their limit", async () => {
  const { directory, database, compact } = await opened();
  const [first, second] = [Buffer.from("a"), Buffer.from("b")];
  for (const key of [first, second]) {
    await database.put(key, VALUE);
    await compact();
  }
  const reader = await TableReader.open(directory, 1);
  expect([reader.get(first), reader.get(second)]).toEqual([VALUE, ASK_LEVELDB]);

  await database.put(first, VALUE);
  await compact();
  await reader.written();

  expect(reader.get(second)).toEqual(VALUE);
});

test("reports a corrupted block, but reads it only for keys that pass the table's filter", async () => {
  const { directory, database, compact } = await opened();
  await database.batch([KEY, Buffer.from("z")].map((key) => ({ type: "put", key, value: VALUE })));
  await compact();
  const [number = 0] = (await LevelManifest.read(directory))?.tables.keys() ?? [];
  const file = openSync(join(directory, fileName(number, "ldb")), "r+");
  writeSync(file, "K", 3);
  closeSync(file);
  const reader = await TableReader.open(directory);

  expect(() => reader.get(KEY)).toThrow(
    expect.objectContaining({ kind: "checksum", file: expect.stringMatching(/\.ldb$/) }),
  );
  expect(reader.get(Buffer.from("other"))).toBeUndefined();
});

/** A short key between long ones, many of which differ only in their last bytes. */
async function withLongKeys() {
  const { directory, database, compact } = await opened({ compression: false });
  const keys = Array.from({ length: 60 }, (_, at) =>
    Buffer.from(`${at % 2 === 0 ? "a" : "z"}${"-".repeat(200_000 + 997 * at)}${at}`),
  );
  for (const key of [KEY, ...keys]) await database.put(key, VALUE);
  await compact();
  await database.close();
  return { directory, keys };
}

test("reads a manifest with long keys in little memory", async () => {
  const { directory } = await withLongKeys();
  const names = await readdir(directory);
  const manifest = join(directory, names.find((name) => name.startsWith("MANIFEST")) ?? "");
  expect((await stat(manifest)).size).toBeGreaterThan(20e6);
  const before = process.memoryUsage().arrayBuffers;

  const tables = [...((await LevelManifest.read(directory))?.tables.values() ?? [])];

  expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(5e6);
  expect(Math.max(...tables.map(({ largest }) => largest.length))).toBe(TABLE_KEY_BYTES_MAX);
  expect(tables.map(({ number }) => fileName(number, "ldb")).sort()).toEqual(
    names.filter((name) => name.endsWith(".ldb")).sort(),
  );
});

test("leaves long keys to LevelDB, and finds the table of a short key between them", async () => {
  const { directory, keys } = await withLongKeys();

  const reader = await TableReader.open(directory);

  for (const key of keys) expect(reader.get(key)).toBe(ASK_LEVELDB);
  expect(reader.get(KEY)).toBeDefined();
  expect(reader.get(Buffer.from("other"))).toBeUndefined();
});
