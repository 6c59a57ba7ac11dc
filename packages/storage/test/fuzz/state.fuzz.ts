import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { below, equalBytes, type Random } from "@holdfast/base";
import { type FuzzTarget, mutateBytes, pick, scenarioTarget } from "@holdfast/base/fuzz";
import type { Engine } from "../../src/engine.ts";
import { FilesUnusableError } from "../../src/files/files-unusable.ts";
import { openLevelEngine } from "../../src/level/level-engine.ts";
import { StateCorruptError } from "../../src/storage-errors.ts";

const ROWS = 400;
const VALUE_BYTES = 900;
/** Small, so that there are tables and a log. */
const OPTIONS = { writeBufferSize: 64 * 1024, compression: false };
const TABLE = ".ldb";
const ALL = { from: "", to: "\xff", limit: Number.POSITIVE_INFINITY };

const root = mkdtempSync(join(tmpdir(), "holdfast-fuzzed-state-"));
process.once("exit", () => rmSync(root, { recursive: true, force: true }));
const whole = join(root, "whole");
await makeState(whole);
const FILES = readdirSync(whole).filter((name) => !name.endsWith(TABLE));

async function makeState(directory: string): Promise<void> {
  const engine = await openLevelEngine(directory, OPTIONS);
  for (let at = 0; at < ROWS; at += 10) {
    const rows = Array.from({ length: 10 }, (_, more) => at + more);
    await engine.writeDurably(rows.map((row) => ({ key: keyOf(row), value: valueAt(row) })));
  }
  await engine.close();
}

function keyOf(row: number): string {
  return `row ${String(row).padStart(4, "0")}`;
}

/** A value whose bytes identify the row, to detect changed and exchanged values. */
function valueAt(row: number): Uint8Array {
  return Uint8Array.from({ length: VALUE_BYTES }, (_, at) => row * 7 + (row >> 8) + at * 13);
}

/**
 * Corrupts one file of an applied state: either it is rejected with the expected error, or all rows
 * that it returns are correct. Tables are excluded, because LevelDB reads them without verifying
 * checksums: it returns wrong data or aborts the process.
 */
async function openCorrupt(random: Random): Promise<void> {
  const directory = mkdtempSync(join(root, "corrupted-"));
  try {
    cpSync(whole, directory, { recursive: true });
    const path = join(directory, pick(random, FILES));
    writeFileSync(path, corrupted(random, readFileSync(path)));
    const engine = await openLevelEngine(directory, OPTIONS);
    try {
      await readAll(engine);
    } finally {
      await engine.close();
    }
  } catch (error) {
    const isNamed = error instanceof StateCorruptError || error instanceof FilesUnusableError;
    if (!isNamed) throw error;
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

/** Changes some bytes of a file or cuts its end. */
function corrupted(random: Random, bytes: Uint8Array): Uint8Array {
  if (bytes.length === 0) return bytes;
  const from = below(random, bytes.length);
  const part = bytes.slice(from, from + 64);
  const changed = mutateBytes(random, [part]);
  if (below(random, 4) > 0) {
    const copy = Uint8Array.from(bytes);
    copy.set(changed.subarray(0, part.length), from);
    return copy;
  }
  return Uint8Array.from([...bytes.slice(0, from), ...changed]);
}

async function readAll(engine: Engine): Promise<void> {
  for (const { key, value } of await engine.scan(ALL)) expectRow(key, value);
  for (let row = 0; row < ROWS; row += 9) {
    const value = engine.getSync(keyOf(row));
    if (value !== undefined) expectRow(keyOf(row), value);
  }
}

function expectRow(key: string, value: Uint8Array): void {
  const row = Number(key.slice(4));
  if (key === keyOf(row) && row < ROWS && equalBytes(value, valueAt(row))) return;
  throw new Error(`${JSON.stringify(key)} came back changed`);
}

export const STATE_TARGETS: readonly FuzzTarget[] = [
  scenarioTarget({ name: "corrupted-state", inputCount: 30, runScenario: openCorrupt }),
];
