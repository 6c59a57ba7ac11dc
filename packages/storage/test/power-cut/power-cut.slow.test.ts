import { expect, test } from "vitest";
import type { FalseSync } from "../../src/faults/disk-access.ts";
import * as storage from "../../src/index.ts";
import { CRASHES, type CrashRunOptions, type CrashRunReport, runWithCrashes } from "./crash-run.ts";
import { MUTANTS, storageWith } from "./mutants.ts";

/** Each seed is one run with {@link CRASHES} crashes. */
const SEEDS = 150;
const FIRST_SEED = Number(process.env["HOLDFAST_SEED"] ?? 1);

/** Runs seeds until one detects lost data; returns the seed and the error. */
async function firstBroken(
  options: Omit<CrashRunOptions, "seed">,
  seeds: number,
  lived: (report: CrashRunReport) => void = () => undefined,
): Promise<string | undefined> {
  for (let seed = FIRST_SEED; seed < FIRST_SEED + seeds; seed++) {
    try {
      lived(await runWithCrashes({ ...options, seed }));
    } catch (error) {
      return `HOLDFAST_SEED=${seed}: ${error instanceof Error ? error.message : error}`;
    }
  }
  return undefined;
}

test("all acknowledged data remains after any kill or power cut", {
  timeout: 60_000,
}, async () => {
  const sum = {
    powerCuts: 0,
    kills: 0,
    stops: 0,
    crashesAtStart: 0,
    acknowledgedWrites: 0,
    durableBatches: 0,
    tornLogs: 0,
    retiredSegments: 0,
  };
  const add = (report: CrashRunReport): void => {
    for (const of of Object.keys(sum) as (keyof CrashRunReport)[]) sum[of] += report[of];
  };

  expect(await firstBroken({ storage }, SEEDS, add)).toBeUndefined();

  // Runs without crashes would prove nothing.
  expect(sum.powerCuts + sum.kills).toBe(SEEDS * CRASHES);
  expect(sum.powerCuts).toBeGreaterThan(SEEDS * 3);
  expect(sum.kills).toBeGreaterThan(SEEDS);
  expect(sum.stops).toBeGreaterThan(SEEDS / 4);
  expect(sum.crashesAtStart).toBeGreaterThan(SEEDS);
  expect(sum.acknowledgedWrites).toBeGreaterThan(SEEDS * 10);
  expect(sum.durableBatches).toBeGreaterThan(SEEDS * 5);
  expect(sum.tornLogs).toBeGreaterThan(SEEDS / 10);
  expect(sum.retiredSegments).toBeGreaterThan(SEEDS / 5);
});

test.each<{ readonly falseSyncs: readonly FalseSync[]; readonly seeds: number }>([
  { falseSyncs: ["writes", "files", "directories", "batches"], seeds: 3 },
  { falseSyncs: ["writes"], seeds: 5 },
  { falseSyncs: ["files"], seeds: 20 },
  { falseSyncs: ["directories"], seeds: 5 },
  { falseSyncs: ["batches"], seeds: 5 },
])(
  "the test detects a disk that does not really sync $falseSyncs within $seeds runs",
  async (given) => {
    expect(await firstBroken({ storage, falseSyncs: given.falseSyncs }, given.seeds)).toMatch(
      /^HOLDFAST_SEED=/,
    );
  },
);

test.each(Object.entries(MUTANTS))(
  "the test detects a mutant: %s",
  { tags: "release", timeout: 60_000 },
  async (_name, mutant) => {
    const wrong = await storageWith(mutant);

    expect(mutant.seeds).toBeLessThanOrEqual(SEEDS);
    expect(await firstBroken({ storage: wrong }, mutant.seeds)).toMatch(/^HOLDFAST_SEED=/);
  },
);
