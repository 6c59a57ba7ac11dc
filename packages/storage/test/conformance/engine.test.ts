import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { silentLogger } from "@holdfast/base";
import { describe, expect, onTestFinished, test } from "vitest";
import { ReopeningEngine } from "../../src/disk-space/reopening-engine.ts";
import type { Engine } from "../../src/engine.ts";
import { openLevelEngine } from "../../src/level/level-engine.ts";
import { MemoryEngine } from "../../src/memory/memory-engine.ts";
import { MemoryFiles } from "../../src/memory/memory-files.ts";
import { FullDisk } from "../full-disk.ts";
import { ManualClock } from "../manual-time.ts";
import { openValues } from "../values/value-fixture.ts";
import { ENGINE_PROPERTIES } from "./engine-properties.ts";

const implementations: Record<string, () => Promise<Engine>> = {
  memory: async () => new MemoryEngine(),
  "memory with reserved space": () => {
    const disk = new FullDisk();
    return ReopeningEngine.open({
      open: () => disk.open(),
      path: "memory",
      reservedSpace: disk,
      freeBytes: async () => undefined,
      clock: new ManualClock(),
      logger: silentLogger,
    });
  },
  LevelDB: () => openLevel(),
  "value files": async () =>
    (await openValues(new MemoryEngine(), new MemoryFiles(), {}, "")).engine,
};

async function openLevel(): Promise<Engine> {
  const directory = await mkdtemp(join(tmpdir(), "holdfast-engine-"));
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
  return openLevelEngine(directory);
}

describe.each(Object.entries(implementations))("%s engine", (_name, open) => {
  test.each(ENGINE_PROPERTIES)("$name", async ({ holds }) => {
    const engine = await open();
    onTestFinished(() => engine.close());

    expect(await holds(engine)).toBe(true);
  });
});
