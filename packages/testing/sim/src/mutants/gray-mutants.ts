import type { Mutant } from "./mutant.ts";

const BUGS: readonly Omit<Mutant, "seeds" | "from">[] = [
  {
    name: "gray-a-degraded-leader-stays",
    file: "store/replica-host/dist/outliers/leader-eviction.js",
    code: "outliers.own !== undefined",
    instead: "false",
    focus: { grayFault: "pauses" },
    seenBy: ["I65"],
  },
  {
    name: "gray-a-stale-replica-keeps-its-clients",
    file: "store/replica-host/dist/outliers/serving-mode.js",
    code: "hasTarget &&",
    instead: "false &&",
    focus: { grayFault: "frozen-disk" },
    seenBy: ["I65"],
  },
  {
    name: "gray-a-cut-link-is-blamed-on-the-leader",
    file: "store/replica-host/dist/outliers/find-outliers.js",
    code: "second === leader",
    instead: "first === leader",
    focus: { grayFault: "cut-link" },
    seenBy: ["I66"],
  },
];

export const GRAY_MUTANTS: readonly Mutant[] = BUGS.map((bug) => ({
  ...bug,
  from: "decision 86",
  seeds: 10,
}));
