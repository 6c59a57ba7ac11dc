import { expect, test } from "vitest";
import { RoundSize } from "./round-size.ts";

/** Returns the sizes of the next full rounds. */
function sizes(size: RoundSize, rounds: number, elapsedMs: (keys: number) => number): number[] {
  return Array.from({ length: rounds }, () => {
    const { keys } = size;
    size.record(keys, elapsedMs(keys));
    return keys;
  });
}

test.for([5, 600, 3000])("rounds grow to their limit if each takes %i ms", (latencyMs) => {
  expect(sizes(new RoundSize(16), 6, () => latencyMs)).toEqual([1, 2, 4, 8, 16, 16]);
});

test("rounds grow again after the latency has risen", () => {
  const size = new RoundSize(4);
  sizes(size, 3, () => 5);

  expect(sizes(size, 6, () => 900)).toEqual([4, 2, 1, 2, 4, 4]);
});

test.for([1, 15, 200])("rounds stay short under a limit of %i keys per second", (perSecond) => {
  const size = new RoundSize(2048);
  // The first round also waits for a session.
  size.record(1, 4000);

  const largest = Math.max(...sizes(size, 30, (keys) => (1000 * keys) / perSecond));

  expect(largest / perSecond).toBeLessThanOrEqual(4);
});

test("rounds that end early neither raise nor lower the size", () => {
  const size = new RoundSize(128);
  sizes(size, 3, () => 5);

  for (let round = 0; round < 8; round++) size.record(1, 5);

  expect(size.keys).toBe(8);
});
