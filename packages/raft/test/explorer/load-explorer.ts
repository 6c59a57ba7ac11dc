import type { Mutant } from "../mutants/mutants.ts";

const CORE = "packages/raft/src";

type Modules = typeof import("./explore.ts") &
  typeof import("../scenarios/commands.ts") &
  typeof import("../scenarios/scenario-cluster.ts");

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
