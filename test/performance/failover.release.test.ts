import { reportFigure } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { show } from "../support/show.ts";

const ROUNDS = 20;
const MEDIAN_MS_MAX = 300;

test("20 kills of the leader lose no write", async () => {
  const args = ["cluster", "bench", "failover", "--rounds", String(ROUNDS), "-o", "json"];

  const { code, stdout, stderr } = await holdfast(args);

  expect({ code, stderr }).toMatchObject({ code: 0 });
  const report: FailoverFigures = JSON.parse(stdout);
  const { medianMs, p99Ms, acknowledgedWrites, lostWrites } = report;
  show("bench failover", { medianMs, p99Ms, acknowledgedWrites, lostWrites });
  expect(report.rounds).toHaveLength(ROUNDS);
  for (const { killed, acceptedBy } of report.rounds) expect(acceptedBy).not.toBe(killed);
  reportFigure("median time from a kill to the next write, ms", medianMs, { below: MEDIAN_MS_MAX });
  expect(lostWrites).toBe(0);
});

interface FailoverFigures {
  readonly rounds: readonly { readonly killed: string; readonly acceptedBy: string }[];
  readonly medianMs: number;
  readonly p99Ms: number;
  readonly acknowledgedWrites: number;
  readonly lostWrites: number;
}
