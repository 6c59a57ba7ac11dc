import { type Clock, SeededRandom } from "@holdfast/base";
import { expect, test } from "vitest";
import { RedialTimer } from "./redial-timer.ts";

test("backoff is short for a second, then grows to the maximum, plus up to a fifth of jitter", () => {
  const { timer, pauses, fire } = timerOf();

  for (let dial = 0; dial < 30; dial++) {
    timer.start();
    fire();
  }

  expect(pauses[0]).toBe(5);
  expect(pauses.slice(1, 21).filter((pause) => pause < 50 || pause >= 60)).toEqual([]);
  expect(pauses[21]).toBeGreaterThanOrEqual(100);
  expect(pauses.slice(23).filter((pause) => pause < 400 || pause >= 480)).toEqual([]);
});

test("a second start changes nothing while a dial is pending, and stop cancels it", () => {
  const { timer, pauses } = timerOf();

  timer.start();
  timer.start();
  expect(timer.isPending).toBe(true);
  timer.stop();

  expect(pauses).toHaveLength(1);
  expect(timer.isPending).toBe(false);
});

test("a rejection causes the longest backoff, a connection the shortest", () => {
  const { timer, pauses, fire } = timerOf();

  timer.lengthenBackoff();
  timer.start();
  fire();
  timer.resetBackoff();
  timer.start();

  expect(pauses[0]).toBeGreaterThanOrEqual(400);
  expect(pauses[1]).toBe(5);
});

test("after a rejection and a connection, the next backoff is short but not zero", () => {
  const { timer, pauses, fire } = timerOf();

  timer.lengthenBackoff();
  timer.start();
  fire();
  timer.shortenBackoff();
  timer.start();

  expect(pauses[0]).toBeGreaterThanOrEqual(400);
  expect(pauses[1]).toBeGreaterThanOrEqual(50);
  expect(pauses[1]).toBeLessThan(60);
});

function timerOf(): {
  readonly timer: RedialTimer;
  readonly pauses: readonly number[];
  readonly fire: () => void;
} {
  const pauses: number[] = [];
  let pending: (() => void) | undefined;
  const clock: Clock = {
    now: () => 0,
    timer: (delayMs, fire) => {
      pauses.push(delayMs);
      pending = fire;
      return () => {
        pending = undefined;
      };
    },
  };
  const limits = { redialMs: 50, redialMsMax: 400 };
  const timer = new RedialTimer(clock, new SeededRandom(5), limits, () => undefined);
  return { timer, pauses, fire: () => pending?.() };
}
