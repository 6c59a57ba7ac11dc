import { expect, test } from "vitest";
import {
  countRun,
  missedSituations,
  noFigures,
  runSeed,
  summaryLine,
  violationReport,
} from "../src/index.ts";
import { settle } from "./settle.ts";

/** `npm run test:slow` runs enough seeds to reach all situations. */
const IS_SLOW = process.env["TESTS"] === "slow";
const SEEDS = IS_SLOW ? 140 : 12;
const FAULTS_MS = 20_000;
const SHORT_FAULTS_MS = 5_000;

test("a seed determines its run", { timeout: 60_000 }, async () => {
  for (const seed of [7, 12]) {
    const first = await runSeed({ seed, faultsMs: SHORT_FAULTS_MS, settle });
    const second = await runSeed({ seed, faultsMs: SHORT_FAULTS_MS, settle });

    expect(second.hash).toBe(first.hash);
    expect(second.events).toBe(first.events);
  }
});

test("a listener does not change a run", { timeout: 60_000 }, async () => {
  const lines: string[] = [];
  const settings = { seed: 11, faultsMs: SHORT_FAULTS_MS, settle };
  const run = await runSeed({ ...settings, listener: (line) => lines.push(line) });

  expect(run.hash).toBe((await runSeed(settings)).hash);
  expect(lines.length).toBeGreaterThan(50);
});

test(`${SEEDS} seeds violate no invariant${IS_SLOW ? " and reach all situations" : ""}`, {
  timeout: 360_000,
}, async () => {
  const figures = noFigures();
  let calls = 0;
  for (let seed = 1; seed <= SEEDS; seed++) {
    const run = await runSeed({ seed, faultsMs: FAULTS_MS, settle });
    countRun(figures, run);
    calls += run.uniqueWrites + run.sharedCalls;
    expect(run.violation, violationReport(run)).toBeUndefined();
  }

  if (IS_SLOW) expect(missedSituations(figures), summaryLine(figures, 0)).toEqual([]);
  expect(figures.elections).toBeGreaterThan(2 * SEEDS);
  // Without completed calls the invariants would hold trivially.
  expect(calls).toBeGreaterThan(20 * SEEDS);
});
