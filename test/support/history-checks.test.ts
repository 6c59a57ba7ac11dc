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
  const [, path = ""] = /(\S+\.jsonl)/.exec(message) ?? [];
  return readFileSync(path, "utf8").trim().split("\n");
}

test("a stale read fails with a counterexample and the path of the history", () => {
  const recorder = recordHistory();
  recorder.begin(PUT).answered({ revision: 2 });
  recorder.begin(GET).answered({ before: "absent" });

  const message = failureOf(() => expectLinearizable(recorder, { atLeast: 2 }));

  expect(
    message.replace(/\S+\.jsonl/, "FILE").replace(/\d+\.\d+|\d{3,}/g, "TIME"),
  ).toMatchInlineSnapshot(`
    "Error: not linearizable: 2 operations, 1 partition, 3 steps
    2 operations of "k"; those that returned before time TIME have a legal order:
      initially: absent
      TIME – TIME  client a  put k "1" → at revision 2  ⇒ "1" (version 1, created 2, modified 2)
    but no order explains the result of this operation:
      TIME – TIME  client b  get k → found absent
      impossible in each state it could have found: "1" (version 1, created 2, modified 2)
    the history is in FILE"
  `);
  expect(writtenHistory(message)).toHaveLength(2);
});

test("a history with too few operations fails", () => {
  const recorder = recordHistory();
  recorder.begin(PUT).answered({ revision: 2 });

  expect(() => expectLinearizable(recorder, { atLeast: 2 })).toThrowErrorMatchingInlineSnapshot(
    `[Error: the history is too short: 1 operations completed, 0 were rejected, 0 have an unknown outcome; at least 2 must complete]`,
  );
  expect(() => expectLinearizable(recorder, { atLeast: 1 })).not.toThrow();
});
