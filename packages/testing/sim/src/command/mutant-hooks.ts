// Loaded with --import before all other modules: inserts the bug that HOLDFAST_SIM_MUTANT
// describes. It must not import the catalogue of mutants, whose imports would escape the hook.
import { registerHooks } from "node:module";
import { mutated, type Patch } from "../mutants/mutant.ts";

const patch: Patch = JSON.parse(process.env["HOLDFAST_SIM_MUTANT"] ?? "");
const patchedUrl = new URL(`../../../../${patch.file}`, import.meta.url).href;

registerHooks({
  load(url, context, nextLoad) {
    const loaded = nextLoad(url, context);
    if (url !== patchedUrl) return loaded;
    return { ...loaded, source: mutated(String(loaded.source), patch) };
  },
});
