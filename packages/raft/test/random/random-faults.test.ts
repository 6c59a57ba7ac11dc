import { expect, test } from "vitest";
import { RandomFaults } from "./random-faults.ts";

const SEEDS = 60;
const STEPS = 2_000;

test(`${SEEDS} runs with random faults violate no invariant, and all clusters recover`, {
  timeout: 60_000,
}, () => {
  let applied = 0;
  let leaderships = 0;
  for (let seed = 1; seed <= SEEDS; seed++) {
    const faults = new RandomFaults(seed);
    try {
      faults.run(STEPS);
      expect(faults.runUntilRecovered()).toBe(true);
    } catch (error) {
      throw new Error(`seed ${seed}`, { cause: error });
    }
    applied += faults.cluster.checker?.appliedEntries ?? 0;
    leaderships += faults.cluster.checker?.ledTermCount ?? 0;
  }

  // Make sure that the runs did something.
  expect(applied).toBeGreaterThan(40 * SEEDS);
  expect(leaderships).toBeGreaterThan(2 * SEEDS);
});
