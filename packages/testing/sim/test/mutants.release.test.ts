import { expect, test } from "vitest";
import { detectInProcess, isDetected } from "../src/command/mutants.ts";
import { MUTANTS } from "../src/index.ts";

const quick = MUTANTS.filter((mutant) => mutant.quick === true);

test("more than five mutants are marked as quick", () => {
  expect(quick.length).toBeGreaterThan(5);
});

// The `mutants-*` release parts run all mutants. These are fast enough for CI's release sample.
test.each(quick)("the simulator detects $name", async (mutant) => {
  expect(await detectInProcess(mutant)).toSatisfy((result) => isDetected(mutant, result));
});
