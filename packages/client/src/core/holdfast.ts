import type {
  Operation,
  OperationResult,
  PointQuery,
  RangeQuery,
} from "@holdfast/protocol/commands";
import { type Priority, randomWireId } from "@holdfast/protocol/runtime";
import { AddressBook } from "./address-book.ts";
import { type CallTerms, same, TIMEOUT } from "./call.ts";
import {
  CALL_FIELDS,
  type CallOptions,
  DELETE_FIELDS,
  type DeleteOptions,
  GET_FIELDS,
  type GetOptions,
  PUT_FIELDS,
  type PutOptions,
  RANGE_FIELDS,
  type RangeOptions,
  type ReadOptions,
} from "./call-options.ts";
import { CLAIM_FIELDS, type Claim, type ClaimOptions, claim } from "./claims/claim.ts";
import { ClaimQueue } from "./claims/claim-queue.ts";
import { Leadership, leaderOf, observeLeaders } from "./claims/election.ts";
import { Lock } from "./claims/lock.ts";
import type { ClientLimits } from "./client-limits.ts";
import type { EndpointStatus, StatusSource } from "./cluster-status.ts";
import type { Entry } from "./entry.ts";
import { checkFields, SIGNAL } from "./fields.ts";
import { type BytesLike, type KeySelector, toKey } from "./key-selector.ts";
import {
  LEASE_FIELDS,
  LEASE_TTL_SECONDS,
  Lease,
  type LeaseOptions,
  toLeaseId,
  toRevoke,
  toTtlSeconds,
} from "./lease.ts";
import {
  type CompactAnswer,
  compactAnswer,
  type DeleteAnswer,
  deleteAnswer,
  entryOf,
  failureError,
  type PutAnswer,
  putAnswer,
  putAnswerWithPrevious,
  type RangeAnswer,
  rangeAnswer,
  resultError,
  type TxnAnswer,
  txnAnswer,
} from "./operation-answer.ts";
import { ReadBalancer } from "./read-balancer.ts";
import type { ReadAnswer } from "./read-queue.ts";
import { closedError, invalidArgument } from "./request-error.ts";
import type { Resilience } from "./resilience.ts";
import type { SessionClient } from "./session-client.ts";
import type { SessionPorts } from "./session-link.ts";
import {
  type TxnRequest,
  toCompact,
  toDelete,
  toPointQuery,
  toPut,
  toQuery,
  toRaiseRevision,
  toTxn,
} from "./transaction.ts";
import { WATCH_FIELDS, Watch, type WatchOptions, type WatchPorts } from "./watch/watch.ts";

/** The span of one call. */
export interface CallSpan {
  /** See {@link CallTerms.traceParent}. */
  readonly traceParent: string;
  /** Ends the span when the call has ended. Returns the same promise. */
  endWith<Result>(call: Promise<Result>): Promise<Result>;
}

export interface HoldfastOptions {
  /** The default timeout of calls, in ms. */
  readonly timeoutMs: number;
  /**
   * The default priority of calls.
   *
   * @default "normal"
   */
  readonly priority?: Priority | undefined;
  /** The client's zone. Serializable reads then use the nodes in this zone, if there are any. */
  readonly zone?: string | undefined;
  /** Without it the client can neither watch nor wait for a lock or an election. */
  readonly watching?: { readonly ports: WatchPorts; readonly limits: ClientLimits } | undefined;
  /**
   * Begins the span of a call; returns `undefined` if the caller belongs to no sampled trace.
   *
   * @default no call has a span
   */
  readonly startSpan?: ((operation: string) => CallSpan | undefined) | undefined;
}

const NO_OPTIONS = Object.freeze({});

/**
 * A connection to a cluster.
 *
 * - No write is applied twice, also after retries. If a write fails, the error's `outcome`
 *   is `applied`, `not-applied` or `unknown`.
 * - The calls of one event-loop iteration are sent in one message. Calls that are not separated by
 *   an `await` may take effect in any order.
 * - Unknown or contradicting fields in an argument fail with `INVALID_ARGUMENT`, before anything is sent.
 * - A missing key is `undefined`, not an exception. All exceptions are `HoldfastError`s.
 */
