import { expect, test } from "vitest";
import {
  countRun,
  emptyRunStats,
  missedSituations,
  runSeed,
  violationReport,
} from "../src/index.ts";
import { settle } from "./settle.ts";

test("runs with small budgets, small disks and a wrong clock reach all limits, and return from them", async () => {
  const figures = emptyRunStats();
  // Any change of the nodes changes which seeds reach a limit.
  for (let seed = 1; seed <= 6 || (seed <= 16 && missedSituations(figures).length > 0); seed++) {
    const run = await runSeed({ seed, hasLimits: true, faultsMs: 20_000, settle });
    expect(run.violation, violationReport(run)).toBeUndefined();
    countRun(figures, run);
  }

  expect(missedSituations(figures)).toEqual([]);
});
