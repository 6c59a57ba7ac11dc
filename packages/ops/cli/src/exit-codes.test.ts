import { HoldfastError, type Outcome } from "@holdfast/base";
import { expect, test } from "vitest";
import { describeFailure } from "./describe-failure.ts";
import { exitCodeOf } from "./exit-codes.ts";

class Failure extends HoldfastError {
  readonly code: string;
  readonly outcome: Outcome;

  constructor(code: string, outcome: Outcome = "not-applied", message = "what happened") {
    super(message);
    this.code = code;
    this.outcome = outcome;
  }
}

test.each([
  { failure: new Failure("USAGE"), command: "get", is: 1 },
  { failure: new Failure("INVALID_ARGUMENT"), command: "put", is: 1 },
  { failure: new Failure("COMPACTED"), command: "get", is: 3 },
  { failure: new Failure("TOO_MANY_KEYS"), command: "del", is: 3 },
  { failure: new Failure("TIMEOUT"), command: "get", is: 4 },
  { failure: new Failure("SOMETHING_NEW"), command: "put", is: 4 },
  { failure: new Failure("DIRECTORY_IN_USE"), command: "serve", is: 1 },
  { failure: new Failure("TIMEOUT"), command: "up", is: 1 },
  { failure: new Failure("TIMEOUT"), command: "bench", is: 4 },
  { failure: new TypeError("a bug"), command: "get", is: 1 },
])("$failure.code of $command exits with $is", ({ failure, command, is }) => {
  expect(exitCodeOf(failure, command)).toBe(is);
});

test("a write with an unknown outcome has a line for the effect and one for the next step", () => {
  expect(describeFailure(new Failure("TIMEOUT", "unknown", "no response"))).toBe(
    [
      "error TIMEOUT: no response",
      "  effect: it may or may not have taken effect",
      "  next: run holdfast status to see which nodes are up, or increase --timeout",
      "",
    ].join("\n"),
  );
});

test("other failures have only the code and the message, with further lines indented", () => {
  expect(describeFailure(new Failure("ODD", "not-applied", "first\nsecond"))).toBe(
    "error ODD: first\n  second\n",
  );
});

test("an unexpected failure has a stack trace", () => {
  expect(describeFailure(new TypeError("oops"))).toMatch(
    /^error INTERNAL: TypeError: oops\n {4}at /,
  );
});

test("a deletion of too many keys has a next step", () => {
  expect(describeFailure(new Failure("TOO_MANY_KEYS"))).toContain(
    "  next: use holdfast del --no-atomic",
  );
});
