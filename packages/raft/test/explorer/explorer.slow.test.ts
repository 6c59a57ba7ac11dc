import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { MUTANTS } from "../mutants/mutants.ts";
import { parseScenario, reprintScenario } from "../scenarios/scenario-text.ts";
import { CONFIGURATIONS, describeBudgets } from "./configurations.ts";
import { loadExplorer } from "./load-explorer.ts";

const IS_RELEASE = process.env["TESTS"] === "release";
/** CI explores only this one. The release run explores all. */
const IN_CI = "two voters";

const isChosen = (configuration: string) => IS_RELEASE || configuration === IN_CI;
const configurations = Object.entries(CONFIGURATIONS).filter(([name]) => isChosen(name));
const mutants = Object.entries(MUTANTS).flatMap(([bug, mutant]) => {
  if (mutant.explored === undefined) return [];
  const [configuration, property] = mutant.explored;
  return isChosen(configuration) ? [{ bug, mutant, configuration, property }] : [];
});
const page = readFileSync(
  new URL("../../../../docs/design/raft-deviations.md", import.meta.url),
  "utf8",
);

test.each(configurations)("every state of %s is safe", async (name, configuration) => {
  const { explore } = await loadExplorer();

  const { states, depth, violation } = explore(configuration);

  const row = `| ${name} | ${describeBudgets(configuration)} | ${states.toLocaleString("en")} | ${depth} |`;
  process.stdout.write(`${row}\n`);
  expect.assert(violation === undefined, `${violation?.detail}\n\n${violation?.scenario}`);
  expect(page.split("\n"), "update the row in docs/design/raft-deviations.md").toContain(row);
});

test.each(mutants)(
  "a trace replays as a violation of $property if $bug",
  async ({ mutant, configuration, property }) => {
    const { explore, newCommandRunner, ScenarioCluster } = await loadExplorer(mutant);

    const { violation } = explore(CONFIGURATIONS[configuration]);

    expect.assert(violation !== undefined, "the explorer finds no violation");
    expect(violation.property).toBe(property);
    const cluster = new ScenarioCluster();
    // The harness's own checker could fail the scenario before its last line.
    cluster.checker = undefined;
    const replay = () =>
      reprintScenario(parseScenario(violation.scenario), newCommandRunner(cluster));
    expect(replay).toThrow(`at "check-safety": ${property}: ${violation.detail}`);
  },
);

test("the design page explains each mutant that the explorer does not reject", () => {
  const others = Object.keys(MUTANTS).filter((bug) => MUTANTS[bug]?.explored === undefined);

  expect(others.filter((bug) => !page.includes(`| ${bug} |`))).toEqual([]);
});
