import { expect, test } from "vitest";
import { eventually } from "./eventually.ts";

test("returns the first value of the condition", async () => {
  let tries = 0;

  const value = await eventually(() => (++tries < 3 ? undefined : "here"), { within: 5000 });

  expect(value).toBe("here");
  expect(tries).toBe(3);
});

test("repeats a condition that throws, and reports its last error", async () => {
  let tries = 0;
  const failing = eventually(
    () => {
      tries += 1;
      throw new Error(`try ${tries}`);
    },
    { within: 60, what: "the impossible" },
  );

  await expect(failing).rejects.toThrow(/try \d+/);
  await expect(failing).rejects.toThrow("the impossible");
  expect(tries).toBeGreaterThan(1);
});

test("accepts zero as a value", async () => {
  expect(await eventually(() => 0, { within: 100 })).toBe(0);
});
