import { expect, test } from "vitest";
import { focused, type Plan, runSeed, violationReport } from "../src/index.ts";
import { settle } from "./settle.ts";

test.each([
  ["slow-reader slow-learner filling-disk", 3, "one disk filled gradually", 3],
  ["slow-rebuild", 3, "bulk write throttled", 2],
  ["slow-reader small-disks", 1, "snapshot aborted for disk space", 2],
])("a bystander is unharmed by: %s", async (pressures, nodes, situation, seed) => {
  const adjust = (plan: Plan) => focused(plan, { pressures, nodes });
  const run = await runSeed({ seed, hasBystander: true, faultsMs: 15_000, adjust, settle });

  expect(run.violation, violationReport(run)).toBeUndefined();
  expect([...run.marks.keys()]).toContain(situation);
});
