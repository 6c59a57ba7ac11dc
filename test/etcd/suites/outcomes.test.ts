import { expect, test } from "vitest";
import { outcomesIn, surprisesIn } from "./outcomes.ts";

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
