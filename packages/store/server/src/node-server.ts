import { AuditLog, JwtTokens } from "@holdfast/auth";
import { KeyspaceRestorer } from "@holdfast/backup";
import { addressOf, type Logger } from "@holdfast/base";
import {
  type DescriptorShares,
  descriptorShares,
  MemoryBudget,
  openFilesLimit,
  PLATFORM,
  SystemClock,
  SystemEventLoop,
  SystemRandom,
} from "@holdfast/base/node";
import {
  type ClusterConfig,
  isLoopbackAddress,
  type NodeConfig,
  needsUsers,
} from "@holdfast/config";
import type { ConfiguredNode } from "@holdfast/replica";
import { type Joining, Node } from "@holdfast/replica-host";
import { DirectoryStorage } from "@holdfast/storage";
import { GrpcPeerNetwork, MEMBERSHIP_CODEC } from "@holdfast/transport";
import { abandonedAddresses, checkMove } from "./check-move.ts";
import { ClientEdge, type ClientEdgeOptions } from "./client-edge.ts";
import type { GateOptions } from "./client-gate.ts";
import { CLIENT_PORT_DEFAULTS } from "./client-port/client-port.ts";
import { clusterFile } from "./cluster-file.ts";
import { completesWithin } from "./completes-within.ts";
import { EventExchange } from "./events/event-exchange.ts";
import type { EventLog } from "./events/event-log.ts";
import { DiskFaults } from "./faults/disk-faults.ts";
import { FaultService, type NodeSupervisor } from "./faults/fault-service.ts";
import { ENCODING_BYTES_MAX, WriteResponses } from "./grpc/write-responses.ts";
import { nodeBackups } from "./node-backups.ts";
import { NodeCertificates } from "./node-certificates.ts";
import { replicaOptions, serviceOptions } from "./node-options.ts";
import { Resources } from "./resources.ts";
import { resetRoots } from "./root-reset.ts";
import { GarbageLimit } from "./runtime/garbage-limit.ts";
import { MemoryTrimmer } from "./runtime/memory-trimmer.ts";
import { COLLECT_EVERY_BYTES, StreamGarbage } from "./runtime/stream-garbage.ts";
import { openTraces } from "./telemetry/open-traces.ts";
import { ReplicaMetrics } from "./telemetry/replica-metrics.ts";

/** How a node starts, besides its configuration. */
export interface StartOptions extends Joining, Pick<GateOptions, "rootPassword"> {
  /** Whether clients may inject faults into this node. */
  readonly enableFaults?: boolean | undefined;
  /**
   * Whether the client port stays closed until the node has caught up with a quorum, for a limited
   * time. Default: only if the cluster file has one node.
   */
  readonly waitsForQuorum?: boolean;
  /** Whether the operator says that all nodes have new addresses. */
  readonly moved?: boolean | undefined;
  /** Whether the node shares its process with an application. */
  readonly isEmbedded?: boolean;
  /** Whether the application allows the {@link GarbageLimit}. */
  readonly tuneMemory?: boolean | undefined;
  /** What the node logs about its settings. */
  readonly warnings?: readonly string[];
  /** The file descriptors for the log. Default: standard output. */
  readonly logFds?: readonly number[];
}

export interface NodeServerDeps {
  readonly start: StartOptions;
  /** Returns the current configuration. */
  readonly settings: () => ClusterConfig;
  /** This node in the cluster file. */
  readonly self: NodeConfig;
  readonly logger: Logger;
  readonly events: EventLog;
  readonly supervisor?: NodeSupervisor | undefined;
  /** Stops the process of this node, for an operator. */
  readonly requestStop: () => void;
}

/**
 * The longest time for which the client port stays closed while the node opens its applied state,
 * in ms.
 */
const OPENING_MS_MAX = 3_000;
/** The same while the node then catches up with a quorum, in ms. */
const CATCH_UP_MS_MAX = 5_000;
/** The time for a stop, in ms: leadership transfer, then the calls in flight. */
const STOP_GRACE_MS = 1_000;
/** The minimum time for the calls in flight, however long the transfer took, in ms. */
const DRAIN_MS_MIN = 500;
/** The memory of an idle client connection with TLS. */
const CONNECTION_BYTES = 32 * 1024;

