import { randomBytes } from "node:crypto";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { nodeFiles } from "../../src/index.ts";

test("a write that is longer than a part puts all bytes at their offsets", async () => {
  const directory = await mkdtemp(join(tmpdir(), "holdfast-parts-"));
  onTestFinished(() => rm(directory, { recursive: true }));
  const options = { create: true, durableWrites: false, partBytesMax: 100 };
  const file = await nodeFiles(directory).open("file", options);
  const bytes = randomBytes(350);

  await file.writeAt(7, bytes);
  await file.close();

  expect(await readFile(join(directory, "file"))).toEqual(Buffer.concat([Buffer.alloc(7), bytes]));
});
