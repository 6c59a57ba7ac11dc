import { expect, test } from "vitest";
import { runSeed, violationReport } from "../src/index.ts";
import { settle } from "./settle.ts";

const FAULTS_MS = 5_000;

test("a seed determines its run", async () => {
  for (const seed of [7, 12]) {
    const first = await runSeed({ seed, faultsMs: FAULTS_MS, settle });
    const second = await runSeed({ seed, faultsMs: FAULTS_MS, settle });

    expect(first.violation, violationReport(first)).toBeUndefined();
    expect(second.hash).toBe(first.hash);
    expect(second.events).toBe(first.events);
  }
});

test("a listener does not change a run", async () => {
  const lines: string[] = [];
  const settings = { seed: 11, faultsMs: FAULTS_MS, settle };
  const run = await runSeed({ ...settings, listener: (line) => lines.push(line) });

  expect(run.hash).toBe((await runSeed(settings)).hash);
  expect(lines.length).toBeGreaterThan(50);
});
