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
  expect(describeFailure(new Failure("TIMEOUT", "unknown", "no response"))).toMatchInlineSnapshot(`
    "error TIMEOUT: no response
      effect: it may or may not have taken effect
      next: run holdfast status to see which nodes are up, or increase --timeout
    "
  `);
});

test("other failures have only the code and the message, with further lines indented", () => {
  expect(
    describeFailure(new Failure("ODD", "not-applied", "first\nsecond")),
  ).toMatchInlineSnapshot(`
    "error ODD: first
      second
    "
  `);
});

test("an unexpected failure has a stack trace", () => {
  const failure = new TypeError("oops");

  expect(describeFailure(failure)).toContain("INTERNAL");
  expect(describeFailure(failure)).toContain(failure.stack);
});

test("a deletion of too many keys has a next step", () => {
  expect(describeFailure(new Failure("TOO_MANY_KEYS"))).toMatchInlineSnapshot(`
    "error TOO_MANY_KEYS: what happened
      next: use holdfast del --no-atomic to delete a prefix or range of any size in batches
    "
  `);
});
