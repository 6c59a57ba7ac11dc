import { expect, test } from "vitest";
import { isInconclusive, outcomesIn, surprisesIn } from "./outcomes.ts";

const STARTED = "=== RUN   TestA\n=== RUN   TestA/x\n";

test.each([
  ["no output", "", { TestA: "FAIL" }],
  ["a timeout", STARTED, { "TestA/x": "FAIL" }],
  ["a pass", `${STARTED}--- PASS: TestA (1s)\n    --- PASS: TestA/x (1s)`, { "TestA/x": "PASS" }],
  [
    "a failure outside the subtests",
    `${STARTED}--- FAIL: TestA (1s)\n    --- PASS: TestA/x (1s)`,
    { TestA: "FAIL", "TestA/x": "PASS" },
  ],
])("the cases of a test with %s", (_what, log, cases) => {
  expect(Object.fromEntries(outcomesIn(log, "TestA"))).toEqual(cases);
});

test("an unlisted failure and a listed pass are surprises", () => {
  const outcomes = new Map([
    ["TestA/x", "FAIL"],
    ["TestA/y", "PASS"],
    ["TestAB", "FAIL"],
    ["TestC", "PASS"],
  ] as const);

  expect(surprisesIn(outcomes, [{ why: "", tests: ["T*A"] }])).toEqual([
    "unexpected PASS: TestA/y",
    "unexpected FAIL: TestAB",
  ]);
});

test.each([
  ["a cleanup race", "TempDir RemoveAll cleanup: not empty", true],
  ["a failed assertion and a cleanup race", "Error Trace: a\nTempDir RemoveAll cleanup", false],
  ["no member list response", "Error Trace: a\nChecked the member list 0 times", true],
  ["a wrong member list", "Error Trace: a\nChecked the member list 10 times", false],
  ["a failed restart", "Error Trace: a\nError Trace: b\nChecked the member list 0 times", false],
])("whether a run with %s is inconclusive", (_what, log, expected) => {
  expect(isInconclusive(log)).toBe(expected);
});
