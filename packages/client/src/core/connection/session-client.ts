import {
  type Operation,
  type OperationResult,
  operationBytes,
  type PointQuery,
  pointQuery,
  type QueueQuery,
  type QueueQueryResult,
  type RangeQuery,
} from "@holdfast/protocol/commands";
import {
  below,
  continuousOf,
  DivergingRandom,
  type Outcome,
  type Revision,
} from "@holdfast/protocol/runtime";
import type { ClientLimits } from "../base/client-limits.ts";
import {
  abortedError,
  closedError,
  detailsOf,
  RequestError,
  timeoutError,
  tooLargeError,
} from "../base/request-error.ts";
import { Call, type CallConstraints, DeadlineTimer, same, TIMEOUT_MS_MAX } from "../calls/call.ts";
import type { ReadResponse } from "../calls/operation-response.ts";
import { AddressBook } from "./address-book.ts";
import { AddressRecords } from "./address-records.ts";
import { Backoff, type BackoffDeps } from "./backoff.ts";
import { ClusterIdentity } from "./cluster-identity.ts";
import { QuorumBreaker } from "./quorum-breaker.ts";
import { ReadCall, ReadQueue } from "./read-queue.ts";
import { RequestDispatcher } from "./request-dispatcher.ts";
import type { Resilience } from "./resilience.ts";
import { RetryBudget } from "./retry-budget.ts";
import {
  END_SESSION_MS,
  type KeyspaceRoute,
  type SessionDeps,
  SessionLink,
  type SessionMember,
} from "./session-link.ts";
import { SESSION_PROTOCOL, type StartedReply } from "./session-transport.ts";
import { SlowNodes } from "./slow-nodes.ts";
import { WatchMonitor } from "./watch-monitor.ts";
import { WriteCall, WriteWindow } from "./write-window.ts";

export interface SessionClientOptions {
  readonly addresses: readonly string[];
  readonly limits: ClientLimits;
  /**
   * Whether calls are retried when the connection breaks. Otherwise they fail with `UNAVAILABLE`.
   *
   * @default true
   */
  readonly repeatsCalls?: boolean;
  /** The cluster of another session. Only that session may move to a new cluster. */
  readonly cluster?: ClusterIdentity;
  /** Present if the client has chosen a keyspace. */
  readonly route?: KeyspaceRoute | undefined;
  /**
   * Receives messages for the operator: a node belongs to another cluster, or a rejection persists.
   */
  readonly warn?: (message: string) => void;
}

type ConnectCall = Call<"connect", undefined, undefined>;
type AnyCall = ConnectCall | WriteCall | ReadCall;

/** Any key: the response only shows that there is a quorum. */
const PROBED_KEY: Uint8Array = Uint8Array.of(0);

const NO_REPLY: RequestError = new RequestError({
  code: "UNAVAILABLE",
  message: "the node is not responding",
  outcome: "not-applied",
  retryable: true,
});

/** Estimated size of a query without its keys. */
const QUERY_OVERHEAD_BYTES = 64;

/**
 * Takes operations and returns their results; applies each write exactly once (decision 29).
 * Applications use `Holdfast`, which is built on this class.
 *
 * All calls in one event-loop iteration share one message and may take effect in any order. Every
 * call ends: with its result, an error, its deadline or its signal. The error's `outcome` says
 * whether a write took effect.
 */
export class SessionClient {
  readonly deps: SessionDeps & BackoffDeps;
  readonly limits: ClientLimits;
  readonly cluster: ClusterIdentity;
  readonly records: AddressRecords;
  readonly slowNodes: SlowNodes;
  readonly watchMonitor: WatchMonitor;
  /**
   * Called when the client has moved to another cluster or its keyspace is gone, with the error of
   * its open writes.
   */
  onClusterChanged: ((error: RequestError) => void) | undefined;
  /** The source of all ids and nonces, which must differ from those of a copy of this process. */
  readonly #random: DivergingRandom;
  readonly #link: SessionLink;
  readonly #writes: WriteWindow;
  readonly #reads: ReadQueue;
  readonly #dispatcher: RequestDispatcher;
  readonly #deadlines: DeadlineTimer;
  readonly #breaker: QuorumBreaker;
  readonly #connecting = new Set<ConnectCall>();
  readonly #hasKeyspace: boolean;
  /** The size limit of the latest node. */
  #nodeBytesMax = Number.POSITIVE_INFINITY;
  #closing: Promise<void> | undefined;

