import type { Mutant } from "./mutant.ts";

const BUGS: readonly Omit<Mutant, "seeds" | "seenBy">[] = [
  {
    name: "bystander-pinned-files-count-against-the-quota",
    file: "storage/src/values/value-engine.ts",
    code: 'totalOf(listed, "bytes")',
    instead: 'totalOf(listed, "bytes") + this.#files.retiredBytes',
    focus: { pressures: "slow-reader" },
  },
  {
    name: "bystander-a-reader-pins-later-files",
    file: "storage/src/values/value-files.ts",
    code: "number <= lastNumber",
    instead: "true",
    focus: { pressures: "slow-reader" },
  },
  {
    name: "bystander-a-reader-may-fill-the-disk",
    file: "store/replica/src/disk-space/space-remedies.ts",
    code: "diskShare < SPACE_LEVELS.low",
    instead: "true",
    focus: { pressures: "slow-reader small-disks", nodes: 1 },
  },
  {
    name: "bystander-one-disk-forces-a-compaction",
    file: "store/replica/src/disk-space/full-disk-guard.ts",
    code: "shares[majority(shares.length) - 1]",
    instead: "this.#usage.share",
    focus: { pressures: "filling-disk" },
  },
  {
    name: "bystander-a-learner-throttles-writes",
    file: "raft/src/leader/proposals.ts",
    code: "isNeeded(state, role, peer)",
    instead: "true",
    focus: { pressures: "slow-learner" },
  },
  {
    name: "bystander-a-learner-may-fill-the-disk-with-log",
    file: "raft/src/log/retention.ts",
    code: "isDiskTight ? neededFloorOf(state) : floorOf(state)",
    instead: "floorOf(state)",
    focus: { pressures: "slow-learner small-disks", nodes: 1 },
  },
  {
    name: "bystander-keep-alives-queue-behind-bulk-writes",
    file: "store/replica/src/propose/urgent-operations.ts",
    code: 'case "lease-renew":',
    instead: "",
    focus: { pressures: "slow-rebuild" },
  },
];

export const BYSTANDER_MUTANTS: readonly Mutant[] = BUGS.map((bug) => ({
  ...bug,
  from: "decisions 11, 16, 22 and 84",
  seenBy: ["I64"],
  seeds: 20,
}));
