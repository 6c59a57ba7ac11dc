import { expect, test } from "vitest";
import { detectInProcess, isDetected } from "../src/command/mutants.ts";
import { MUTANTS } from "../src/index.ts";

const quick = MUTANTS.filter((mutant) => mutant.quick === true);

test("more than five mutants are marked as quick", () => {
  expect(quick.length).toBeGreaterThan(5);
});

// The part `mutants` of the release run detects all. These are quick enough for the sample of CI.
test.each(quick)("the simulator detects $name", async (mutant) => {
  expect(await detectInProcess(mutant)).toSatisfy((result) => isDetected(mutant, result));
});
