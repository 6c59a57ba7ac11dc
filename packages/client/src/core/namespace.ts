import type { KeyValue } from "@holdfast/protocol/commands";
import type { StandardSchemaV1 } from "@standard-schema/spec";
import {
  ADD_FIELDS,
  type AddOptions,
  CALL_FIELDS,
  type CallOptions,
  DELETE_FIELDS,
  type DeleteOptions,
  GET_FIELDS,
  type GetOptions,
  LIST_FIELDS,
  type ListOptions,
  PUT_FIELDS,
  type PutOptions,
  RANGE_FIELDS,
  type RangeOptions,
} from "./call-options.ts";
import { CLAIM_FIELDS, type Claim, type ClaimOptions, claim } from "./claims/claim.ts";
import { ClaimQueue } from "./claims/claim-queue.ts";
import { Leadership, leaderOf, observeLeaders } from "./claims/election.ts";
import { Lock } from "./claims/lock.ts";
import { Collection } from "./collection.ts";
import { NO_OPTIONS } from "./connection.ts";
import { Entry } from "./entry.ts";
import { checkFields, SIGNAL } from "./fields.ts";
import {
  type BytesLike,
  type KeySelector,
  spanOf,
  toBytes,
  toKey,
  toKeyRange,
} from "./key-selector.ts";
import { LEASE_FIELDS, type Lease, type LeaseOptions } from "./lease.ts";
import {
  type AddAnswer,
  addAnswer,
  type DeleteAnswer,
  deleteAnswer,
  entryOf,
  type PutAnswer,
  putAnswer,
  putAnswerWithPrevious,
  type RangeAnswer,
  rangeAnswer,
  type TxnAnswer,
  txnAnswer,
} from "./operation-answer.ts";
import {
  type TxnRequest,
  toAdd,
  toDelete,
  toPointQuery,
  toPut,
  toQuery,
  toTxn,
} from "./operations.ts";
import type { PrefixedKeys } from "./prefixed-keys.ts";
import { invalidArgument } from "./request-error.ts";
import { Snapshot } from "./snapshot.ts";
import {
  runTransaction,
  TRANSACTION_FIELDS,
  type TransactionOptions,
} from "./transactions/run-transaction.ts";
import type { Transaction } from "./transactions/transaction.ts";
import { MIRROR_FIELDS, Mirror, type MirrorOptions } from "./watch/mirror.ts";
import { WATCH_FIELDS, type Watch, type WatchOptions } from "./watch/watch.ts";

/**
 * The calls on keys. A client is the namespace of all keys, and {@link namespace} returns one for
 * the keys below a prefix.
 */
export class Namespace {
  readonly #keys: PrefixedKeys;

  constructor(keys: PrefixedKeys) {
    this.#keys = keys;
  }

  /** Reads one key. */
  get(key: BytesLike, options: GetOptions = NO_OPTIONS): Promise<Entry | undefined> {
    return startCall(() => {
      if (options !== NO_OPTIONS) checkFields("the options of get", options, GET_FIELDS);
      const { revision } = options;
      const query = revision === undefined ? toPointQuery(key) : toQuery(toKey(key), { revision });
      return this.#keys.read(query, options, entryOf);
    });
  }

  /**
   * Reads several keys at one revision. The whole result arrives in one message: use {@link list}
   * for large ranges.
   */
  async range(keys: KeySelector, options: RangeOptions = {}): Promise<RangeAnswer> {
    checkFields("the options of range", options, RANGE_FIELDS);
    return this.#keys.read(toQuery(keys, options), options, rangeAnswer);
  }

