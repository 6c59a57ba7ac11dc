import type { Mutant } from "./mutant.ts";

const BUGS: readonly Omit<Mutant, "seeds">[] = [
  {
    name: "lease-renewal-ignores-an-expiry-in-flight",
    file: "store/replica/dist/leases/lease-keeper.js",
    code: "this.#proposedFor.set(id, expiry.renewedIndex);",
    instead: "",
    seenBy: ["I21"],
  },
  {
    name: "lease-renewal-ignores-a-checkpoint-in-flight",
    file: "store/replica/dist/leases/lease-keeper.js",
    code: "this.#proposedFor.set(id, lease.renewedIndex);",
    instead: "",
    seenBy: ["I21"],
  },
  {
    name: "lease-renewal-ignores-a-former-leaders-checkpoint",
    file: "store/replica/dist/leases/lease-policy.js",
    code: "isInherited || hasProposal",
    instead: "hasProposal",
    seenBy: ["I21"],
  },
  {
    name: "lease-renewal-keeps-the-old-deadline",
    file: "store/replica/dist/leases/lease-keeper.js",
    code: 'action !== "log"',
    instead: "false",
    seenBy: ["I21"],
  },
  {
    name: "lease-renewal-by-a-deposed-leader",
    file: "raft/dist/read-index.js",
    code: "!areQuorum(memberships.effective, [id, sender])",
    instead: "false",
    seenBy: ["I22"],
  },
  {
    name: "lease-renewal-ignores-early-commits",
    file: "raft/dist/read-index.js",
    code: "Math.max(readableIndex(state, role), role.announcedDurable)",
    instead: "readableIndex(state, role)",
    seenBy: ["I22"],
  },
  {
    name: "lease-renewal-before-the-read-index-is-applied",
    file: "store/replica/dist/leases/leader-renewals.js",
    code: "state.applied < index",
    instead: "false",
    seenBy: ["I22"],
  },
  {
    name: "lease-renewal-is-not-rechecked-after-the-quorum",
    file: "store/replica/dist/leases/leader-renewals.js",
    code: "  ttls = this.#extend(ids);",
    instead: "",
    seenBy: ["I22"],
  },
  {
    name: "lease-renewal-succeeds-without-the-leader",
    file: "store/replica/dist/leases/leader-renewals.js",
    code: "const NOT_RENEWED = [];",
    instead: "const NOT_RENEWED = [4];",
    seenBy: ["I21", "I22"],
  },
];

export const LEASE_MUTANTS: readonly Mutant[] = BUGS.map((bug) => ({
  ...bug,
  from: "decision 13",
  focus: { grayFault: "lease-races", nodes: 3 },
  seeds: 20,
}));
