import { expect, test } from "vitest";
import { parseMetrics } from "./request-node.ts";

test("metrics are parsed by name and labels, and comments are skipped", () => {
  const text = [
    "# HELP a what it is",
    "# TYPE a counter",
    "a 3",
    'b{node="n 1",le="+Inf"} 4.5',
    "c 1e3 1700000000",
    "",
  ].join("\n");

  expect([...parseMetrics(text)]).toEqual([
    ["a", 3],
    ['b{node="n 1",le="+Inf"}', 4.5],
    ["c", 1000],
  ]);
});
