import { setTimeout as pause } from "node:timers/promises";
import { AuditLog, JwtTokens } from "@holdfast/auth";
import type { ContinuousBackup } from "@holdfast/backup";
import {
  addressOf,
  type BootId,
  FIRST_GROUP,
  type Logger,
  randomBytes,
  toHex,
} from "@holdfast/base";
import { SystemClock, SystemEventLoop, SystemRandom } from "@holdfast/base/node";
import { type ClusterConfig, isLoopbackAddress, type NodeConfig } from "@holdfast/config";
import type { Keyspaces } from "@holdfast/keyspaces";
import { DEFAULT_OPERATION_LIMITS } from "@holdfast/protocol/commands";
import {
  type ConfiguredNode,
  forceNewCluster,
  Replica,
  type ReplicaParts,
} from "@holdfast/replica";
import { rowLayout } from "@holdfast/state-machine";
import { DataDirectory, type NodeDisk, WrongDirectoryError } from "@holdfast/storage";
import { decodeMembership, encodeMembership, GrpcPeerNetwork } from "@holdfast/transport";
import { ClientEdge, type ClientEdgeOptions } from "./client-edge.ts";
import { CLIENT_PORT_DEFAULTS } from "./client-port/client-port.ts";
import { clusterFile } from "./cluster-file.ts";
import { EventExchange } from "./events/event-exchange.ts";
import type { EventLog } from "./events/event-log.ts";
import { FaultService, type NodeSupervisor } from "./faults/fault-service.ts";
import { openDisk, recordMember } from "./member-directory.ts";
import { nodeBackups } from "./node-backups.ts";
import { NodeCertificates } from "./node-certificates.ts";
import { nodeKeyspaces } from "./node-keyspaces.ts";
import { connectionLimits, openFilesLimit } from "./open-files.ts";
import { finishRebuildWhenVoting } from "./rebuild/finish-rebuild.ts";
import { replicaOptions } from "./replica-options.ts";
import { metricsObserver } from "./telemetry/metrics-observer.ts";
import type { RequestTraces } from "./telemetry/request-traces.ts";

/** How a node starts, besides its configuration. */
export interface StartOptions
  extends Pick<ReplicaParts, "bootstrap" | "mustJoin" | "keepsPeerAddress"> {
  /** Whether the node drops all other members before it starts. */
  readonly forceNewCluster?: boolean | undefined;
  /** Whether clients may inject faults into this node. */
  readonly enableFaults?: boolean | undefined;
  /** What the node logs about its settings. */
  readonly warnings?: readonly string[];
  /** The file descriptors for the log. Default: standard output. */
  readonly logFds?: readonly number[];
}

export interface NodeParts extends StartOptions {
  readonly config: ClusterConfig;
  /** Returns the configuration with the settings that have changed since the start. */
  readonly settings: () => ClusterConfig;
  readonly node: NodeConfig;
  readonly logger: Logger;
  readonly events: EventLog;
  readonly supervisor?: NodeSupervisor | undefined;
  /** Stops the process of this node, for an operator. */
  readonly requestStop: () => void;
}

/** The longest time for which the client port stays closed while the node opens its applied state, in ms. */
const OPENING_MS_MAX = 3_000;
/** A starting node waits this long for a linearizable read, and pauses before the next one, in ms. */
const CATCH_UP = { timeoutMs: 5_000, pauseMs: 20 };
/** The time for a stop, in ms: leadership transfer, then the calls in flight. */
const STOP_GRACE_MS = 1_000;
/** The minimum time for the calls in flight, however long the transfer took, in ms. */
const DRAIN_MS_MIN = 500;

/** Creates, connects and stops the parts of a node: directory, log, replica, peer network, client port. */
export class Node {
  readonly replica: Replica;
  readonly keyspaces: Keyspaces;
  readonly #directory: DataDirectory;
  readonly #disk: NodeDisk;
  readonly #network: GrpcPeerNetwork;
  readonly #edge: ClientEdge;
  readonly #faults: FaultService | undefined;
  readonly #certificates: NodeCertificates;
  readonly #audit: AuditLog | undefined;
  readonly #backup: ContinuousBackup | undefined;
  readonly #traces: RequestTraces | undefined;
  #stopping: Promise<void> | undefined;

