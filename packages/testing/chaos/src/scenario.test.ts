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
    message:
      'a.yaml: steps.0.do: expected wait, kill, stop, pause, wipe, corruption or faults, found {"do":"explode","on":"n1"}',
  },
  {
    problem: "a list of nodes",
    text: '{ what: x, steps: [{ do: kill, on: "n1, n2" }], budgets: {} }',
    message:
      'a.yaml: steps.0.on: expected leader, follower, all, zone:NAME or the name of a node, found "n1, n2"',
  },
  {
    problem: "a time that is too long",
    text: "{ what: x, steps: [{ do: wait, forMs: 9999999 }], budgets: {} }",
    message:
      "a.yaml: steps.0.forMs: expected a whole number of milliseconds from 1 to 600000, found 9999999",
  },
])("$problem is rejected with its place", ({ text, message }) => {
  expect(() => parseScenario(text, "a.yaml")).toThrow(message);
});
