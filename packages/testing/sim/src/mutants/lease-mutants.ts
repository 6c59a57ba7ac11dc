import type { Mutant } from "./mutant.ts";

const BUGS: readonly Omit<Mutant, "seeds">[] = [
  {
    name: "lease-renewal-ignores-an-expiry-in-flight",
    file: "store/replica/src/leases/lease-keeper.ts",
    code: "this.#proposedFor.set(id, expiry.renewedIndex);",
    instead: "",
    seenBy: ["I21"],
  },
  {
    name: "lease-renewal-ignores-a-checkpoint-in-flight",
    file: "store/replica/src/leases/lease-keeper.ts",
    code: "this.#proposedFor.set(id, lease.renewedIndex);",
    instead: "",
    seenBy: ["I21"],
  },
  {
    name: "lease-renewal-ignores-a-former-leaders-checkpoint",
    file: "store/replica/src/leases/lease-policy.ts",
    code: "isInherited || hasProposal",
    instead: "hasProposal",
    seenBy: ["I21"],
  },
  {
    name: "lease-renewal-keeps-the-old-deadline",
    file: "store/replica/src/leases/lease-keeper.ts",
    code: 'action !== "log"',
    instead: "false",
    seenBy: ["I21"],
  },
  {
    name: "lease-renewal-by-a-deposed-leader",
    file: "raft/src/read-index.ts",
    code: "!areQuorum(memberships.effective, [id, sender])",
    instead: "false",
    seenBy: ["I22"],
  },
  {
    name: "lease-renewal-ignores-early-commits",
    file: "raft/src/read-index.ts",
    code: "Math.max(readableIndex(state, role), role.announcedDurable)",
    instead: "readableIndex(state, role)",
    seenBy: ["I22"],
  },
  {
    name: "lease-renewal-before-the-read-index-is-applied",
    file: "store/replica/src/leases/leader-renewals.ts",
    code: "state.applied < index",
    instead: "false",
    seenBy: ["I22"],
  },
  {
    name: "lease-renewal-is-not-rechecked-after-the-quorum",
    file: "store/replica/src/leases/leader-renewals.ts",
    code: "  ttls = this.#extend(ids);",
    instead: "",
    seenBy: ["I22"],
  },
  {
    name: "lease-renewal-succeeds-without-the-leader",
    file: "store/replica/src/leases/leader-renewals.ts",
    code: "const NOT_RENEWED: Ttls = [];",
    instead: "const NOT_RENEWED: Ttls = [4];",
    seenBy: ["I21", "I22"],
  },
];

export const LEASE_MUTANTS: readonly Mutant[] = BUGS.map((bug) => ({
  ...bug,
  from: "decision 13",
  focus: { grayFault: "lease-races", nodes: 3 },
  seeds: 20,
}));
