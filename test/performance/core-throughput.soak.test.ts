import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { show } from "../support/show.ts";

const BENCH = fileURLToPath(new URL("../../packages/raft/dist/bench/main.js", import.meta.url));
const PER_SECOND_MIN = 300_000;

test("three connected cores commit at least 300,000 entries of 128 bytes per second", async () => {
  const { stdout } = await promisify(execFile)(process.execPath, [BENCH]);

  const { medianPerSecond, rounds }: CoreFigures = JSON.parse(stdout);
  show("npm run bench", { medianPerSecond, rounds: rounds.length });
  expect(medianPerSecond).toBeGreaterThan(PER_SECOND_MIN);
});

interface CoreFigures {
  readonly rounds: readonly number[];
  readonly medianPerSecond: number;
}
