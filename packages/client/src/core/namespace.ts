import type { KeyValue } from "@holdfast/protocol/commands";
import { type Revision, toByteString } from "@holdfast/protocol/runtime";
import type { StandardSchemaV1 } from "@standard-schema/spec";
import { BYTES, checkFields, INTEGER, SIGNAL } from "./base/fields.ts";
import { closedError, hasCode, invalidArgument } from "./base/request-error.ts";
import { same } from "./calls/call.ts";
import {
  ADD_FIELDS,
  type AddOptions,
  APPEND_FIELDS,
  type AppendOptions,
  CALL_FIELDS,
  type CallOptions,
  DELETE_FIELDS,
  type DeleteOptions,
  GET_FIELDS,
  type GetOptions,
  LIST_FIELDS,
  type ListOptions,
  PUT_FIELDS,
  type PutIfAbsentOptions,
  type PutOptions,
  RANGE_FIELDS,
  type RangeOptions,
  READ_FIELDS,
  type ReadOptions,
} from "./calls/call-options.ts";
import { Entry } from "./calls/entry.ts";
import {
  type BytesLike,
  type DeleteSelector,
  type KeySelector,
  spanOf,
  toBytes,
  toKey,
  toKeyRange,
  toListedRange,
  toNamespacePrefix,
} from "./calls/key-selector.ts";
import {
  type AddResponse,
  type AppendResponse,
  addResponse,
  appendResponse,
  type DeleteResponse,
  entryOf,
  type PutIfAbsentResponse,
  type PutResponse,
  putIfAbsentResponse,
  putResponse,
  putResponseWithPrevious,
  type RangeResponse,
  rangeResponse,
  type TxnResponse,
  txnResponse,
} from "./calls/operation-response.ts";
import {
  type TxnRequest,
  toAdd,
  toAppend,
  toPointQuery,
  toPut,
  toPutIfAbsent,
  toQuery,
  toTtlSeconds,
  toTxn,
} from "./calls/operations.ts";
import { checkBounds } from "./calls/out-of-bounds-error.ts";
import type { Branch, TypedTxnRequest, TypedTxnResponse } from "./calls/typed-txn.ts";
import type { ClientResources } from "./client-resources.ts";
import { Collection } from "./collections/collection.ts";
import { HANDLES } from "./collections/handles.ts";
import { type CollectionOptions, RecordFormat } from "./collections/record-format.ts";
import { Backoff } from "./connection/backoff.ts";
import { NO_OPTIONS } from "./connection/connection.ts";
import { deleteAtomically, deleteInBatches } from "./keys/delete-keys.ts";
import { type Page, type PageOptions, readPage } from "./keys/page.ts";
import type { PrefixedKeys } from "./keys/prefixed-keys.ts";
import { Snapshot } from "./keys/snapshot.ts";
import { readTtl } from "./keys/ttl.ts";
import { LEASE_FIELDS, type Lease, type LeaseOptions } from "./leases/lease.ts";
import {
  CLAIM_FIELDS,
  type Claim,
  type ClaimOptions,
  type ClaimRequest,
  claim,
  confirmClaim,
  LOCK_FIELDS,
  type LockOptions,
  releaseClaim,
} from "./locks/claim.ts";
import { ClaimQueue } from "./locks/claim-queue.ts";
import { Leadership, leaderOf, observeLeaders } from "./locks/election.ts";
import { Lock } from "./locks/lock.ts";
import {
  type ClaimedWork,
  checkOpen,
  limitWait,
  runAlone,
  runAsLeader,
  runWithLock,
} from "./locks/run-with-claim.ts";
import { Queue } from "./queue.ts";
import { listQueues, type QueueStatus } from "./queues/queue-status.ts";
import { Transaction } from "./transaction.ts";
import {
  runTransaction,
  TRANSACTION_FIELDS,
  type TransactionOptions,
} from "./transactions/run-transaction.ts";
import { MIRROR_FIELDS, Mirror, type MirrorOptions } from "./watches/mirror.ts";
import { WATCH_FIELDS, type Watch, type WatchOptions } from "./watches/watch.ts";

