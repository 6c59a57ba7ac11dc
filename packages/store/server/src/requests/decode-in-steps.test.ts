import { expect, test } from "vitest";
import { decodeInSteps } from "./decode-in-steps.ts";

const MIB = 1024 * 1024;

function* twoSteps(): Generator<void, string> {
  yield;
  return "decoded";
}

test("a large request is rejected while too many wait, and a small one is not", async () => {
  const waiting = [decodeInSteps(twoSteps(), 63 * MIB), decodeInSteps(twoSteps(), 64 * MIB)];

  expect(() => decodeInSteps(twoSteps(), MIB)).toThrowErrorMatchingInlineSnapshot(
    `[OverloadedError: this node is overloaded: too many large requests are waiting to be decoded; try again]`,
  );
  expect(decodeInSteps({ next: () => ({ done: true, value: "small" }) }, MIB)).toBe("small");

  await Promise.all(waiting);
  expect(await decodeInSteps(twoSteps(), 127 * MIB)).toBe("decoded");
});