  /**
   * Reads any number of keys at one revision, page by page, in the order of their bytes. The
   * iteration fails with `COMPACTED` if the cluster compacts that revision before the last page.
   *
   * ```ts
   * for await (const entry of client.list({ prefix: "users/" })) console.log(entry.key);
   * ```
   */
  list(keys: KeySelector, options: ListOptions = {}): AsyncGenerator<Entry, void> {
    checkFields("the options of list", options, LIST_FIELDS);
    const given = { ...options };
    const snapshot = new Snapshot(this.#keys, () => given, given.revision);
    return entriesOf(snapshot.pages(spanOf(toKeyRange(keys)), given));
  }

  /** Writes one key. */
  put(key: BytesLike, value: BytesLike, options: PutOptions = NO_OPTIONS): Promise<PutAnswer> {
    return startCall(() => {
      if (options !== NO_OPTIONS) checkFields("the options of put", options, PUT_FIELDS);
      const operation = toPut(key, value, options);
      const toAnswer = operation.prevKv ? putAnswerWithPrevious : putAnswer;
      return this.#keys.write(operation, options, toAnswer);
    });
  }

  /**
   * Adds a whole number, which may be negative, to a key's value, exactly once. The value is a
   * decimal integer as text, and a missing key counts as 0.
   *
   * @throws RequestError `NOT_AN_INTEGER` for any other value; `OVERFLOW` beyond ±(2^53 - 1). The
   * key is unchanged.
   */
  async add(key: BytesLike, amount: number, options: AddOptions = NO_OPTIONS): Promise<AddAnswer> {
    checkFields("the options of add", options, ADD_FIELDS);
    return this.#keys.write(toAdd(key, amount, options), options, addAnswer);
  }

  /** Deletes one key, or all selected keys. */
  async delete(keys: KeySelector, options: DeleteOptions = {}): Promise<DeleteAnswer> {
    checkFields("the options of delete", options, DELETE_FIELDS);
    const operation = toDelete(keys, options.previous ?? false);
    return this.#keys.write(operation, options, deleteAnswer);
  }

  /** Evaluates comparisons and then runs one of two lists of operations, atomically. */
  async txn(request: TxnRequest, options: CallOptions = {}): Promise<TxnAnswer> {
    checkFields("the options of txn", options, CALL_FIELDS);
    const operation = toTxn(request);
    return this.#keys.write(operation, options, txnAnswer);
  }

  /**
   * Runs a function as a serializable transaction, and returns its result. If another write changes
   * what the function has read, the function runs again, so it should have no other effects. If it
   * throws, nothing is written.
   *
   * ```ts
   * await client.transaction(async (tx) => {
   *   if ((await tx.get("seats/12")) === undefined) tx.put("seats/12", "ann");
   * });
   * ```
   *
   * @throws RequestError `CONFLICT` after `attemptsMax` runs. After the outcome `unknown`, the
   * writes of the last run take effect either once or never.
   */
  async transaction<Result>(
    run: (tx: Transaction) => Result | Promise<Result>,
    options: TransactionOptions = {},
  ): Promise<Result> {
    checkFields("the options of transaction", options, TRANSACTION_FIELDS);
    if (typeof run !== "function")
      throw invalidArgument("transaction needs a function; txn takes comparisons and operations");
    return runTransaction(this.#keys, run, options);
  }

  /**
   * Watches one key or several. The watch continues on another node if its node fails. Without
   * `from`, it reports every write that this client starts after this call, and no write that ended
   * before it.
   *
   * ```ts
   * for await (const change of client.watch({ prefix: "carts/" }, { from: revision + 1 })) {
   *   console.log(change.kind, change.key, change.entry?.text());
   * }
   * ```
   */
  watch(keys: KeySelector, options: WatchOptions = {}): Watch {
    checkFields("the options of watch", options, WATCH_FIELDS);
    return this.#keys.watch(keys, options);
  }

  /**
   * Copies keys into memory, and keeps the copy current until it or the client is closed.
   *
   * ```ts
   * await using flags = await client.mirror({ prefix: "flags/" });
   * if (flags.get("flags/dark-mode")?.text() === "on") console.log("dark");
   * ```
   *
   * @throws RequestError `MIRROR_TOO_LARGE`
   */
  async mirror(keys: KeySelector, options: MirrorOptions = {}): Promise<Mirror> {
    checkFields("the options of mirror", options, MIRROR_FIELDS);
    return Mirror.open(this.#keys, keys, options);
  }

  /**
   * Returns the keys below a prefix, which its calls add to all keys and remove from all results.
   * End the prefix with a separator: the namespace `a` contains the namespace `ab`. A namespace
   * shares the connection of its client, and has no call that could reach another key.
   */
  namespace(prefix: BytesLike): Namespace {
    const bytes = toBytes(prefix);
    if (bytes.length === 0) throw invalidArgument("the prefix of a namespace must not be empty");
    return new Namespace(this.#keys.below(bytes));
  }

  /**
   * Returns the keys below a prefix as JSON values, which a Standard Schema checks at each read and
   * write.
   */
  collection<Input, Output>(
    prefix: string,
    schema: StandardSchemaV1<Input, Output>,
  ): Collection<Input, Output> {
    return new Collection(this, prefix, schema);
  }

  /**
   * Grants a lease and renews it until it is revoked or the client is closed.
   *
   * ```ts
   * await using lease = await client.lease({ ttlSeconds: 5 });
   * await client.put("workers/1", "here", { lease: lease.id });
   * ```
   */
  async lease(options: LeaseOptions = {}): Promise<Lease> {
    checkFields("the options of lease", options, LEASE_FIELDS);
    return this.#keys.connection.grant(options, "abandon");
  }

  /**
   * Waits for a lock, in the order of the callers, and holds it until it is released. A lease
   * protects the lock: if this process dies, the next caller gets it.
   *
   * ```ts
   * await using lock = await client.lock("settle");
   * await client.txn({ compare: [lock.guard], then: [...] });
   * ```
   */
  async lock(name: BytesLike, options: ClaimOptions = {}): Promise<Lock> {
    checkFields("the options of lock", options, CLAIM_FIELDS);
    return new Lock(await this.#claim(name, "", options));
  }

  /**
   * Waits until this client leads an election, in the order of the callers. The leader's entry then
   * has `value`.
   */
  async campaign(
    name: BytesLike,
    value: BytesLike,
    options: ClaimOptions = {},
  ): Promise<Leadership> {
    checkFields("the options of campaign", options, CLAIM_FIELDS);
    return new Leadership(await this.#claim(name, value, options), this);
  }

  #claim(name: BytesLike, value: BytesLike, options: ClaimOptions): Promise<Claim> {
    const grant = (asked: LeaseOptions) => this.#keys.connection.grant(asked, "revoke");
    return claim(this, this.#keys.connection.ports.clock, { name, value, grant, ...options });
  }

  /** Returns the entry of an election's leader; `undefined` if nobody leads. */
  async leader(name: BytesLike, options: CallOptions = {}): Promise<Entry | undefined> {
    checkFields("the options of leader", options, CALL_FIELDS);
    return (await leaderOf(this, new ClaimQueue(name), options)).entry;
  }

  /**
   * Yields the entry of an election's leader, and again after each change; `undefined` if nobody
   * leads.
   */
  observe(
    name: BytesLike,
    options: { readonly signal?: AbortSignal } = {},
  ): AsyncGenerator<Entry | undefined> {
    checkFields("the options of observe", options, { signal: SIGNAL });
    return observeLeaders(this, new ClaimQueue(name), options.signal);
  }
}

async function* entriesOf(pages: AsyncIterable<readonly KeyValue[]>): AsyncGenerator<Entry, void> {
  for await (const page of pages) for (const kv of page) yield new Entry(kv);
}

/**
 * Starts a call without an `async` function, whose promise would cost as much as the rest of the
 * call.
 */
function startCall<Result>(start: () => Promise<Result>): Promise<Result> {
  try {
    return start();
  } catch (error) {
    return Promise.reject(error);
  }
}
