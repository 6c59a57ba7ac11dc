import type { Mutant } from "./mutant.ts";

const QUEUES = "store/state-machine/src/queues";
const CLAIM_CHECK = {
  file: "store/state-machine/src/operations/txn.ts",
  code: 'one.kind === "job-claim" ? claimFailure(',
} as const;

const BUGS: readonly Omit<Mutant, "seeds">[] = [
  {
    name: "job-has-two-valid-claims",
    ...CLAIM_CHECK,
    instead: 'one.kind === "job-claim" && one.action !== "check" ? claimFailure(',
    seenBy: ["I76"],
  },
  {
    name: "job-stale-finish-commits",
    ...CLAIM_CHECK,
    instead:
      'one.kind === "job-claim" && !operations.some((each) => each.action === "finish") ? claimFailure(',
    seenBy: ["I76"],
  },
  {
    name: "job-group-overtakes-itself-in-a-backoff",
    file: `${QUEUES}/claims.ts`,
    code: "else delay(table, queue, { ...job, attempts }, ",
    instead:
      'else (yield* endJob(table, queue, { ...job, payload: error, idTtlSeconds: 0 }, "deleted")), delay(table, queue, { ...job, attempts, hasTurn: false }, ',
    seenBy: ["I77"],
  },
  {
    name: "job-lost-with-a-closed-worker",
    file: `${QUEUES}/claims.ts`,
    code: "else putBack(queues, worker.queue, claim);",
    instead:
      'else yield* endJob(queues, worker.queue, takeJob(queues, yield* needRow(lineKey(worker.queue.prefix, claim.position))), "finished");',
    seenBy: ["I75"],
  },
  {
    name: "job-id-is-forgotten-at-the-end",
    file: `${QUEUES}/jobs.ts`,
    code: 'if (how === "finished")',
    instead: "if (false)",
    seenBy: ["I75", "I76"],
  },
  {
    name: "job-limit-is-exceeded",
    file: `${QUEUES}/claims.ts`,
    code: "state.running >= state.runningMax",
    instead: "state.running > state.runningMax",
    seenBy: ["I77"],
  },
  {
    name: "job-delay-ends-early",
    file: `${QUEUES}/jobs.ts`,
    code: "DEADLINES.stepMs + delayMs)",
    instead: "delayMs * 0.9)",
    seenBy: ["I80"],
  },
  {
    name: "job-stays-with-the-worker-that-has-released-it",
    file: "store/state-machine/src/operations/queue.ts",
    code: "({ token }) => token > after",
    instead: "() => false",
    seenBy: ["I77", "I79"],
  },
  {
    name: "job-dies-beside-a-poison-job",
    file: `${QUEUES}/claims.ts`,
    code: "const isSuspect = losses >= SUSPECT_LOSSES;",
    instead:
      "const isSuspect = false; if (attempts >= terms.attemptsMax) return yield* bury(table, queue, { ...takeJob(table, row), attempts, error: CRASHED });",
    seenBy: ["I79"],
  },
];

export const QUEUE_MUTANTS: readonly Mutant[] = BUGS.map((bug) => ({
  ...bug,
  from: "decision 91",
  // The workers' own faults are enough, and a single node is the fastest.
  focus: {
    ...{ nodes: 1, standbys: 0, spares: 0, backup: { isOn: false } },
    workload: { queueWorkers: 2, bankClients: 0 },
  },
  seeds: 40,
}));
