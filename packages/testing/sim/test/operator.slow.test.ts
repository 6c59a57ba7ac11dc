import { expect, test } from "vitest";
import { type Plan, runSeed, violationReport } from "../src/index.ts";
import { settle } from "./settle.ts";

test.for([
  [1, "replace upgrade", "all disks replaced"],
  [2, "scale drain", "cluster scaled"],
  [3, "recover recover restore", "keyspace forced"],
  [4, "switch recover", "regions switched"],
  [5, "rejoin", "removed node joined again"],
  [6, "corrupt recover corrupt", "corrupted store kept without a majority"],
] as const)(
  "seed %i: the procedures '%s' violate no invariant",
  async ([seed, procedures, mark]) => {
    const size = procedures.includes("switch")
      ? { nodes: 3, standbys: 3 }
      : { nodes: 5, standbys: 0 };
    const adjust = (plan: Plan): Plan => ({ ...plan, ...size, spares: 0, procedures });

    const run = await runSeed({ seed, hasOperator: true, faultsMs: 20_000, adjust, settle });

    expect(run.violation, violationReport(run)).toBeUndefined();
    expect([...run.marks.keys()]).toEqual(
      expect.arrayContaining([mark, "states compared", "history checked completely"]),
    );
    expect(run.elections).toBeGreaterThan(run.plan.keyspaces);
  },
);
