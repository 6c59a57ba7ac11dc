import { frequentClients } from "@holdfast/api";
import type { ClientsConfig, NodeConfig } from "@holdfast/config";
import type { ClientSocket, ServedMethods, SharedLimits } from "@holdfast/grpc-http2";
import { DEFAULT_OPERATION_LIMITS } from "@holdfast/protocol/commands";
import { standbyLagSeconds } from "@holdfast/replica-host";
import type { ClientGate } from "./client-gate.ts";
import { ClientPort, type ClientPortOptions } from "./client-port/client-port.ts";
import { createSharedLimits, jsonBytesMax, receiveBytesMax } from "./client-port/shared-limits.ts";
import type { ClientEdgeDeps } from "./client-services.ts";
import { createHttpServers } from "./http/http-server.ts";
import { MetricsPort } from "./http/metrics-port.ts";
import { WebAccess } from "./http/web-access.ts";
import { ForwardedConnections } from "./routing/forwarded-connections.ts";
import { Forwarder } from "./routing/forwarder.ts";
import { KeyspaceDispatch } from "./routing/keyspace-dispatch.ts";
import { healthOf } from "./routing/keyspace-health.ts";
import { onPort } from "./routing/keyspace-ports.ts";
import { type HandlerOptions, ServedKeyspaces } from "./routing/served-keyspaces.ts";
import { degradedMetrics } from "./telemetry/degraded-metrics.ts";
import { EventLoopDelay, logStalls } from "./telemetry/event-loop-delay.ts";
import { keyspaceMetrics, limitMetrics } from "./telemetry/keyspace-metrics.ts";
import { LoadHistory } from "./telemetry/load-history.ts";
import { NodeMetrics } from "./telemetry/node-metrics.ts";
import { nodeReport } from "./telemetry/node-report.ts";
import { QueueMetrics } from "./telemetry/queue-metrics.ts";

export interface ClientEdgeOptions
  extends Partial<ClientPortOptions>,
    HandlerOptions,
    Pick<ClientsConfig, "gateway" | "requestBytesMax"> {
  readonly listen: string;
  /** This node in the cluster file. Default: no keyspace has a port of its own. */
  readonly self?: Pick<NodeConfig, "client" | "keyspacePorts">;
  /**
   * The endpoints at which the metrics and the health checks are also available, separated by
   * commas.
   */
  readonly metrics?: string | undefined;
  /** @default the limits of {@link createSharedLimits} */
  readonly shared?: SharedLimits;
}

/**
 * Offers the keyspaces of a node to clients, over gRPC and HTTP on one port.
 *
 * The port opens with `start`. `drain` and `stop` may be called several times.
 */
