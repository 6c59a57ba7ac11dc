import { mkdtemp, open, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { LogOutput } from "./log-output.ts";

test("lines beyond the limit are discarded, and a line says how many", async () => {
  const directory = await mkdtemp(join(tmpdir(), "holdfast-log-"));
  const path = join(directory, "log");
  const file = await open(path, "w");
  onTestFinished(() => file.close().then(() => rm(directory, { recursive: true })));
  const output = new LogOutput(file.fd);
  const mebibyte = (at: number) => `${String(at).padEnd(1024 * 1024 - 1)}\n`;
  const lines = async () => (await readFile(path, "utf8")).trimEnd().split("\n");

  // The first line is written at once, and sixteen may wait.
  for (let at = 0; at < 20; at++) output.write(mebibyte(at));

  await expect.poll(async () => (await lines()).at(-1)?.endsWith("}")).toBe(true);
  const written = await lines();
  expect(JSON.parse(written.pop() ?? "")).toMatchObject({ level: "warn", lines: 3 });
  expect(written.map(Number)).toEqual(Array.from({ length: 17 }, (_, at) => at));
});
