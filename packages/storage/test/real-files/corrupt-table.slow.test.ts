import {
  closeSync,
  cpSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
  writeSync,
} from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { Engine } from "../../src/engine.ts";
import { openLevelEngine } from "../../src/level/level-engine.ts";
import { StateCorruptError } from "../../src/storage-errors.ts";

const ROWS = 400;
/** The distance between two flipped bits. A prime, so that all parts of a block are hit. */
const STRIDE = 1_009;

function valueAt(row: number): Uint8Array {
  return Uint8Array.from({ length: 150 }, (_, byte) => (row * 31 + byte * byte) % 251);
}

describe.each([{ compression: true }, { compression: false }])("tables, %o", (options) => {
  let root: string;
  let untouched: string;
  let table: string;

  beforeAll(async () => {
    root = await mkdtemp(join(tmpdir(), "holdfast-corrupted-table-"));
    untouched = join(root, "untouched");
    const engine = await openLevelEngine(untouched, options);
    const changes = Array.from({ length: ROWS }, (_, at) => ({
      key: `row ${String(at).padStart(4, "0")}`,
      value: valueAt(at),
    }));
    await engine.writeDurably(changes);
    await engine.close();
    // LevelDB turns its log into a table when it opens.
    await (await openLevelEngine(untouched, options)).close();
    table = readdirSync(untouched).find((name) => name.endsWith(".ldb")) ?? "";
  });

  afterAll(() => rm(root, { recursive: true, force: true }));

  async function open(corrupt: (directory: string) => void): Promise<number> {
    const directory = join(root, "corrupt");
    cpSync(untouched, directory, { recursive: true });
    try {
      corrupt(directory);
      const engine = await openLevelEngine(directory, options);
      const rows = await engine.scan({ from: "row", to: "row~", limit: ROWS + 1 });
      await engine.close();
      return rows.length;
    } finally {
      rmSync(directory, { recursive: true });
    }
  }

  test("are accepted if they are intact", async () => {
    expect(await open(() => undefined)).toBe(ROWS);
  });

  test("are rejected with any flipped bit", async () => {
    const whole = readFileSync(join(untouched, table));
    expect(whole.length).toBeGreaterThan(10 * STRIDE);
    const places = Array.from(
      { length: Math.floor(whole.length / STRIDE) },
      (_, at) => at * STRIDE,
    );
    // The footer and the blocks that it names.
    for (let back = 1; back <= 120; back++) places.push(whole.length - back);
    for (const at of places) {
      const bytes = Buffer.from(whole);
      bytes.writeUInt8(bytes.readUInt8(at) ^ (1 << (at % 8)), at);

      const opening = open((directory) => writeFileSync(join(directory, table), bytes));

      await expect(
        opening.then((rows) => `${at} of ${whole.length}: ${rows} rows`),
      ).rejects.toThrow(StateCorruptError);
    }
  });

  test.each<readonly [string, (directory: string) => void]>([
    ["a missing table", (directory) => rmSync(join(directory, table))],
    ["a truncated table", (directory) => truncateSync(join(directory, table), 100)],
    ["a directory without CURRENT", (directory) => rmSync(join(directory, "CURRENT"))],
    ["a truncated manifest", (directory) => cutManifest(directory)],
  ])("are rejected: %s", async (_, corrupt) => {
    await expect(open(corrupt)).rejects.toThrow(StateCorruptError);
  });

  test("no read returns a wrong value of a table in use", async () => {
    const directory = join(root, "read");
    const seen = { right: 0, rejected: 0, hidden: 0, wrong: 0 };
    const { size } = statSync(join(untouched, table));
    for (let at = 0; at < size; at += 4 * STRIDE) {
      cpSync(untouched, directory, { recursive: true });
      const engine = await openLevelEngine(directory, options);
      flipBit(join(directory, table), at);
      for (let row = 0; row < ROWS; row++) seen[outcomeOf(engine, row)]++;
      await engine.close();
      rmSync(directory, { recursive: true });
    }

    expect(seen.wrong).toBe(0);
    expect(seen.rejected).toBeGreaterThan(0);
    expect(seen.right).toBeGreaterThan(seen.rejected + seen.hidden);
  });

  test("corruption in a table in use is found by verify()", async () => {
    const directory = join(root, "in-use");
    cpSync(untouched, directory, { recursive: true });
    const engine = await openLevelEngine(directory, options);
    let verified = 0;
    const pace = async (bytes: number): Promise<void> => {
      verified += bytes;
    };
    await engine.verify?.(pace);
    expect(verified).toBeGreaterThan(ROWS * 50);

    const bytes = readFileSync(join(directory, table));
    writeFileSync(join(directory, table), bytes.fill(0x55, 5_000, 5_020));

    await expect(engine.verify?.(pace)).rejects.toMatchObject({
      code: "STATE_DAMAGED",
      cause: { kind: "checksum", file: join(directory, table) },
    });
    await engine.close();
  });
});

/** Writes in place, because LevelDB has mapped the file. */
function flipBit(path: string, at: number): void {
  const file = openSync(path, "r+");
  const byte = Buffer.alloc(1);
  readSync(file, byte, 0, 1, at);
  byte.writeUInt8(byte.readUInt8(0) ^ (1 << (at % 8)));
  writeSync(file, byte, 0, 1, at);
  closeSync(file);
}

/** `hidden`: a corrupted key hides its row, which no checksum of a row can find (decision 21). */
function outcomeOf(engine: Engine, row: number): "right" | "rejected" | "hidden" | "wrong" {
  try {
    const found = engine.getSync(`row ${String(row).padStart(4, "0")}`);
    if (found === undefined) return "hidden";
    return Buffer.compare(found, valueAt(row)) === 0 ? "right" : "wrong";
  } catch (error) {
    if (error instanceof StateCorruptError) return "rejected";
    throw error;
  }
}

/** Removes the last edits, which name the table and the log after it. */
function cutManifest(directory: string): void {
  const name = readdirSync(directory).find((found) => found.startsWith("MANIFEST")) ?? "";
  const path = join(directory, name);
  const bytes = readFileSync(path);
  // Makes the last record's length far too large, so that LevelDB takes it for an incomplete write.
  const last = lastRecordAt(bytes);
  bytes.writeUInt16LE(0x7fff, last + 4);
  writeFileSync(path, bytes);
}

function lastRecordAt(bytes: Buffer): number {
  let last = 0;
  for (let at = 0; at + 7 <= bytes.length; at += 7 + bytes.readUInt16LE(at + 4)) last = at;
  return last;
}