export class Holdfast implements AsyncDisposable {
  readonly #session: SessionClient;
  readonly #statusSource: StatusSource;
  readonly #timeoutMs: number;
  readonly #priority: Priority;
  /** The terms of calls without options. */
  readonly #defaultTerms: CallTerms;
  readonly #watching: HoldfastOptions["watching"];
  readonly #startSpan: HoldfastOptions["startSpan"];
  readonly #reads: ReadBalancer;
  readonly #watches = new Set<Watch>();
  /** With what {@link close} does to each. */
  readonly #leases = new Map<Lease, "abandon" | "revoke">();
  readonly #ports: Pick<SessionPorts, "clock" | "random">;
  #isClosed = false;

  constructor(session: SessionClient, statusSource: StatusSource, options: HoldfastOptions) {
    this.#session = session;
    this.#statusSource = statusSource;
    this.#timeoutMs = options.timeoutMs;
    this.#priority = options.priority ?? "normal";
    this.#defaultTerms = this.#terms({});
    this.#watching = options.watching;
    this.#startSpan = options.startSpan;
    this.#ports = session.ports;
    this.#reads = new ReadBalancer(session, options.zone ?? "");
    session.onClusterChanged = (error) => {
      this.#reads.reset();
      for (const watch of [...this.#watches]) watch.fail(error);
      for (const lease of [...this.#leases.keys()]) lease.abandon(error.message);
    };
  }

  /** The known addresses of the cluster's nodes, `host:port`. */
  get endpoints(): readonly string[] {
    return this.#session.addresses;
  }

  /** The address of the connected node; `undefined` while the client is connecting. */
  get endpoint(): string | undefined {
    return this.#session.address;
  }

  /** The state of the circuit breakers. */
  get resilience(): Resilience {
    const known = this.#session.resilience;
    const nodes = known.nodes.map((node) => ({ ...node, ...this.#reads.measured(node.address) }));
    return { ...known, nodes };
  }

  /** Reads one key. */
  get(key: BytesLike, options: GetOptions = NO_OPTIONS): Promise<Entry | undefined> {
    return startCall(() => {
      if (options !== NO_OPTIONS) checkFields("the options of get", options, GET_FIELDS);
      const { revision } = options;
      const query = revision === undefined ? toPointQuery(key) : toQuery(toKey(key), { revision });
      return this.#read(query, options, entryOf);
    });
  }

  /** Reads several keys at one revision. The whole result arrives in one message: set `limit` for large ranges. */
  async range(keys: KeySelector, options: RangeOptions = {}): Promise<RangeAnswer> {
    checkFields("the options of range", options, RANGE_FIELDS);
    return this.#read(toQuery(keys, options), options, rangeAnswer);
  }

  /** Writes one key. */
  put(key: BytesLike, value: BytesLike, options: PutOptions = NO_OPTIONS): Promise<PutAnswer> {
    return startCall(() => {
      if (options !== NO_OPTIONS) checkFields("the options of put", options, PUT_FIELDS);
      const operation = toPut(key, value, options);
      const toAnswer = operation.prevKv ? putAnswerWithPrevious : putAnswer;
      return this.#write(operation, options, toAnswer);
    });
  }

  /** Deletes one key, or all selected keys. */
  async delete(keys: KeySelector, options: DeleteOptions = {}): Promise<DeleteAnswer> {
    checkFields("the options of delete", options, DELETE_FIELDS);
    const operation = toDelete(keys, options.previous ?? false);
    return this.#write(operation, options, deleteAnswer);
  }

  /** Evaluates comparisons and then runs one of two lists of operations, atomically. */
  async txn(request: TxnRequest, options: CallOptions = {}): Promise<TxnAnswer> {
    checkFields("the options of txn", options, CALL_FIELDS);
    const operation = toTxn(request);
    return this.#write(operation, options, txnAnswer);
  }

  /**
   * Removes the history before `revision` on all nodes. Reads below it fail with `COMPACTED`. The
   * nodes free the disk space in the background.
   */
  async compact(revision: number, options: CallOptions = {}): Promise<CompactAnswer> {
    checkFields("the options of compact", options, CALL_FIELDS);
    return this.#write(toCompact(revision), options, compactAnswer);
  }

  /**
   * Raises the store's revision to `revision`, unless it is higher already, and returns the store's revision. The
   * skipped revisions have no changes. This is for tools that move data in from another store; it cannot be undone.
   *
   * @throws RequestError `PERMISSION_DENIED` without the role `root`; `INVALID_ARGUMENT` above 8 × 10^15.
   */
  async raiseRevision(revision: number, options: CallOptions = {}): Promise<number> {
    checkFields("the options of raiseRevision", options, CALL_FIELDS);
    const raised = await this.#write(toRaiseRevision(revision), options, same);
    if (raised.kind !== "raise-revision") throw resultError(raised, "raise-revision");
    return raised.revision;
  }

  /**
   * Watches one key or several. The watch continues on another node if its node fails. Without `from`, it reports every
   * write that this client starts after this call, and no write that ended before it.
   *
   * ```ts
   * for await (const change of client.watch({ prefix: "carts/" }, { from: revision + 1 })) {
   *   console.log(change.kind, change.key, change.entry?.text());
   * }
   * ```
   */
  watch(keys: KeySelector, options: WatchOptions = {}): Watch {
    checkFields("the options of watch", options, WATCH_FIELDS);
    if (this.#watching === undefined)
      throw invalidArgument("this client has no transport for watches");
    if (this.#isClosed) throw closedError("not-applied");
    const { ports, limits } = this.#watching;
    const addresses = new AddressBook(this.endpoints, {
      max: limits.addressesMax,
      start: ports.random.uint32(),
    });
    const watch = new Watch(ports, keys, {
      options,
      addresses,
      limits,
      knownAddresses: () => this.endpoints,
      acceptsCluster: (address, id) => this.#session.cluster.check(address, id) === undefined,
      revisionNow: (key, signal) => this.#session.revisionNow(key, signal),
      closed: (ended) => void this.#watches.delete(ended),
    });
    this.#watches.add(watch);
    return watch;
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
    return this.#grant(options, "abandon");
  }

  async #grant(options: LeaseOptions, atClose: "abandon" | "revoke"): Promise<Lease> {
    const { clock } = this.#ports;
    const ttlSeconds = toTtlSeconds(options.ttlSeconds ?? LEASE_TTL_SECONDS);
    const id = toLeaseId(options.id ?? BigInt(randomWireId(this.#ports.random)));
    const requestedAt = clock.now();
    const { signal } = options;
    const terms = signal === undefined ? {} : { signal };
    const granted = await this.#write({ kind: "lease-grant", id, ttlSeconds }, terms, same);
    if (granted.kind !== "lease-grant") throw resultError(granted, "lease-grant");
    // The client was closed while the reply was on its way: nobody would stop the renewals.
    if (this.#isClosed) throw closedError("applied");
    const session = this.#session;
    const lease: Lease = new Lease(
      { id, ttlSeconds, requestedAt },
      {
        clock,
        // Renewals continue after the trace in which the lease was granted, so they have no spans.
        write: (operation, timeoutMs) =>
          session.write(operation, this.#terms({ timeoutMs, priority: "critical" }), same),
        closed: (ended) => void this.#leases.delete(ended),
      },
    );
    this.#leases.set(lease, atClose);
    return lease;
  }

  /**
   * Revokes any lease by its id, and deletes the keys attached to it.
   *
   * @throws RequestError `LEASE_NOT_FOUND`
   */
  async revokeLease(id: bigint, options: CallOptions = {}): Promise<void> {
    checkFields("the options of revokeLease", options, CALL_FIELDS);
    const revoked = await this.#write(toRevoke(id), options, same);
    if (revoked.kind !== "lease-revoke") throw resultError(revoked, "lease-revoke");
  }

  /**
   * Renews any lease by its id; returns its time to live in seconds.
   *
   * @throws RequestError `LEASE_NOT_FOUND`
   */
  async renewLease(id: bigint, options: CallOptions = {}): Promise<number> {
    checkFields("the options of renewLease", options, CALL_FIELDS);
    const renewal = { kind: "lease-renew", ids: [toLeaseId(id)] } as const;
    const renewed = await this.#write(renewal, { priority: "critical", ...options }, same);
    if (renewed.kind !== "lease-renew") throw resultError(renewed, "lease-renew");
    const [ttlSeconds = 0] = renewed.ttls;
    if (ttlSeconds <= 0) throw failureError({ reason: "lease-not-found" });
    return ttlSeconds;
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

  /** Waits until this client leads an election, in the order of the callers. The leader's entry then has `value`. */
  async campaign(
    name: BytesLike,
    value: BytesLike,
    options: ClaimOptions = {},
  ): Promise<Leadership> {
    checkFields("the options of campaign", options, CLAIM_FIELDS);
    return new Leadership(await this.#claim(name, value, options), this);
  }

  #claim(name: BytesLike, value: BytesLike, options: ClaimOptions): Promise<Claim> {
    const grant = (asked: LeaseOptions) => this.#grant(asked, "revoke");
    return claim(this, this.#ports.clock, { name, value, grant, ...options });
  }

  /** Returns the entry of an election's leader; `undefined` if nobody leads. */
  async leader(name: BytesLike, options: CallOptions = {}): Promise<Entry | undefined> {
    checkFields("the options of leader", options, CALL_FIELDS);
    return (await leaderOf(this, new ClaimQueue(name), options)).entry;
  }

  /** Yields the entry of an election's leader, and again after each change; `undefined` if nobody leads. */
  observe(
    name: BytesLike,
    options: { readonly signal?: AbortSignal } = {},
  ): AsyncGenerator<Entry | undefined> {
    checkFields("the options of observe", options, { signal: SIGNAL });
    return observeLeaders(this, new ClaimQueue(name), options.signal);
  }

  /** Returns the status of each known node. A node that does not reply, or belongs to another cluster, is `down`. */
  async status(options: { readonly timeoutMs?: number } = {}): Promise<readonly EndpointStatus[]> {
    checkFields("the options of status", options, { timeoutMs: TIMEOUT });
    const timeoutMs = options.timeoutMs ?? this.#timeoutMs;
    return Promise.all(
      this.endpoints.map(async (endpoint): Promise<EndpointStatus> => {
        const status = await this.#statusSource.status(endpoint, timeoutMs);
        if (status.kind === "down" || status.clusterId === 0) return status;
        const reason = this.#session.cluster.check(endpoint, status.clusterId);
        return reason === undefined ? status : { kind: "down", endpoint, reason };
      }),
    );
  }

  /**
   * Closes the connection, ends all watches, and gives up all locks and leaderships after their `lost` signals. Other
   * leases expire. Open and later calls fail with `CLOSED`. Resolves when the node has ended the session, after a
   * second at most. A lock that no node has released by then ends with its lease.
   */
  async close(): Promise<void> {
    this.#isClosed = true;
    const claims = [...this.#leases].filter(([, atClose]) => atClose === "revoke");
    // The session sends at the end of the event-loop iteration, so the `lost` signals fire first.
    const closed = this.#session.close(claims.map(([{ id }]) => toRevoke(id)));
    for (const watch of [...this.#watches]) watch.close();
    for (const lease of [...this.#leases.keys()]) lease.abandon("the client was closed");
    this.#watching?.ports.transport.close();
    this.#reads.close();
    await closed;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  #write<Result>(
    operation: Operation,
    options: CallOptions,
    toResult: (result: OperationResult) => Result,
  ): Promise<Result> {
    const terms = this.#terms(options);
    const span = this.#startSpan?.(operation.kind);
    if (span === undefined) return this.#session.write(operation, terms, toResult);
    const { traceParent } = span;
    return span.endWith(this.#session.write(operation, { ...terms, traceParent }, toResult));
  }

  #read<Result>(
    query: PointQuery | RangeQuery,
    options: ReadOptions,
    toResult: (answer: ReadAnswer) => Result,
  ): Promise<Result> {
    const reads = options.serializable === true ? this.#reads : this.#session;
    const terms = this.#terms(options);
    const span = this.#startSpan?.("range");
    if (span === undefined) return reads.read(query, terms, toResult);
    const { traceParent } = span;
    return span.endWith(reads.read(query, { ...terms, traceParent }, toResult));
  }

  #terms(options: CallOptions): CallTerms {
    if (options === NO_OPTIONS) return this.#defaultTerms;
    const { signal, timeoutMs, priority = this.#priority } = options;
    return {
      signal,
      timeoutMs: timeoutMs ?? this.#timeoutMs,
      needsQuorum: timeoutMs === undefined,
      priority,
    };
  }
}

/** Starts a call without an `async` function, whose promise would cost as much as the rest of the call. */
function startCall<Result>(start: () => Promise<Result>): Promise<Result> {
  try {
    return start();
  } catch (error) {
    return Promise.reject(error);
  }
}
