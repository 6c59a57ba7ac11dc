import { checkFields } from "./base/fields.ts";
import { invalidArgument } from "./base/request-error.ts";
import { textOf } from "./calls/entry.ts";
import type { PrefixedKeys } from "./keys/prefixed-keys.ts";
import { REPORT_OPTIONS } from "./queues/finish-batches.ts";
import type { JobRun } from "./queues/job-run.ts";
import { Transaction } from "./transaction.ts";
import {
  runTransaction,
  TRANSACTION_FIELDS,
  type TransactionOptions,
} from "./transactions/run-transaction.ts";

/** The keys of a queue's namespace, and how to make a handle of them. */
export interface QueueKeys<Store> {
  readonly keys: PrefixedKeys;
  over(keys: PrefixedKeys): Store;
}

/**
 * One attempt of a job, as its handler receives it. Once the claim is lost, the handler's writes
 * through any handle of this client fail with `LEASE_LOST`.
 */
export class Job<Payload = unknown, Store = unknown> {
  /** The same in every attempt, so it can serve as an idempotency key. */
  readonly id: string;
  readonly payload: Payload;
  /** Starts at 1. */
  readonly attempt: number;
  readonly group: string | undefined;
  readonly #run: JobRun<Payload>;
  readonly #home: QueueKeys<Store>;

  /** @internal */
  constructor(run: JobRun<Payload>, payload: Payload, home: QueueKeys<Store>) {
    const { id, attempt, group } = run.claimed;
    this.id = textOf(id);
    this.payload = payload;
    this.attempt = attempt;
    this.group = group.length === 0 ? undefined : textOf(group);
    this.#run = run;
    this.#home = home;
  }

  /**
   * Fires when the handler must stop: on a timeout, the loss of the claim, or the end of `close`.
   */
  get signal(): AbortSignal {
    return this.#run.fence.lost;
  }

  /** A fencing token for other systems: it increases with each claim of any job. */
  get token(): number {
    return this.#run.claimed.token;
  }

  get addedAt(): Date {
    return new Date(this.#run.claimed.addedAtMs);
  }

  /** The queue's `Namespace`. It is fenced even in code that has lost the handler's context. */
  get store(): Store {
    return this.#home.over(this.#fenced);
  }

  /**
   * Ends the job and commits the writes of a transaction function, atomically and exactly once.
   * Without this call, the job ends when the handler returns. The default timeout is a minute.
   *
   * ```ts
   * await job.finish((tx) => tx.put(`sent/${job.id}`, "yes"));
   * ```
   *
   * @throws RequestError `LEASE_LOST` if the claim is lost, and the errors of a transaction. The
   * attempt then fails, unless the handler calls `finish` again.
   */
  readonly finish = <Result = undefined>(
    run?: (tx: Transaction) => Result | Promise<Result>,
    options: TransactionOptions = {},
  ): Promise<Result> =>
    this.#run.finish(async (finish) => {
      checkFields("the finish options", options, TRANSACTION_FIELDS);
      if (run !== undefined && typeof run !== "function")
        throw invalidArgument(
          "finish takes a transaction function, such as (tx) => tx.put(key, value)",
        );
      const keys = this.#fenced.pinned();
      if (keys.isInTransaction)
        throw invalidArgument("finish is a transaction itself; move the writes into its function");
      return keys.connection.traced("finish", () =>
        runTransaction(
          keys,
          (attempt) => {
            attempt.jobs.finish = finish;
            return run?.(new Transaction(attempt, keys.prefix)) as Result | Promise<Result>;
          },
          { ...options, timeoutMs: options.timeoutMs ?? REPORT_OPTIONS.timeoutMs },
        ),
      );
    });

  get #fenced(): PrefixedKeys {
    return this.#home.keys.withFences([this.#run.fence]);
  }
}