/** A node on this machine: with a directory, a peer port and a client port. */
export class NodeServer {
  readonly node: Node;
  readonly memory: MemoryBudget;
  readonly #network: GrpcPeerNetwork;
  readonly #checkMove: () => Promise<void>;
  readonly #resetRoots: () => Promise<void>;
  readonly #edge: ClientEdge;
  readonly #faults: FaultService | undefined;
  readonly #resources: Resources;
  #stopping: Promise<void> | undefined;

  /** Opens the directory and the log. {@link start} opens the applied state and the ports. */
  static async open(deps: NodeServerDeps): Promise<NodeServer> {
    const resources = new Resources();
    try {
      const machine = await openMachine(deps, resources);
      return new NodeServer(await openNode(deps, machine), deps, machine, resources);
    } catch (error) {
      await resources.close();
      throw error;
    }
  }

  private constructor(node: Node, deps: NodeServerDeps, machine: Machine, resources: Resources) {
    const { settings, self, logger, events, supervisor } = deps;
    const { clock, eventLoop, random, storage, diskFaults, certificates } = machine;
    const members = (): readonly string[] => otherNames(settings(), self, node);
    const faults =
      diskFaults && new FaultService({ clock, random, logger, members, supervisor }, diskFaults);
    const connections = checkedConnectionLimits(machine.memory, logger);
    const nodes = settings().nodes.map(configured);
    const network = new GrpcPeerNetwork({
      abandonedAddresses: () => abandonedAddresses({ storage, nodes }),
      identity: node.endpoint.identity,
      helloIdentity: node.endpoint.helloIdentity,
      events: node.endpoint.events,
      limits: { connectionsMax: connections.peer },
      linkFaults: faults?.links,
      tls: certificates.peer && {
        ...certificates.peer,
        memberAddresses: checkedPeers(settings(), node),
      },
      clock,
      random,
      logger,
    });
    resources.add({ close: () => network.stop() });
    resources.add({ close: () => node.stop() });
    const ownsHeap = !deps.start.isEmbedded && PLATFORM.isNode;
    if (ownsHeap) {
      const { budgets } = node.replicas;
      const garbage = new StreamGarbage(COLLECT_EVERY_BYTES.peer);
      budgets.transferred = (bytes) => garbage.count(bytes);
      resources.add(new MemoryTrimmer(clock, budgets.chunks));
    }
    const edge = new ClientEdge(
      {
        node,
        clock,
        eventLoop,
        logger,
        certificates,
        faults,
        streamGarbage: ownsHeap ? new StreamGarbage(COLLECT_EVERY_BYTES.client) : undefined,
        events,
        settings,
        writeResponses: machine.writeResponses,
        replicaMetrics: machine.replicaMetrics,
        audit: machine.audit,
        jwt: machine.jwt,
        memory: machine.memory,
        peers: network,
        space: storage.space,
        restorer: new KeyspaceRestorer(node.keyspaces, machine.backups, storage.path, logger),
        stopNode: deps.requestStop,
        clusterFile: () => clusterFile(settings(), node.replicas.default.replica),
      },
      {
        ...edgeOptions(settings(), self, connections.client),
        rootPassword: deps.start.rootPassword,
      },
    );
    new EventExchange(events, node.links);
    node.outliers.onRoundTrip((peer, ms) => edge.metrics.peers.roundTrip(peer, ms / 1000));
    // A removed node still responds to requests, with an error. But a watch would wait forever.
    node.onStatus(({ state }) => state === "removed" && edge.endStreams());
    this.node = node;
    this.memory = machine.memory;
    this.#network = network;
    this.#checkMove = () =>
      checkMove(node.loggedMembership, {
        self: configured(self),
        nodes,
        start: deps.start,
        storage,
        network,
      });
    this.#resetRoots = () => resetRoots(node, storage.path, logger);
    this.#edge = edge;
    this.#faults = faults;
    this.#resources = resources;
  }

