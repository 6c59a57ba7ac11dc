import {
  ADMISSION_LIMITS,
  type AdmissionLimits,
  AlarmService,
  ClusterService,
  ElectionService,
  Executor,
  Headers,
  HealthService,
  KeyspaceShare,
  LeaseService,
  LockQueue,
  LockService,
  MaintenanceService,
  PrefixSizeService,
  type RateLimit,
  ReplicaCalls,
  RequestMeter,
  ResponseMemoryLimiter,
  type ResponseMemoryLimits,
  SESSION_LIMITS,
  type SessionLimits,
  SessionService,
  TakeService,
  type TraceRequest,
  type WatchLimits,
  WatchService,
} from "@holdfast/api";
import { FIRST_GROUP, type Logger, type Millis } from "@holdfast/base";
import type { Keyspace, KeyspaceHost, Keyspaces } from "@holdfast/keyspaces";
import {
  DEFAULT_OPERATION_LIMITS,
  type OperationLimits,
  type OperationResult,
} from "@holdfast/protocol/commands";
import type { NodeBudgets, ReplicaApi } from "@holdfast/replica";
import { REPLY_BYTES_MAX, rowLayout } from "@holdfast/state-machine";

export interface ServiceOptions {
  /** The node logs requests that take longer, in ms. */
  readonly slowRequestMs: Millis;
  /** @default DEFAULT_OPERATION_LIMITS */
  readonly operationLimits?: OperationLimits;
  /** @default ADMISSION_LIMITS */
  readonly admissionLimits?: AdmissionLimits;
  /** @default RESPONSE_MEMORY_LIMITS */
  readonly answerLimits?: ResponseMemoryLimits;
  /** @default SESSION_LIMITS */
  readonly sessionLimits?: SessionLimits;
  /** @default WATCH_LIMITS */
  readonly watchLimits?: Partial<WatchLimits>;
  /** The size limit of a read that is not streamed, in bytes. Default: REPLY_BYTES_MAX. */
  readonly replyBytesMax?: number;
  /** Default: the node exports no traces. */
  readonly trace?: TraceRequest | undefined;
  /** Encodes the results of a batch of the SDK. Default: in one step. */
  readonly encodeResults?: (
    results: readonly OperationResult[],
  ) => Uint8Array | Promise<Uint8Array>;
}

/** The replica whose clients the services serve. */
interface ServedReplica {
  /** Returns the current entry in the catalogue. `default` has none. */
  readonly keyspace: (() => Keyspace) | undefined;
  readonly replica: ReplicaApi;
  readonly logger: Logger;
}

/** What clients can ask of one replica. */
export interface KeyspaceServices extends ServedReplica {
  readonly meter: RequestMeter;
  readonly calls: ReplicaCalls;
  readonly headers: Headers;
  readonly executor: Executor;
  readonly watches: WatchService;
  readonly lease: LeaseService;
  readonly locks: LockService;
  readonly elections: ElectionService;
  readonly takes: TakeService;
  readonly sessions: SessionService;
  readonly cluster: ClusterService;
  readonly maintenance: MaintenanceService;
  readonly prefixSizes: PrefixSizeService;
  readonly alarms: AlarmService;
  readonly health: HealthService;
}

/** Creates the services of each replica on a node, and holds what they share. */
export class NodeServices {
  /** Counts the requests of all keyspaces, and samples the keys of `default`. */
  readonly meter: RequestMeter;
  /** Whether SDK clients should avoid the node with this name. */
  isDegraded: (node: string) => boolean = () => false;
  readonly #host: KeyspaceHost;
  readonly #keyspaces: Keyspaces;
  readonly #budgets: NodeBudgets;
  readonly #options: ServiceOptions;
  readonly #responses: ResponseMemoryLimiter;
  readonly #streamedResponses: ResponseMemoryLimiter;
  readonly #watchMemory = { bytes: 0, replicaCount: () => this.#budgets.replicaCount };
  readonly #waiting = { bytes: 0 };

