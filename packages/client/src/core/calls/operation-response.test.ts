import { decodeResults, encodeResults } from "@holdfast/protocol/commands";
import { expect, test } from "vitest";
import { deleteResponse, txnResponse } from "./operation-response.ts";

test.each([
  ["a deletion", deleteResponse],
  ["a transaction", txnResponse],
])("%s of too many keys is not applied and not retryable", (_, answer) => {
  const failed = {
    kind: "failed",
    revision: 7,
    failure: { reason: "too-many-deletions" },
  } as const;
  const [result = failed] = decodeResults(encodeResults([failed]));

  expect(() => answer(result)).toThrow(
    expect.objectContaining({
      code: "TOO_MANY_KEYS",
      message: expect.not.stringMatching(/\d/),
      outcome: "not-applied",
      retryable: false,
    }),
  );
});
