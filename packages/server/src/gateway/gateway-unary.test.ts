import { expect, test } from "vitest";
import { decodeInSteps } from "../requests/decode-in-steps.ts";
import { oneObject } from "./gateway-unary.ts";
import type { LongJson } from "./long-json.ts";

test("a large body is parsed in several event-loop iterations", async () => {
  const text = "ä".repeat(1_000_000);
  let iterations = 0;
  const count = () => {
    iterations += 1;
    next = setImmediate(count);
  };
  let next = setImmediate(count);

  const parsed = await oneObject(Buffer.from(JSON.stringify({ text })));
  const object = await decodeInSteps((parsed as LongJson).parse(), 0);
  clearImmediate(next);

  expect(object).toEqual({ text });
  expect(iterations).toBeGreaterThanOrEqual(3);
});

test.each(["{}{}", "{", "{}}"])("the body %j is refused", async (body) => {
  await expect(oneObject(Buffer.from(body))).rejects.toThrow();
});
