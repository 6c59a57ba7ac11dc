import type { Clock } from "@holdfast/base";
import { expect, test } from "vitest";
import { SlowReadDetector } from "./slow-read-detector.ts";

test.each([
  { ms: 1, tolerated: 64 },
  { ms: 4, tolerated: 16 },
  { ms: 5_000, tolerated: 10 },
])("reads use the thread pool after more than $tolerated waits of $ms ms", ({ ms, tolerated }) => {
  const { detector, read } = newDetector();

  for (let at = 0; at < tolerated; at++) read(ms);
  expect(detector.readsNeedThreadPool).toBe(false);
  read(ms);
  expect(detector.readsNeedThreadPool).toBe(true);
});

test("reads stay on the event loop if one in twenty waits 2 ms for the disk", () => {
  const { detector, read } = newDetector();

  for (let at = 0; at < 5_000; at++) read(at % 20 === 0 ? 2 : 0.005);

  expect(detector.readsNeedThreadPool).toBe(false);
});

test("old slow reads do not count", () => {
  const { detector, read } = newDetector();

  for (let round = 0; round < 5; round++) {
    for (let at = 0; at < 10; at++) read(25);
    for (let at = 0; at < 1_024; at++) read(0.005);
  }

  expect(detector.readsNeedThreadPool).toBe(false);
});

test("while reads are slow, one is measured every 50 ms", () => {
  const { detector, read, wait } = newDetector();
  for (let at = 0; at < 11; at++) read(25);

  expect(detector.readsNeedThreadPool).toBe(true);
  wait(50);
  expect(detector.readsNeedThreadPool).toBe(false);
  expect(detector.readsNeedThreadPool).toBe(false);
  read(5);
  expect(detector.readsNeedThreadPool).toBe(true);
});

test("reads return to the event loop after enough consecutive fast ones", () => {
  const { detector, read, wait } = newDetector();
  for (let at = 0; at < 11; at++) read(25);

  for (let at = 0; at < 31; at++) read(0.005);
  read(5);
  for (let at = 0; at < 31; at++) read(0.005);
  expect(detector.readsNeedThreadPool).toBe(true);
  read(0.005);
  wait(0);
  expect(detector.readsNeedThreadPool).toBe(false);
  for (let at = 0; at < 10; at++) read(25);
  expect(detector.readsNeedThreadPool).toBe(false);
});

function newDetector() {
  let now = 0;
  const clock: Clock = { now: () => now, timer: () => () => undefined };
  const detector = new SlowReadDetector(clock);
  return {
    detector,
    wait: (ms: number) => {
      now += ms;
    },
    read: (ms: number) =>
      detector.measure(() => {
        now += ms;
      }),
  };
}

test("only the time in which the engine could wait for the disk counts, if it reports that time", () => {
  let now = 0;
  const engine = { waitedMs: 0 };
  const detector = new SlowReadDetector({ now: () => now, timer: () => () => undefined }, engine);
  const read = (waitedMs: number): void =>
    detector.measure(() => {
      now += 5;
      engine.waitedMs += waitedMs;
    });

  for (let at = 0; at < 100; at++) read(0.25);
  expect(detector.readsNeedThreadPool).toBe(false);
  for (let at = 0; at < 11; at++) read(25);
  expect(detector.readsNeedThreadPool).toBe(true);
});