  /** Opens the directory and the log. {@link start} opens the applied state. */
  static async open(parts: NodeParts): Promise<Node> {
    const { config, node } = parts;
    const random = new SystemRandom();
    const { cluster } = config;
    const directory = await DataDirectory.open({ path: node.data, name: node.id, cluster }, random);
    const audit = config.audit && new AuditLog(config.audit, node.id, parts.logger);
    let certificates: NodeCertificates | undefined;
    let traces: RequestTraces | undefined;
    try {
      const hasCrashed = await parts.events.open(node.data);
      if (hasCrashed) {
        parts.logger.warn({ event: "crash" }, "the last process of this node ended without a stop");
      }
      logOpenAccess(parts);
      await audit?.open();
      certificates = await NodeCertificates.open(config.tls, node, parts.logger);
      traces = await openTraces(node.id, parts.logger);
      const jwt = config.jwt && (await JwtTokens.open(config.jwt, parts));
      return await openOn(directory, { ...parts, certificates, audit, jwt, traces }, random);
    } catch (failure) {
      await audit?.close();
      certificates?.close();
      await traces?.close();
      await directory.close();
      throw failure;
    }
  }

  constructor(opened: {
    readonly directory: DataDirectory;
    readonly disk: NodeDisk;
    readonly replica: Replica;
    readonly keyspaces: Keyspaces;
    readonly network: GrpcPeerNetwork;
    readonly edge: ClientEdge;
    readonly faults: FaultService | undefined;
    readonly certificates: NodeCertificates;
    readonly audit: AuditLog | undefined;
    readonly backup: ContinuousBackup | undefined;
    readonly traces: RequestTraces | undefined;
  }) {
    this.#directory = opened.directory;
    this.#disk = opened.disk;
    this.replica = opened.replica;
    this.keyspaces = opened.keyspaces;
    this.#network = opened.network;
    this.#edge = opened.edge;
    this.#faults = opened.faults;
    this.#certificates = opened.certificates;
    this.#audit = opened.audit;
    this.#backup = opened.backup;
    this.#traces = opened.traces;
  }

