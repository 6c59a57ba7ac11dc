import { below, type EventLoop, type Random } from "@holdfast/base";
import { type FuzzTarget, mutateBytes, pick, scenarioTarget } from "@holdfast/base/fuzz";
import { encodeHeader } from "../../src/checkpoint/checkpoint-format.ts";
import { CheckpointVerifier } from "../../src/checkpoint/checkpoint-verifier.ts";
import { encodeLog } from "../../src/faults/level-log.ts";
import { levelChecksum } from "../../src/level/level-logs.ts";
import { ScratchBuffer } from "../../src/level/scratch-buffer.ts";
import { toStored } from "../../src/level/stored-values.ts";
import { MemoryEngine } from "../../src/memory/memory-engine.ts";
import { MemoryFiles } from "../../src/memory/memory-files.ts";
import { SnapshotCorruptError } from "../../src/snapshot/snapshot-chunk.ts";
import { StateDirectories } from "../../src/snapshot/state-directories.ts";
import { DiskFullError, StateCorruptError } from "../../src/storage-errors.ts";
import { encodeRecord } from "../../src/values/value-record.ts";
import { chunksOf } from "./snapshot.fuzz.ts";

const eventLoop: Pick<EventLoop, "next"> = { next: () => Promise.resolve() };
const ROW = { key: "key", value: new Uint8Array(40).fill(7) };
const ALLOWED_NAME = /^[A-Z0-9-]+(\.[a-z]+)?$/;

function valueFile(): Buffer {
  const out = Buffer.alloc(200);
  const record = out.subarray(0, encodeRecord([ROW], out, { file: 1, offset: 0 })[0]?.recordBytes);
  return Buffer.concat([record, record]);
}

async function logFile(): Promise<Uint8Array> {
  const engine = new MemoryEngine();
  await engine.writeDurably([ROW]);
  return encodeLog(engine.snapshot());
}

/** A block with one restart point. */
function blockOf(key: Uint8Array, value: Uint8Array): Buffer {
  const sizes = Uint8Array.of(0, key.length, value.length);
  return Buffer.concat([sizes, key, value, Uint8Array.of(0, 0, 0, 0, 1, 0, 0, 0)]);
}

const KEY = Buffer.from("key");
const DATA_BLOCK = blockOf(
  Buffer.concat([KEY, Uint8Array.of(1, 0, 0, 0, 0, 0, 0, 0)]),
  toStored(KEY, ROW.value, new ScratchBuffer()),
);

/** A table with valid checksums around any data block of up to 100 bytes. */
function tableOf(data: Uint8Array, compression = 0): Buffer {
  const sealed = (block: Uint8Array, type = 0): Buffer => {
    const bytes = Buffer.concat([block, Uint8Array.of(type, 0, 0, 0, 0)]);
    bytes.writeUInt32LE(levelChecksum(bytes, 0, block.length + 1), block.length + 1);
    return bytes;
  };
  const [first, meta] = [sealed(data, compression), sealed(Uint8Array.of(0, 0, 0, 0, 1, 0, 0, 0))];
  const index = blockOf(KEY, Uint8Array.of(0, data.length));
  const footer = Buffer.alloc(48);
  footer.set([first.length, 8, first.length + meta.length, index.length]);
  footer.write("57fb808b247547db", 40, "hex");
  return Buffer.concat([first, meta, sealed(index), footer]);
}

function isRejection(error: unknown): boolean {
  return [SnapshotCorruptError, StateCorruptError, DiskFullError].some(
    (one) => error instanceof one,
  );
}

/** Whatever arrives, only plain names appear, and only in the new directory. */
async function receiveWhatever(random: Random): Promise<void> {
  const contents = [valueFile(), tableOf(DATA_BLOCK), await logFile()];
  const names = ["000001.values", "000002.ldb", "000003.log"];
  const header = encodeHeader(
    names.map((name, at) => ({ name, bytes: contents[at]?.length ?? 0 })),
  );
  const pieces = [header, ...contents];
  const broken = below(random, pieces.length + 1);
  const files = new MemoryFiles();
  const staged = new StateDirectories(files).stage("state.2", eventLoop);
  const sent = pieces.map((piece, at) => (at === broken ? mutateBytes(random, [piece]) : piece));
  try {
    for (const chunk of chunksOf(sent)) await staged.take(chunk);
  } catch (error) {
    if (!isRejection(error) || broken === pieces.length) throw error;
  }
  await staged.close();
  const created = [...(await files.list("")), ...(await files.list("state.2"))];
  if (created.some((name) => name !== "state.2" && !ALLOWED_NAME.test(name)))
    throw new Error(`unexpected files: ${created}`);
  const isChanged = broken > 0 && Buffer.compare(Buffer.concat(sent), Buffer.concat(pieces)) !== 0;
  if (staged.isComplete && isChanged) throw new Error("a changed file was accepted");
}

/** Checksums hide the parsers from random changes, so this target repairs them. */
async function verifyWhatever(random: Random): Promise<void> {
  const log = Buffer.from(await logFile());
  log[7 + below(random, log.length - 7)] = below(random, 256);
  log.writeUInt32LE(levelChecksum(log, 6, log.length));
  const table = tableOf(mutateBytes(random, [DATA_BLOCK]).subarray(0, 100), below(random, 2));
  const [name, bytes] = pick(random, [
    ["000003.log", log],
    ["000002.ldb", table],
  ] as const);
  const read = async (offset: number, length: number) => bytes.subarray(offset, offset + length);
  try {
    await new CheckpointVerifier("", eventLoop.next).verifyFile({
      name,
      bytes: bytes.length,
      read,
    });
  } catch (error) {
    if (!(error instanceof StateCorruptError)) throw error;
  }
}

export const CHECKPOINT_TARGETS: readonly FuzzTarget[] = [
  scenarioTarget({ name: "checkpoint-stream", inputCount: 500, runScenario: receiveWhatever }),
  scenarioTarget({ name: "checkpoint-files", inputCount: 500, runScenario: verifyWhatever }),
];
