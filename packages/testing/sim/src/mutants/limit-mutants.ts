import type { Mutant } from "./mutant.ts";

const KEEPER = "store/replica/src/limits/limits-keeper.ts";

const BUGS: readonly Omit<Mutant, "seeds">[] = [
  {
    name: "limits-follow-the-memory-of-the-leader",
    file: KEEPER,
    code: "reports.of(id) ?? assumed ?? []",
    instead: "[]",
    seenBy: ["stop"],
    quick: true,
  },
  {
    name: "limits-let-one-keyspace-take-all-leases",
    file: "store/replica/src/limits/node-shares.ts",
    code: 'totalOf(others, "leases")',
    instead: "0",
    seenBy: ["I62"],
  },
  {
    name: "limits-of-a-full-disk-reject-deletions",
    file: "store/replica/src/propose/proposer.ts",
    code: "!onlyNeedsSpace(batch)",
    instead: "false",
    seenBy: ["I61"],
  },
];

export const LIMIT_MUTANTS: readonly Mutant[] = BUGS.map((bug) => ({
  ...bug,
  from: "decisions 16 and 81",
  hasLimits: true,
  seeds: 60,
}));
