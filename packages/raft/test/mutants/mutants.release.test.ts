import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parseScenario, reprintScenario } from "../scenarios/scenario-text.ts";
import { MUTANTS } from "./mutants.ts";

/**
 * Loads the scenario commands with a core that has the bug, which `test/support/mutant-plugin.ts`
 * inserts.
 */
function commandsWith(mutant: object): Promise<typeof import("../scenarios/commands.ts")> {
  const commands = "../scenarios/commands.ts";
  const query = `mutant=${encodeURIComponent(JSON.stringify(mutant))}`;
  return import(/* @vite-ignore */ `${commands}?${query}`);
}

test.each(Object.entries(MUTANTS))(
  "a scenario fails if %s",
  async (_, { file, line, instead, scenario }) => {
    const text = readFileSync(new URL(`../scenarios/${scenario}`, import.meta.url), "utf8");
    const { newCommandRunner } = await commandsWith({
      file: `packages/raft/src/${file}`,
      line,
      instead,
    });

    const check = () => expect(reprintScenario(parseScenario(text), newCommandRunner())).toBe(text);

    expect(check).toThrow();
  },
);
