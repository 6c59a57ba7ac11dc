import { status } from "@grpc/grpc-js";
import { HoldfastError } from "@holdfast/base";
import { expect, test } from "vitest";
import {
  statusOfError,
  statusOfFailure,
  statusOfRejection,
  statusOfResponseGone,
  unexpectedStatus,
} from "./status-codec.ts";

class Coded extends HoldfastError {
  readonly code: string;
  readonly outcome = "not-applied";
  override readonly retryable = true;

  constructor(code: string) {
    super("our own words");
    this.code = code;
  }
}

test.each([
  ["NO_LEADER", status.UNAVAILABLE, "etcdserver: no leader"],
  ["LEADER_CHANGED", status.UNAVAILABLE, "etcdserver: leader changed"],
  ["REQUEST_TIMED_OUT", status.UNAVAILABLE, "etcdserver: request timed out"],
  ["STOPPED", status.UNAVAILABLE, "etcdserver: server stopped"],
  ["WRONG_CLUSTER", status.UNAVAILABLE, "etcdserver: our own words"],
  ["CLUSTER_VERSION", status.UNAVAILABLE, "etcdserver: not capable: our own words"],
  ["OVERLOADED", status.RESOURCE_EXHAUSTED, "etcdserver: too many requests"],
  ["NO_SPACE", status.RESOURCE_EXHAUSTED, "etcdserver: mvcc: database space exceeded"],
  ["REQUEST_TOO_LARGE", status.INVALID_ARGUMENT, "etcdserver: request is too large"],
  ["STATE_DAMAGED", status.DATA_LOSS, "etcdserver: corrupt cluster"],
  ["INVALID_SORT_OPTION", status.INVALID_ARGUMENT, "etcdserver: invalid sort option"],
  ["EMPTY_REQUEST_OP", status.INVALID_ARGUMENT, "etcdserver: key not found"],
])("%s has this status", (code, expected, details) => {
  expect(statusOfError(new Coded(code))).toEqual({ code: expected, details });
});

test("an unexpected error has no status of its own and keeps its message", () => {
  expect(statusOfError(new Error("surprise"))).toBeUndefined();
  expect(statusOfError(new Coded("NEVER_HEARD_OF"))).toBeUndefined();
  expect(unexpectedStatus(new Error("surprise"))).toEqual({
    code: status.UNKNOWN,
    details: "surprise",
  });
});

test("a failed operation has the status of its reason", () => {
  expect(statusOfFailure({ reason: "lease-not-found" })).toEqual({
    code: status.NOT_FOUND,
    details: "etcdserver: requested lease not found",
  });
  expect(statusOfFailure({ reason: "compacted", compactRevision: 7 })).toEqual({
    code: status.OUT_OF_RANGE,
    details: "etcdserver: mvcc: required revision has been compacted",
  });
  expect(statusOfFailure({ reason: "too-many-deletions" })).toMatchInlineSnapshot(`
    {
      "code": 8,
      "details": "holdfast: the keys to delete exceed the memory of the smallest member: delete smaller ranges, or run holdfast del --no-atomic",
    }
  `);
});

test("a rejection keeps its code and message", () => {
  expect(statusOfRejection({ code: "OUT_OF_RANGE", message: "too far" })).toEqual({
    code: status.OUT_OF_RANGE,
    details: "too far",
  });
});

test("the status of a write with a lost result says that it was applied, and at which revision", () => {
  expect(statusOfResponseGone(12).details).toMatchInlineSnapshot(
    `"etcdserver: applied at revision 12, but the result was too large to keep or to send"`,
  );
});
