import { Authenticator } from "@holdfast/auth";
import { CLUSTER_LIMITS, type ClientsConfig } from "@holdfast/config";
import type { ServedMethods, SharedLimits } from "@holdfast/grpc-server";
import { DEFAULT_OPERATION_LIMITS, type OperationLimits } from "@holdfast/protocol/commands";
import {
  ADMISSION_LIMITS,
  type Admission,
  type AdmissionLimits,
  AlarmService,
  ClusterService,
  degradationLevel,
  ElectionService,
  Headers,
  HealthService,
  KvService,
  type LargeAnswerLimits,
  LeaseService,
  LockQueue,
  LockService,
  MaintenanceService,
  ReplicaCalls,
  RequestMeter,
  SESSION_LIMITS,
  SessionService,
  WatchService,
} from "@holdfast/service";
import { REPLY_BYTES_MAX } from "@holdfast/state-machine";
import { ClientPort, type ClientPortOptions } from "./client-port/client-port.ts";
import { createSharedLimits, receiveBytesMax } from "./client-port/shared-limits.ts";
import type { ClientEdgePorts, ClientServices } from "./client-services.ts";
import { GrpcHealth } from "./grpc/grpc-health.ts";
import { createGrpcServices } from "./grpc/grpc-server.ts";
import { KeepAliveStreams } from "./grpc/keep-alive-streams.ts";
import { OverloadedMethods } from "./grpc/overloaded-methods.ts";
import { WriteAnswers } from "./grpc/write-answers.ts";
import { createHttpServers } from "./http/http-server.ts";
import { MetricsPort } from "./http/metrics-port.ts";
import { WebAccess } from "./http/web-access.ts";
import { NodeCertificates } from "./node-certificates.ts";
import { CallLedger } from "./requests/call-ledger.ts";
import { EventLoopDelay, logStalls } from "./telemetry/event-loop-delay.ts";
import { LoadHistory } from "./telemetry/load-history.ts";
import { NodeLoad } from "./telemetry/node-load.ts";
import { NodeMetrics } from "./telemetry/node-metrics.ts";
import { nodeReport } from "./telemetry/node-report.ts";

export interface ClientEdgeOptions
  extends Partial<ClientPortOptions>,
    Pick<ClientsConfig, "watchProgressMs" | "tokenMs" | "gateway"> {
  readonly listen: string;
  /** The endpoints at which the metrics and the health checks are also available, separated by commas. */
  readonly metrics?: string | undefined;
  /** Whether a client's certificate names its user. Default: true. */
  readonly certificateUsers?: boolean | undefined;
  /** @default DEFAULT_OPERATION_LIMITS */
  readonly operationLimits?: OperationLimits;
  /** @default ADMISSION_LIMITS */
  readonly admissionLimits?: AdmissionLimits;
  /** @default LARGE_ANSWER_LIMITS */
  readonly answerLimits?: LargeAnswerLimits;
  /** @default the limits of {@link createSharedLimits} */
  readonly shared?: SharedLimits;
  /** See {@link import("@holdfast/config").ClusterLimits.slowRequestMs}. */
  readonly slowRequestMs?: number;
  /** See {@link import("@holdfast/config").ClusterLimits.rangeBytesMax}. */
  readonly rangeBytesMax?: number;
  /** The size limit of a read that is not streamed. Default: REPLY_BYTES_MAX, or `rangeBytesMax` if that is less. */
  readonly replyBytesMax?: number;
}

const NO_WATCHES = { streams: 0, watches: 0, behind: 0, events: 0 } as const;

/**
 * The services that a node offers to clients, on one port.
 *
 * The port opens with `start`. `drain` and `stop` may be called several times.
 */