/** What the callback of {@link Namespace.withLock} or {@link Namespace.lead} receives. */
export interface Holder {
  /**
   * Fires when the function must stop: on loss of its claim, on `close`, or on the caller's
   * signal.
   */
  readonly signal: AbortSignal;
  /** The caller's keys. Once the claim has ended, every write fails with `LEASE_LOST`. */
  readonly store: Namespace;
  /** A fencing token for other systems: it increases with each new holder. */
  readonly token: Revision;
}

export interface LeadOptions extends ClaimOptions {
  /** What {@link Namespace.leader} returns while this caller leads. Default: empty. */
  readonly value?: BytesLike | undefined;
}

/**
 * The key-value API. A client is the namespace of all keys, and {@link namespace} returns one for
 * the keys below a prefix.
 */
export class Namespace {
  readonly #keys: PrefixedKeys;
  readonly #resources: ClientResources;

  constructor(keys: PrefixedKeys, resources: ClientResources) {
    this.#resources = resources;
    this.#keys = keys;
    HANDLES.set(this, { keys });
  }

  /** Reads one key. */
  get(key: BytesLike, options: GetOptions = NO_OPTIONS): Promise<Entry | undefined> {
    return startCall(() => {
      if (options !== NO_OPTIONS) checkFields("the get options", options, GET_FIELDS);
      const { revision } = options;
      const query = revision === undefined ? toPointQuery(key) : toQuery(toKey(key), { revision });
      return this.#keys.read(query, options, entryOf);
    });
  }

  /**
   * Reads several keys at one revision, including those of locks. The whole result arrives in one
   * message: use {@link list} for large ranges.
   */
  async range(keys: KeySelector, options: RangeOptions = {}): Promise<RangeResponse> {
    checkFields("the range options", options, RANGE_FIELDS);
    return this.#keys.read(toQuery(keys, options), options, rangeResponse);
  }

