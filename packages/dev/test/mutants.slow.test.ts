import { MUTANTS } from "@holdfast/sim";
import { expect, test } from "vitest";
import { detectInProcess, isDetected } from "../src/mutants.ts";

const quick = MUTANTS.filter((mutant) => mutant.quick === true);

test("more than five mutants are marked as quick", () => {
  expect(quick.length).toBeGreaterThan(5);
});

/** `npm run sim -- --mutants` checks all. */
test.each(quick)("the simulator detects $name", { timeout: 120_000 }, async (mutant) => {
  expect(await detectInProcess(mutant)).toSatisfy((result) => isDetected(mutant, result));
});
