import { expect, test } from "vitest";
import { CHECK_MS, nextTrimStep } from "./trim-policy.ts";

const AFTER_BURST = { cpuShare: 0.1, quietMs: 15_000, cpuSinceTrimMs: 9_000 };

test.each([
  ["a lightly loaded node trims after a burst", {}, true],
  ["so does an idle one", { cpuShare: 0.01 }, true],
  ["a heavily loaded node does not trim", { cpuShare: 0.8 }, false],
  ["a short lull causes no trim", { quietMs: 2_000 }, false],
  ["a node that did no work does not trim again", { cpuShare: 0.01, cpuSinceTrimMs: 150 }, false],
])("%s", (_, change, shouldTrim) => {
  expect(nextTrimStep({ ...AFTER_BURST, ...change }).shouldTrim).toBe(shouldTrim);
});

test("only an idle node checks less often", () => {
  const pauses = [0.01, 0.1, 0.8].map(
    (cpuShare) => nextTrimStep({ ...AFTER_BURST, cpuShare }).nextCheckMs,
  );

  expect(pauses).toEqual([CHECK_MS.idle, CHECK_MS.active, CHECK_MS.active]);
});
