import type {
  Operation,
  OperationResult,
  PointQuery,
  QueueQuery,
  QueueQueryResult,
  RangeQuery,
} from "@holdfast/protocol/commands";
import type { EventLoop, Priority } from "@holdfast/protocol/runtime";
import type { ClientLimits } from "../base/client-limits.ts";
import { invalidArgument, type RequestError } from "../base/request-error.ts";
import { type CallConstraints, same } from "../calls/call.ts";
import type { CallOptions, ReadOptions } from "../calls/call-options.ts";
import type { ReadResponse } from "../calls/operation-response.ts";
import type { StatusSource } from "../cluster/cluster-status.ts";
import { firstRejection } from "../functions/owners.ts";
import {
  type FunctionTracker,
  NO_TRACKER,
  type RunningFunction,
} from "../functions/running-function.ts";
import type { BackoffDeps } from "./backoff.ts";
import { ReadBalancer } from "./read-balancer.ts";
import type { SessionClient } from "./session-client.ts";

/** Creates the spans of a client's calls. */
export interface CallTracer {
  /**
   * Returns `undefined` if the caller belongs to no sampled trace. Otherwise runs `call` in a new
   * span, and passes it {@link CallConstraints.traceParent}.
   */
  trace<Result>(
    operation: string,
    call: (traceParent: string | undefined) => Promise<Result>,
  ): Promise<Result> | undefined;
  /** The caller's span in W3C `traceparent` format, for a job to carry. */
  parent(): string | undefined;
  /** Runs a job's handler in a span that continues the trace of its producer. */
  resume(
    traceParent: string,
    job: { readonly queue: string; readonly id: string },
    handle: () => unknown,
  ): unknown;
}

export interface ConnectionOptions {
  /** Whether this process runs the only member of the store. */
  readonly isLocal?: boolean | undefined;
  /** Default: `default`, or the one to which the user is bound. */
  readonly keyspace?: string | undefined;
  /** The default call timeout, in ms. */
  readonly timeoutMs: number;
  /**
   * The default call priority.
   *
   * @default "normal"
   */
  readonly priority?: Priority | undefined;
  /** The client's zone. Serializable reads then use the nodes in this zone, if there are any. */
  readonly zone?: string | undefined;
  /** Default: no call has a span. */
  readonly tracer?: CallTracer | undefined;
  /** Without it, only the handle that a function receives belongs to its transaction or lock. */
  readonly functions?: FunctionTracker | undefined;
}

/** The name of the method that sends an operation. */
export function callNameOf(operation: Operation): string {
  if (operation.kind === "delete-range") return "delete";
  if (operation.kind !== "put") return operation.kind;
  if (operation.amount !== undefined) return "add";
  if (operation.isAppend) return "append";
  return operation.ignoreValue ? "expire" : "put";
}

/** The options of a read that may start before its caller needs it. */
export type AheadOptions = CallOptions & Pick<CallConstraints, "neededAt">;

export const NO_OPTIONS: Readonly<Record<never, never>> = Object.freeze({});

/** Sends the reads and writes of a client and all its namespaces. */
export class Connection {
  readonly deps: BackoffDeps;
  readonly reads: ReadBalancer;
  readonly eventLoop: EventLoop;
  readonly functions: FunctionTracker;
  /**
   * The error of the latest move to another cluster. Revisions from before it mean nothing after
   * it.
   */
  lastClusterChange: RequestError | undefined;
  family: object = this;
  origin: object = this;
  readonly keyspace: string;
  readonly #session: SessionClient;
  readonly #nodes: StatusSource;
  readonly isLocal: boolean;
  readonly timeoutMs: number;
  readonly #priority: Priority;
  /** The constraints for calls without options. */
  readonly #defaultTerms: CallConstraints;
  readonly tracer: CallTracer | undefined;
  readonly #closed = new AbortController();

  constructor(session: SessionClient, nodes: StatusSource, options: ConnectionOptions) {
    this.#nodes = nodes;
    this.keyspace = options.keyspace ?? "default";
    this.functions = options.functions ?? NO_TRACKER;
    this.isLocal = options.isLocal ?? false;
    this.#session = session;
    this.eventLoop = session.deps.eventLoop;
    this.timeoutMs = options.timeoutMs;
    this.#priority = options.priority ?? "normal";
    this.#defaultTerms = this.#terms({});
    this.tracer = options.tracer;
    this.deps = session.deps;
    this.reads = new ReadBalancer(session, options.zone ?? "");
  }

