import { Socket } from "node:net";
import { expect, onTestFinished, test, vi } from "vitest";
import { ReadPause } from "./read-pause.ts";

test.for([
  { msMax: 5, isActive: false },
  { msMax: undefined, isActive: true },
])("a pause ends early only with a maximum ($msMax)", ({ msMax, isActive }) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const pause = new ReadPause(new Socket(), () => undefined);

  pause.begin([], msMax);
  vi.advanceTimersByTime(5);

  expect(pause.isActive).toBe(isActive);
});