  constructor(deps: SessionDeps, options: SessionClientOptions) {
    const { addresses, limits, repeatsCalls = true } = options;
    this.#random = new DivergingRandom(deps.random, continuousOf(deps.clock));
    this.deps = { ...deps, random: this.#random, warn: options.warn };
    this.limits = limits;
    this.#hasKeyspace = options.route !== undefined;
    const ownsCluster = options.cluster === undefined;
    this.cluster = options.cluster ?? new ClusterIdentity(deps.clock, options.warn);
    if (ownsCluster) this.cluster.onForeign = () => this.#link.updateAddresses();
    this.#breaker = new QuorumBreaker(deps.clock, limits.outageMs);
    this.#writes = new WriteWindow(this.#random, limits);
    this.#reads = new ReadQueue(limits);
    this.#deadlines = new DeadlineTimer(deps.clock, (now) => this.#expireCalls(now));
    const start = below(deps.random, addresses.length);
    const book = new AddressBook(addresses, { max: limits.addressesMax, start });
    this.records = new AddressRecords(deps.clock, deps.random, book);
    const budget = new RetryBudget(deps.clock, deps.random, limits);
    const probeDeps = { ...deps, cluster: this.cluster };
    this.slowNodes = new SlowNodes(probeDeps, this.records, () => {
      this.#link.reviewNode();
      this.watchMonitor.review();
    });
    this.watchMonitor = new WatchMonitor(probeDeps, this.slowNodes, {
      address: () => this.address,
      lastFailure: () => this.records.lastFailure?.message,
      warn: (message) => options.warn?.(message),
    });
    const { records, slowNodes, cluster } = this;
    const parts = { book, records, slowNodes, budget, cluster, route: options.route };
    this.#link = new SessionLink(deps, limits, parts, {
      keyspaceMissing: (error) => {
        this.#failCalls(error, () => true);
        if (!ownsCluster) return;
        this.cluster.forget();
        this.#leaveCluster(error);
      },
      clusterChanged: ownsCluster ? (address, id) => this.#changeCluster(address, id) : undefined,
      startFrame: () => ({
        kind: "start",
        protocol: SESSION_PROTOCOL,
        sessionId: this.#writes.session,
      }),
      started: (reply) => this.#started(reply),
      received: (reply) => {
        this.#dispatcher.received(reply);
        if (reply.kind === "started") this.watchMonitor.review();
      },
      disconnected: () => {
        this.#dispatcher.disconnected();
        const { lastFailure } = this.records;
        if (!repeatsCalls && lastFailure !== undefined)
          this.#failCalls(lastFailure, ({ kind }) => kind !== "connect");
      },
      rejectedByAll: (error) => this.#failCalls(error, () => true),
      noQuorum: (error) => this.#quorumLost(error),
      isIdle: () => !this.#dispatcher.awaitsReply,
    });
    this.#dispatcher = new RequestDispatcher(deps, limits, {
      link: this.#link,
      budget,
      writes: this.#writes,
      reads: this.#reads,
      quorumResponded: () => this.#breaker.succeeded(),
    });
  }

  /**
   * The known addresses: those given by the user, then those learnt from nodes. A new array after
   * each report.
   */
  get addresses(): readonly string[] {
    return this.#link.addresses;
  }

  /** The address of the connected node. */
  get address(): string | undefined {
    return this.#link.address;
  }

  /** The latest revision in any result. */
  get latestRevision(): Revision {
    return this.#dispatcher.latestRevision;
  }

  /** The members that the node has reported. */
  get members(): readonly SessionMember[] {
    return this.#link.members;
  }

  /**
   * The nodes with a replica of the chosen keyspace; empty if the client has chosen none, or knows
   * none yet.
   */
  get replicaAddresses(): readonly string[] {
    if (!this.#hasKeyspace) return [];
    return this.addresses.filter((known) => this.members.some(({ address }) => address === known));
  }

  /** Whether the cluster is known to have deletions that spare the keys of locks and elections. */
  get sparesClaims(): boolean {
    return this.#writes.hasSeventhLevel;
  }

  get isClosed(): boolean {
    return this.#closing !== undefined;
  }

  /** Whether a node belongs to the cluster of this client. `ids` are those of all its keyspaces. */
  acceptsNode(address: string, ids: readonly number[]): boolean {
    return this.cluster.id === 0 ? this.#link.isTrusted(address) : ids.includes(this.cluster.id);
  }

  /** See `Holdfast.resilience`. */
  get resilience(): Resilience {
    const nodes = this.addresses.map((address) => ({
      address,
      breaker: this.slowNodes.isAvoided(address) ? "open" : this.records.breaker(address),
      reads: 0,
      readMs: undefined,
    }));
    const { error } = this.#breaker;
    return {
      cluster: { breaker: error === undefined ? "closed" : "open", reason: error?.message },
      nodes,
      degradationLevel: this.#link.degradationLevel,
    };
  }

  /**
   * Connects; resolves when a node has accepted the stream. If this fails, the client is closed.
   */
  async open(terms: CallConstraints): Promise<void> {
    const call: ConnectCall = new Call("connect", undefined, this.#start(0, terms), same);
    this.#connecting.add(call);
    try {
      if (this.#begin(call)) this.#link.open();
      await call.promise;
    } catch (error) {
      void this.close();
      throw error;
    }
  }

  /** Connects in the background, in place of {@link open}. Calls wait for the connection. */
  start(): void {
    this.#link.open();
  }

  /** Connects again if the keyspace was missing. Reads and writes do so automatically. */
  wake(): void {
    this.#link.wake();
  }

  /**
   * Applies one operation exactly once. `toResult` converts the result for the caller.
   *
   * @throws RequestError `INVALID_ARGUMENT` for a timeout out of range. All other errors reject the
   * promise.
   */
  write<Result>(
    operation: Operation,
    terms: CallConstraints,
    toResult: (result: OperationResult) => Result,
  ): Promise<Result> {
    const start = this.#start(operationBytes(operation), terms);
    const call = new WriteCall("write", operation, start, toResult);
    if (this.#admit(call)) this.#enqueue(call, this.#writes.add(call));
    return call.promise as Promise<Result>;
  }

  /**
   * Serves one query. `toResult` converts the response for the caller.
   *
   * @throws RequestError as {@link write} does
   */
  read<Result>(
    query: PointQuery | RangeQuery,
    terms: CallConstraints,
    toResult: (response: ReadResponse) => Result,
  ): Promise<Result> {
    const keyBytes =
      typeof query === "string" ? query.length : query.key.length + query.rangeEnd.length;
    const bytes = keyBytes + QUERY_OVERHEAD_BYTES;
    return this.#read(query, bytes, terms, toResult as (response: unknown) => Result);
  }

  /** Like {@link read}, for queues. */
  readQueue<Query extends QueueQuery>(
    query: Query,
    terms: CallConstraints,
  ): Promise<QueueQueryResult<Query["of"]>> {
    const bytes = query.key.length + QUERY_OVERHEAD_BYTES;
    return this.#read(query, bytes, terms, (result) => result as QueueQueryResult<Query["of"]>);
  }

  #read<Result>(
    query: ReadCall["request"],
    bytes: number,
    terms: CallConstraints,
    toResult: (response: unknown) => Result,
  ): Promise<Result> {
    const call = new ReadCall("read", query, this.#start(bytes, terms), toResult);
    if (this.#admit(call)) this.#enqueue(call, this.#reads.add(call));
    return call.promise as Promise<Result>;
  }

  /**
   * Returns a revision that includes all completed writes, and none that this client starts
   * from now on: those wait for the response. The user needs permission to read `key`. Waits
   * for a quorum until `signal` fires.
   */
  async revisionNow(key: Uint8Array, signal: AbortSignal): Promise<Revision> {
    const endBarrier = this.#writes.beginBarrier();
    // Critical writes, such as lease renewals, may wait for this read.
    const terms = { signal, timeoutMs: TIMEOUT_MS_MAX, priority: "critical" } as const;
    const read = () => this.read({ ...pointQuery(key), countOnly: true }, terms, same);
    try {
      return (await new Backoff(this.deps, "a watch").outlast(read, signal)).revision;
    } finally {
      endBarrier();
      this.#dispatcher.scheduleSend();
    }
  }

  /**
   * Fails all open calls with `CLOSED` immediately, and tries to apply `lastWrites`. Resolves when
   * the node has ended the session and the stream, after a second at most.
   */
  close(lastWrites: readonly Operation[] = []): Promise<void> {
    this.#closing ??= this.#close(lastWrites);
    return this.#closing;
  }

  async #close(lastWrites: readonly Operation[]): Promise<void> {
    const { clock } = this.deps;
    const deadline = clock.now() + END_SESSION_MS;
    for (const call of [...this.#calls()]) this.#end(call, closedError);
    if (lastWrites.length > 0) {
      const terms = { timeoutMs: END_SESSION_MS, priority: "critical" } as const;
      // These writes are admitted, because `#closing` is set only at the first `await`.
      await Promise.allSettled(lastWrites.map((operation) => this.write(operation, terms, same)));
    }
    this.#deadlines.stop();
    this.#dispatcher.stop();
    this.slowNodes.clear();
    const leftMs = deadline - clock.now();
    if (this.#writes.mayEndSession && leftMs > 0) await this.#link.endSession(leftMs);
    else this.#link.close();
  }

  /**
   * Queued writes fail too, because they may depend on what the caller read from the former
   * cluster.
   */
  #changeCluster(address: string, clusterId: number): void {
    const error = this.cluster.replace(address, clusterId);
    this.#failCalls(error, ({ kind }) => kind === "write");
    this.#leaveCluster(error);
  }

  #leaveCluster(error: RequestError): void {
    this.#breaker.succeeded();
    this.slowNodes.clear();
    this.#dispatcher.clusterChanged();
    this.onClusterChanged?.(error);
  }

  #quorumLost(error: RequestError): void {
    this.#unanswered(this.#failCalls(error, needsQuorum), error);
  }

  /** Call this with calls that ended because no quorum responded. They may open the breaker. */
  #unanswered(calls: readonly AnyCall[], reason: RequestError): void {
    const starts = calls
      .filter(
        (call) =>
          call.kind === "write" || (call.kind === "read" && call.terms.serializable !== true),
      )
      .filter(({ rejection }) => rejection?.code !== "CLUSTER_VERSION")
      .filter(({ terms }) => terms.neededAt === undefined || terms.neededAt() !== undefined)
      .map(({ deadline, terms }) => deadline - terms.timeoutMs);
    if (starts.length === 0 || !this.#breaker.failed(Math.min(...starts), reason)) return;
    this.#failCalls(this.#breaker.error ?? reason, needsQuorum);
    this.#probe();
  }

  /** Sends a read that waits until there is a quorum. Its response closes the breaker. */
  #probe(): void {
    const terms = { timeoutMs: TIMEOUT_MS_MAX };
    this.read(pointQuery(PROBED_KEY), terms, same).catch(() => this.#breaker.succeeded());
  }

  #start(bytes: number, terms: CallConstraints) {
    const now = this.deps.clock.now();
    this.#random.mix(now);
    return { bytes, terms, now };
  }

  #admit(call: WriteCall | ReadCall): boolean {
    if (this.#closing !== undefined) call.fail(closedError("not-applied"));
    else if (call.bytes > this.#operationBytesMax) call.fail(this.#tooLarge(call, "not-applied"));
    else if (needsQuorum(call) && this.#breaker.error !== undefined) call.fail(this.#breaker.error);
    return !call.settled;
  }

  get #operationBytesMax(): number {
    return Math.min(this.limits.operationBytesMax, this.#nodeBytesMax);
  }

  #tooLarge({ bytes }: AnyCall, outcome: Outcome): RequestError {
    const max = this.#operationBytesMax;
    const setting =
      max === this.#nodeBytesMax
        ? "clients.requestBytesMax"
        : "the client's limits.operationBytesMax";
    return tooLargeError({ bytes, max, setting, outcome });
  }

  /** A node would end the whole stream at a request that is far too large. */
  #adoptSizeLimit({ requestBytesMax }: StartedReply): void {
    const max = requestBytesMax || Number.POSITIVE_INFINITY;
    if (max === this.#nodeBytesMax) return;
    this.#nodeBytesMax = max;
    for (const call of [...this.#calls()].filter(({ bytes }) => bytes > max))
      this.#end(call, (outcome) => this.#tooLarge(call, outcome));
  }

  #enqueue(call: WriteCall | ReadCall, rejection: RequestError | undefined): void {
    if (rejection !== undefined) call.fail(rejection);
    else if (this.#begin(call)) {
      this.#link.wake();
      this.#dispatcher.scheduleSend();
    }
  }

  /** Starts tracking a call's signal and deadline; false if the signal has fired already. */
  #begin(call: AnyCall): boolean {
    const { signal } = call.terms;
    if (signal !== undefined) {
      const abort = (): void => {
        this.#end(call, (outcome) => abortedError(outcome, signal.reason));
        // The call may have filled the window, and its reply will not cause the next send.
        this.#dispatcher.scheduleSend();
      };
      if (signal.aborted) {
        abort();
        return false;
      }
      call.onAbort(signal, abort);
    }
    this.#deadlines.add(call.deadline);
    return true;
  }

  #started(reply: StartedReply): void {
    this.#random.mix(reply.seed ?? 0);
    for (const call of this.#connecting) call.answer(undefined);
    this.#connecting.clear();
    this.#adoptSizeLimit(reply);
    this.#dispatcher.started(reply);
    this.watchMonitor.review();
  }

  #failCalls(error: RequestError, isAffected: (call: AnyCall) => boolean): readonly AnyCall[] {
    const affected = [...this.#calls()].filter(isAffected);
    for (const call of affected) {
      this.#end(call, (outcome) => new RequestError({ ...detailsOf(error), outcome }));
    }
    return affected;
  }

  /** Ends a call without a reply. The error says whether the operation may have been applied. */
  #end(call: AnyCall, failure: (outcome: Outcome) => RequestError): void {
    call.fail(failure(this.#abandon(call)));
  }

  #abandon(call: AnyCall): Outcome {
    if (call.kind === "write") return this.#writes.abandon(call);
    if (call.kind === "read") this.#reads.abandon(call);
    else this.#connecting.delete(call);
    return "not-applied";
  }

  *#calls(): Generator<AnyCall> {
    yield* this.#connecting;
    yield* this.#writes.calls();
    yield* this.#reads.calls();
  }

  /** Fails the calls whose deadline has passed; returns the earliest deadline of the others. */
  #expireCalls(now: number): number {
    let earliest = Number.POSITIVE_INFINITY;
    const expired: AnyCall[] = [];
    for (const call of this.#calls()) {
      const { deadline } = call;
      if (deadline <= now) expired.push(call);
      else if (deadline < earliest) earliest = deadline;
    }
    const lastFailure =
      this.#dispatcher.lastRejection ?? (this.#link.isReady ? undefined : this.records.lastFailure);
    for (const call of expired) {
      this.#end(call, (outcome) =>
        timeoutError(call.terms.timeoutMs, outcome, lastFailure ?? call.rejection),
      );
    }
    if (expired.length > 0) {
      this.#unanswered(expired, lastFailure ?? NO_REPLY);
      this.#dispatcher.scheduleSend();
    }
    return earliest;
  }
}

function needsQuorum({ terms }: AnyCall): boolean {
  return terms.needsQuorum === true;
}
