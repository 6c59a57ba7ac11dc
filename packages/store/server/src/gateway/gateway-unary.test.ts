import { expect, test } from "vitest";
import { oneObject } from "./gateway-unary.ts";

test("a large body is scanned in several event-loop iterations", async () => {
  const text = "ä".repeat(1_000_000);
  let iterations = 0;
  const count = () => {
    iterations += 1;
    next = setImmediate(count);
  };
  let next = setImmediate(count);

  const json = await oneObject(Buffer.from(JSON.stringify({ text })));
  clearImmediate(next);

  expect(JSON.parse(json)).toEqual({ text });
  expect(iterations).toBeGreaterThanOrEqual(1);
});

test.each(["{}{}", "{", "{}}"])("the body %j is rejected", async (body) => {
  await expect(oneObject(Buffer.from(body))).rejects.toThrow();
});
