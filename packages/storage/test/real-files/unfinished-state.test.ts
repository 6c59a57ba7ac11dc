import { mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { openLevelEngine, StateCorruptError } from "../../src/index.ts";

/** What a power cut leaves while LevelDB creates a database. */
const UNFINISHED = { CURRENT: "MANIFEST-000001\n", "MANIFEST-000001": "" };

async function directoryWith(files: Record<string, string>): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), "holdfast-unfinished-"));
  onTestFinished(() => rm(path, { recursive: true }));
  for (const [name, text] of Object.entries(files)) await writeFile(join(path, name), text);
  return path;
}

test.each<Record<string, string>>([
  {},
  { "MANIFEST-000001": "\0".repeat(41) },
  { "000003.log": "", "MANIFEST-000002": "", "000002.dbtmp": "" },
])("a database that never finished initializing is recreated: %#", async (files) => {
  const path = await directoryWith({ ...UNFINISHED, ...files });

  const engine = await openLevelEngine(path);
  await engine.writeDurably([{ key: "a", value: Uint8Array.of(1) }]);
  await engine.close();

  const reopened = await openLevelEngine(path);
  expect(reopened.getSync("a")).toHaveLength(1);
  await reopened.close();
});

test.each<Record<string, string>>([
  { "000003.log": "rows" },
  { "000005.ldb": "rows" },
  { "000001.values": "values" },
  { CURRENT: "MANIFEST-000002\n", "MANIFEST-000002": "" },
])("a database that may have held data is corrupt, and is kept: %j", async (files) => {
  const path = await directoryWith({ ...UNFINISHED, ...files });
  const names = await readdir(path);

  await expect(openLevelEngine(path)).rejects.toThrow(StateCorruptError);

  expect(await readdir(path)).toEqual(expect.arrayContaining(names));
});
