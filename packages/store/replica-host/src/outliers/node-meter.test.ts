import { expect, test } from "vitest";
import { NodeMeter } from "./node-meter.ts";

/** Returns the vitals after five healthy seconds and one timer that is `lateMs` late. */
function vitalsAfter(lateMs: number, pendingWriteMs: number) {
  const meter = new NodeMeter();
  for (let now = 0; now <= 5_000; now += 1_000) meter.timerFired(0, 0, now);
  meter.timerFired(lateMs, 0, 6_000 + lateMs);
  return meter.measure(pendingWriteMs, 6_000 + lateMs);
}

test("a WAL write that is pending because the process did not run counts as a stall", () => {
  expect(vitalsAfter(20_000, 20_100).stallMs).toBe(20_000);
});

test("a WAL write that is pending while the process runs is attributed to the disk", () => {
  expect(vitalsAfter(100, 20_000)).toMatchObject({ stallMs: 0, fsyncMs: 20_000 });
});

test("a single pause is not a sustained stall", () => {
  expect(vitalsAfter(20_000, 0).stallMs).toBe(0);
});