  get isClosed(): boolean {
    return this.#closed.signal.aborted;
  }

  /** Fires when the client stops accepting calls. */
  get closed(): AbortSignal {
    return this.#closed.signal;
  }

  get limits(): ClientLimits {
    return this.#session.limits;
  }

  /** Each keyspace has its own. */
  get clusterId(): number {
    return this.#session.cluster.id;
  }

  /** See {@link SessionClient.sparesClaims}. */
  get sparesClaims(): boolean {
    return this.#session.sparesClaims;
  }

  /** Returns `undefined` if the lease has ended, or if the client is switching nodes. */
  async leaseSeconds(id: bigint): Promise<number | undefined> {
    const { address, limits } = this.#session;
    if (this.#nodes.leaseSeconds === undefined)
      throw invalidArgument("this client has no lease TTL transport");
    return address === undefined
      ? undefined
      : this.#nodes.leaseSeconds(address, id, limits.stallMs);
  }

  write<Result>(
    operation: Operation,
    options: CallOptions,
    toResult: (result: OperationResult) => Result,
    name: string = callNameOf(operation),
  ): Promise<Result> {
    const terms = this.#terms(options);
    return (
      this.tracer?.trace(name, (traceParent) =>
        this.#session.write(operation, { ...terms, traceParent }, toResult),
      ) ?? this.#session.write(operation, terms, toResult)
    );
  }

  /** The functions of this client, in any of its keyspaces, that enclose the caller. */
  enclosing(): readonly RunningFunction[] {
    const all = this.functions.enclosing();
    if (all.length === 0) return all;
    return all.filter(({ connection }) => connection.family === this.family);
  }

  /**
   * Call this before a write that no transaction can contain. If it returns a promise, a commit is
   * in flight, and the caller must await that.
   *
   * @throws RequestError `INVALID_ARGUMENT` for the work of a transaction that has not committed
   */
  checkWrite(): Promise<void> | undefined {
    const transactions = this.enclosing().filter(({ isTransaction }) => isTransaction);
    const rejection = firstRejection(transactions);
    if (rejection !== undefined) throw rejection;
    return transactions[0]?.ended.then(() => this.checkWrite());
  }

  /** Runs a call that consists of other calls in a span of its own. */
  traced<Result>(name: string, call: () => Promise<Result>): Promise<Result> {
    return this.tracer?.trace(name, call) ?? call();
  }

  read<Result>(
    query: PointQuery | RangeQuery,
    options: ReadOptions,
    toResult: (response: ReadResponse) => Result,
  ): Promise<Result> {
    const reads = options.serializable === true ? this.reads : this.#session;
    const terms = this.#terms(options);
    const name = typeof query === "string" || query.rangeEnd.length === 0 ? "get" : "range";
    return (
      this.tracer?.trace(name, (traceParent) =>
        reads.read(query, { ...terms, traceParent }, toResult),
      ) ?? reads.read(query, terms, toResult)
    );
  }

  readQueue<Query extends QueueQuery>(
    query: Query,
    options: ReadOptions,
  ): Promise<QueueQueryResult<Query["of"]>> {
    const serializable = options.serializable === true;
    const terms = this.#terms(options);
    const needsQuorum = terms.needsQuorum === true && !serializable;
    return this.#session.readQueue(query, { ...terms, serializable, needsQuorum });
  }

  /**
   * For lease renewals and workers, which outlive the trace of their start, and so have no spans.
   */
  writeUntraced(operation: Operation, options: CallOptions): Promise<OperationResult> {
    return this.#session.write(operation, this.#terms(options), same);
  }

  /** Fires {@link closed}. The session stays open for the client's last writes. */
  markClosed(): void {
    this.#closed.abort();
  }

  #terms(options: AheadOptions): CallConstraints {
    if (options === NO_OPTIONS) return this.#defaultTerms;
    const { signal, timeoutMs, priority = this.#priority, neededAt } = options;
    return {
      signal,
      neededAt,
      timeoutMs: timeoutMs ?? this.timeoutMs,
      needsQuorum: timeoutMs === undefined,
      priority,
    };
  }
}