export class ClientEdge {
  readonly metrics: NodeMetrics;
  readonly #eventLoopDelay = new EventLoopDelay();
  readonly #scrapedDelay = new EventLoopDelay();
  readonly #deps: ClientEdgeDeps;
  readonly #options: ClientEdgeOptions;
  readonly #limits: {
    readonly shared: SharedLimits;
    readonly messageBytesMax: number;
    readonly jsonBytesMax: number;
  };
  readonly #history: LoadHistory;
  readonly #served: ServedKeyspaces;
  readonly #forwarder: Forwarder;
  readonly #forwarded: ForwardedConnections;
  readonly #dispatch: KeyspaceDispatch;
  #port: ClientPort | undefined;
  #starting: Promise<void> | undefined;
  #metricsPort: MetricsPort | undefined;
  #endStallLog: () => void = () => undefined;

  constructor(deps: ClientEdgeDeps, options: ClientEdgeOptions) {
    const { node, peers, logger } = deps;
    const { meter } = node.replicas.services;
    const {
      shared = createSharedLimits(deps.memory),
      requestBytesMax = DEFAULT_OPERATION_LIMITS.requestBytesMax,
    } = options;
    const connections = () => this.#port?.connections ?? 0;
    const grpcBytes = () => this.#port?.grpcBytes ?? { received: 0, sent: 0 };
    this.#deps = deps;
    this.#options = options;
    this.#limits = {
      shared,
      messageBytesMax: receiveBytesMax(requestBytesMax),
      jsonBytesMax: jsonBytesMax(requestBytesMax),
    };
    this.#served = new ServedKeyspaces(deps, { connections, grpcBytes }, options);
    this.#forwarder = new Forwarder(node, this.#served, peers);
    this.#forwarded = new ForwardedConnections(node.router, this.#served, logger);
    this.#dispatch = new KeyspaceDispatch(node, this.#served, this.#forwarder, options.self);
    this.#history = new LoadHistory(meter, () => {
      const { leader, revision } = node.services.replica.status();
      return leader === undefined ? 0 : revision;
    });
    const queueMetrics = new QueueMetrics(node, deps.settings);
    this.metrics = new NodeMetrics({
      meter,
      connections,
      grpcBytes,
      rpcMetrics: this.#served.rpcMetrics,
      eventLoopDelay: this.#eventLoopDelay,
      scrapedDelay: this.#scrapedDelay,
      replicaMetrics: deps.replicaMetrics,
      replicas: node.replicas,
      space: deps.space,
      memory: deps.memory,
      certificates: deps.certificates,
      audit: deps.audit,
      peers: () => peers?.stats() ?? [],
      status: () => node.services.replica.status(),
      watches: () => node.services.watches.counts(),
      leases: () => node.services.replica.leases.counts(),
      isAbsent: () => node.isAbsent,
      standbyLagSeconds: () => standbyLagSeconds(node),
      degradationLevel: () => node.services.maintenance.degradationLevel(),
      keyspaceSeries: async () =>
        (await degradedMetrics(node)) +
        (await limitMetrics(node)) +
        (await keyspaceMetrics(node)) +
        (await queueMetrics.text()),
    });
    node.onStatus(() => this.metrics.noteLeader(node.replicas.default.replica.status().leader));
  }

  /** @throws PortTakenError, ListenError */
  start(): Promise<void> {
    this.#starting = this.#open();
    return this.#starting;
  }

  async #open(): Promise<void> {
    const { node, certificates, logger, settings, faults, events } = this.#deps;
    const dispatch = this.#dispatch;
    const { methods } = dispatch;
    const { shared, messageBytesMax } = this.#limits;
    const { listen, self } = this.#options;
    const keyspacePorts = Object.values(self?.keyspacePorts ?? {}).map((port) =>
      onPort(listen, port),
    );
    const http = await createHttpServers({
      healthOf: (request) => healthOf(request, dispatch, node),
      isClosed: () => this.gate.isClosed,
      isKeyspacePort: (port) => dispatch.isKeyspacePort(port),
      status: () => node.services.headers.replicaStatus(),
      metrics: this.metrics,
      methods,
      shared,
      jsonBytesMax: this.#limits.jsonBytesMax,
      hasGateway: this.#options.gateway !== false,
      access: new WebAccess(() => node.services.replica, logger, settings),
      logger,
      report: (since, user) =>
        nodeReport(this.#served.default.services, this.#history, since, user),
      clients: () => frequentClients(node.services.meter.samples),
      faults,
      events,
    });
    const calls = { idle: () => this.#idle() };
    this.#port = new ClientPort(
      {
        methods,
        overload: dispatch,
        handshakeDelayMs: (peer) => dispatch.shedder.handshakeDelayMs(peer),
        http,
        shared,
        calls,
        certificates: certificates.client,
        logger,
      },
      { messageBytesMax, ...this.#options, listen: [listen, ...keyspacePorts].join(",") },
    );
    await this.#port.start();
    if (this.#options.metrics !== undefined) {
      this.#metricsPort = new MetricsPort(http, methods.logins, shared);
      await this.#metricsPort.start(this.#options.metrics, certificates.client, logger);
    }
    this.#eventLoopDelay.start();
    this.#scrapedDelay.start();
    this.#history.start();
    this.#endStallLog = logStalls(logger);
    this.#served.health.isServing = true;
    this.gate.start();
  }

  /**
   * Serves a connection of the peer port over which another node forwards the calls of its clients.
   */
  serveForwarded(socket: ClientSocket): void {
    if (this.#starting === undefined) socket.destroy();
    else this.#forwarded.accept(socket, this.#limits.shared, this.#limits.messageBytesMax);
  }

  /** The gRPC methods of `default` with their handlers. */
  get methods(): ServedMethods {
    return this.#served.default.methods;
  }

  get gate(): ClientGate {
    return this.#served.gate;
  }

  /** Where the port listens, after `start`. */
  get listening(): ClientPort["listening"] | undefined {
    return this.#port?.listening;
  }

  /**
   * Accepts no new connections or gRPC calls, and waits up to `graceMs` for the calls in flight.
   */
  async drain(graceMs: number): Promise<void> {
    // A node whose replica fails while it starts would otherwise keep its port, and could not start
    // again.
    await this.#starting?.catch(() => undefined);
    this.#served.health.isServing = false;
    this.gate.stop();
    this.endStreams();
    await this.#port?.drain(graceMs);
    this.#forwarder.stop();
    this.#metricsPort?.stop();
    this.#eventLoopDelay.stop();
    this.#scrapedDelay.stop();
    this.#history.stop();
    this.#endStallLog();
  }

  /** Ends all streams and rejects new ones, so that their clients continue on another node. */
  endStreams(): void {
    this.#deps.node.router.drain();
    this.#forwarded.drain();
    for (const served of this.#served.all) served.close();
    this.#forwarder.endStreams();
  }

  stop(): Promise<void> {
    return this.drain(0);
  }

  /** Resolves when the calls of all keyspaces have ended. */
  async #idle(): Promise<void> {
    await Promise.all(this.#served.all.map(({ services }) => services.rpcMetrics.idle()));
    await Promise.all([this.#forwarded.idle(), this.#forwarder.idle()]);
  }
}
