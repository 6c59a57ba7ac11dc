// Loaded with --import before all other modules: inserts the mutant that HOLDFAST_SIM_MUTANT
// names.
import { type LoadHook, register } from "node:module";
import { isMainThread } from "node:worker_threads";
import { type Mutant, mutated } from "../mutants/mutant.ts";

const PACKAGES = new URL("../../../../", import.meta.url);

let mutant: Mutant | undefined;

// Hooks run in a thread of their own, which loads this file again.
if (isMainThread) register(import.meta.url);
else {
  // The main thread must not load the catalogue yet: its imports would escape the hook.
  const { MUTANTS } = await import("../mutants/catalogue.ts");
  const { HOLDFAST_SIM_MUTANT: name } = process.env;
  mutant = MUTANTS.find((one) => one.name === name);
  if (mutant === undefined) throw new Error(`there is no mutant "${name}"`);
}

export const load: LoadHook = async (url, context, nextLoad) => {
  const loaded = await nextLoad(url, context);
  if (mutant === undefined || url !== new URL(mutant.file, PACKAGES).href) return loaded;
  return { ...loaded, source: mutated(String(loaded.source), mutant) };
};
