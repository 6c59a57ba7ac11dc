import { CLUSTER_LIMITS, type ClientsConfig } from "@holdfast/config";
import type { ClientSocket, ServedMethods, SharedLimits } from "@holdfast/grpc-server";
import { DEFAULT_OPERATION_LIMITS } from "@holdfast/protocol/commands";
import { type Admission, degradationLevel, RequestMeter } from "@holdfast/service";
import { ClientPort, type ClientPortOptions } from "./client-port/client-port.ts";
import { createSharedLimits, receiveBytesMax } from "./client-port/shared-limits.ts";
import type { ClientEdgePorts, ClientServices } from "./client-services.ts";
import { createServices, endStreams, type ServiceOptions } from "./create-services.ts";
import { GrpcHealth } from "./grpc/grpc-health.ts";
import { createGrpcServices } from "./grpc/grpc-server.ts";
import { createHttpServers } from "./http/http-server.ts";
import { MetricsPort } from "./http/metrics-port.ts";
import { WebAccess } from "./http/web-access.ts";
import { healthOf } from "./keyspaces/keyspace-health.ts";
import { onPort } from "./keyspaces/keyspace-ports.ts";
import { KeyspaceRouter } from "./keyspaces/keyspace-router.ts";
import { CallLedger } from "./requests/call-ledger.ts";
import { EventLoopDelay, logStalls } from "./telemetry/event-loop-delay.ts";
import { keyspaceMetrics } from "./telemetry/keyspace-metrics.ts";
import { LoadHistory } from "./telemetry/load-history.ts";
import { NodeLoad } from "./telemetry/node-load.ts";
import { NodeMetrics } from "./telemetry/node-metrics.ts";
import { nodeReport } from "./telemetry/node-report.ts";

export interface ClientEdgeOptions
  extends Partial<ClientPortOptions>,
    ServiceOptions,
    Pick<ClientsConfig, "gateway"> {
  readonly listen: string;
  /** The endpoints at which the metrics and the health checks are also available, separated by commas. */
  readonly metrics?: string | undefined;
  /** @default the limits of {@link createSharedLimits} */
  readonly shared?: SharedLimits;
  /** See {@link import("@holdfast/config").ClusterLimits.slowRequestMs}. */
  readonly slowRequestMs?: number;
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
  readonly #limits: { readonly shared: SharedLimits; readonly messageBytesMax: number };
  readonly #meter: RequestMeter;
  readonly #load: NodeLoad;
  readonly #ledger: CallLedger;
  readonly #health = new GrpcHealth();
  readonly #history: LoadHistory;
  #admission: Pick<Admission, "hasRefused"> = { hasRefused: () => false };
  #services: ClientServices | undefined;
  #methods: ServedMethods | undefined;
  #router: KeyspaceRouter | undefined;
  #port: ClientPort | undefined;
  #starting: Promise<void> | undefined;
  #metricsPort: MetricsPort | undefined;
  #endStallLog: () => void = () => undefined;

  constructor(ports: ClientEdgePorts, options: ClientEdgeOptions) {
    this.#ports = ports;
    this.#options = options;
    const { shared = createSharedLimits(), operationLimits = DEFAULT_OPERATION_LIMITS } = options;
    this.#limits = { shared, messageBytesMax: receiveBytesMax(operationLimits.requestBytesMax) };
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
      watches: () => this.#services?.watches.counts() ?? NO_WATCHES,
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
      keyspaceSeries: () =>
        keyspaceMetrics(ports.keyspaces, (name) => this.#router?.services().get(name)?.meter),
      keyspaceBackups: ports.keyspaceBackups,
      leases: () => ports.replica.leases.counts(),
      degradationLevel: () => degradationLevel(ports.replica.status(), this.#admission),
    });
  }

  /** @throws PortTakenError, ListenError */
  start(): Promise<void> {
    this.#starting = this.#open();
    return this.#starting;
  }

  async #open(): Promise<void> {
    const own = {
      health: this.#health,
      meter: this.#meter,
      ledger: this.#ledger,
      load: this.#load,
    };
    const services = createServices({ ...this.#ports, ...own }, this.#options);
    this.#services = services;
    const { replica, calls, headers, certificates, logger } = services;
    this.#admission = calls.admission;
    this.#methods = createGrpcServices(services);
    const router = new KeyspaceRouter(services, this.#methods, this.#options);
    this.#router = router;
    const { methods } = router;
    const { shared, messageBytesMax } = this.#limits;
    const { listen, self } = this.#options;
    const keyspacePorts = Object.values(self?.keyspacePorts ?? {}).map((port) =>
      onPort(listen, port),
    );
    const http = await createHttpServers({
      healthOf: (request) => healthOf(request, router, services),
      isKeyspacePort: (port) => router.isKeyspacePort(port),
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
        overload: router,
        http,
        shared,
        calls: router,
        certificates: certificates.client,
        logger,
      },
      { messageBytesMax, ...this.#options, listen: [listen, ...keyspacePorts].join(",") },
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
    for (const { meter } of this.#router?.services().values() ?? []) meter.slow.limitMs = limitMs;
  }

  /** Serves a connection of the peer port over which another node forwards the calls of its clients. */
  serveForwarded(socket: ClientSocket): void {
    const local = this.#router?.local;
    if (local === undefined || this.#methods === undefined) socket.destroy();
    else local.accept(socket, this.#methods, this.#limits.shared, this.#limits.messageBytesMax);
  }

  /** The services of `default`, after `start`. */
  get services(): ClientServices | undefined {
    return this.#services;
  }

  /** The gRPC methods of `default` with their handlers, after `start`. */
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
    this.#router?.stop();
    this.#metricsPort?.stop();
    this.eventLoopDelay.stop();
    this.#scrapedDelay.stop();
    this.#history.stop();
    this.#load.stop();
    this.#endStallLog();
  }

  /** Ends all streams and refuses new ones, so that their clients continue on another node. */
  endStreams(): void {
    if (this.#services !== undefined) endStreams(this.#services);
    this.#router?.endStreams();
  }

  stop(): Promise<void> {
    return this.drain(0);
  }
}
