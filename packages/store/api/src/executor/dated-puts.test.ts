import { DEFAULT_OPERATION_LIMITS, validateOperation } from "@holdfast/protocol/commands";
import { put, txn } from "@holdfast/protocol/samples";
import { expect, test } from "vitest";
import { hasTtl, withTime } from "./dated-puts.ts";

test("a node dates nested puts with a TTL, and rejects a date from a client", () => {
  const nested = (fields: object) => txn([], [put("plain", "")], [txn([], [put("k", "", fields)])]);
  const dated = nested({ ttlSeconds: 5, writtenAtMs: 7, clockOffsetMs: 0 });

  expect([nested({}), dated].map(hasTtl)).toEqual([false, true]);
  expect(withTime(nested({ ttlSeconds: 5 }), { writtenAtMs: 7, clockOffsetMs: 0 })).toEqual(dated);
  expect(validateOperation(dated, DEFAULT_OPERATION_LIMITS)?.reason).toBe("time-provided");
});
