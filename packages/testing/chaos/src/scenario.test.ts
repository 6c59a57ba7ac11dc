import { readdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { parseScenario, readScenario, scenarioPath } from "./scenario.ts";

test("all scenarios that come with Holdfast are valid", async () => {
  const directory = dirname(scenarioPath("any"));
  const files = await readdir(directory);

  const read = await Promise.all(files.map((file) => readScenario(join(directory, file))));

  expect(read.length).toBeGreaterThan(5);
});

test("missing settings have defaults", () => {
  const text = "{ what: wait, steps: [{ do: wait, forMs: 5 }], budgets: {} }";

  expect(parseScenario(text, "a.yaml")).toEqual({
    what: "wait",
    nodes: 3,
    writesPerSecond: 200,
    steps: [{ do: "wait", forMs: 5 }],
    repeat: 1,
    budgets: { failedWrites: 0 },
  });
});

test.each([
  {
    problem: "an unknown action",
    text: "{ what: x, steps: [{ do: explode, on: n1 }], budgets: {} }",
  },
  {
    problem: "a list of nodes",
    text: '{ what: x, steps: [{ do: kill, on: "n1, n2" }], budgets: {} }',
  },
  {
    problem: "a time that is too long",
    text: "{ what: x, steps: [{ do: wait, forMs: 9999999 }], budgets: {} }",
  },
])("$problem is rejected with its place", ({ text }) => {
  expect(() => parseScenario(text, "a.yaml")).toThrowErrorMatchingSnapshot();
});