  /**
   * Opens the peer port, the applied state and the client port. A new node joins its cluster in the
   * background.
   *
   * etcd's clients send requests to a node as soon as they are connected, and do not repeat all
   * that it rejects (decision 40). If the state takes long to open, the client port opens earlier,
   * so that operators can ask for the reason.
   */
  async start(peerAddress: string, waitsForQuorum = false): Promise<void> {
    const edge = this.#edge;
    try {
      await this.#checkMove();
      const opened = this.node.start(this.#network, () =>
        this.#network.listen(peerAddress, (socket) => edge.serveForwarded(socket)),
      );
      const isOpen = await completesWithin(opened, OPENING_MS_MAX);
      // Until then, the node would reject writes, and its state could lack acknowledged ones.
      if (isOpen && waitsForQuorum && this.node.supersededReason === undefined)
        await completesWithin(
          Promise.race([this.node.untilReady(), this.node.failed]),
          CATCH_UP_MS_MAX,
        );
      await edge.start();
      await opened;
      void this.#resetRoots();
    } catch (error) {
      await this.stop();
      throw error;
    }
  }

  /** The addresses of the client port, with the ports that the system chose. */
  get clientAddresses(): readonly string[] {
    return this.#edge.listening?.endpoints.map(addressOf) ?? [];
  }

  /**
   * Transfers leadership, waits for the calls in flight, then closes everything. Further calls
   * return the same promise.
   */
  stop(): Promise<void> {
    this.#stopping ??= this.#stop();
    return this.#stopping;
  }

  async #stop(): Promise<void> {
    const since = performance.now();
    // A blocked connection or a stalled write would never end.
    this.#faults?.end("the node is shutting down");
    const { electionTimeoutMs } = this.node.replicas.options.raft;
    await this.node.transferBeforeStop(Math.min(electionTimeoutMs, STOP_GRACE_MS));
    const leftMs = STOP_GRACE_MS - (performance.now() - since);
    await this.#edge.drain(Math.max(DRAIN_MS_MIN, leftMs));
    await this.#resources.close();
  }
}

type Machine = Awaited<ReturnType<typeof openMachine>>;

/** Opens what a node uses of this machine, except its ports. */
async function openMachine(
  { start, settings, self, logger, events }: NodeServerDeps,
  resources: Resources,
) {
  const config = settings();
  const memory = new MemoryBudget(config.limits.memoryBytes, start.isEmbedded);
  memory.check(config);
  if (!start.isEmbedded || start.tuneMemory) resources.add(await GarbageLimit.start(memory));
  // Before the directory, so that a node with a missing setting changes no file.
  const certificates = resources.add(await NodeCertificates.open(config, self, logger));
  const clock = new SystemClock();
  const random = new SystemRandom();
  const diskFaults = start.enableFaults ? new DiskFaults(clock) : undefined;
  const place = { path: self.data, name: self.id, cluster: config.cluster };
  const reserveBytes = config.limits.diskReserveBytes;
  const storage = resources.add(
    await DirectoryStorage.open({
      place,
      reserveBytes,
      clock,
      random,
      logger,
      faults: diskFaults,
      memoryScale: memory.scale,
    }),
  );
  const hasCrashed = await events.open(self.data);
  if (hasCrashed)
    logger.warn(
      { code: "unclean-shutdown", event: "crash" },
      "unclean shutdown detected: the previous process crashed or was killed",
    );
  logOpenAccess(config, self, start, logger);
  const audit = resources.add(config.audit && new AuditLog(config.audit, self.id, logger));
  await audit?.open();
  return {
    clock,
    memory,
    random,
    diskFaults,
    storage,
    audit,
    eventLoop: new SystemEventLoop(),
    certificates,
    traces: resources.add(await openTraces(self.id, logger)),
    jwt: config.jwt && (await JwtTokens.open(config.jwt, { logger })),
    backups: await nodeBackups(storage, settings, logger, memory),
    writeResponses: new WriteResponses(memory.part("writeResults", ENCODING_BYTES_MAX)),
    replicaMetrics: new ReplicaMetrics(),
  };
}

