import { BUILD, buildName, ETCD_VERSION, type Logger, messageOf } from "@holdfast/base";
import type { MemoryBudget } from "@holdfast/base/node";
import type { ResolvedNodeConfig } from "@holdfast/config";
import type { Replica } from "@holdfast/replica";
import type { Node, NodeStatus } from "@holdfast/replica-host";
import { EventLog } from "./events/event-log.ts";
import { EventLogger } from "./events/event-logger.ts";
import type { NodeSupervisor } from "./faults/fault-service.ts";
import { replicaOptions } from "./node-options.ts";
import { NodeServer, type StartOptions } from "./node-server.ts";
import { RunningConfig } from "./running-config.ts";
import { logTo } from "./telemetry/log-output.ts";
import { pinoLogger } from "./telemetry/pino-logger.ts";

export interface NodeEnd {
  readonly reason: "stopped" | "failed";
  readonly message?: string | undefined;
}

/** A started node. */
export interface RunningNode {
  readonly node: Node;
  readonly memory: MemoryBudget;
  /** Further calls return the same promise. */
  stop(): Promise<void>;
  /**
   * Reads the configuration again, applies the settings that can change at run time, and logs the
   * result.
   */
  reload(): Promise<void>;
  readonly stopped: Promise<NodeEnd>;
  /** Resolves when the node has first caught up with a quorum. */
  readonly ready: Promise<void>;
  /** Resolves when the node learns that it was removed from its cluster. */
  readonly removed: Promise<void>;
  readonly logger: Logger;
  /** Calls `listener` with the current status, then after each change. */
  onStatus(listener: (status: NodeStatus) => void): void;
}

export interface RunOptions extends ResolvedNodeConfig, StartOptions {
  /** Called before the node starts, which may take as long as a snapshot transfer. */
  readonly onMemoryBudget?: (memory: MemoryBudget) => void;
  /** Reads the configuration again. */
  readonly readConfig: () => Promise<ResolvedNodeConfig>;
  /** Injects faults into processes, if clients may. */
  readonly supervisor?: NodeSupervisor | undefined;
  /** Called when an operator stops the node with a request. The caller then calls `stop`. */
  readonly requestStop: () => void;
  /** Default: lines of JSON on standard output. */
  readonly logger?: Logger;
}

/**
 * Runs one node in this process. Resolves when the node has opened its ports and its state. Rejects
 * after a failure, when everything is closed. If the store is corrupted and there are other nodes,
 * it resolves and rebuilds the node from them.
 */
export async function runNode(options: RunOptions): Promise<RunningNode> {
  const config = new RunningConfig(options, options.readConfig);
  const logger = (options.logger ?? pinoLogger(() => config.logLevel, logTo(options.logFds))).child(
    {
      node: options.node.id,
    },
  );
  logger.info(
    {
      code: "starting-node",
      ...BUILD,
      etcdVersion: ETCD_VERSION,
      nodeVersion: process.version,
      platform: `${process.platform}-${process.arch}`,
      pid: process.pid,
      data: options.node.data,
    },
    "starting node",
  );
  for (const warning of options.warnings ?? []) logger.warn({}, warning);
  const events = new EventLog(options.node.id, logger);
  const names = new Map<number, string>();
  const eventLogger = new EventLogger(logger, events, (member) => names.get(member));
  const server = await NodeServer.open({
    start: options,
    settings: () => config.cluster,
    self: options.node,
    logger: eventLogger,
    events,
    supervisor: options.supervisor,
    requestStop: options.requestStop,
  });
  options.onMemoryBudget?.(server.memory);
  const { node } = server;
  node.onStatus(() => {
    for (const { id, name } of node.services.replica.status().membership.profiles)
      names.set(id, name);
  });
  const { client, peer, listen } = options.node;
  await server.start(listen.peer, options.waitsForQuorum ?? options.config.nodes.length === 1);
  // Readers of the events take a node for failed until its next start.
  onDefault(node, (replica) => {
    const fields = {
      code: "node-started",
      event: "start",
      version: buildName(BUILD),
      client,
      peer,
      listen,
    };
    if (replica.status().role !== "stopped") eventLogger.info(fields, "node started");
  });
  return new NodeRun(server, config, events, eventLogger);
}

/** Calls `listener` with the open replica of `default`, and with each later one. */
function onDefault({ replicas }: Node, listener: (replica: Replica) => void): void {
  replicas.onOpen((open) => open === replicas.default && listener(open.replica));
}

/** Reports the life of a started node to the program that runs it. */
class NodeRun implements RunningNode {
  readonly memory: MemoryBudget;
  readonly node: Node;
  readonly stopped: Promise<NodeEnd>;
  readonly ready: Promise<void>;
  readonly removed: Promise<void>;
  readonly logger: Logger;
  readonly #server: NodeServer;
  readonly #config: RunningConfig;
  readonly #events: EventLog;
  readonly #end = Promise.withResolvers<NodeEnd>();
  #stopping: Promise<void> | undefined;

  constructor(server: NodeServer, config: RunningConfig, events: EventLog, logger: Logger) {
    const { node } = server;
    this.node = node;
    this.memory = server.memory;
    this.logger = logger;
    this.#server = server;
    this.#config = config;
    this.#events = events;
    this.stopped = this.#end.promise;
    this.ready = new Promise((resolve) => {
      void node.untilReady().then((isReady) => {
        if (!isReady) return;
        // Programs that start etcd wait for these words.
        logger.info(
          { code: "node-ready", addresses: server.clientAddresses },
          "ready to serve client requests",
        );
        resolve();
      });
    });
    this.removed = new Promise((resolve) => {
      node.onStatus(({ state }) => state === "removed" && resolve());
    });
    void node.failed.then((failure) => this.#failed(failure));
  }

  onStatus(listener: (status: NodeStatus) => void): void {
    this.#server.node.onStatus(listener);
  }

  stop(): Promise<void> {
    this.#stopping ??= this.#stop();
    return this.#stopping;
  }

  reload(): Promise<void> {
    return this.#config.reload(this.logger, (config) =>
      this.#server.node.adjust(replicaOptions(config, this.memory), config.limits.slowRequestMs),
    );
  }

  async #stop(): Promise<void> {
    this.logger.info({ code: "stopping-node", event: "stop" }, "stopping node");
    await this.#server.stop();
    await this.#events.close();
    this.logger.info({ code: "node-stopped" }, "node stopped");
    this.#end.resolve({ reason: "stopped" });
  }

  async #failed(failure: unknown): Promise<void> {
    // The part that could not be closed has logged the reason.
    await this.#server.stop().catch(() => undefined);
    if (this.#stopping !== undefined) return;
    await this.#events.close();
    this.#end.resolve({ reason: "failed", message: messageOf(failure) });
  }
}
