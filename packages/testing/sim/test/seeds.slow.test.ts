import { expect, test } from "vitest";
import {
  countRun,
  emptyRunStats,
  missedSituations,
  runSeed,
  summaryLine,
  violationReport,
} from "../src/index.ts";
import { settle } from "./settle.ts";

const IS_RELEASE = process.env["TESTS"] === "release";
/** Only the seeds of the release run reach all situations. */
const SEEDS = IS_RELEASE ? 250 : 30;
const FAULTS_MS = 20_000;

test(`${SEEDS} seeds violate no invariant`, async () => {
  const figures = emptyRunStats();
  let calls = 0;
  for (let seed = 1; seed <= SEEDS; seed++) {
    const run = await runSeed({ seed, faultsMs: FAULTS_MS, settle });
    countRun(figures, run);
    calls += run.uniqueWrites + run.sharedCalls;
    expect(run.violation, violationReport(run)).toBeUndefined();
  }

  if (IS_RELEASE) expect(missedSituations(figures), summaryLine(figures, 0)).toEqual([]);
  expect(figures.elections).toBeGreaterThan(2 * SEEDS);
  // Without completed calls the invariants would hold trivially.
  expect(calls).toBeGreaterThan(20 * SEEDS);
});
