import { crc32c, type EventLoop, type Row, toByteString } from "@holdfast/base";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { MemoryEngine } from "../src/memory/memory-engine.ts";
import type { SnapshotChunk } from "../src/snapshot/snapshot-chunk.ts";
import { SNAPSHOT_LIMITS, type SnapshotLimits } from "../src/snapshot/snapshot-chunk.ts";
import { SnapshotReader } from "../src/snapshot/snapshot-reader.ts";
import { StagedState } from "../src/snapshot/staged-state.ts";

const eventLoop: EventLoop = { defer: queueMicrotask, next: () => Promise.resolve() };
const ALL = { from: "", to: "\xff".repeat(40), limit: Number.POSITIVE_INFINITY };
/** Small limits, so that rows span several chunks, and chunks several batches. */
const LIMITS: SnapshotLimits = {
  chunkBytes: 64,
  readBytes: 100,
  batchBytes: 130,
  rowBytesMax: 4_096,
};

const rowsOfAnySize = fc
  .uniqueArray(
    fc.record({
      key: fc.uint8Array({ minLength: 1, maxLength: 30 }).map(toByteString),
      value: fc.uint8Array({ maxLength: 300 }),
    }),
    { selector: ({ key }) => key, maxLength: 40 },
  )
  .map((rows) => [...rows].sort((a, b) => (a.key < b.key ? -1 : 1)));

test("any rows survive a transfer in chunks of equal size", async () => {
  await fc.assert(
    fc.property(rowsOfAnySize, async (rows) => {
      const chunks = await chunksOf(rows);
      const engine = new MemoryEngine();
      const staged = new StagedState({ eventLoop, engine, limits: LIMITS });
      for (const chunk of chunks) await staged.take(chunk);

      expect(shown(await engine.scan(ALL))).toEqual(shown(rows));
      expect(staged.isComplete).toBe(true);
      expect(staged.rows).toBe(rows.length);
      expect(chunks.slice(0, -1).every(({ bytes }) => bytes.length === LIMITS.chunkBytes)).toBe(
        true,
      );
    }),
    { numRuns: 100 },
  );
});

test("the same state gives the same chunks, whatever is written in between", async () => {
  const engine = await engineWith(someRows(50));
  const snapshot = engine.snapshot();
  const first = await readAll(new SnapshotReader({ snapshot, eventLoop, limits: LIMITS }));

  await engine.writeDurably(someRows(60).map(({ key }) => ({ key, value: Uint8Array.of(9) })));
  const second = await readAll(new SnapshotReader({ snapshot, eventLoop, limits: LIMITS }));

  expect(second).toEqual(first);
});

test("a large chunk is decoded in as many iterations as it was read in", async () => {
  let turns = 0;
  const counted: EventLoop = {
    defer: queueMicrotask,
    next: async () => {
      turns++;
    },
  };
  const rows = someRows(40);
  const limits = { ...LIMITS, chunkBytes: 1_000, batchBytes: 100_000 };
  const snapshot = (await engineWith(rows)).snapshot();
  const [chunk] = await readAll(new SnapshotReader({ snapshot, eventLoop, limits }));
  const engine = new MemoryEngine();
  const staged = new StagedState({ eventLoop: counted, engine, limits });

  if (chunk !== undefined) await staged.take(chunk);

  expect(chunk?.bytes.length).toBe(1_000);
  expect(turns).toBe(1_000 / LIMITS.readBytes - 1);
});

test("an empty chunk before the last one is rejected", async () => {
  const staged = new StagedState({ eventLoop, engine: new MemoryEngine(), limits: LIMITS });
  const empty = { sequence: 0, bytes: new Uint8Array(0), crc: 0, end: undefined };

  await expect(staged.take(empty)).rejects.toThrowErrorMatchingInlineSnapshot(
    `[SnapshotCorruptError: a received snapshot is corrupted: non-final chunk 0 is empty; the member discards it and requests it again]`,
  );
  expect(staged.next).toBe(0);
});

test("an empty state is one empty chunk", async () => {
  const chunks = await chunksOf([]);

  expect(chunks).toEqual([
    { sequence: 0, bytes: new Uint8Array(0), crc: 0, end: { rows: 0, bytes: 0 } },
  ]);
});

test("a changed byte is detected at its chunk", async () => {
  const chunks = await chunksOf(someRows(20));
  for (const [at, chunk] of chunks.entries()) {
    for (let place = 0; place < chunk.bytes.length; place += 7) {
      const bytes = Uint8Array.from(chunk.bytes);
      bytes[place] = (bytes[place] ?? 0) ^ 0x10;

      await expect(stage(chunks.with(at, { ...chunk, bytes }))).rejects.toThrow(
        new RegExp(` ${at}\\b`),
      );
    }
  }
});

