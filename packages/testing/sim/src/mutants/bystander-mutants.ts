import type { Mutant } from "./mutant.ts";

const BUGS: readonly Omit<Mutant, "seeds" | "seenBy">[] = [
  {
    name: "bystander-pinned-files-count-against-the-quota",
    file: "storage/dist/values/value-engine.js",
    code: 'totalOf(listed, "bytes")',
    instead: 'totalOf(listed, "bytes") + this.#files.retiredBytes',
    focus: { pressures: "slow-reader" },
  },
  {
    name: "bystander-a-reader-pins-later-files",
    file: "storage/dist/values/value-files.js",
    code: "number <= lastNumber",
    instead: "true",
    focus: { pressures: "slow-reader" },
  },
  {
    name: "bystander-a-reader-may-fill-the-disk",
    file: "store/replica/dist/disk-space/space-remedies.js",
    code: "diskShare < SPACE_LEVELS.low",
    instead: "true",
    focus: { pressures: "slow-reader small-disks", nodes: 1 },
  },
  {
    name: "bystander-one-disk-forces-a-compaction",
    file: "store/replica/dist/disk-space/full-disk-guard.js",
    code: "shares[majority(shares.length) - 1]",
    instead: "this.#usage.share",
    focus: { pressures: "filling-disk" },
  },
  {
    name: "bystander-a-learner-throttles-writes",
    file: "raft/dist/leader/proposals.js",
    code: "isNeeded(state, role, peer)",
    instead: "true",
    focus: { pressures: "slow-learner" },
  },
  {
    name: "bystander-a-learner-may-fill-the-disk-with-log",
    file: "raft/dist/log/retention.js",
    code: "isDiskTight ? neededFloorOf(state) : floorOf(state)",
    instead: "floorOf(state)",
    focus: { pressures: "slow-learner small-disks", nodes: 1 },
  },
  {
    name: "bystander-keep-alives-queue-behind-bulk-writes",
    file: "store/replica/dist/propose/urgent-operations.js",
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
