import { expect, onTestFinished, test, vi } from "vitest";
import { LoadHistory } from "./load-history.ts";

test("a timer that ends early does not record its second twice", () => {
  vi.useFakeTimers({ now: 100_000 });
  const load = { reads: 0, writes: 20, readMs: 0, writeMs: 1, slowestMs: 1 };
  const history = new LoadHistory({ takeLoad: () => load }, () => 1);
  onTestFinished(() => {
    history.stop();
    vi.useRealTimers();
  });
  history.start();

  // Timers do not follow the time of day: this one ends at 100.999 s.
  vi.setSystemTime(99_999);
  vi.advanceTimersByTime(2_500);

  expect(history.after(0).map(([second]) => second)).toEqual([101, 102]);
});
