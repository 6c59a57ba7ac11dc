import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { below, type Random, SeededRandom, toByteString } from "@holdfast/base";
import { expect, onTestFinished, test } from "vitest";
import { nodeFiles } from "../../src/files/node-files.ts";
import { openLevelEngine } from "../../src/level/level-engine.ts";
import { openLog, readAll } from "../log-fixture.ts";

const WRITER = fileURLToPath(new URL("writer.mjs", import.meta.url));
const ROUNDS = 22;
/** A writer that acknowledges too early must be detected within this many rounds. */
const EARLY_ROUNDS = 10;
const SEED = Number(process.env["HOLDFAST_SEED"] ?? 1);
const SEGMENT_BYTES = 64 * 1024;

/** What the writers of all rounds have acknowledged. */
interface Acknowledged {
  last: number;
  term: number;
  vote: number | undefined;
  durable: number;
  lines: number;
}

/**
 * Runs a writer and kills it after some lines of output: while it writes, or while it still opens
 * its files.
 */
async function killWriter(
  directory: string,
  random: Random,
  given: { readonly acknowledged: Acknowledged; readonly early: boolean },
): Promise<void> {
  const args = [WRITER, directory, String(random.uint32()), ...(given.early ? ["early"] : [])];
  const writer = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "pipe"] });
  const complaints: string[] = [];
  writer.stderr.on("data", (text) => complaints.push(String(text)));
  // One in five is killed soon after its start, mostly before its first write.
  let linesLeft = below(random, 5) === 0 ? 1 : 2 + below(random, 60);
  const reader = createInterface({ input: writer.stdout });
  reader.on("line", (line) => {
    take(given.acknowledged, line);
    linesLeft--;
    if (linesLeft === 0) kill(writer, below(random, 20));
  });
  const [code, signal] = await once(writer, "close");
  expect([code, signal, complaints.join("")]).toEqual([null, "SIGKILL", ""]);
}

/** Waits for some event-loop iterations, so that the kill hits the writer at a random point. */
function kill(writer: ChildProcess, turns: number): void {
  if (turns === 0) writer.kill("SIGKILL");
  else setImmediate(() => kill(writer, turns - 1));
}

function take(acknowledged: Acknowledged, line: string): void {
  const [what, first, term, vote] = line.split(" ");
  acknowledged.lines++;
  if (what === "log")
    Object.assign(acknowledged, { last: Number(first), term: Number(term), vote: Number(vote) });
  if (what === "state") acknowledged.durable = Number(first);
}

/** @throws if acknowledged data is missing. */
async function check(directory: string, acknowledged: Acknowledged): Promise<void> {
  const { log } = await openLog(nodeFiles(directory), { segmentBytes: SEGMENT_BYTES });
  const engine = await openLevelEngine(join(directory, "state.1"));
  try {
    const { hardState, compacted } = log.head(1);
    const last = log.lastIndex(1);
    expect(last).toBeGreaterThanOrEqual(acknowledged.last);
    expect(hardState.term).toBeGreaterThanOrEqual(acknowledged.term);
    if (hardState.term === acknowledged.term) expect(hardState.vote).toBe(acknowledged.vote);
    expect(await readAll(log)).toHaveLength(last - compacted.index);

    const rows = await engine.scan({ from: "", to: "\xff", limit: 1_000 });
    const found = new Map(rows.map(({ key, value }) => [key, toByteString(value).split(" ")[0]]));
    const applied = Number(found.get("z applied") ?? 0);
    expect(applied).toBeGreaterThanOrEqual(Math.max(acknowledged.durable, compacted.index));
    expect(applied).toBeLessThanOrEqual(last);
    expect(found).toEqual(rowsAfter(applied));
    // What the log contains now must remain from now on.
    Object.assign(acknowledged, {
      last,
      term: hardState.term,
      vote: hardState.vote,
      durable: applied,
    });
  } finally {
    await engine.close();
    await log.close();
  }
}

function rowsAfter(applied: number): ReadonlyMap<string, string> {
  const rows = new Map<string, string>();
  for (let index = 1; index <= applied; index++) rows.set(`key ${index % 97}`, String(index));
  if (applied > 0) rows.set("z applied", String(applied));
  return rows;
}

async function newDirectory(): Promise<{
  readonly directory: string;
  readonly acknowledged: Acknowledged;
}> {
  const directory = await mkdtemp(join(tmpdir(), "holdfast-killed-"));
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
  return { directory, acknowledged: { last: 0, term: 0, vote: undefined, durable: 0, lines: 0 } };
}

test(`a writer that is killed ${ROUNDS} times keeps all acknowledged writes (HOLDFAST_SEED=${SEED})`, {
  timeout: 120_000,
}, async () => {
  const random = new SeededRandom(SEED);
  const { directory, acknowledged } = await newDirectory();

  for (let round = 0; round < ROUNDS; round++) {
    await killWriter(directory, random, { acknowledged, early: false });
    await check(directory, acknowledged);
  }

  expect(acknowledged.lines).toBeGreaterThan(ROUNDS * 10);
  expect(acknowledged.durable).toBeGreaterThan(ROUNDS * 10);
});

test("the test detects a writer that acknowledges too early", { timeout: 120_000 }, async () => {
  const random = new SeededRandom(SEED);
  const { directory, acknowledged } = await newDirectory();

  const rounds = async (): Promise<void> => {
    for (let round = 0; round < EARLY_ROUNDS; round++) {
      await killWriter(directory, random, { acknowledged, early: true });
      await check(directory, acknowledged);
    }
  };

  await expect(rounds()).rejects.toThrow(/to be greater than or equal to/);
});
