import { expect, test } from "vitest";
import { focused, type Plan, runSeed, violationReport } from "../src/index.ts";
import { settle } from "./settle.ts";

test.each([
  ["slow-reader slow-learner filling-disk", 3, "one disk filled gradually"],
  ["slow-rebuild", 3, "bulk write throttled"],
  ["slow-reader small-disks", 1, "snapshot aborted for disk space"],
])("a bystander is unharmed by: %s", async (pressures, nodes, situation) => {
  const adjust = (plan: Plan) => focused(plan, { pressures, nodes });
  const run = await runSeed({ seed: 2, hasBystander: true, faultsMs: 15_000, adjust, settle });

  expect(run.violation, violationReport(run)).toBeUndefined();
  expect([...run.marks.keys()]).toContain(situation);
});