function openNode(
  { start, settings, self, logger }: NodeServerDeps,
  machine: Machine,
): Promise<Node> {
  const { clock, eventLoop, random, storage, backups, traces, writeResponses, replicaMetrics } =
    machine;
  const config = settings();
  return Node.open({
    clock,
    eventLoop,
    random,
    logger,
    storage,
    backups,
    membershipCodec: MEMBERSHIP_CODEC,
    self: configured(self),
    nodes: config.nodes.map(configured),
    joining: { ...start, checkBootstrap: backups?.checkBootstrap },
    // A clock fault replaces the function.
    wallClock: () => Date.now(),
    replicasMax: machine.memory.replicasMax,
    replicaOptions: replicaOptions(config, machine.memory),
    serviceOptions: {
      ...serviceOptions(config, machine.memory),
      trace: traces?.record,
      encodeResults: (results) => writeResponses.encodeBatch(results),
    },
    observerOf: (keyspace) => replicaMetrics.observerOf(keyspace),
  });
}

function edgeOptions(
  { limits: { rangeBytesMax }, clients, tls, allowAnonymous, sharedUsers }: ClusterConfig,
  self: NodeConfig,
  connectionsMax: number,
): ClientEdgeOptions {
  return {
    ...clients,
    self,
    listen: self.listen.client,
    needsUsers: needsUsers({ tls, allowAnonymous }, self.listen.client),
    metrics: self.listen.metrics,
    certificateUsers: tls.client?.certificateUsers,
    sharedUsers,
    connectionsMax,
    rangeBytesMax,
  };
}

/**
 * Logs what strangers can do on the node's ports. That is a warning if other machines can reach the
 * port.
 */
export function logOpenAccess(
  config: ClusterConfig,
  { listen }: NodeConfig,
  { enableFaults }: Pick<StartOptions, "enableFaults">,
  logger: Logger,
): void {
  const log = (address: string, code: string, message: string): void =>
    logger[isLoopbackAddress(address) ? "info" : "warn"]({ code }, message);
  if (config.tls.peer?.trustedCaFile === undefined) {
    log(
      listen.peer,
      "peers-not-authenticated",
      "peers are not authenticated: any process that can connect to the peer port can impersonate a member; see tls.peer in the cluster file",
    );
  }
  if (enableFaults) {
    log(
      listen.client,
      "fault-injection-enabled",
      "fault injection is enabled: any client can inject faults into this node",
    );
  }
}

function checkedConnectionLimits(memory: MemoryBudget, logger: Logger): DescriptorShares {
  const bytesMax = memory.part(
    "idleConnections",
    CLIENT_PORT_DEFAULTS.connectionsMax * CONNECTION_BYTES,
  );
  const withinMemory = Math.floor(bytesMax / CONNECTION_BYTES);
  const connections = descriptorShares();
  if (connections.client < withinMemory) {
    logger.warn(
      { openFilesMax: openFilesLimit(), clientConnectionsMax: connections.client },
      "the open-file limit is low, so the node will accept fewer client connections: raise ulimit -n",
    );
  }
  return { ...connections, client: Math.min(connections.client, withinMemory) };
}

/** Returns the names of all other nodes in the cluster file or the membership. */
function otherNames(
  { nodes }: ClusterConfig,
  { id: own }: NodeConfig,
  { keyspaces }: Node,
): readonly string[] {
  const members = keyspaces.nodes().map(({ name }) => name);
  const names = new Set([...nodes.map(({ id }) => id), ...members]);
  names.delete(own);
  return [...names];
}

/** Returns the source of the members' peer addresses, if certificates must name their hosts. */
function checkedPeers({ tls, nodes }: ClusterConfig, node: Node) {
  if (tls.peer?.checkHost !== true) return undefined;
  return (): readonly string[] => [
    ...nodes.map(({ peer }) => peer),
    ...node.services.replica.status().membership.profiles.map(({ peerAddress }) => peerAddress),
  ];
}

function configured({ id, peer, client, zone, region, role }: NodeConfig): ConfiguredNode {
  const roles = { isStandby: role !== "voter", isReadReplica: role === "read-replica" };
  return { name: id, peerAddress: peer, clientAddress: client, zone, region, ...roles };
}