export class ClientEdge {
  readonly metrics: NodeMetrics;
  readonly eventLoopDelay: EventLoopDelay = new EventLoopDelay();
  readonly #scrapedDelay = new EventLoopDelay();
  readonly #ports: ClientEdgePorts;
  readonly #options: ClientEdgeOptions;
  readonly #meter: RequestMeter;
  readonly #load: NodeLoad;
  readonly #ledger: CallLedger;
  readonly #health = new GrpcHealth();
  readonly #history: LoadHistory;
  #admission: Pick<Admission, "hasRefused"> = { hasRefused: () => false };
  #sessions: SessionService | undefined;
  #watches: WatchService | undefined;
  #services: ClientServices | undefined;
  #methods: ServedMethods | undefined;
  #keepAlives: KeepAliveStreams | undefined;
  #port: ClientPort | undefined;
  #starting: Promise<void> | undefined;
  #metricsPort: MetricsPort | undefined;
  #endStallLog: () => void = () => undefined;

  constructor(ports: ClientEdgePorts, options: ClientEdgeOptions) {
    this.#ports = ports;
    this.#options = options;
    const { slowRequestMs = CLUSTER_LIMITS.slowRequestMs } = options;
    this.#meter = new RequestMeter(ports.clock, ports.random, ports.logger, slowRequestMs);
    this.#meter.trace = ports.traces?.record;
    this.#ledger = new CallLedger(ports.logger, this.#meter);
    const revision = (): number => {
      const { leader, revision: known } = ports.replica.status();
      return leader === undefined ? 0 : known;
    };
    this.#history = new LoadHistory(this.#meter, revision);
    const sources = {
      status: () => ports.replica.status(),
      meter: this.#meter,
      connections: () => this.#port?.connections ?? 0,
      grpcBytes: () => this.#port?.grpcBytes ?? { received: 0, sent: 0 },
      watches: () => this.#watches?.counts() ?? NO_WATCHES,
    };
    this.#load = new NodeLoad(sources);
    this.metrics = new NodeMetrics({
      ...sources,
      ledger: this.#ledger,
      eventLoopDelay: this.eventLoopDelay,
      scrapedDelay: this.#scrapedDelay,
      peers: () => ports.peers?.() ?? [],
      space: ports.space,
      certificates: ports.certificates,
      audit: ports.audit,
      backup: ports.backup,
      leases: () => ports.replica.leases.counts(),
      degradationLevel: () => degradationLevel(ports.replica.status(), this.#admission),
    });
  }

  /** @throws PortTakenError, ListenError */
  start(): Promise<void> {
    this.#starting = this.#open();
    return this.#starting;
  }

  #createServices(): ClientServices {
    const { replica, clock, eventLoop, random, layout, jwt, zones = new Map() } = this.#ports;
    const { certificates = new NodeCertificates() } = this.#ports;
    const headers = new Headers(replica, eventLoop);
    const { admissionLimits = ADMISSION_LIMITS, answerLimits } = this.#options;
    const calls = new ReplicaCalls({ clock, replica, limits: admissionLimits, answerLimits });
    this.#admission = calls.admission;
    const limits = this.#options.operationLimits ?? DEFAULT_OPERATION_LIMITS;
    const writeAnswers = new WriteAnswers();
    this.#sessions = new SessionService({
      ...this.#ports,
      calls,
      operationLimits: limits,
      limits: SESSION_LIMITS,
      meter: this.#meter,
      encode: (results) => writeAnswers.encodeBatch(results),
    });
    const { watchProgressMs: progressMs } = this.#options;
    this.#watches = new WatchService({
      ...this.#ports,
      ...(progressMs && { limits: { progressMs } }),
    });
    const { rangeBytesMax = CLUSTER_LIMITS.rangeBytesMax } = this.#options;
    const { replyBytesMax = Math.min(rangeBytesMax, REPLY_BYTES_MAX) } = this.#options;
    const kv = new KvService({ replica, calls, limits, layout, replyBytesMax });
    const lease = new LeaseService({ replica, calls, random, limits, layout });
    this.#keepAlives = new KeepAliveStreams(replica, lease, headers, clock);
    const queue = new LockQueue(kv, this.#watches, lease);
    return {
      ...this.#ports,
      certificates,
      calls,
      writeAnswers,
      kv,
      rangeBytesMax,
      lease,
      locks: new LockService(kv, queue),
      elections: new ElectionService(kv, queue, this.#watches),
      authenticator: new Authenticator(replica, calls, clock, { ...this.#options, jwt }),
      keepAlives: this.#keepAlives,
      cluster: new ClusterService(replica, calls, zones),
      alarms: new AlarmService(replica, calls),
      maintenance: new MaintenanceService(replica, calls, headers, layout),
      sessions: this.#sessions,
      watches: this.#watches,
      headers,
      health: this.#health,
      ledger: this.#ledger,
      load: this.#load,
    };
  }

  async #open(): Promise<void> {
    const services = this.#createServices();
    this.#services = services;
    const { replica, calls, headers, certificates, logger } = services;
    const methods = createGrpcServices(services);
    this.#methods = methods;
    const { shared = createSharedLimits(), operationLimits = DEFAULT_OPERATION_LIMITS } =
      this.#options;
    const messageBytesMax = receiveBytesMax(operationLimits.requestBytesMax);
    const http = await createHttpServers({
      health: new HealthService(replica, calls),
      headers,
      metrics: this.metrics,
      methods,
      shared,
      messageBytesMax,
      hasGateway: this.#options.gateway !== false,
      access: new WebAccess(replica, logger, this.#ports.settings),
      logger,
      report: (since) => nodeReport(services, this.#history, since),
      faults: this.#ports.faults,
      events: this.#ports.events,
    });
    this.#port = new ClientPort(
      {
        methods,
        overload: new OverloadedMethods(calls.admission, this.#ledger),
        http,
        shared,
        calls: this.#ledger,
        certificates: certificates.client,
        logger,
      },
      { messageBytesMax, ...this.#options },
    );
    await this.#port.start();
    if (this.#options.metrics !== undefined) {
      this.#metricsPort = new MetricsPort(http, methods.logIns, shared);
      await this.#metricsPort.start(this.#options.metrics, certificates.client, logger);
    }
    this.#startReports();
  }

  #startReports(): void {
    this.eventLoopDelay.start();
    this.#scrapedDelay.start();
    this.#history.start();
    this.#endStallLog = logStalls(this.#ports.logger);
    this.#health.isServing = true;
  }

  /** See {@link import("@holdfast/config").ClusterLimits.slowRequestMs}. */
  set slowRequestMs(limitMs: number) {
    this.#meter.slow.limitMs = limitMs;
  }

  /** The services behind the port, after `start`. */
  get services(): ClientServices | undefined {
    return this.#services;
  }

  /** The gRPC methods with their handlers, after `start`. */
  get methods(): ServedMethods | undefined {
    return this.#methods;
  }

  /** Where the port listens, after `start`. */
  get listening(): ClientPort["listening"] | undefined {
    return this.#port?.listening;
  }

  /** Accepts no new connections or gRPC calls, and waits up to `graceMs` for the calls in flight. */
  async drain(graceMs: number): Promise<void> {
    // A node whose replica fails while it starts would otherwise keep its port, and could not start again.
    await this.#starting?.catch(() => undefined);
    this.#health.isServing = false;
    this.endStreams();
    await this.#port?.drain(graceMs);
    this.#metricsPort?.stop();
    this.eventLoopDelay.stop();
    this.#scrapedDelay.stop();
    this.#history.stop();
    this.#load.stop();
    this.#endStallLog();
  }

  /** Ends all streams and refuses new ones, so that their clients continue on another node. */
  endStreams(): void {
    this.#sessions?.drain();
    this.#watches?.drain();
    this.#keepAlives?.drain();
  }

  stop(): Promise<void> {
    return this.drain(0);
  }
}
