import { SeededRandom } from "@holdfast/base";
import { expect, test } from "vitest";
import { CLIENT_LIMITS } from "../base/client-limits.ts";
import { RetryBudget } from "./retry-budget.ts";

const CLIENTS = 5_000;

test("clients that lose their nodes together do not retry in waves", () => {
  const random = new SeededRandom(1);
  const retriesBySecond: number[] = Array(30).fill(0);
  for (let client = 0; client < CLIENTS; client++) {
    let now = -6_000;
    const clock = { now: () => now, timer: () => () => undefined };
    const budget = new RetryBudget(clock, random, CLIENT_LIMITS);
    for (; now < 0; now += 1_000) budget.succeeded();
    for (let round = 1; now < 30_000; round++) {
      const second = Math.floor(now / 1_000);
      retriesBySecond[second] = (retriesBySecond[second] ?? 0) + 1;
      now += budget.pauseMs(round);
    }
  }

  // The mean pause of 3.75 s makes 0.27 of the clients retry in each second.
  expect(Math.max(...retriesBySecond.slice(8)) / CLIENTS).toBeLessThan(0.36);
});
