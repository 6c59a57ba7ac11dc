import { Authenticator } from "@holdfast/auth";
import { CLUSTER_LIMITS, type ClientsConfig } from "@holdfast/config";
import type { ServedMethod, ServedMethods } from "@holdfast/grpc-http2";
import { droppedError, type OpenReplica } from "@holdfast/replica-host";
import { ClientGate, type GateOptions } from "../client-gate.ts";
import type { ClientEdgeDeps, ClientServices } from "../client-services.ts";
import { GrpcHealth } from "../grpc/grpc-health.ts";
import { KeepAliveStreams } from "../grpc/keep-alive-streams.ts";
import { RpcMetrics } from "../requests/rpc-metrics.ts";
import type { MetricSources } from "../telemetry/metric-sources.ts";
import { NodeLoad } from "../telemetry/node-load.ts";
import { CATCH_UP_MS, KeyspaceAccess } from "./keyspace-access.ts";
import { unservedStatus } from "./routed-call.ts";
import { ServedKeyspace } from "./served-keyspace.ts";
import { TOKEN_KEY } from "./token-key.ts";

export interface HandlerOptions extends GateOptions, Pick<ClientsConfig, "tokenMs"> {
  /** Whether a client's certificate names its user. Default: true. */
  readonly certificateUsers?: boolean | undefined;
  /** See {@link import("@holdfast/config").ClusterConfig.sharedUsers}. */
  readonly sharedUsers?: readonly string[] | undefined;
  /** See {@link import("@holdfast/config").ClusterLimits.rangeBytesMax}. */
  readonly rangeBytesMax?: number;
}

type Traffic = Pick<MetricSources, "connections" | "grpcBytes">;

/** Connections belong to the node, so the users of a named keyspace see none. */
const NO_TRAFFIC: Traffic = { connections: () => 0, grpcBytes: () => ({ received: 0, sent: 0 }) };

/** Gives each replica of the node its gRPC methods, with its first call. */
export class ServedKeyspaces {
  /** Counts the calls of `default`, through all its replicas. */
  readonly rpcMetrics: RpcMetrics;
  readonly health: GrpcHealth = new GrpcHealth();
  readonly gate: ClientGate;
  readonly #edge: ClientEdgeDeps;
  readonly #traffic: Traffic;
  readonly #options: HandlerOptions;
  readonly #served = new WeakMap<OpenReplica, ServedKeyspace>();

  constructor(edge: ClientEdgeDeps, traffic: Traffic, options: HandlerOptions) {
    const { keyspaces, replicas, router } = edge.node;
    this.rpcMetrics = new RpcMetrics(edge.logger, replicas.services.meter);
    this.gate = new ClientGate(edge, options);
    this.#edge = edge;
    this.#traffic = traffic;
    this.#options = options;
    const checkStreams = (): void => {
      for (const served of this.all) served.checkStreams();
    };
    // A node that is later cut off must already know the keys, so this does not wait for a login.
    const announceKey = (open: OpenReplica): void =>
      queueMicrotask(() => {
        if (open.replica.auth?.isEnabled) void this.of(open).services.authenticator.announceKey();
      });
    edge.node.onStatus(() => replicas.all.forEach(announceKey));
    replicas.onOpen((open) => {
      open.replica.requests.listen(TOKEN_KEY, (publicKey, from) =>
        this.of(open).services.authenticator.trustKey(from, publicKey),
      );
      open.replica.onRevisions(({ isAuthChanged }) => {
        if (!isAuthChanged) return;
        checkStreams();
        announceKey(open);
      });
      open.onClose(() =>
        this.#served
          .get(open)
          ?.close(open.isDropped ? unservedStatus(droppedError(open.name)) : undefined),
      );
    });
    keyspaces.onChange(() => keyspaces.hasMissedAuth && checkStreams());
    router.onMove((open) => this.#served.get(open)?.handOverStreams());
  }

  /** Those of the open replicas that have had a call. */
  get all(): readonly ServedKeyspace[] {
    return this.#edge.node.replicas.all.flatMap((open) => this.#served.get(open) ?? []);
  }

  get default(): ServedKeyspace {
    return this.of(this.#edge.node.replicas.default);
  }

  of(open: OpenReplica): ServedKeyspace {
    return this.#served.get(open) ?? this.#add(open);
  }

  /** Returns all methods with other handlers. They keep no replica in memory. */
  mapMethods(
    replace: (method: ServedMethod) => ServedMethod,
    logins?: ServedMethods["logins"],
  ): ServedMethods {
    return this.default.methods.map(
      (method) => replace({ ...method, handler: undefined }),
      logins,
      (path, call) => this.default.methods.authorize(path, call),
    );
  }

  #add(open: OpenReplica): ServedKeyspace {
    const edge = this.#edge;
    const { clock, jwt, node } = edge;
    const {
      tokenMs,
      certificateUsers,
      sharedUsers,
      rangeBytesMax = CLUSTER_LIMITS.rangeBytesMax,
    } = this.#options;
    const { keyspace, replica, logger, meter, calls, headers, lease, watches } = open.services;
    const { connections, grpcBytes } = keyspace ? NO_TRAFFIC : this.#traffic;
    const services: ClientServices = {
      ...open.services,
      edge,
      rangeBytesMax,
      authenticator: new Authenticator(replica, calls, clock, {
        logger,
        jwt,
        tokenMs,
        certificateUsers,
        keyspace: keyspace?.(),
        keyspaceOf: (user) => node.keyspaces.ofUser(user)?.name,
        sharedUsers,
        refreshBindings: () =>
          node.keyspaces
            .refresh(node.services.calls.call({ timeoutMs: CATCH_UP_MS, requireLeader: true }))
            .catch(() => undefined),
        cluster: keyspace && (() => this.default.services.authenticator),
        shareKey: (publicKey) => {
          const { membership, memberId } = replica.status();
          for (const { id } of membership.profiles)
            if (id !== memberId) open.replica.requests.notify(id, TOKEN_KEY, publicKey);
        },
      }),
      requiresAuthentication: this.gate.isActive && keyspace === undefined,
      keepAlives: new KeepAliveStreams(replica, lease, headers, calls),
      grpcHealth: this.health,
      rpcMetrics: keyspace ? new RpcMetrics(logger, meter) : this.rpcMetrics,
      load: new NodeLoad({
        status: () => replica.status(),
        watches: () => watches.counts(),
        meter,
        connections,
        grpcBytes,
      }),
    };
    const access =
      keyspace && new KeyspaceAccess(replica, node.keyspaces, () => this.default.services);
    const served = new ServedKeyspace(services, access, this.gate);
    this.#served.set(open, served);
    return served;
  }
}
