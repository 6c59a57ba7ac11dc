import type { OperationResult, RangeQuery, TxnOperation } from "@holdfast/protocol/commands";
import { backoffMs, below } from "@holdfast/protocol/runtime";
import { CALL_FIELDS, type CallOptions } from "../call-options.ts";
import { type Fields, POSITIVE } from "../fields.ts";
import { txnResponse } from "../keys/operation-response.ts";
import { revisionCheck } from "../keys/operations.ts";
import type { PrefixedKeys } from "../keys/prefixed-keys.ts";
import { detailsOf, hasCode, RequestError, rejected } from "../request-error.ts";
import { same } from "../session/call.ts";
import { Deadline } from "../waiting.ts";
import { Attempt } from "./attempt.ts";
import { unchangedSince } from "./outer-reads.ts";
import type { Turn } from "./retry-queue.ts";
import { Starvation } from "./starvation.ts";
import { Transaction } from "./transaction.ts";

export interface TransactionOptions extends CallOptions {
  /**
   * The timeout across all attempts, in ms. It does not interrupt the function.
   *
   * @default none, but each request has the `callTimeoutMs` of the client
   */
  readonly timeoutMs?: number | undefined;
  /**
   * How many times the function may run. Without this option and `timeoutMs`, the call also gives
   * up after about two seconds if others write much faster than the function runs.
   *
   * @default 100
   */
  readonly attemptsMax?: number | undefined;
}

export const TRANSACTION_FIELDS: Fields<TransactionOptions> = {
  attemptsMax: POSITIVE,
  ...CALL_FIELDS,
};

const ATTEMPTS_MAX = 100;
/** The retry backoff is random, below a bound that doubles up to this, in ms. */
const PAUSE_MS_MAX = 250;

/** Runs the function until its writes are committed on the state that it has read (decision 61). */
export async function runTransaction<Result>(
  keys: PrefixedKeys,
  run: (tx: Transaction) => Result | Promise<Result>,
  { attemptsMax: givenMax, ...options }: TransactionOptions,
): Promise<Result> {
  const { deps, retries } = keys.connection;
  const deadline = new Deadline(deps.clock, options);
  const { root } = keys;
  const attemptsMax = givenMax ?? ATTEMPTS_MAX;
  const starvation = (givenMax ?? options.timeoutMs) === undefined ? new Starvation() : undefined;
  let turn: Turn | undefined;
  try {
    for (let attempts = 1; ; attempts++) {
      const attempt = new Attempt(root, () => deadline.remaining());
      const startedAt = deps.clock.now();
      const ran = await runOnce(attempt, () => run(new Transaction(attempt, keys.prefix)));
      const ranMs = deps.clock.now() - startedAt;
      // New transactions would otherwise overtake the waiting ones repeatedly.
      const givesWay =
        turn === undefined &&
        attempts < attemptsMax &&
        attempt.hasRead &&
        attempt.writes.keys.some((key) => retries.isTaken(key));
      if (ran !== undefined && !givesWay && (await commit(attempt, deadline))) return ran.result;
      const why = starvation?.conflict(attempt.versions, { startedAt, ranMs });
      throwIfLast({ attempts, attemptsMax, why }, attempt.snapshot.loss);
      if (turn === undefined) {
        turn = retries.take(attempt.uses());
        await deadline.wait(Number.POSITIVE_INFINITY, turn.begun);
      } else await deadline.wait(below(deps.random, backoffMs(attempts, 1, PAUSE_MS_MAX)));
    }
  } finally {
    turn?.end();
  }
}

/** Returns `undefined` if the function has lost its revision, even if it has caught that error. */
async function runOnce<Result>(
  attempt: Attempt,
  start: () => Result | Promise<Result>,
): Promise<{ readonly result: Result } | undefined> {
  const { root, outerReads } = attempt;
  const { connection } = root;
  try {
    const result = await connection.functions.run(
      { kind: "transaction", connection, outerReads },
      start,
    );
    attempt.calls.check();
    if (attempt.snapshot.loss === undefined) return { result };
  } catch (error) {
    if (attempt.snapshot.loss === undefined) throw error;
  } finally {
    attempt.hasEnded = true;
  }
  return undefined;
}

/** Returns false after a conflict. */
async function commit(attempt: Attempt, deadline: Deadline): Promise<boolean> {
  const writes = attempt.writes.operations();
  // Without writes, the transaction took effect at the revision of its reads.
  if (writes.length === 0) return true;
  const compares = attempt.compares();
  // The comparisons cannot detect a key that a recovery has taken back to an older revision.
  const check = compares
    .slice(0, 1)
    .map(({ key }) => revisionCheck(key, attempt.snapshot.revision));
  const { root } = attempt;
  try {
    const read = (query: RangeQuery) => root.read(query, deadline.remaining(), same);
    const outer = attempt.outerReads.written.filter(
      ({ span, revision }) => !attempt.covers(span, revision),
    );
    if (outer.length > 0)
      compares.push(...(await Promise.all(outer.map((one) => unchangedSince(one, read)))).flat());
    const txn: TxnOperation = {
      kind: "txn",
      compares,
      success: [...writes, ...check],
      failure: [],
    };
    return await root.write(txn, deadline.remaining(), hasSucceeded);
  } catch (error) {
    if (hasCode(error, "COMPACTED", "FUTURE_REVISION")) return false;
    if (!hasCode(error, "TOO_MANY_OPERATIONS")) throw error;
    const details = detailsOf(error as RequestError);
    const added = root.fences.flatMap((fence) => fence.compares).length;
    const fence = added === 0 ? "" : `, and its locks add ${added}`;
    const message = `the function has ${compares.length} reads (a range counts twice) and ${writes.length} writes${fence}: ${details.message}`;
    throw new RequestError({ ...details, message });
  }
}

/** The result of a conflict is so small that a session always stores it. */
function hasSucceeded(result: OperationResult): boolean {
  return result.kind === "answer-gone" || txnResponse(result).succeeded;
}

function throwIfLast(
  {
    attempts,
    attemptsMax,
    why,
  }: { attempts: number; attemptsMax: number; why: string | undefined },
  cause: RequestError | undefined,
): void {
  if (attempts < attemptsMax && why === undefined) return;
  const message = `the transaction conflicted in all ${attempts} attempts${why === undefined ? "" : `: ${why}`}; move slow work out of the function, read fewer keys, use add for counters, serialize the writers with withLock, or raise attemptsMax`;
  throw new RequestError({ ...rejected("CONFLICT", message), retryable: true, cause });
}
