import { expect, test } from "vitest";
import { focused, type Plan, runSeed, violationReport } from "../src/index.ts";
import { settle } from "./settle.ts";

const SETTINGS = { hasKeyspaces: true, faultsMs: 20_000, settle };

test("keyspaces move and are dropped under faults without a violation", async () => {
  const faults = { keyspaceRequest: 3_000, drain: 3_000, keyspaceDamage: 2_000 };
  const adjust = (plan: Plan): Plan => focused(plan, { nodes: 3, standbys: 2, faults });
  const marks: string[] = [];
  for (let seed = 1; seed <= 6; seed++) {
    const run = await runSeed({ ...SETTINGS, seed, adjust });
    expect(run.violation, violationReport(run)).toBeUndefined();
    marks.push(...run.marks.keys());
  }

  expect(marks).toContain("replica left a drained node");
  expect(marks).toContain("removed store deleted");
  expect(marks).toContain("dropped store deleted");
  expect(marks).toContain("keyspace served without the system group");
});

test("a node can go back to its old build while default has the old cluster version", async () => {
  // In this run all replicas of one keyspace get the new build, and then one of them the old build
  // (I26).
  const run = await runSeed({ hasKeyspaces: true, seed: 1798483369105, settle });

  expect(run.violation, violationReport(run)).toBeUndefined();
});

test("a seed determines its run with keyspaces", async () => {
  const settings = { ...SETTINGS, seed: 7, faultsMs: 5_000 };

  expect((await runSeed(settings)).hash).toBe((await runSeed(settings)).hash);
});