  constructor(
    keyspaces: Keyspaces,
    budgets: NodeBudgets,
    host: KeyspaceHost,
    options: ServiceOptions,
  ) {
    this.#host = host;
    this.#keyspaces = keyspaces;
    this.#budgets = budgets;
    this.#options = options;
    this.meter = new RequestMeter(host.clock, host.random, host.logger, options.slowRequestMs);
    this.meter.trace = options.trace;
    this.#responses = new ResponseMemoryLimiter(host.clock, options.answerLimits);
    this.#streamedResponses = new ResponseMemoryLimiter(host.clock, options.answerLimits);
  }

  create({ keyspace, replica, logger }: ServedReplica, rate?: RateLimit): KeyspaceServices {
    const { clock, eventLoop, random } = this.#host;
    const { operationLimits: limits = DEFAULT_OPERATION_LIMITS, replyBytesMax = REPLY_BYTES_MAX } =
      this.#options;
    const {
      sessionLimits = SESSION_LIMITS,
      watchLimits = {},
      encodeResults: encode,
    } = this.#options;
    const { zones } = this.#keyspaces;
    const layout = rowLayout(FIRST_GROUP);
    const meter = keyspace === undefined ? this.meter : this.#ownMeter(logger);
    // The membership of a named keyspace has only the names of its nodes.
    const addressesOf =
      keyspace && ((name: string) => this.#keyspaces.nodes().find((one) => one.name === name));
    const headers = new Headers(replica, eventLoop);
    const calls = this.#calls(replica, keyspace !== undefined, rate);
    const deps = { replica, calls, clock, eventLoop, random, logger, layout, meter };
    const watches = new WatchService({ ...deps, limits: watchLimits, memory: this.#watchMemory });
    const executor = new Executor({ ...deps, limits, replyBytesMax });
    const lease = new LeaseService({ ...deps, executor });
    const queue = new LockQueue({ executor, watches, lease, calls });
    const cluster = new ClusterService(replica, calls, zones, addressesOf);
    cluster.hasStarted = (node) => this.#keyspaces.hasStarted(node);
    return {
      keyspace,
      replica,
      logger,
      meter,
      calls,
      headers,
      executor,
      watches,
      lease,
      locks: new LockService(executor, queue),
      elections: new ElectionService(queue, watches),
      takes: new TakeService(executor, calls, layout),
      sessions: new SessionService({
        ...deps,
        executor,
        zones,
        addressesOf,
        encode,
        isDegraded: (node) => this.isDegraded(node),
        operationLimits: limits,
        limits: sessionLimits,
      }),
      cluster,
      maintenance: new MaintenanceService(replica, calls, headers, layout),
      prefixSizes: new PrefixSizeService(replica, calls, executor, layout),
      alarms: new AlarmService(replica, calls, executor),
      health: new HealthService(replica, calls),
    };
  }

  #calls(replica: ReplicaApi, isNamed: boolean, rate: RateLimit | undefined): ReplicaCalls {
    const { clock } = this.#host;
    const { admissionLimits = ADMISSION_LIMITS, answerLimits } = this.#options;
    return new ReplicaCalls({
      clock,
      replica,
      limits: admissionLimits,
      share: new KeyspaceShare(
        this.#host,
        { replicaCount: () => this.#budgets.replicaCount, waiting: this.#waiting },
        rate,
      ),
      answers: new ResponseMemoryLimiter(clock, answerLimits, this.#responses, isNamed),
      streamedResponses: new ResponseMemoryLimiter(
        clock,
        answerLimits,
        this.#streamedResponses,
        isNamed,
      ),
    });
  }

  /** A named keyspace has its own meter, so that nobody sees the hot keys of another. */
  #ownMeter(logger: Logger): RequestMeter {
    const meter = new RequestMeter(
      this.#host.clock,
      this.#host.random,
      logger,
      this.meter.slow.limitMs,
    );
    meter.trace = this.meter.trace;
    meter.ofNode = this.meter;
    return meter;
  }
}

/** Ends all streams and rejects new ones, so that their clients continue on another node. */
export function endStreams({ sessions, watches, takes }: KeyspaceServices): void {
  takes.drain();
  sessions.drain();
  watches.drain();
}
