import { HoldfastError } from "@holdfast/base";
import { expect, test } from "vitest";
import { failureFields } from "./describe-failure.ts";

function adviceFor(code: string): string | undefined {
  class CodedError extends HoldfastError {
    readonly code = code;
    readonly outcome = "not-applied";
  }
  return failureFields(new CodedError("failed")).next;
}

test.each(["CORRUPT", "NODE_CRITICAL", "RESTART_UNSAFE", "STATE_DAMAGED"])(
  "%s proves no other copy, so its advice is not destructive",
  (code) => {
    expect(adviceFor(code)).toMatchSnapshot();
  },
);

test.each(["KEYS_EXIST", "KEYS_DIFFER", "SOURCE_COMPACTED"])(
  "%s: clients may have written to the import's target, so a snapshot comes before the delete",
  (code) => {
    expect(adviceFor(code)).toMatchSnapshot();
  },
);
