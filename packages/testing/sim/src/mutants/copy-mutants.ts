import type { Mutant } from "./mutant.ts";

/** Bugs that show when two clients share a session, as after a restore from a memory snapshot. */
export const COPY_MUTANTS: readonly Mutant[] = [
  {
    name: "a-retry-is-recognized-by-its-number-alone",
    from: "decision 29",
    file: "store/state-machine/src/sessions/completed-runs.ts",
    code: "this.#flat[at + 2] !== nonce",
    instead: "false",
    seenBy: ["I12", "I13", "I14", "I18"],
    seeds: 60,
  },
  {
    name: "a-node-answers-a-batch-with-the-results-of-another",
    from: "decision 29",
    file: "store/replica/src/propose/proposer.ts",
    code: " && pending.nonce === other.nonce",
    instead: "",
    seenBy: ["I12", "I13", "I14", "I18"],
    seeds: 60,
    // The copies must write through the same node at the same time.
    focus: { nodes: 1, workload: { clients: 4, thinkMs: 20 } },
  },
];
