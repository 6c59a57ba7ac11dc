import { expect, test } from "vitest";
import { ADMITTED } from "../src/admission/rate-limit.ts";

test("the message with which replicas share a rate limit never changes", () => {
  expect([ADMITTED.name, ADMITTED.request.parse(7)]).toEqual(["admitted", 7]);
});
