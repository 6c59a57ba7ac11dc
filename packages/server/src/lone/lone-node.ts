import {
  assert,
  type BootId,
  FIRST_GROUP,
  type Logger,
  messageOf,
  randomBytes,
  toHex,
} from "@holdfast/base";
import { SystemClock, SystemEventLoop, SystemRandom } from "@holdfast/base/node";
import {
  CLUSTER_LIMITS,
  type ClusterConfig,
  COMPACTION_DEFAULT,
  HEALING_DEFAULT,
} from "@holdfast/config/defaults";
import { DEFAULT_OPERATION_LIMITS } from "@holdfast/protocol/commands";
import { NO_PEER_ADDRESS, Replica } from "@holdfast/replica";
import {
  Headers,
  MaintenanceService,
  ReplicaCalls,
  SESSION_LIMITS,
  SessionService,
  WatchService,
} from "@holdfast/service";
import { rowLayout } from "@holdfast/state-machine";
import { decodeMembership, encodeMembership } from "@holdfast/transport";
import { MemoryPeerHub } from "@holdfast/transport/memory";
import type { ClientEdge } from "../client-edge.ts";
import type { ClientServices } from "../client-services.ts";
import { EventLog } from "../events/event-log.ts";
import { EventLogger } from "../events/event-logger.ts";
import { type NodeEnd, type NodeStatus, statusOf } from "../node-status.ts";
import { replicaOptions } from "../replica-options.ts";
import { metricsObserver } from "../telemetry/metrics-observer.ts";
import { type LoneContext, type LoneStorage, openMemory } from "./lone-storage.ts";

export interface LoneOptions {
  /** The node's directory. Default: the node keeps everything in memory. */
  readonly data?: string | undefined;
  /** The address of the client port, `host:port`. Default: no port. */
  readonly listen?: string | undefined;
}

/** What the SDK needs of a node. */
export type LocalServices = Pick<
  ClientServices,
  "replica" | "sessions" | "watches" | "maintenance"
>;

/** The client address of a node without a port. */
export const NO_ADDRESS = "embedded";
const NAME = "n1";
/** The time for the calls in flight on the port during a stop, in ms. */
const DRAIN_MS = 500;

const CONFIG: ClusterConfig = {
  cluster: "embedded",
  raft: { heartbeatMs: 100, electionTimeoutMs: 1000, leaderZone: undefined },
  limits: CLUSTER_LIMITS,
  compaction: COMPACTION_DEFAULT,
  healing: HEALING_DEFAULT,
  tls: {},
  nodes: [],
};

/**
 * The only member of its cluster, inside an application. It has the replica and the services of every node, but no peer
 * port. It loads LevelDB, gRPC and HTTP only if it needs them, because that takes longer than the rest of its start.
 */
export class LoneNode {
  readonly stopped: Promise<NodeEnd>;
  readonly #context: LoneContext;
  readonly #storage: LoneStorage;
  readonly #replica: Replica;
  readonly #eventLoop = new SystemEventLoop();
  #services: LocalServices | undefined;
  #edge: ClientEdge | undefined;
  #stopping: Promise<void> | undefined;
  #resolveStopped: (end: NodeEnd) => void = () => undefined;

  /** Rejects after a failure, when everything is closed. */
  static async run({ data, listen }: LoneOptions, output: Logger): Promise<LoneNode> {
    const events = new EventLog(NAME, output);
    const logger = new EventLogger(output.child({ node: NAME }), events, () => NAME);
    const context = { clock: new SystemClock(), random: new SystemRandom(), logger };
    const node = new LoneNode(await openStorage(data, context), context, listen ?? NO_ADDRESS);
    try {
      await node.#start(listen, events);
    } catch (failure) {
      await node.stop();
      throw failure;
    }
    logger.info({ event: "start", data, client: listen }, "node serves");
    return node;
  }

