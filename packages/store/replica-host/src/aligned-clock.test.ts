import { expect, onTestFinished, test, vi } from "vitest";
import { AlignedClock } from "./aligned-clock.ts";

test("long timers fire together and never early, and cancelled ones leave nothing behind", () => {
  vi.useFakeTimers({ now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  const timer = (ms: number, fire: () => void) => {
    const timeout = setTimeout(fire, ms);
    return () => clearTimeout(timeout);
  };
  const clock = new AlignedClock({ now: () => Date.now(), timer }, 1000);
  const fired: number[] = [];
  const fire = () => fired.push(clock.now());

  for (const ms of [100, 160, 250, 251]) clock.timer(ms, fire);
  for (const ms of [200, 900]) clock.timer(ms, fire)();

  expect(vi.getTimerCount()).toBe(3);
  vi.runAllTimers();
  expect(fired).toEqual([100, 250, 250, 375]);
});