  /**
   * Opens the peer port, the applied state and the client port. A new node joins its cluster in the background.
   *
   * etcd's clients send requests to a node as soon as they are connected, and do not repeat all that it refuses (decision 40). If the state takes
   * long to open, the client port opens earlier, so that operators can ask for the reason.
   */
  async start(peerAddress: string): Promise<void> {
    try {
      await this.#disk.space.start();
      await this.#network.listen(peerAddress);
      await this.keyspaces.start(this.#network);
      const opened = this.replica.start(this.#network);
      await endOrTimeout(opened, OPENING_MS_MAX);
      // The replica may have failed meanwhile, and then the node stops.
      if (this.#stopping === undefined) await this.#edge.start();
      await opened;
      if (this.#stopping === undefined) this.#backup?.start();
    } catch (failure) {
      await this.stop();
      throw failure;
    }
  }

  /** The addresses of the client port, with the ports that the system chose. */
  get clientAddresses(): readonly string[] {
    return this.#edge.listening?.endpoints.map(addressOf) ?? [];
  }

  /** Waits until the node has all writes that its cluster has acknowledged so far. Returns false if it stops first. */
  async caughtUp(): Promise<boolean> {
    while (this.replica.status().role !== "stopped") {
      try {
        await this.replica.barrier({ deadline: performance.now() + CATCH_UP.timeoutMs });
        return true;
      } catch {
        await pause(CATCH_UP.pauseMs);
      }
    }
    return false;
  }

  /** Applies the settings that can change at run time. */
  adjust(config: ClusterConfig): void {
    const { snapshotBytesPerSecond, hashCheckMs, quotaBytes, compaction, healing } =
      replicaOptions(config);
    this.replica.adjust({
      snapshotBytesPerSecond,
      hashCheckMs,
      quotaBytes,
      compaction,
      healing,
    });
    this.keyspaces.adjust();
    this.#edge.slowRequestMs = config.limits.slowRequestMs;
  }

  /** Transfers leadership, waits for the calls in flight, then closes everything. Further calls return the same promise. */
  stop(): Promise<void> {
    this.#stopping ??= this.#stopAll();
    return this.#stopping;
  }

  async #stopAll(): Promise<void> {
    const since = performance.now();
    // A blocked connection or a stalled write would never end.
    this.#faults?.end("the node is stopping");
    const { electionTimeoutMs } = this.replica.status();
    const transferMs = Math.min(electionTimeoutMs, STOP_GRACE_MS);
    await Promise.all([
      this.replica.transferBeforeStop(transferMs),
      this.keyspaces.transferBeforeStop(transferMs),
    ]);
    const leftMs = STOP_GRACE_MS - (performance.now() - since);
    await this.#edge.drain(Math.max(DRAIN_MS_MIN, leftMs));
    await this.#backup?.stop();
    await this.keyspaces.stop();
    try {
      await this.replica.stop();
    } finally {
      // Release the ports and the lock even if the applied state could not be written.
      await this.#network.stop();
      await this.#disk.close();
      await this.#directory.close();
      this.#certificates.close();
      await this.#audit?.close();
      await this.#traces?.close();
    }
  }
}

/** Resolves when `work` has ended, or after `ms`. Rejects if `work` fails before that. */
async function endOrTimeout(work: Promise<void>, ms: number): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<void>((resolve) => {
    timer = setTimeout(resolve, ms);
  });
  await Promise.race([work, timeout]).finally(() => clearTimeout(timer));
}

interface OpenParts extends NodeParts {
  readonly certificates: NodeCertificates;
  readonly audit: AuditLog | undefined;
  readonly jwt: JwtTokens | undefined;
  readonly traces: RequestTraces | undefined;
}

async function openOn(
  directory: DataDirectory,
  parts: OpenParts,
  random: SystemRandom,
): Promise<Node> {
  const { config, settings, node, logger, bootstrap, mustJoin, keepsPeerAddress, certificates } =
    parts;
  if (parts.forceNewCluster) checkIsComplete(directory);
  const clock = new SystemClock();
  const eventLoop = new SystemEventLoop();
  const { diskReserveBytes: reserveBytes } = config.limits;
  const members = (): readonly string[] => otherNames(config, node, replica);
  const faults = parts.enableFaults
    ? new FaultService({ clock, random, logger, members, supervisor: parts.supervisor })
    : undefined;
  const disk = await openDisk(directory, { reserveBytes, clock, logger, faults: faults?.disk });
  const self = { ...configured(node), storeId: directory.storeId };
  const membershipCodec = { encode: encodeMembership, decode: decodeMembership };
  const store = { self, log: disk.log, membershipCodec, random, logger };
  const found = disk.recovered.get(FIRST_GROUP);
  const replica: Replica = new Replica({
    ...store,
    bootId: toHex(randomBytes(random, 16)) as BootId,
    nodes: config.nodes.map(configured),
    bootstrap,
    mustJoin,
    keepsPeerAddress,
    rebuildReason: directory.rebuild?.why,
    options: replicaOptions(config),
    clock,
    eventLoop,
    recovered: found && parts.forceNewCluster ? await forceNewCluster(found, store) : found,
    directories: disk.directories,
    diskSpace: disk.space,
    openEngine: (...wanted) => disk.openEngine(...wanted),
    openStagingEngine: (...wanted) => disk.openStagingEngine(...wanted),
    observe: metricsObserver(() => edge.metrics),
  });
  const keyspaces = nodeKeyspaces(replica, { ...parts, ...store, clock, eventLoop }, disk);
  const connections = checkedConnectionLimits(logger);
  const network: GrpcPeerNetwork = new GrpcPeerNetwork({
    roundTrip: (to, seconds) => edge.metrics.peers.roundTrip(to, seconds),
    limits: { connectionsMax: connections.peer },
    identity: () => replica.identity(),
    events: new EventExchange(parts.events, replica.requests).before(keyspaces.events),
    serveForwarded: (socket) => edge.serveForwarded(socket),
    linkFaults: faults?.links,
    tls: certificates.peer,
    clock,
    random,
    logger,
  });
  const opened = { ...parts, ...nodeBackups(replica, keyspaces, directory, parts) };
  const edge: ClientEdge = new ClientEdge(
    {
      ...opened,
      replica,
      keyspaces,
      clock,
      eventLoop,
      random,
      layout: rowLayout(FIRST_GROUP),
      space: disk.space,
      zones: replica.zones,
      dialForwarding: (name) => network.dialForwarding(name),
      peers: () => network.stats(),
      faults,
      stopNode: parts.requestStop,
      clusterFile: () => clusterFile(settings(), replica),
    },
    edgeOptions(config, node, connections.client),
  );
  replica.onChange(({ role, leader, clusterId }) => {
    edge.metrics.noteLeader(leader);
    // A removed node still responds to requests, with an error. But a watch would wait forever.
    if (role === "stopped") edge.endStreams();
    if (clusterId !== undefined) recordMember(directory, clusterId, logger);
  });
  finishRebuildWhenVoting(directory, replica, clock, logger);
  return new Node({ ...opened, directory, disk, replica, keyspaces, network, edge, faults });
}

function checkIsComplete({ path, rebuild }: DataDirectory): void {
  if (rebuild === undefined) return;
  throw new WrongDirectoryError(
    `${path} is being rebuilt and may lack data: force the new cluster on another member`,
  );
}

function edgeOptions(
  { limits: { slowRequestMs, rangeBytesMax }, clients, tls }: ClusterConfig,
  self: NodeConfig,
  connectionsMax: number,
): ClientEdgeOptions {
  return {
    ...clients,
    operationLimits: { ...DEFAULT_OPERATION_LIMITS, ...clients },
    self,
    listen: self.listen.client,
    metrics: self.listen.metrics,
    certificateUsers: tls.client?.certificateUsers,
    connectionsMax,
    slowRequestMs,
    rangeBytesMax,
  };
}

/** Logs what strangers can do on the node's ports. That is a warning if other machines can reach the port. */
export function logOpenAccess({
  config,
  node: { listen },
  enableFaults,
  logger,
}: Pick<NodeParts, "config" | "node" | "enableFaults" | "logger">): void {
  const log = (address: string, message: string): void =>
    logger[isLoopbackAddress(address) ? "info" : "warn"]({}, message);
  if (config.tls.peer?.trustedCaFile === undefined) {
    log(
      listen.peer,
      "peers are not authenticated: each program that can connect to the peer port can act as a member; see tls.peer in the cluster file",
    );
  }
  if (enableFaults) {
    log(listen.client, "faults are enabled: every client can inject faults into this node");
  }
}

function checkedConnectionLimits(logger: Logger): ReturnType<typeof connectionLimits> {
  const connections = connectionLimits();
  if (connections.client < CLIENT_PORT_DEFAULTS.connectionsMax) {
    logger.warn(
      { openFilesMax: openFilesLimit(), clientConnectionsMax: connections.client },
      "the open-files limit is low, so the node accepts fewer client connections: raise ulimit -n",
    );
  }
  return connections;
}

/** Returns the names of all other nodes in the cluster file or the membership. */
function otherNames(
  { nodes }: ClusterConfig,
  { id: own }: NodeConfig,
  replica: Replica,
): readonly string[] {
  const members = replica.status().membership.profiles.map(({ name }) => name);
  const names = new Set([...nodes.map(({ id }) => id), ...members]);
  names.delete(own);
  return [...names];
}

function configured({ id, peer, client, zone, role }: NodeConfig): ConfiguredNode {
  const roles = { isStandby: role !== "voter", isReadReplica: role === "read-replica" };
  return { name: id, peerAddress: peer, clientAddress: client, zone, ...roles };
}

/**
 * Opens the export of traces if the standard variables of OpenTelemetry name an endpoint. Only then the node loads OpenTelemetry, because
 * that takes time.
 */
async function openTraces(node: string, logger: Logger): Promise<RequestTraces | undefined> {
  const { env } = process;
  const endpoint = env["OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"] || env["OTEL_EXPORTER_OTLP_ENDPOINT"];
  const isOff = env["OTEL_SDK_DISABLED"] === "true" || env["OTEL_TRACES_EXPORTER"] === "none";
  if (!endpoint || isOff) return undefined;
  const { RequestTraces } = await import("./telemetry/request-traces.ts");
  logger.info({ endpoint }, "the node exports traces with OTLP over HTTP");
  return new RequestTraces(node, logger);
}
