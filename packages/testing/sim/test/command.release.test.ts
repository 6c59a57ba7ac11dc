import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";

const COMMAND_PATH = fileURLToPath(new URL("../src/command/main.ts", import.meta.url));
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
  expect(
    stdout
      .trimEnd()
      .split("\n")
      .at(-1)
      ?.replace(/\d+([,.]\d+)*/g, "N"),
  ).toMatchInlineSnapshot(
    `"ok: N seeds, N events, N events/s, N simulated hours, N simulated s/s, N elections, N committed entries, N violations, marks N/N"`,
  );
});

test("a failing run is simplified, and its plan repeats the violation", () => {
  const plan = join(newDirectory(), "plan.json");
  // Each change of the code may change the seeds that show the bug.
  const seeds = Array.from({ length: SEEDS_MAX }, (_, at) => String(at + 1));
  const seed = seeds.find((one) => sim("--seed", one, ...MUTANT).status === 1) ?? "none";

  expect(sim("--seed", seed, ...MUTANT, "--shrink", plan, "--shrink-seconds", "5")).toMatchObject({
    status: 1,
    stdout: expect.stringContaining("I21"),
  });
  expect(sim("--plan", plan, ...MUTANT).status).toBe(1);
  expect(sim("--plan", plan).status).toBe(0);
});

test.for([
  "--seed 1 --plan x.json",
  "--seed one",
  "--seeds 5",
  "--seeds 5..3",
  "--minutes soon",
  "--shrink x.json",
  "--seed 51 --faults-ms 9 --shrink x",
  "--seed 1 --mutant votes",
  "--mutants xyz",
  "--mutants --shard 4/3",
  "--mutants --shard 999/999",
  "--shard 1/3",
  "--lane core",
  "--plan package.json",
])("%s is rejected", (line) => {
  const { status, stderr } = sim(...line.split(" "));

  // Node.js words the advice after the first sentence.
  expect(stderr.split(/\n|\. /)[0]).toMatchSnapshot();
  expect(status).toBe(2);
});