  /**
   * Reads any number of keys at one revision, page by page, in byte order. It omits the keys of the
   * SDK's locks and elections. The iteration fails with `COMPACTED` if the cluster compacts that
   * revision before the last page.
   *
   * ```ts
   * for await (const entry of client.list({ prefix: "users/" })) console.log(entry.key);
   * ```
   */
  list(keys: KeySelector, options: ListOptions = {}): AsyncGenerator<Entry, void> {
    checkFields("the list options", options, LIST_FIELDS);
    const given = { ...options };
    const snapshot = new Snapshot(this.#keys, () => given, given.revision);
    return entriesOf(snapshot.pages(spanOf(toListedRange(keys)), { ...given, readsAhead: true }));
  }

  /**
   * Reads one page of the keys that {@link list} would return. Its cursor can be sent to a browser:
   * it survives compactions, and cannot reach outside `keys`. It reveals the page's last key. Each
   * page has the latest data.
   *
   * @throws RequestError `INVALID_ARGUMENT` for a cursor from other keys, or for the other
   * direction
   */
  page(keys: KeySelector, options: PageOptions = {}): Promise<Page<Entry>> {
    return readPage<Entry>(this, keys, options, same);
  }

  /**
   * Returns a key's remaining TTL in whole seconds; `undefined` if the key is missing,
   * or has neither a TTL nor a lease.
   */
  async timeToLive(key: BytesLike, options: CallOptions = {}): Promise<number | undefined> {
    checkFields("the timeToLive options", options, CALL_FIELDS);
    return readTtl(this.#keys, toPointQuery(key), options);
  }

  /**
   * Sets a key's TTL, counted from now, and keeps its value. Watches see a put. Returns
   * false if the key is missing.
   */
  async expire(
    key: BytesLike,
    options: CallOptions & { readonly ttlSeconds: number },
  ): Promise<boolean> {
    checkFields("the expire options", options, { ttlSeconds: INTEGER, ...CALL_FIELDS });
    const put = toPut(key, "", { ttlSeconds: toTtlSeconds(options.ttlSeconds) });
    return this.#keys.write({ ...put, ignoreValue: true }, options, putResponse).then(
      () => true,
      (failure: unknown) => (hasCode(failure, "KEY_NOT_FOUND") ? false : Promise.reject(failure)),
    );
  }

  /**
   * Writes one key if it is missing. Check `succeeded` in the response.
   *
   * ```ts
   * const { succeeded } = await client.put("names/ann", "taken", { ifAbsent: true });
   * ```
   */
  put(key: BytesLike, value: BytesLike, options: PutIfAbsentOptions): Promise<PutIfAbsentResponse>;
  /** Writes one key. */
  put(key: BytesLike, value: BytesLike, options?: PutOptions): Promise<PutResponse>;
  put(key: BytesLike, value: BytesLike, options: PutOptions = NO_OPTIONS): Promise<PutResponse> {
    return startCall(() => {
      if (options !== NO_OPTIONS) checkFields("the put options", options, PUT_FIELDS);
      const operation = toPut(key, value, options);
      if (options.ifAbsent === true)
        return this.#keys.write(toPutIfAbsent(operation), options, putIfAbsentResponse, "put");
      const toResponse = operation.prevKv ? putResponseWithPrevious : putResponse;
      return this.#keys.write(operation, options, toResponse);
    });
  }

  /**
   * Adds an integer, which may be negative, to a key's value, exactly once. The value is a
   * decimal integer string, and a missing key counts as 0.
   *
   * ```ts
   * const { value } = await client.add("stock/42", -1, { min: 0 });
   * ```
   *
   * @throws OutOfBoundsError if the new value would pass `min` or `max`
   * @throws RequestError `NOT_AN_INTEGER` for any other value; `OVERFLOW` beyond ±(2^53 - 1). The
   * key is unchanged.
   */
  async add(
    key: BytesLike,
    amount: number,
    options: AddOptions = NO_OPTIONS,
  ): Promise<AddResponse> {
    checkFields("the add options", options, ADD_FIELDS);
    const addition = toAdd(key, amount, options);
    return this.#keys.write(addition, options, (result) =>
      addResponse(checkBounds(result, addition, this.#keys.prefix)),
    );
  }

  /**
   * Creates a key that begins with `prefix` and sorts after all keys that were appended to that
   * prefix before, exactly once. Appends never conflict, and a reader that continues after its last
   * key misses none.
   *
   * ```ts
   * const { key } = await client.append("ledger/", "ann pays 30");
   * ```
   */
  async append(
    prefix: BytesLike,
    value: BytesLike,
    options: AppendOptions = NO_OPTIONS,
  ): Promise<AppendResponse> {
    checkFields("the append options", options, APPEND_FIELDS);
    const append = toAppend(prefix, value, options, this.#keys.prefixText);
    return this.#keys.write(append, options, appendResponse);
  }

  /**
   * Deletes one key, or all selected keys. A range spares the keys of locks and elections, which
   * `list` omits too.
   *
   * @throws RequestError `TOO_MANY_KEYS` if one revision cannot delete them all; see the `atomic`
   * option
   */
  async delete(keys: DeleteSelector, options: DeleteOptions = {}): Promise<DeleteResponse> {
    checkFields("the delete options", options, DELETE_FIELDS);
    return (options.atomic === false ? deleteInBatches : deleteAtomically)(
      this.#keys.pinned(),
      keys,
      options,
    );
  }

  /**
   * Evaluates comparisons and then runs one of two lists of operations, atomically. Each of the
   * `answers` has the type that belongs to the operation at its position.
   */
  txn<const Then extends Branch = readonly never[], const Else extends Branch = readonly never[]>(
    request: TypedTxnRequest<Then, Else>,
    options?: CallOptions,
  ): Promise<TypedTxnResponse<Then, Else>>;
  async txn(request: TxnRequest, options: CallOptions = {}): Promise<TxnResponse> {
    checkFields("the txn options", options, CALL_FIELDS);
    const operation = toTxn(request, this.#keys.prefixText);
    return this.#keys.write(operation, options, (result) =>
      txnResponse(checkBounds(result, operation, this.#keys.prefix)),
    );
  }

  /**
   * Runs a function as a serializable transaction, and returns its result. If another write changes
   * what the function has read, the function runs again, so it should have no side effects. If it
   * throws, nothing is written. Its reads through other handles of this client are validated too.
   * Its writes through them fail with `INVALID_ARGUMENT`, as do those of work that it has started,
   * until it has committed.
   *
   * ```ts
   * await client.transaction(async (tx) => {
   *   if ((await tx.get("seats/12")) === undefined) tx.put("seats/12", "ann");
   * });
   * ```
   *
   * @throws RequestError `CONFLICT` if other writers keep it from committing for `callTimeoutMs`,
   * or for `attemptsMax` runs. If the outcome is
   * `unknown`, the last run's writes take effect at most once.
   */
  async transaction<Result>(
    run: (tx: Transaction) => Result | Promise<Result>,
    options: TransactionOptions = {},
  ): Promise<Result> {
    checkFields("the transaction options", options, TRANSACTION_FIELDS);
    if (typeof run !== "function")
      throw invalidArgument(
        "transaction requires a function; use txn for comparisons and operations",
      );
    return this.#keys.connection.traced("transaction", () =>
      runTransaction(
        this.#keys.pinned(),
        (attempt) => run(new Transaction(attempt, this.#keys.prefix)),
        options,
      ),
    );
  }

  /**
   * Watches a key or a key range. The watch continues on another node if its node fails. Without
   * `after` or `from`, it reports every write that this client starts after this call, and no write
   * that completed before it.
   *
   * ```ts
   * for await (const change of client.watch({ prefix: "carts/" }, { after: cursor })) {
   *   console.log(change.kind, change.key, change.entry?.text());
   *   cursor = change.cursor;
   * }
   * ```
   */
  watch(keys: KeySelector, options: WatchOptions = {}): Watch {
    checkFields("the watch options", options, WATCH_FIELDS);
    return this.#resources.watches.open(keys, options, this.#keys.prefix);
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
    checkFields("the mirror options", options, MIRROR_FIELDS);
    return Mirror.open(this.#keys, this.#resources.watches, keys, options);
  }

  /**
   * Returns the keys below a prefix, which its calls add to all keys and remove from all results.
   * A namespace shares its client's connection, and cannot access keys outside its prefix.
   *
   * @throws RequestError `INVALID_ARGUMENT` for a string that ends in a letter or a digit
   */
  namespace(prefix: BytesLike): Namespace {
    return this.#over(this.#keys.below(toNamespacePrefix(prefix)));
  }

  /**
   * Returns the keys below a prefix as JSON values. A Standard Schema, if given, validates them
   * on each read and write.
   *
   * @throws RequestError `INVALID_ARGUMENT` for a prefix that ends in a letter or a digit
   */
  collection<Input = unknown, Output = Input>(
    prefix: string,
    schema?: StandardSchemaV1<Input, Output>,
    options?: CollectionOptions,
  ): Collection<Input, Output> {
    return new Collection(
      this.#keys,
      (keys) => this.#over(keys),
      new RecordFormat(prefix, schema, options),
    );
  }

  /**
   * Returns a job queue. A Standard Schema, if given, validates each payload when it is added and
   * before it runs.
   */
  queue<Input = unknown, Output = Input>(
    name: string,
    schema?: StandardSchemaV1<Input, Output>,
  ): Queue<Input, Output, Namespace> {
    const home = { keys: this.#keys, over: (keys: PrefixedKeys) => this.#over(keys) };
    return new Queue(home, this.#resources, name, schema);
  }

  /** Lists the queues in use, by name. `names` selects them like keys; by default, all. */
  queues(
    names: KeySelector = { from: "" },
    options: ReadOptions = {},
  ): AsyncGenerator<QueueStatus, void> {
    checkFields("the queues options", options, READ_FIELDS);
    const { connection, prefix, prefixText } = this.#keys;
    const range = toKeyRange(names);
    return listQueues(connection, prefix?.range(range) ?? range, prefixText.length, options);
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
    checkFields("the lease options", options, LEASE_FIELDS);
    return this.#resources.leases.grant(options, "abandon");
  }

  /**
   * Waits for a lock, in FIFO order, and holds it until it is released. A lease
   * protects the lock: if this process dies, the next caller gets it.
   *
   * ```ts
   * await using lock = await client.lock("settle");
   * await client.txn({ compare: [lock.guard], then: [...] });
   * ```
   */
  async lock(name: BytesLike, options: LockOptions = {}): Promise<Lock> {
    checkFields("the lock options", options, LOCK_FIELDS);
    return new Lock(await limitWait(this.#keys, options, (own) => this.#claim(name, "", own)));
  }

  /**
   * Like {@link lock}, but returns `undefined` if another caller holds or is waiting for the lock.
   */
  async tryLock(name: BytesLike, options: ClaimOptions = {}): Promise<Lock | undefined> {
    checkFields("the tryLock options", options, CLAIM_FIELDS);
    const [own, { ttlSeconds: _, ...call }] = [toBytes(name), options];
    // A rejected caller then writes nothing, and blocks no one.
    if ((await this.leader(own, call)) !== undefined) return undefined;
    return this.#claim(own, "", { ...options, isTry: true }).then(
      (held) => new Lock(held),
      (failure: unknown) => (hasCode(failure, "LOCK_HELD") ? undefined : Promise.reject(failure)),
    );
  }

  /**
   * Waits for a lock, runs a function once, releases the lock, and returns the function's result.
   * Once the lock is lost, the function's writes through any handle of this client are rejected.
   * So are those of the work that it leaves running, unless it has succeeded.
   *
   * ```ts
   * await client.withLock("settle", ({ store }) => store.put("settled", "yes"));
   * ```
   *
   * @throws RequestError `LEASE_LOST` if the lock was lost before the function finished; `TIMEOUT`
   * after `waitMs`; `INVALID_ARGUMENT` inside a function that holds the same lock
   */
  async withLock<Result>(
    name: BytesLike,
    run: (holder: Holder) => Result | Promise<Result>,
    options: LockOptions = {},
  ): Promise<Result> {
    checkFields("the withLock options", options, LOCK_FIELDS);
    const work = this.#work(name, run, options);
    return this.#keys.connection.traced("withLock", () => runWithLock(work));
  }

  /**
   * Runs a function while this caller leads an election, with fenced writes as in {@link withLock}.
   * After a loss, an outage or a transient rejection, such as `NO_SPACE`, it waits for the
   * function to finish, campaigns, and runs it again.
   *
   * If the function finishes on its own, it settles with its result or error. It resolves with
   * `undefined` after the `signal` option or `close`, once the function finishes.
   */
  async lead<Result>(
    name: BytesLike,
    run: (holder: Holder) => Result | Promise<Result>,
    options: LeadOptions = {},
  ): Promise<Result | undefined> {
    checkFields("the lead options", options, { value: BYTES, ...CLAIM_FIELDS });
    const work = this.#work(name, run, options);
    const { connection } = this.#keys;
    const election = this.#wholeName(name);
    return runAsLeader({
      ...work,
      run: (fenced, signal, held) =>
        runAlone(run, `${connection.clusterId} ${election}`, async () => {
          signal.throwIfAborted();
          return work.run(fenced, signal, held);
        }),
    });
  }

  /**
   * Runs a function outside all enclosing locks and transactions, and returns its result. No lock
   * fences its calls, and no transaction validates or rejects them. The same goes for all work that
   * it starts. A holder's own `store` stays fenced even there, so the function receives the same
   * keys without the fence.
   *
   * ```ts
   * await store.unfenced((keys) => keys.delete("workers/1"));
   * ```
   */
  unfenced<Result>(run: (keys: Namespace) => Result): Result {
    if (typeof run !== "function") throw invalidArgument("unfenced requires a function");
    const keys = this.#keys.unfenced;
    return keys.connection.functions.outside(() => run(this.#over(keys)));
  }

  #work<Result>(
    name: BytesLike,
    run: (holder: Holder) => Result | Promise<Result>,
    { value = "", ...options }: LeadOptions & LockOptions,
  ): ClaimedWork<Result> {
    if (typeof run !== "function")
      throw invalidArgument(
        "withLock and lead expect a name, a function and options, in that order",
      );
    const [ownName, ownValue] = [toBytes(name), toBytes(value)];
    return {
      keys: this.#keys,
      holders: this.#resources.holders,
      options,
      claim: (own) => this.#claim(ownName, ownValue, own),
      confirm: (held) => confirmClaim(this, held, {}),
      release: (held) => releaseClaim(this, held),
      run: (fenced, signal, { revision: token }) =>
        run({ signal, store: this.#over(fenced), token }),
    };
  }

  /**
   * Waits until this client leads an election, in FIFO order. The leader's entry then
   * has `value`.
   */
  async campaign(
    name: BytesLike,
    value: BytesLike,
    options: LockOptions = {},
  ): Promise<Leadership> {
    checkFields("the campaign options", options, LOCK_FIELDS);
    const held = await limitWait(this.#keys, options, (own) => this.#claim(name, value, own));
    return new Leadership(held, this);
  }

  #over(keys: PrefixedKeys): Namespace {
    return new Namespace(keys, this.#resources);
  }

  #wholeName(name: BytesLike): string {
    return this.#keys.prefixText + toByteString(toBytes(name));
  }

  async #claim(
    name: BytesLike,
    value: BytesLike,
    options: ClaimOptions & { readonly isTry?: boolean },
  ): Promise<Claim> {
    const { connection, fences, prefixText: prefix } = this.#keys;
    const { holders, leases, watches, queueWatches } = this.#resources;
    checkOpen(this.#keys, holders);
    const checking = connection.checkWrite();
    if (checking !== undefined) await checking;
    // A lock that another client holds around this call would block it too.
    const enclosing = connection.functions.enclosing().flatMap((running) => running.fences);
    const isHeld = [...fences, ...enclosing].some((fence) =>
      fence.lock?.holds(connection.clusterId, this.#wholeName(name)),
    );
    if (options.isTry !== true && isHeld)
      throw invalidArgument(
        "this call would deadlock: it runs inside a function that already holds the same lock; acquire the lock only once",
      );
    const request: ClaimRequest = {
      name,
      value,
      prefix,
      id: leases.newClaimId(),
      grant: (asked) => leases.grant(asked, "revoke"),
      watches: queueWatches,
      watch: (keys, asked, sink) => watches.open(keys, asked, this.#keys.prefix, sink),
      outerLost: fences.at(-1)?.lost,
      ...options,
    };
    let held: Claim | undefined;
    try {
      held = await connection.traced("lock", () => claim(this, connection.deps, request));
      checkOpen(this.#keys, holders);
      return held;
    } catch (error) {
      held?.lease.lose("the client is closing");
      // `close` ends a wait by ending its lease.
      throw connection.isClosed && hasCode(error, "LEASE_LOST")
        ? closedError("not-applied")
        : error;
    }
  }

  /** Returns the election leader's entry; `undefined` if nobody leads. */
  async leader(name: BytesLike, options: CallOptions = {}): Promise<Entry | undefined> {
    checkFields("the leader options", options, CALL_FIELDS);
    return (await leaderOf(this, new ClaimQueue(name), options)).entry;
  }

  /**
   * Yields the election leader's entry, and again after each change; `undefined` if nobody
   * leads.
   */
  observe(
    name: BytesLike,
    options: { readonly signal?: AbortSignal | undefined } = {},
  ): AsyncGenerator<Entry | undefined> {
    checkFields("the observe options", options, { signal: SIGNAL });
    const backoff = new Backoff(this.#keys.connection.deps, "observe");
    return observeLeaders(this, new ClaimQueue(name), backoff, options.signal);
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
