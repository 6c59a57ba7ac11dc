import type { Mutant } from "./mutant.ts";

const OTHERS_OFF = {
  clients: 0,
  etcdClients: 0,
  leaseClients: 0,
  lockClients: 0,
  watchClients: 0,
  users: 0,
};
const BUSY_BANK = {
  seeds: 60,
  focus: {
    nodes: 3,
    backup: { isOn: false },
    workload: { ...OTHERS_OFF, bankClients: 3, thinkMs: 700, compactMs: 1_000 },
  },
};

/** Bugs in transactions as functions, additions, mirrors, fences and TTLs. */
export const BANK_MUTANTS: readonly Mutant[] = [
  {
    name: "a-new-leader-ends-keys-at-their-date",
    from: "decision 76",
    file: "store/replica/dist/leases/lease-policy.js",
    code: "+ ttlSeconds * 1000 - wallNow",
    instead: "- wallNow",
    seenBy: ["I21"],
    ...BUSY_BANK,
  },
  {
    name: "a-fence-compares-nothing",
    from: "decision 77",
    file: "client/dist/core/claims/fence.js",
    code: "fences.flatMap((fence) => fence.compares)",
    instead: "[]",
    seenBy: ["I25"],
    seeds: 60,
    focus: { workload: { ...OTHERS_OFF, lockClients: 2, thinkMs: 300 } },
  },
  {
    name: "a-transaction-ignores-changed-keys",
    file: "client/dist/core/transactions/attempt.js",
    code: "ranges.some(({ span }) => contains(span, key))",
    instead: "true",
    seenBy: ["I36"],
    ...BUSY_BANK,
  },
  {
    name: "a-transaction-ignores-deletions-in-a-range",
    file: "client/dist/core/transactions/attempt.js",
    code: 'result: "equal", operand: BigInt(count)',
    instead: 'result: "less", operand: BigInt(count + 1)',
    seenBy: ["I36"],
    ...BUSY_BANK,
    quick: true,
  },
  {
    name: "a-transaction-ignores-changes-in-a-range",
    file: "client/dist/core/transactions/attempt.js",
    code: 'result: "less", operand: next',
    instead: 'result: "greater", operand: -1n',
    seenBy: ["I36"],
    ...BUSY_BANK,
  },
  {
    name: "a-transaction-reads-several-revisions",
    file: "client/dist/core/keys/snapshot.js",
    code: "{ ...query, revision }",
    instead: "query",
    seenBy: ["I36"],
    ...BUSY_BANK,
  },
  {
    name: "an-unknown-commit-counts-as-a-conflict",
    file: "client/dist/core/transactions/run-transaction.js",
    code: "deadline.remaining(), hasSucceeded)",
    instead: "deadline.remaining(), hasSucceeded).catch(() => false)",
    seenBy: ["I37"],
    ...BUSY_BANK,
  },
  {
    name: "a-repeated-addition-is-applied-again",
    file: "store/state-machine/dist/state-machine.js",
    code: "switch (sessionBatch.statusOf(sequence))",
    instead: 'switch (operation.amount === undefined ? sessionBatch.statusOf(sequence) : "new")',
    seenBy: ["I37"],
    ...BUSY_BANK,
  },
  {
    name: "a-mirror-skips-a-revision",
    file: "client/dist/core/watch/mirror.js",
    code: "{ from: revision + 1 }",
    instead: "{ from: revision + 2 }",
    seenBy: ["I36", "I38"],
    ...BUSY_BANK,
  },
  {
    name: "a-mirror-does-not-report-missed-deletions",
    file: "client/dist/core/watch/mirror.js",
    code: "!after.has(key)",
    instead: "false",
    seenBy: ["I38"],
    ...BUSY_BANK,
  },
  {
    name: "a-mirror-does-not-wait-for-its-watch",
    file: "client/dist/core/watch/mirror.js",
    code: "this.#revision < revision",
    instead: "false",
    seenBy: ["I38"],
    ...BUSY_BANK,
  },
];