  private constructor(storage: LoneStorage, context: LoneContext, clientAddress: string) {
    const { storeId, disk, space } = storage;
    const self = { name: NAME, peerAddress: NO_PEER_ADDRESS, clientAddress, storeId };
    const openEngine = (directory: string) => disk.openEngine(directory);
    this.#context = context;
    this.#storage = storage;
    this.stopped = new Promise((resolve) => {
      this.#resolveStopped = resolve;
    });
    this.#replica = new Replica({
      ...context,
      self,
      nodes: [self],
      bootId: toHex(randomBytes(context.random, 16)) as BootId,
      bootstrap: false,
      options: replicaOptions(CONFIG),
      eventLoop: this.#eventLoop,
      log: disk.log,
      recovered: disk.recovered.get(FIRST_GROUP),
      directories: disk.directories,
      diskSpace: space ?? { diskFullReason: undefined, onChange: () => undefined },
      openEngine,
      openStagingEngine: openEngine,
      membershipCodec: { encode: encodeMembership, decode: decodeMembership },
      observe: metricsObserver(() => this.#edge?.metrics),
    });
    this.#replica.onChange(({ clusterId }) => {
      if (clusterId !== undefined) storage.recordMember?.(clusterId);
    });
    this.#replica.onFailure((failure) =>
      this.#resolveStopped({ reason: "failed", message: messageOf(failure) }),
    );
  }

  get services(): LocalServices {
    assert(this.#services !== undefined, "the node must have started");
    return this.#services;
  }

  /** Calls `listener` with the current status, then after each change. */
  onStatus(listener: (status: NodeStatus) => void): void {
    this.#replica.onChange((status) => listener(statusOf(status)));
    listener(statusOf(this.#replica.status()));
  }

  /** Closes everything. The owner must also call it after {@link stopped} has resolved. */
  stop(): Promise<void> {
    this.#stopping ??= this.#stop();
    return this.#stopping;
  }

  async #stop(): Promise<void> {
    this.#services?.sessions.drain();
    this.#services?.watches.drain();
    await this.#edge?.drain(DRAIN_MS);
    await this.#replica.stop().finally(() => this.#storage.close());
    this.#context.logger.info({}, "node stopped");
  }

  async #start(listen: string | undefined, events: EventLog): Promise<void> {
    const replica = this.#replica;
    const layout = rowLayout(FIRST_GROUP);
    const ports = { ...this.#context, eventLoop: this.#eventLoop, replica, layout };
    const peer = {
      address: NO_PEER_ADDRESS,
      identity: () => replica.identity(),
      events: replica.events,
    };
    await replica.start(new MemoryPeerHub(ports.clock, ports.eventLoop).join(peer));
    if (listen === undefined) {
      const calls = new ReplicaCalls(ports);
      const limits = { operationLimits: DEFAULT_OPERATION_LIMITS, limits: SESSION_LIMITS };
      this.#services = {
        replica,
        sessions: new SessionService({ ...ports, ...limits, calls }),
        watches: new WatchService(ports),
        maintenance: new MaintenanceService(
          replica,
          calls,
          new Headers(replica, ports.eventLoop),
          layout,
        ),
      };
      return;
    }
    const { ClientEdge } = await import("../client-edge.ts");
    const { clusterFile } = await import("../cluster-file.ts");
    const { space } = this.#storage;
    this.#edge = new ClientEdge(
      {
        ...ports,
        ...(space && { space }),
        events,
        stopNode: () => this.#resolveStopped({ reason: "stopped" }),
        clusterFile: () => clusterFile(CONFIG, replica),
      },
      { listen },
    );
    await this.#edge.start();
    this.#services = this.#edge.services;
  }
}

async function openStorage(path: string | undefined, context: LoneContext): Promise<LoneStorage> {
  if (path === undefined) return openMemory(context);
  const { openDirectory } = await import("./lone-directory.ts");
  return openDirectory({ path, name: NAME, cluster: CONFIG.cluster }, context);
}
