import { expect, test } from "vitest";
import { append, entry, openLog, readAll, SECTOR } from "../../test/log-fixture.ts";
import { MemoryFiles } from "../memory/memory-files.ts";
import { markerOf } from "./sectors.ts";
import { FIRST_SEGMENT_BYTES } from "./segment-files.ts";

const SEGMENT = 8 * 1024;

/** A file whose sectors carry the marker of a segment and other data. */
function usedFile(segmentNumber: number): Uint8Array {
  const bytes = new Uint8Array(SEGMENT).fill(0x5a);
  for (let at = 0; at < bytes.length; at += SECTOR) bytes[at] = markerOf(segmentNumber);
  return bytes;
}

test.each([256, 511])(
  "a spare of segment %i, which has the same marker as segment 1, is erased before use",
  async (segmentNumber) => {
    const files = new MemoryFiles();
    files.replace(
      `wal/spare-${segmentNumber.toString(16).padStart(16, "0")}.wal`,
      usedFile(segmentNumber),
    );
    const { log } = await openLog(files);
    await log.append([append(entry(1))]);

    const { log: again, recovered } = await openLog(files.clone());

    expect(markerOf(segmentNumber)).toBe(markerOf(1));
    expect(recovered.get(1)).toMatchObject({ lastIndex: 1, torn: undefined });
    expect(await readAll(again)).toEqual(["1/1"]);
  },
);

test("a spare with another marker is used unchanged", async () => {
  const files = new MemoryFiles();
  files.replace("wal/spare-0000000000000007.wal", usedFile(7));
  const { log } = await openLog(files);
  await log.append([append(entry(1))]);

  const { recovered } = await openLog(files.clone());

  expect(recovered.get(1)).toMatchObject({ lastIndex: 1, torn: undefined });
  expect(files.bytes("wal/0000000000000001.wal")[SEGMENT - 1]).toBe(0x5a);
});

test("a spare contains sectors of one segment only, so that its name identifies the markers", async () => {
  const files = new MemoryFiles();
  files.replace("wal/spare-0000000000000007.wal", usedFile(7));
  const { log } = await openLog(files);
  for (let index = 1; index <= 10; index++) await log.append([append(entry(index, 1, 900))]);

  await log.append([{ group: 1, compact: { index: 10, term: 1, membership: new Uint8Array(0) } }]);
  await log.close();

  const spare = files.bytes("wal/spare-0000000000000001.wal");
  const markers = new Set<number>();
  for (let at = 0; at < spare.length; at += SECTOR) markers.add(spare[at] ?? -1);
  expect([...markers]).toEqual([markerOf(1), 0]);
});

test("incomplete spares and those of another size are removed at startup", async () => {
  const files = new MemoryFiles();
  files.replace("wal/spare-0000000000000000.tmp", new Uint8Array(100));
  files.replace("wal/spare-0000000000000003.wal", new Uint8Array(SECTOR));

  const { recovered } = await openLog(files);

  expect(recovered.size).toBe(0);
  expect(files.paths()).toEqual([]);
});

test("a new WAL begins with a small segment, and a frame that does not fit goes into the next one", async () => {
  const files = new MemoryFiles();
  const segmentBytes = 2 * FIRST_SEGMENT_BYTES;
  const { log } = await openLog(files, { segmentBytes });
  const sizes = () => files.paths().map((path) => files.bytes(path).length);

  await log.append([append(entry(1))]);
  expect(sizes()).toEqual([FIRST_SEGMENT_BYTES]);
  await log.append([append(entry(2, 1, FIRST_SEGMENT_BYTES))]);
  await log.close();

  expect(sizes().slice(0, 2)).toEqual([FIRST_SEGMENT_BYTES, segmentBytes]);
  const { log: again, recovered } = await openLog(files, { segmentBytes });
  expect(recovered.get(1)).toMatchObject({ lastIndex: 2, torn: undefined });
  expect(await readAll(again)).toHaveLength(2);
});

test("a first write that needs a large segment gets one", async () => {
  const files = new MemoryFiles();
  const { log } = await openLog(files, { segmentBytes: 2 * FIRST_SEGMENT_BYTES });

  await log.append([append(entry(1, 1, FIRST_SEGMENT_BYTES))]);

  expect(await readAll(log)).toHaveLength(1);
});

test("a WAL with larger segments from earlier versions can be read and continued", async () => {
  const files = new MemoryFiles();
  const { log } = await openLog(files, { segmentBytes: 2 * SEGMENT });
  for (let index = 1; index <= 20; index++) await log.append([append(entry(index, 1, 900))]);
  await log.close();

  const { log: smaller } = await openLog(files, { segmentBytes: SEGMENT });
  for (let index = 21; index <= 50; index++) await smaller.append([append(entry(index, 1, 900))]);
  await smaller.close();

  const { log: again, recovered } = await openLog(files, { segmentBytes: SEGMENT });
  expect(recovered.get(1)).toMatchObject({ lastIndex: 50, torn: undefined });
  expect(await readAll(again)).toHaveLength(50);
  const sizes = () => new Set(files.paths().map((path) => files.bytes(path).length));
  expect(sizes()).toEqual(new Set([SEGMENT, 2 * SEGMENT]));

  // Larger segments are removed with their entries and do not become spares.
  await again.append([
    { group: 1, compact: { index: 49, term: 1, membership: new Uint8Array(1) } },
  ]);
  await again.close();
  expect(sizes()).toEqual(new Set([SEGMENT]));
});
