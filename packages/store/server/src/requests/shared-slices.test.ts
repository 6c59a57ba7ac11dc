import { expect, test } from "vitest";
import { SLICES } from "./shared-slices.ts";

test("tasks whose steps use up the slice take turns, one in each iteration", async () => {
  let iteration = 0;
  const count = (): void => {
    iteration++;
    next = setImmediate(count);
  };
  let next = setImmediate(count);
  const steps: { readonly task: number; readonly iteration: number }[] = [];

  await Promise.all(
    [0, 1, 2].map(async (task) => {
      for (let step = 0; step < 2; step++) {
        await SLICES.next();
        steps.push({ task, iteration });
        while (!SLICES.isOver);
      }
    }),
  );
  clearImmediate(next);

  expect(steps.map(({ task }) => task)).toEqual([0, 1, 2, 0, 1, 2]);
  expect(new Set(steps.map((step) => step.iteration)).size).toBe(6);
});
