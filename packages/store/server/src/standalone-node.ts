import { type Logger, messageOf } from "@holdfast/base";
import { MemoryBudget, SystemClock, SystemEventLoop, SystemRandom } from "@holdfast/base/node";
import {
  CLUSTER_LIMITS,
  type ClusterConfig,
  COMPACTION_DEFAULT,
  HEALING_DEFAULT,
} from "@holdfast/config/defaults";
import { NO_PEER_ADDRESS } from "@holdfast/replica";
import { Node, type NodeDeps } from "@holdfast/replica-host";
import { memoryStorage } from "@holdfast/storage";
import { MEMBERSHIP_CODEC } from "@holdfast/transport";
import { MemoryPeerHub } from "@holdfast/transport/memory";
import { EventLog } from "./events/event-log.ts";
import { EventLogger } from "./events/event-logger.ts";
import { ENCODING_BYTES_MAX, WriteResponses } from "./grpc/write-responses.ts";
import { replicaOptions, serviceOptions } from "./node-options.ts";
import { Resources } from "./resources.ts";
import type { NodeEnd, RunningNode } from "./run-node.ts";
import { GarbageLimit } from "./runtime/garbage-limit.ts";

export interface StandaloneOptions {
  /** The node's directory. Default: the node keeps everything in memory. */
  readonly data?: string | undefined;
  /** The address of the client port, `host:port`. Default: no port. */
  readonly listen?: string | undefined;
  /** If the port is open and authentication is off, the node enables it with this password. */
  readonly rootPassword?: string | undefined;
  /** Its nodes are ignored. Default: {@link STANDALONE_CONFIG}. */
  readonly settings?: ClusterConfig | undefined;
  /** Returns the time in ms since 1970. Default: `Date.now`. */
  readonly wallClock?: () => number;
  /** Whether the application allows the {@link GarbageLimit}. */
  readonly tuneMemory?: boolean | undefined;
}

/** The owner must also call `stop` after `stopped` has resolved. */
export type StandaloneNode = Pick<RunningNode, "node" | "stop" | "stopped" | "onStatus">;

/** The client address of a node without a port. */
export const NO_ADDRESS = "embedded";
const NAME = "n1";
export const STANDALONE_NODE: NodeDeps["self"] = {
  name: NAME,
  peerAddress: NO_PEER_ADDRESS,
  clientAddress: NO_ADDRESS,
};
/** The time for the calls in flight on the port during a stop, in ms. */
const DRAIN_MS = 500;

export const STANDALONE_CONFIG: ClusterConfig = {
  cluster: "embedded",
  raft: { heartbeatMs: 100, electionTimeoutMs: 1000, leaderZone: undefined },
  limits: CLUSTER_LIMITS,
  compaction: COMPACTION_DEFAULT,
  healing: HEALING_DEFAULT,
  tls: {},
  nodes: [],
};

/**
 * Runs the only member of its cluster, inside an application. It has no peer port. It loads
 * LevelDB, gRPC and HTTP only if it needs them, because that takes longer than the rest of its
 * start. Rejects after a failure, when everything is closed.
 */
export async function runStandaloneNode(
  options: StandaloneOptions,
  output: Logger,
): Promise<StandaloneNode> {
  const events = new EventLog(NAME, output);
  const logger = new EventLogger(output.child({ node: NAME }), events, () => NAME);
  const resources = new Resources();
  const stop = (): Promise<void> =>
    resources.close().then(() => logger.info({ code: "node-stopped" }, "node stopped"));
  const { promise: stopped, resolve: end } = Promise.withResolvers<NodeEnd>();
  try {
    const node = await startNode(
      options,
      { logger, events, stopNode: () => end({ reason: "stopped" }) },
      resources,
    );
    void node.failed.then((failure) => end({ reason: "failed", message: messageOf(failure) }));
    logger.info(
      { code: "node-started", event: "start", data: options.data, client: options.listen },
      "node started",
    );
    return {
      node,
      stopped,
      stop,
      onStatus: (listener) => node.onStatus(listener),
    };
  } catch (error) {
    await resources.close();
    throw error;
  }
}

