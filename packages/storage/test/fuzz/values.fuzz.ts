import { below, crc32c, equalBytes, type Random, SeededRandom } from "@holdfast/base";
import { type FuzzTarget, mutateBytes, pick, scenarioTarget } from "@holdfast/base/fuzz";
import { CorruptFileError } from "../../src/files/corrupt-file-error.ts";
import { MemoryEngine, MemoryFiles, StateCorruptError } from "../../src/index.ts";
import { decodeFileList, encodeFileList } from "../../src/values/file-list.ts";
import { decodePointer, encodePointer } from "../../src/values/value-pointer.ts";
import { encodeRecord, recordBytesMax, ValueRecord } from "../../src/values/value-record.ts";
import { ALL, noise, openValues } from "../values/value-fixture.ts";

const seeded = new SeededRandom(1);
const ROWS = Array.from({ length: 30 }, (_, at) => ({
  key: `v${100 + at}`,
  value: Buffer.alloc(100 + 200 * at, noise(seeded, at % 2 === 0 ? 30 : 6_000)),
}));

/** Changes a value file: each read and the collection are right, or report corruption. */
async function readCorruptFile(random: Random): Promise<void> {
  const files = new MemoryFiles();
  const { engine } = await openValues(new MemoryEngine(), files);
  const deleted = ROWS.filter(() => below(random, 2) === 0);
  await engine.writeDurably(ROWS);
  await engine.writeDurably(deleted.map(({ key }) => ({ key, value: undefined })));
  const path = pick(random, [...files.paths(), "unknown"]);
  const file = await files.open(path, { create: true, durableWrites: false });
  const changed = mutateBytes(random, [await file.readAt(0, await file.size())]);
  await file.truncate(0);
  await file.writeAt(0, changed);
  try {
    await engine.compact();
    const kept = ROWS.filter((row) => !deleted.includes(row));
    const found = await engine.scan(ALL);
    if (!kept.every(({ value }, at) => equalBytes(value, found[at]?.value ?? Buffer.of())))
      throw new Error("a value came back changed");
  } catch (error) {
    if (!(error instanceof StateCorruptError)) throw error;
  }
}

/** Changes a pointer, a list of files, or a record whose checksum then matches. */
async function decodeChanged(random: Random): Promise<void> {
  const rows = ROWS.slice(0, 1 + below(random, 4));
  const out = Buffer.alloc(recordBytesMax(rows));
  const pointer = pick(random, encodeRecord(rows, out, { file: 1, offset: 0 }));
  const list = { prefix: "v", deletedBytes: 1, files: new Map([[1, { bytes: 2, liveBytes: 1 }]]) };
  const changed = (bytes: Uint8Array) => Buffer.from(mutateBytes(random, [bytes]));
  const readRecord = (): unknown => {
    const bytes = Buffer.concat([Buffer.alloc(8), changed(out.subarray(8, pointer.recordBytes))]);
    bytes.writeUInt32BE(bytes.length, 4);
    const crc = crc32c(bytes, 4, bytes.length);
    bytes.writeUInt32BE(crc);
    const record = new ValueRecord(bytes);
    return [record.keys(), record.valueAt({ ...pointer, crc })];
  };
  try {
    pick(random, [
      readRecord,
      () => decodePointer(changed(encodePointer(pointer))),
      () => decodeFileList(changed(encodeFileList(list))),
    ])();
  } catch (error) {
    if (!(error instanceof CorruptFileError)) throw error;
  }
}

export const VALUE_TARGETS: readonly FuzzTarget[] = [
  scenarioTarget({ name: "corrupted-value-file", inputCount: 100, runScenario: readCorruptFile }),
  scenarioTarget({ name: "value-formats", inputCount: 1_000, runScenario: decodeChanged }),
];
