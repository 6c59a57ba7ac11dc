import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { reportFigure } from "@holdfast/testkit";
import { test } from "vitest";

const BENCH = fileURLToPath(new URL("../../packages/raft/dist/bench/main.js", import.meta.url));
const PER_SECOND_MIN = 300_000;

test("measures how fast three connected cores commit entries of 128 bytes", async () => {
  const { stdout } = await promisify(execFile)(process.execPath, [BENCH]);

  const { medianPerSecond } = JSON.parse(stdout);
  reportFigure("commits of the Raft core per second", medianPerSecond, { above: PER_SECOND_MIN });
});
