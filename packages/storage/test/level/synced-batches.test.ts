import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Level } from "level";
import { expect, onTestFinished, test, vi } from "vitest";
import * as storage from "../../src/index.ts";
import { type Mutant, storageWith } from "../power-cut/mutants.ts";

/**
 * Only a power cut would reveal an unsynced batch, so the test checks the calls to LevelDB's
 * binding. The simulated disk shows the consequences.
 */
const UNSYNCED: Mutant = {
  file: "packages/storage/src/level/level-engine.ts",
  line: "batch.write({ sync: true })",
  instead: "batch.write({ sync: false })",
};

/** Whether each batch was passed to LevelDB with `sync`, for every way to write one. */
async function synced({ openLevelEngine }: Pick<typeof storage, "openLevelEngine">) {
  const directory = await mkdtemp(join(tmpdir(), "holdfast-synced-"));
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
  const options: unknown[] = [];
  const begin = Level.prototype.batch;
  const spied = vi.spyOn(Level.prototype, "batch").mockImplementation(function (this: Level) {
    const batch = begin.call(this) as unknown as { _write(options: object): Promise<void> };
    const write = batch._write.bind(batch);
    batch._write = (given: object = {}) => {
      options.push("sync" in given && given.sync === true);
      return write(given);
    };
    return batch as never;
  });
  try {
    const engine = await openLevelEngine(directory);
    await engine.writeDurably([{ key: "a", value: Uint8Array.of(1) }]);
    await engine.writeDurably([{ key: "a", value: undefined }]);
    const many = Array.from({ length: 2_500 }, (_, at) => ({
      key: `k${at}`,
      value: Uint8Array.of(1),
    }));
    await engine.writeDurably(many);
    await engine.close();
  } finally {
    spied.mockRestore();
  }
  return options;
}

test("every batch of the applied state is synced", async () => {
  expect(await synced(storage)).toEqual([true, true, true]);
});

test("the test detects an unsynced batch", async () => {
  expect(await synced(await storageWith(UNSYNCED))).toEqual([false, false, false]);
});