test("a missing, duplicate or foreign chunk is detected", async () => {
  const chunks = await chunksOf(someRows(20));
  const others = await chunksOf(someRows(21).slice(1));
  const [first, second] = chunks;
  if (first === undefined || second === undefined)
    throw new Error("there are fewer than two chunks");

  await expect(stage(chunks.toSpliced(1, 1))).rejects.toThrowErrorMatchingInlineSnapshot(
    `[SnapshotCorruptError: a received snapshot is corrupted: received chunk 2, expected 1; the member discards it and requests it again]`,
  );
  await expect(stage([first, first])).rejects.toThrowErrorMatchingInlineSnapshot(
    `[SnapshotCorruptError: a received snapshot is corrupted: received chunk 0, expected 1; the member discards it and requests it again]`,
  );
  await expect(
    stage(chunks.with(1, others[1] ?? first)),
  ).rejects.toThrowErrorMatchingInlineSnapshot(
    `[SnapshotCorruptError: a received snapshot is corrupted: checksum mismatch in chunk 1; the member discards it and requests it again]`,
  );
});

test("wrong totals are detected, and the state is not complete", async () => {
  const chunks = await chunksOf(someRows(20));
  const last = chunks.at(-1);
  if (last?.end === undefined) throw new Error("the last chunk has no totals");
  const { rows, bytes } = last.end;

  const tooMany = chunks.with(-1, { ...last, end: { rows: rows + 1, bytes } });
  const tooLong = chunks.with(-1, { ...last, end: { rows, bytes: bytes + 1 } });

  await expect(stage(tooMany)).rejects.toThrowErrorMatchingInlineSnapshot(
    `[SnapshotCorruptError: a received snapshot is corrupted: it is truncated after 20 of 21 rows; the member discards it and requests it again]`,
  );
  await expect(stage(tooLong)).rejects.toThrowErrorMatchingInlineSnapshot(
    `[SnapshotCorruptError: a received snapshot is corrupted: it is truncated after 890 of 891 bytes; the member discards it and requests it again]`,
  );
});

test("a rejected chunk may be sent again", async () => {
  const chunks = await chunksOf(someRows(20));
  const staged = new StagedState({ eventLoop, engine: new MemoryEngine(), limits: LIMITS });

  for (const chunk of chunks) {
    const bad = { ...chunk, crc: chunk.crc ^ 1 };
    await expect(staged.take(bad)).rejects.toMatchObject({ code: "SNAPSHOT_CORRUPT" });
    await staged.take(chunk);
  }

  expect(staged.isComplete).toBe(true);
});

test("received rows are written batch by batch, not only at the end", async () => {
  const chunks = await chunksOf(someRows(40));
  const engine = new MemoryEngine();
  const staged = new StagedState({ eventLoop, engine, limits: LIMITS });

  for (const chunk of chunks.slice(0, -1)) await staged.take(chunk);

  const written = (await engine.scan(ALL)).length;
  const unwritten = staged.rows - written;
  expect(written).toBeGreaterThan(0);
  expect(unwritten * 40).toBeLessThan(LIMITS.batchBytes * 2);
});

test("a stream with an enormous row length is rejected before memory is allocated", async () => {
  const bytes = new Uint8Array(64).fill(255);
  const chunk = { sequence: 0, bytes, crc: crc32c(bytes), end: undefined };

  await expect(stage([chunk])).rejects.toThrowErrorMatchingInlineSnapshot(
    `[SnapshotCorruptError: a received snapshot is corrupted: a row is 8589934598 bytes, which exceeds the limit of 4096; the member discards it and requests it again]`,
  );
});

test("by default a chunk has at most 256 KiB, and a batch at most two chunks", () => {
  const { chunkBytes, batchBytes } = SNAPSHOT_LIMITS;

  expect(chunkBytes).toBeLessThanOrEqual(256 * 1024);
  expect(batchBytes).toBeLessThanOrEqual(2 * chunkBytes);
});

async function stage(chunks: readonly SnapshotChunk[]): Promise<void> {
  const staged = new StagedState({ eventLoop, engine: new MemoryEngine(), limits: LIMITS });
  for (const chunk of chunks) await staged.take(chunk);
  if (!staged.isComplete) throw new Error("the state is incomplete");
}

async function chunksOf(rows: readonly Row[]): Promise<readonly SnapshotChunk[]> {
  const snapshot = (await engineWith(rows)).snapshot();
  return readAll(new SnapshotReader({ snapshot, eventLoop, limits: LIMITS }));
}

async function engineWith(rows: readonly Row[]): Promise<MemoryEngine> {
  const engine = new MemoryEngine();
  await engine.writeDurably(rows);
  return engine;
}

async function readAll(reader: SnapshotReader): Promise<readonly SnapshotChunk[]> {
  const chunks = [await reader.next()];
  while (chunks.at(-1)?.end === undefined) chunks.push(await reader.next());
  await reader.close();
  return chunks;
}

function someRows(count: number): readonly Row[] {
  return Array.from({ length: count }, (_, at) => ({
    key: `key ${1_000 + at}`,
    value: new Uint8Array(at * 3).fill(at),
  }));
}

function shown(rows: readonly Row[]): readonly (readonly [string, string])[] {
  return rows.map(({ key, value }) => [key, toByteString(value)] as const);
}
