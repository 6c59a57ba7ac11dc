import type { Mutant } from "./mutant.ts";

const BUGS: readonly Omit<Mutant, "seeds" | "from">[] = [
  {
    name: "gray-a-degraded-leader-stays",
    file: "store/replica-host/src/outliers/leader-eviction.ts",
    code: "outliers.own !== undefined",
    instead: "false",
    focus: { grayFault: "pauses" },
    seenBy: ["I65"],
  },
  {
    name: "gray-a-stale-replica-keeps-its-clients",
    file: "store/replica-host/src/outliers/serving-mode.ts",
    code: "hasTarget &&",
    instead: "false &&",
    focus: { grayFault: "frozen-disk" },
    seenBy: ["I65"],
  },
  {
    name: "gray-a-cut-link-is-blamed-on-the-leader",
    file: "store/replica-host/src/outliers/find-outliers.ts",
    code: "second === leader",
    instead: "first === leader",
    focus: { grayFault: "cut-link" },
    seenBy: ["I66"],
  },
  {
    name: "gray-forwarding-ends-the-watches",
    file: "store/replica-host/src/router.ts",
    code: "this.#modes.set(open, next);",
    instead: "this.#modes.set(open, next); open.services.watches.drain();",
    focus: { grayFault: "slow-disk" },
    seenBy: ["I67"],
  },
  {
    name: "gray-a-forwarded-write-is-forgotten",
    file: "store/replica-host/src/router.ts",
    code: "floor.raise(revision)",
    instead: "revision",
    focus: { grayFault: "slow-disk" },
    seenBy: ["I68"],
  },
  {
    name: "gray-a-stale-replica-feeds-its-watches",
    file: "store/replica-host/src/router.ts",
    code: "peers.length > 0 && isStale(staleness)",
    instead: "false",
    focus: { grayFault: "frozen-disk" },
    seenBy: ["I65"],
  },
];

export const GRAY_MUTANTS: readonly Mutant[] = BUGS.map((bug) => ({
  ...bug,
  from: "decision 86",
  seeds: 10,
}));
