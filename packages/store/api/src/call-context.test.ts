import { expect, test } from "vitest";
import { requestLimitMs } from "./call-context.ts";

test("a request takes at most 5 s and two election timeouts, as in etcd", () => {
  expect(requestLimitMs(1000)).toBe(7000);
  expect(requestLimitMs(50)).toBe(5100);
});
