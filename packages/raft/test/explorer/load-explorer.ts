import type { Mutant } from "../mutants/mutants.ts";
import type { newCommandRunner } from "../scenarios/commands.ts";
import type { ScenarioCluster } from "../scenarios/scenario-cluster.ts";
import type { explore } from "./explore.ts";

const CORE = "packages/raft/src";

interface Modules {
  readonly explore: typeof explore;
  readonly newCommandRunner: typeof newCommandRunner;
  readonly ScenarioCluster: typeof ScenarioCluster;
}

/**
 * Loads the explorer and the scenario harness with a copy of the core whose private fields are
 * public, so that states can be compared and copied. With a mutant, that copy has its bug.
 */
export async function loadExplorer(mutant?: Mutant): Promise<Modules> {
  const bug = mutant && {
    file: `${CORE}/${mutant.file}`,
    line: mutant.line,
    instead: mutant.instead,
  };
  const query = `mutant=${encodeURIComponent(JSON.stringify({ ...bug, exposes: CORE }))}`;
  const load = (path: string) => import(/* @vite-ignore */ `${path}?${query}`);
  return {
    ...(await load("./explore.ts")),
    ...(await load("../scenarios/commands.ts")),
    ...(await load("../scenarios/scenario-cluster.ts")),
  };
}
