import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { RandomStreams } from "../src/dice.ts";
import { focused, MUTANTS, mutated } from "../src/index.ts";
import { drawPlan } from "../src/plan/plan.ts";

const PACKAGES = new URL("../../../", import.meta.url);

test.each(MUTANTS)("the code of $name occurs once in its file", (mutant) => {
  const source = readFileSync(new URL(mutant.file, PACKAGES), "utf8");

  expect(mutated(source, mutant)).not.toBe(source);
});

test("the focus of a mutant overrides only the options that it contains", () => {
  const drawn = drawPlan(new RandomStreams(3).stream("plan"), 1_000);
  const nodes = drawn.nodes + 1;

  expect(focused(drawn, {})).toEqual(drawn);
  expect(focused(drawn, { nodes, workload: { thinkMs: 7 } })).toEqual({
    ...drawn,
    nodes,
    workload: { ...drawn.workload, thinkMs: 7 },
  });
});

test("a mutant whose code does not occur is rejected", () => {
  const mutant = { ...MUTANTS[0], code: "missing code", instead: "" } as (typeof MUTANTS)[0];

  expect(() => mutated("some source", mutant)).toThrow(mutant.file);
});

test("names are unique", () => {
  expect(new Set(MUTANTS.map(({ name }) => name)).size).toBe(MUTANTS.length);
});
