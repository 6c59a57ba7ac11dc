import { expect, test } from "vitest";
import { focused, type Plan, runSeed, violationReport } from "../src/index.ts";
import { QUEUE_SITUATIONS } from "../src/marks.ts";
import { settle } from "./settle.ts";

const FAULTS_MS = 20_000;

test.each([1, 2])("the jobs of seed %i violate no invariant", async (seed) => {
  const run = await runSeed({ seed, faultsMs: FAULTS_MS, hasQueues: true, settle });

  expect(run.violation, violationReport(run)).toBeUndefined();
  expect(QUEUE_SITUATIONS.filter((situation) => run.marks.has(situation))).not.toEqual([]);
});

test("jobs violate no invariant through a recovery", async () => {
  const adjust = (plan: Plan) => focused(plan, { procedures: "recover" });
  const kind = { hasQueues: true, hasOperator: true };
  const run = await runSeed({ ...kind, seed: 1, faultsMs: FAULTS_MS, adjust, settle });

  expect(run.violation, violationReport(run)).toBeUndefined();
  expect([...run.marks.keys()]).toContain("keyspace forced");
});
