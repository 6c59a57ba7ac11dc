import { copyFile, mkdtemp, readdir, readFile, rm, truncate, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { below, type Row, SeededRandom } from "@holdfast/base";
import { Level } from "level";
import { expect, onTestFinished, test } from "vitest";
import { encodeHeader } from "../../src/checkpoint/checkpoint-format.ts";
import {
  type Checkpoint,
  CheckpointReader,
  CheckpointVerifier,
  type Engine,
  nodeFiles,
  openLevelEngine,
  type SnapshotChunk,
  SnapshotCorruptError,
  StateCorruptError,
  StateDirectories,
} from "../../src/index.ts";
import { chunksOf } from "../fuzz/snapshot.fuzz.ts";
import { realEventLoop } from "../manual-time.ts";
import { ALL, DIRECTORY, noise, openValues } from "../values/value-fixture.ts";

async function newRoot(): Promise<string> {
  const root = await mkdtemp(join(tmpdir(), "holdfast-checkpoint-"));
  onTestFinished(() => rm(root, { recursive: true, force: true }));
  return root;
}

/** The smallest memtable makes LevelDB flush and compact all the time. */
async function open(root: string): Promise<Engine> {
  const rows = await openLevelEngine(join(root, DIRECTORY), { writeBufferSize: 64 * 1024 });
  const { engine } = await openValues(rows, nodeFiles(root));
  onTestFinished(() => engine.close());
  return engine;
}

/** Overwrites rows in LevelDB and in value files. Equal seeds differ only in the large values. */
async function write(engine: Engine, batches: number, seed = 1, valueSeed = seed): Promise<void> {
  const [random, values] = [new SeededRandom(seed), new SeededRandom(valueSeed)];
  for (let batch = 0; batch < batches; batch++) {
    const small = Array.from({ length: 40 }, () => `r${below(random, 2_000)}`);
    await engine.writeDurably([
      ...small.map((key) => ({ key, value: noise(random, 300) })),
      { key: `v${below(random, 30)}`, value: noise(values, 1_500) },
    ]);
  }
}

async function checkpointOf(engine: Engine): Promise<Checkpoint> {
  const checkpoint = (await engine.checkpoint?.()) as Checkpoint;
  onTestFinished(() => checkpoint.snapshot.close());
  return checkpoint;
}

/** Sends a checkpoint to a new directory, and returns the rows there. */
async function transfer({ files }: Checkpoint): Promise<readonly Row[]> {
  const root = await newRoot();
  const staged = new StateDirectories(nodeFiles(root)).stage(DIRECTORY, realEventLoop);
  try {
    for (const reader = new CheckpointReader(files, 10_000); !staged.isComplete;)
      await staged.take((await reader.read(staged.next)) as SnapshotChunk);
  } finally {
    await staged.close();
  }
  const engine = await open(root);
  const snapshot = engine.snapshot();
  await staged.verifyPointers(snapshot).finally(() => snapshot.close());
  return engine.scan(ALL);
}

async function verify({ path, files, snapshot }: Checkpoint): Promise<void> {
  const verifier = new CheckpointVerifier(path, async () => undefined);
  for (const file of files) await verifier.verifyFile(file);
  await verifier.verifyPointers(snapshot);
}

const hex = (rows: readonly Row[]) =>
  rows.map(({ key, value }) => key + Buffer.from(value).toString("hex")).join();

async function expectRejected(checkpoint: Checkpoint): Promise<void> {
  await expect(transfer(checkpoint)).rejects.toThrow(StateCorruptError);
  await expect(verify(checkpoint)).rejects.toThrow(StateCorruptError);
}

test("checkpoints keep their rows while LevelDB and the collector replace all files", async () => {
  const engine = await open(await newRoot());
  const taken: Checkpoint[] = [];
  let isWriting = true;
  const writing = write(engine, 600).finally(() => (isWriting = false));
  while (isWriting) {
    const checkpoint = await checkpointOf(engine);
    if (taken.push(checkpoint) > 12) await taken.splice(below(RANDOM, 12), 1)[0]?.snapshot.close();
  }
  await writing;
  await write(engine, 100, 2);
  await engine.compact?.();

  for (const checkpoint of taken)
    expect(hex(await transfer(checkpoint))).toBe(hex(await checkpoint.snapshot.scan(ALL)));
});

const RANDOM = new SeededRandom(5);

test("a checkpoint has only live files, and releases them when it is closed", async () => {
  const root = await newRoot();
  const engine = await open(root);
  await write(engine, 60);
  await writeFile(join(root, DIRECTORY, "notes.txt"), "local");
  const { files, snapshot } = await checkpointOf(engine);
  const names = files.map(({ name }) => name);
  expect(new Set(names.map((name) => name.replace(/\d+/, "")))).toEqual(
    new Set([".values", ".ldb", ".log", "MANIFEST-", "CURRENT"]),
  );
  await write(engine, 300, 2);
  await engine.compact?.();
  await engine.approximateBytes();
  expect(engine.pinnedBytes).toBeGreaterThan(100_000);

  await snapshot.close();
  await engine.compact?.();

  const left = await readdir(join(root, DIRECTORY));
  expect(left.filter((name) => /^\d/.test(name) && names.includes(name))).toEqual([]);
});

test.for([".values", ".ldb", ".log", "MANIFEST-"])(
  "both sides find a flipped or missing byte anywhere in a %s file",
  async (kind) => {
    const root = await newRoot();
    const engine = await open(root);
    await write(engine, 23);
    const checkpoint = await checkpointOf(engine);
    const { name = "", bytes = 0 } = checkpoint.files.find((one) => one.name.includes(kind)) ?? {};
    const path = join(root, DIRECTORY, name);
    const intact = await readFile(path);
    await verify(checkpoint);

    for (const at of [0, 5, bytes >> 1, bytes - 30, bytes - 1]) {
      await writeFile(path, intact.with(at, (intact[at] as number) ^ 16));
      await expectRejected(checkpoint);
    }
    await writeFile(path, intact);
    await truncate(path, bytes - 1);
    await expectRejected(checkpoint);
  },
);

test.for([2, 60])(
  "both sides find another member's value file after %i batches",
  async (batches) => {
    const [root, otherRoot] = [await newRoot(), await newRoot()];
    const [engine, other] = [await open(root), await open(otherRoot)];
    await Promise.all([write(engine, batches, 1, 1), write(other, batches, 1, 2)]);
    const checkpoint = await checkpointOf(engine);
    const name = checkpoint.files[0]?.name ?? "";

    await copyFile(join(otherRoot, DIRECTORY, name), join(root, DIRECTORY, name));

    await expectRejected(checkpoint);
  },
);

test("both sides find a corrupted row in a block with a valid checksum", async () => {
  const root = await newRoot();
  const level = new Level(join(root, DIRECTORY));
  await level.put("row", "a value without its checksum");
  await level.close();

  await expectRejected(await checkpointOf(await open(root)));
});

test("a replaced pointer into a reused value file is no corruption", async () => {
  const root = await newRoot();
  const before = await open(root);
  await before.writeDurably([{ key: "v1", value: noise(RANDOM, 500) }]);
  await before.writeDurably([{ key: "v1", value: undefined }]);
  await before.close();
  const engine = await open(root);
  await engine.writeDurably([{ key: "v2", value: noise(RANDOM, 500) }]);

  expect((await transfer(await checkpointOf(engine))).map(({ key }) => key)).toEqual(["v2"]);
});

test.for([
  [["sub/000001.ldb"]],
  [["LOCK"]],
  [[""]],
  [["CURRENT", "CURRENT"]],
  [["000002.ldb", "000001.values"]],
])("a receiver creates nothing for the file list %j", async ([names = []]) => {
  const root = await newRoot();
  const staged = new StateDirectories(nodeFiles(root)).stage(DIRECTORY, realEventLoop);
  const [chunk] = chunksOf([encodeHeader(names.map((name) => ({ name, bytes: 0 })))]);

  await expect(chunk && staged.take(chunk)).rejects.toThrow(SnapshotCorruptError);
  expect(await readdir(root)).toEqual([]);
});
