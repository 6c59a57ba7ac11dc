import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";

const COMMAND_PATH = fileURLToPath(new URL("../dist/command/main.js", import.meta.url));
/** A simulated violation within a few seconds. */
const MUTANT = ["--mutant", "a-new-leader-expires-all-leases"];
const SEEDS_MAX = 60;

function sim(...args: readonly string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [COMMAND_PATH, ...args], {
    encoding: "utf8",
  });
  return { status, stdout, stderr };
}

function newDirectory(): string {
  const path = mkdtempSync(join(tmpdir(), "holdfast-sim-"));
  onTestFinished(() => rmSync(path, { recursive: true, force: true }));
  return path;
}

test("seeds run in several processes", () => {
  const { status, stdout } = sim("--seeds", "1..4", "--jobs", "2", "--faults-ms", "500");

  expect(status).toBe(0);
  expect(stdout).toMatch(/\nok: 4 seeds, .* 0 violations, marks \d+\/\d+\n$/);
});

test("a failing run is simplified, and its plan repeats the violation", () => {
  const plan = join(newDirectory(), "plan.json");
  // Each change of the code may change the seeds that show the bug.
  const seeds = Array.from({ length: SEEDS_MAX }, (_, at) => String(at + 1));
  const seed = seeds.find((one) => sim("--seed", one, ...MUTANT).status === 1) ?? "none";

  expect(sim("--seed", seed, ...MUTANT, "--shrink", plan, "--shrink-seconds", "5")).toMatchObject({
    status: 1,
    stdout: expect.stringContaining("violation: I21"),
  });
  expect(sim("--plan", plan, ...MUTANT).status).toBe(1);
  expect(sim("--plan", plan)).toMatchObject({
    status: 0,
    stdout: expect.stringContaining("ok: no violation"),
  });
});

test.each<[string, readonly string[]]>([
  ["use --seed or --plan, not both", ["--seed", "1", "--plan", "x.json"]],
  ["--seed expects an integer", ["--seed", "one"]],
  ["--seeds expects a range", ["--seeds", "5"]],
  ["--seeds expects an integer from 5", ["--seeds", "5..3"]],
  ["--minutes expects a number", ["--minutes", "soon"]],
  ["--shrink needs --seed or --plan", ["--shrink", "x.json"]],
  ["--shrink needs a run with a violation", ["--seed", "51", "--faults-ms", "9", "--shrink", "x"]],
  ['there is no mutant "votes"', ["--seed", "1", "--mutant", "votes"]],
  ['no mutant has "xyz" in its name', ["--mutants", "xyz"]],
  ['--shard expects a value such as 1/3, got "4/3"', ["--mutants", "--shard", "4/3"]],
  ["shard 999/999 has no mutants", ["--mutants", "--shard", "999/999"]],
  ["--shard needs --mutants", ["--shard", "1/3"]],
  ["Unknown option", ["--lane", "core"]],
  ["invalid plan: its format is undefined", ["--plan", "package.json"]],
])("%s", (message, args) => {
  const { status, stderr } = sim(...args);

  expect(stderr).toContain(message);
  expect(status).toBe(2);
});
