import type { OperationResult } from "@holdfast/protocol/commands";
import { below } from "@holdfast/protocol/runtime";
import { CALL_FIELDS, type CallOptions } from "../call-options.ts";
import { type Fields, POSITIVE } from "../fields.ts";
import { txnAnswer } from "../operation-answer.ts";
import type { PrefixedKeys } from "../prefixed-keys.ts";
import { RequestError, refused } from "../request-error.ts";
import { Snapshot } from "../snapshot.ts";
import { Deadline } from "../waiting.ts";
import { Attempt } from "./attempt.ts";
import type { Turn } from "./retry-turns.ts";
import { Transaction } from "./transaction.ts";

export interface TransactionOptions extends CallOptions {
  /**
   * The timeout of all attempts together, in ms. It does not interrupt the function.
   *
   * @default none, but each request has the `callTimeoutMs` of the client
   */
  readonly timeoutMs?: number;
  /**
   * How many times the function may run.
   *
   * @default 100
   */
  readonly attemptsMax?: number;
}

export const TRANSACTION_FIELDS: Fields<TransactionOptions> = {
  attemptsMax: POSITIVE,
  ...CALL_FIELDS,
};

const ATTEMPTS_MAX = 100;
/** The pause before an attempt is random, below a bound that doubles up to this, in ms. */
const PAUSE_MS_MAX = 250;

/** Runs the function until its writes are committed on the state that it has read (decision 61). */
export async function runTransaction<Result>(
  keys: PrefixedKeys,
  run: (tx: Transaction) => Result | Promise<Result>,
  { attemptsMax = ATTEMPTS_MAX, ...options }: TransactionOptions,
): Promise<Result> {
  const { ports, turns } = keys.connection;
  const deadline = new Deadline(ports.clock, options);
  const prefix = keys.prefix?.text ?? "";
  let turn: Turn | undefined;
  try {
    for (let attempts = 1; ; attempts++) {
      const attempt = new Attempt(new Snapshot(keys, () => deadline.remaining()));
      const ran = await runOnce(attempt, run);
      // New transactions would otherwise overtake the waiting ones again and again.
      const givesWay =
        turn === undefined &&
        attempts < attemptsMax &&
        attempt.hasRead &&
        attempt.writes.keys.some((key) => turns.isTaken(prefix + key));
      if (ran !== undefined && !givesWay && (await commit(keys, attempt, deadline)))
        return ran.result;
      if (attempts === attemptsMax) throw conflictError(attempts, attempt.snapshot.loss);
      if (turn === undefined) {
        turn = turns.take(attempt.uses(prefix));
        await deadline.wait(Number.POSITIVE_INFINITY, turn.begun);
      } else await deadline.wait(below(ports.random, Math.min(PAUSE_MS_MAX, 2 ** attempts)));
    }
  } finally {
    turn?.end();
  }
}

/** Returns `undefined` if the function has lost its revision, even if it has caught that error. */
async function runOnce<Result>(
  attempt: Attempt,
  run: (tx: Transaction) => Result | Promise<Result>,
): Promise<{ readonly result: Result } | undefined> {
  try {
    const result = await run(new Transaction(attempt));
    attempt.calls.check();
    if (attempt.snapshot.loss === undefined) return { result };
  } catch (failure) {
    if (attempt.snapshot.loss === undefined) throw failure;
  } finally {
    attempt.hasEnded = true;
  }
  return undefined;
}

/** Returns false after a conflict. */
async function commit(keys: PrefixedKeys, attempt: Attempt, deadline: Deadline): Promise<boolean> {
  const success = attempt.writes.operations();
  // Without writes, the transaction took effect at the revision of its reads.
  if (success.length === 0) return true;
  const txn = { kind: "txn", compares: attempt.compares(), success, failure: [] } as const;
  return keys.write(txn, deadline.remaining(), hasSucceeded);
}

/** The result of a conflict is so small that a session always stores it. */
function hasSucceeded(result: OperationResult): boolean {
  return result.kind === "answer-gone" || txnAnswer(result).succeeded;
}

function conflictError(attempts: number, cause: RequestError | undefined): RequestError {
  const message = `the transaction had a conflict in each of ${attempts} attempts; read fewer keys, use add for counters, or raise attemptsMax`;
  return new RequestError({ ...refused("CONFLICT", message), retryable: true, cause });
}
