import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { Clock } from "./clock.ts";
import { RepeatedTask } from "./repeated-task.ts";

let clock: Clock;

beforeEach(() => {
  vi.useFakeTimers({ now: 0 });
  clock = {
    now: () => Date.now(),
    timer: (ms, fire) => {
      const timeout = setTimeout(fire, ms);
      return () => clearTimeout(timeout);
    },
  };
});
afterEach(() => void vi.useRealTimers());

function recorded(pause?: number | Promise<number>) {
  const times: number[] = [];
  const task = new RepeatedTask(clock, () => {
    times.push(clock.now());
    return pause;
  });
  return { task, times };
}

test("tasks that start at different times share one timer, and none is late", () => {
  const [first, second] = [recorded(500), recorded(500)];
  void first.task.runNow();
  vi.advanceTimersByTime(130);
  void second.task.runNow();
  expect(vi.getTimerCount()).toBe(1);

  vi.advanceTimersByTime(400);
  void first.task.stop();
  vi.advanceTimersByTime(500);
  void second.task.stop();

  expect(first.times).toEqual([0, 500]);
  expect(second.times).toEqual([130, 500, 1000]);
  expect(vi.getTimerCount()).toBe(0);
});

test("the earliest of several wakes counts, and other pauses than ticks are exact", () => {
  const { task, times } = recorded();
  for (const ms of [5000, 400, 1000]) task.wake(ms);

  vi.advanceTimersByTime(10_000);

  expect(times).toEqual([400]);
});

test.for([
  { isStopped: false, expected: [0, 70] },
  { isStopped: true, expected: [0] },
])("a wake during a step waits for its end: %o", async ({ isStopped, expected }) => {
  let end: (pause: number) => void = () => undefined;
  const { task, times } = recorded(
    new Promise((resolve) => {
      end = resolve;
    }),
  );
  void task.runNow();
  void task.runNow();
  await vi.advanceTimersByTimeAsync(70);
  if (isStopped) void task.stop();

  end(5000);
  await vi.advanceTimersByTimeAsync(1000);

  expect(times).toEqual(expected);
});
