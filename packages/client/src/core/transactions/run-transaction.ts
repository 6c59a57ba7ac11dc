import { type Fields, POSITIVE } from "../base/fields.ts";
import { CALL_FIELDS, type CallOptions } from "../calls/call-options.ts";
import { Deadline } from "../calls/waiting.ts";
import type { Connection } from "../connection/connection.ts";
import type { PrefixedKeys } from "../keys/prefixed-keys.ts";
import { Attempt } from "./attempt.ts";
import { Chain } from "./chain.ts";
import { commit, type Validation, validateReads } from "./commit.ts";
import { Contender } from "./contender.ts";
import type { KeyUses } from "./key-users.ts";

export interface TransactionOptions extends CallOptions {
  /**
   * The timeout across all attempts, in ms. It does not interrupt the function.
   *
   * @default the `callTimeoutMs` of the client for each request, and for all retries together;
   * up to six times that while it waits behind the client's other transactions
   */
  readonly timeoutMs?: number | undefined;
  /**
   * How many times the function may run. It replaces the default timeout of the retries.
   *
   * @default no limit
   */
  readonly attemptsMax?: number | undefined;
}

export const TRANSACTION_FIELDS: Fields<TransactionOptions> = {
  attemptsMax: POSITIVE,
  ...CALL_FIELDS,
};

type Outcome<Result> = { readonly result: Result } | { readonly error: unknown };

const CHAINS = new WeakMap<Connection, Chain>();

/** Runs the function until its writes are committed on the state that it has read (decision 61). */
export async function runTransaction<Result>(
  keys: PrefixedKeys,
  run: (attempt: Attempt) => Result | Promise<Result>,
  { attemptsMax, ...options }: TransactionOptions,
): Promise<Result> {
  const { clock } = keys.connection.deps;
  const call = new TransactionCall(keys, options, attemptsMax);
  let outcome: Outcome<Result> | undefined;
  try {
    while (outcome === undefined) {
      const attempt = call.begin();
      const startedAt = clock.now();
      outcome = await runOnce(attempt, () => run(attempt));
      const ranMs = clock.now() - startedAt;
      if (outcome !== undefined && (await call.settle(attempt, "result" in outcome))) break;
      attempt.running.enter("failed");
      outcome = undefined;
      await call.retry(attempt, ranMs);
    }
    if ("error" in outcome) throw outcome.error;
    call.succeeded();
    return outcome.result;
  } catch (error) {
    throw call.explain(error);
  } finally {
    call.end();
  }
}

/**
 * Returns `undefined` if the run is void, even if the function has caught the error that says so.
 */
async function runOnce<Result>(
  attempt: Attempt,
  start: () => Result | Promise<Result>,
): Promise<Outcome<Result> | undefined> {
  const { root, running } = attempt;
  try {
    const result = await root.connection.functions.run(running, start);
    running.enter("returned");
    attempt.calls.check();
    if (attempt.outOfBounds !== undefined) throw attempt.outOfBounds;
    attempt.hasEnded = true;
    if (attempt.jobs.hasNewJobs) await attempt.jobs.encode();
    if (attempt.writes.replacedBounds.length > 0) await attempt.checkReplacedBounds();
    return attempt.isVoid ? undefined : { result };
  } catch (error) {
    running.enter("failed");
    return attempt.isVoid ? undefined : { error };
  } finally {
    attempt.hasEnded = true;
  }
}

/** What a call does between the runs of its function. */
class TransactionCall {
  readonly #root: PrefixedKeys;
  readonly #chain: Chain;
  readonly #deadline: Deadline;
  readonly #timeoutMs: number | undefined;
  readonly #attemptsMax: number | undefined;
  #attempts = 0;
  #latest: Attempt | undefined;
  #uses: KeyUses | undefined;
  #contender: Contender | undefined;
  #hasLost = false;
  #isWaiting = false;

  constructor({ root, connection }: PrefixedKeys, options: CallOptions, attemptsMax?: number) {
    this.#root = root;
    this.#chain = CHAINS.get(connection) ?? new Chain(connection);
    CHAINS.set(connection, this.#chain);
    this.#deadline = new Deadline(connection.deps.clock, options);
    this.#timeoutMs = options.timeoutMs;
    this.#attemptsMax = attemptsMax;
  }

  begin(): Attempt {
    this.#attempts++;
    // The enclosing transaction would not see the reads that a round serves from its cache.
    const view = this.#root.isInTransaction ? undefined : this.#contender?.turn?.view;
    this.#latest = new Attempt(this.#root, () => this.#deadline.remaining(), view);
    return this.#latest;
  }

  succeeded(): void {
    this.#latest?.running.enter("succeeded");
  }

  /** Returns whether the caller may get the run's result or error. */
  async settle(attempt: Attempt, hasReturned: boolean): Promise<boolean> {
    const isWriting = hasReturned && attempt.hasWrites;
    if (!isWriting && !attempt.hasReadPending) {
      // Without writes, the transaction took effect at the revision of its reads.
      if (attempt.outerReads.all.length === 0) return true;
      this.#contender?.endTurn();
      return this.#validateReads(attempt);
    }
    if (this.#uses === undefined && attempt.uses.size > 0) {
      this.#uses = attempt.uses;
      this.#chain.users.add(this.#uses);
      if (this.#attempts === 1 && this.#attemptsMax !== 1) {
        // The commit would leave at this point anyway, and the first of several can join the
        // others.
        await this.#chain.iterationEnd();
        if (attempt.isVoid || this.#chain.users.contendedKey(this.#uses) !== undefined)
          return false;
      }
    }
    const verdict = commit(attempt, isWriting, this.#deadline.remaining());
    this.#chain.sent(verdict, attempt);
    this.#contender?.endTurn(isWriting ? attempt : undefined);
    return this.#hasWon(await verdict);
  }

  async #validateReads(attempt: Attempt): Promise<boolean> {
    const hasWon = this.#hasWon(await validateReads(attempt, this.#deadline.remaining()));
    // The next run must not start from the revision that these reads have overtaken.
    if (!hasWon) this.#chain.forgetReads();
    return hasWon;
  }

  #hasWon({ kind, error }: Validation): boolean {
    if (kind === "rejected") throw error;
    this.#hasLost = kind === "lost";
    return kind === "won";
  }

  /** Waits until the function may run again. */
  async retry(attempt: Attempt, ranMs: number): Promise<void> {
    const hasOwnLimit = (this.#attemptsMax ?? this.#timeoutMs) !== undefined;
    this.#contender ??= new Contender(this.#chain, attempt, hasOwnLimit);
    const contender = this.#contender;
    contender.endTurn();
    contender.failed(attempt, ranMs, this.#hasLost && attempt.view?.writes.hasRejection !== true);
    if (this.#attempts === this.#attemptsMax)
      throw contender.conflict("in its attempts", "attemptsMax");
    contender.isLastRun = this.#attempts + 1 === this.#attemptsMax;
    this.#isWaiting = true;
    await contender.wait(this.#deadline);
    this.#isWaiting = false;
  }

  explain(failure: unknown): unknown {
    if (this.#contender === undefined || this.#timeoutMs === undefined) return failure;
    if (!this.#deadline.hasPassed) return failure;
    return this.#contender.explain(failure, this.#timeoutMs);
  }

  end(): void {
    this.#latest?.running.enter("failed");
    this.#contender?.endTurn();
    if (this.#uses === undefined) return;
    const { clock } = this.#root.connection.deps;
    this.#chain.users.remove(this.#uses, this.#isWaiting ? undefined : clock.now());
  }
}
