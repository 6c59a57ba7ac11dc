import { expect, test } from "vitest";
import { focused, type Plan, runSeed, violationReport } from "../src/index.ts";
import { settle } from "./settle.ts";

test.for([
  [1, "replace upgrade", "all disks replaced"],
  [2, "scale drain", "cluster scaled"],
  [3, "recover recover restore", "keyspace forced"],
] as const)(
  "seed %i: the procedures '%s' violate no invariant",
  async ([seed, procedures, mark]) => {
    const adjust = (plan: Plan): Plan => focused(plan, { procedures });

    const run = await runSeed({ seed, hasOperator: true, faultsMs: 20_000, adjust, settle });

    expect(run.violation, violationReport(run)).toBeUndefined();
    expect([...run.marks.keys()]).toContain(mark);
  },
);