async function startNode(
  {
    data,
    listen,
    rootPassword,
    settings = STANDALONE_CONFIG,
    wallClock = Date.now,
    tuneMemory,
  }: StandaloneOptions,
  {
    logger,
    events,
    stopNode,
  }: { readonly logger: Logger; readonly events: EventLog; stopNode(): void },
  resources: Resources,
): Promise<Node> {
  const [clock, eventLoop, random] = [new SystemClock(), new SystemEventLoop(), new SystemRandom()];
  const memory = new MemoryBudget(settings.limits.memoryBytes, true);
  memory.check(settings, data === undefined);
  if (tuneMemory) resources.add(await GarbageLimit.start(memory));
  const { storage, backups } = await openStorage(
    data,
    settings,
    { clock, random, logger },
    memory,
    resources,
  );
  const replicaMetrics =
    listen === undefined
      ? undefined
      : new (await import("./telemetry/replica-metrics.ts")).ReplicaMetrics();
  const writeResponses = new WriteResponses(memory.part("writeResults", ENCODING_BYTES_MAX));
  const self = { ...STANDALONE_NODE, clientAddress: listen ?? NO_ADDRESS };
  const node = await Node.open({
    wallClock,
    backups,
    clock,
    eventLoop,
    random,
    logger,
    storage,
    self,
    membershipCodec: MEMBERSHIP_CODEC,
    nodes: [self],
    joining: { bootstrap: false, checkBootstrap: backups?.checkBootstrap },
    replicaOptions: replicaOptions(settings, memory),
    serviceOptions: {
      ...serviceOptions(settings, memory),
      encodeResults: (results) => writeResponses.encodeBatch(results),
    },
    observerOf: (keyspace) => replicaMetrics?.observerOf(keyspace),
  });
  resources.add({ close: () => node.stop() });
  await node.start(
    new MemoryPeerHub(clock, eventLoop).join({ ...node.endpoint, address: NO_PEER_ADDRESS }),
  );
  if (listen === undefined || replicaMetrics === undefined) return node;
  const { ClientEdge } = await import("./client-edge.ts");
  const { clusterFile } = await import("./cluster-file.ts");
  const { NodeCertificates } = await import("./node-certificates.ts");
  const { ConfigError, needsUsers } = await import("@holdfast/config");
  const edge = new ClientEdge(
    {
      node,
      clock,
      eventLoop,
      logger,
      writeResponses,
      replicaMetrics,
      events,
      stopNode,
      certificates: new NodeCertificates(),
      space: storage.space,
      memory,
      clusterFile: () => clusterFile(settings, node.replicas.default.replica),
    },
    { ...settings.clients, listen, rootPassword, needsUsers: needsUsers(settings, listen) },
  );
  resources.add({ close: () => edge.drain(DRAIN_MS) });
  await edge.start();
  if (data !== undefined) void (await import("./root-reset.ts")).resetRoots(node, data, logger);
  // The application needs no port, so it would not notice that the port serves nobody.
  if (edge.gate.isActive && (await node.untilReady()) && edge.gate.lacksSetting) {
    const expected =
      'a loopback address (or HOLDFAST_ROOT_PASSWORD, or config: { allowAnonymous: ["clients"] })';
    const { passwordProblem } = edge.gate;
    const found =
      passwordProblem === undefined
        ? `${listen}, where anyone could read and change all data`
        : `that ${passwordProblem}`;
    throw new ConfigError("open", [{ path: "listen", line: undefined, expected, found }]);
  }
  return node;
}

async function openStorage(
  path: string | undefined,
  settings: ClusterConfig,
  host: Pick<NodeDeps, "clock" | "random" | "logger">,
  memory: MemoryBudget,
  resources: Resources,
): Promise<Pick<NodeDeps, "storage" | "backups">> {
  if (path === undefined) return { storage: resources.add(memoryStorage(host.clock, host.random)) };
  const { DirectoryStorage } = await import("@holdfast/storage/directory");
  const place = { path, name: NAME, cluster: settings.cluster };
  const reserveBytes = settings.limits.diskReserveBytes;
  const storage = resources.add(
    await DirectoryStorage.open({ ...host, place, reserveBytes, memoryScale: memory.scale }),
  );
  if (settings.backup === undefined) return { storage };
  const { nodeBackups } = await import("./node-backups.ts");
  return { storage, backups: await nodeBackups(storage, () => settings, host.logger, memory) };
}
