import { readFileSync } from "node:fs";
import { recordHistory } from "@holdfast/chaos";
import { expect, test } from "vitest";
import { expectLinearizable } from "./history-checks.ts";

const PUT = { client: "a", input: { kind: "put", key: "k", value: "1" } } as const;
const GET = { client: "b", input: { kind: "get", key: "k" } } as const;

/** The message of the error that `check` throws. */
function failureOf(check: () => void): string {
  try {
    check();
  } catch (error) {
    return String(error);
  }
  return "";
}

/** The file that the message names. */
function writtenHistory(message: string): readonly string[] {
  const [, path = ""] = /the history is in (.*\.jsonl)$/.exec(message) ?? [];
  return readFileSync(path, "utf8").trim().split("\n");
}

test("a stale read fails with a counterexample and the path of the history", () => {
  const recorder = recordHistory();
  recorder.begin(PUT).answered({ revision: 2 });
  recorder.begin(GET).answered({ before: "absent" });

  const message = failureOf(() => expectLinearizable(recorder, { atLeast: 2 }));

  expect(message).toContain("get k → found absent");
  expect(writtenHistory(message)).toHaveLength(2);
});

test("a history with too few operations fails", () => {
  const recorder = recordHistory();
  recorder.begin(PUT).answered({ revision: 2 });

  expect(() => expectLinearizable(recorder, { atLeast: 2 })).toThrow(/1 operations completed/);
  expect(() => expectLinearizable(recorder, { atLeast: 1 })).not.toThrow();
});
