import {
  BUILD,
  buildName,
  type DamagedStoreError,
  damageIn,
  ETCD_VERSION,
  type Logger,
  messageOf,
} from "@holdfast/base";
import { SystemRandom } from "@holdfast/base/node";
import type { ResolvedNodeConfig } from "@holdfast/config";
import { LastCopyError } from "@holdfast/raft";
import { REMOVED_REASON, StateDivergedError } from "@holdfast/replica";
import { replaceDamagedStore } from "@holdfast/storage";
import { EventLog } from "./events/event-log.ts";
import { EventLogger } from "./events/event-logger.ts";
import type { NodeSupervisor } from "./faults/fault-service.ts";
import { Node, type StartOptions } from "./node.ts";
import { type NodeEnd, type NodeStatus, statusOf } from "./node-status.ts";
import { askOthers, whyCannotRebuild } from "./rebuild/check-other-members.ts";
import { RunningConfig } from "./running-config.ts";
import { logTo } from "./telemetry/log-output.ts";
import { pinoLogger } from "./telemetry/pino-logger.ts";

/** A started node. */
export interface RunningNode {
  /** Further calls return the same promise. */
  stop(): Promise<void>;
  /** Reads the configuration again, applies the settings that can change at run time, and logs the result. */
  reload(): Promise<void>;
  readonly stopped: Promise<NodeEnd>;
  /** Resolves when the node has first caught up with a quorum. */
  readonly ready: Promise<void>;
  /** Resolves when the node learns that it was removed from its cluster. */
  readonly removed: Promise<void>;
  readonly logger: Logger;
  /** Calls `listener` with the current status, then after each change. */
  onStatus(listener: (status: NodeStatus) => void): void;
  /** Calls `listener` each time the node has applied one or more entries with new revisions. */
  onApplied(listener: () => void): void;
}

export interface RunOptions extends ResolvedNodeConfig, StartOptions {
  /** Reads the configuration again. */
  readonly readConfig: () => Promise<ResolvedNodeConfig>;
  /** Injects faults into processes, if clients may. */
  readonly supervisor?: NodeSupervisor | undefined;
  /** Called when an operator stops the node with a request. The caller then calls `stop`. */
  readonly requestStop: () => void;
  /** Default: lines of JSON on standard output. */
  readonly logger?: Logger;
}

/** The interval at which a damaged node checks whether the other members can rebuild it, in ms. */
const CHECK_MS = 1_000;
/** The delay before another rebuild if the new store is damaged too, in ms. Doubles each time. */
const RETRY_MS = 1_000;
const RETRY_MS_MAX = 300_000;

/**
 * Runs one node in this process. Resolves when the node has opened its ports and its state. Rejects after a failure, when
 * everything is closed. If the store is damaged and there are other nodes, it resolves at once and rebuilds the node from them.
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
      ...BUILD,
      etcdVersion: ETCD_VERSION,
      nodeVersion: process.version,
      platform: `${process.platform}-${process.arch}`,
      pid: process.pid,
      data: options.node.data,
    },
    "node starts",
  );
  for (const warning of options.warnings ?? []) logger.warn({}, warning);
  const run = new NodeRun(options, config, logger);
  await run.start();
  return run;
}

/**
 * Runs a node, and rebuilds it when its store is damaged (decision 21).
 *
 * States: serving → (damage found) waiting for a majority of the other members → store moved to `damaged/` → serving with an empty
 * store, which the cluster fills and then makes a voter. Final states: stopped, failed.
 */
class NodeRun implements RunningNode {
  readonly stopped: Promise<NodeEnd>;
  readonly ready: Promise<void>;
  readonly removed: Promise<void>;
  readonly #options: RunOptions;
  readonly #config: RunningConfig;
  readonly #logger: Logger;
  readonly #events: EventLog;
  readonly #listeners: ((status: NodeStatus) => void)[] = [];
  readonly #appliedListeners: (() => void)[] = [];
  #resolveStopped: (end: NodeEnd) => void = () => undefined;
  #resolveReady: () => void = () => undefined;
  #node: Node | undefined;
  #status: NodeStatus = {
    role: "uninitialized",
    leader: undefined,
    term: 0,
    notServingReason: "starting",
  };
  #stopping: Promise<void> | undefined;
  #rebuilding: Promise<void> = Promise.resolve();
  #endPause: () => void = () => undefined;
  #retryMs = RETRY_MS;

  constructor(options: RunOptions, config: RunningConfig, logger: Logger) {
    this.#options = options;
    this.#config = config;
    this.#events = new EventLog(options.node.id, logger);
    this.#logger = new EventLogger(logger, this.#events, (id) => this.#nameOf(id));
    this.stopped = new Promise((resolve) => {
      this.#resolveStopped = resolve;
    });
    this.ready = new Promise((resolve) => {
      this.#resolveReady = resolve;
    });
    this.removed = new Promise((resolve) => {
      this.onStatus(({ notServingReason }) => {
        if (notServingReason === REMOVED_REASON) resolve();
      });
    });
  }

  get logger(): Logger {
    return this.#logger;
  }

  async start(): Promise<void> {
    const damage = await this.#open(this.#options.forceNewCluster);
    if (damage === undefined) return;
    if (this.#options.config.nodes.length === 1) throw damage;
    this.#beginRebuild(damage);
  }

  onStatus(listener: (status: NodeStatus) => void): void {
    this.#listeners.push(listener);
    listener(this.#status);
  }

  onApplied(listener: () => void): void {
    this.#appliedListeners.push(listener);
  }

  stop(): Promise<void> {
    this.#stopping ??= this.#stop();
    return this.#stopping;
  }

  reload(): Promise<void> {
    return this.#config.reload(this.#logger, (config) => this.#node?.adjust(config));
  }

  async #stop(): Promise<void> {
    this.#endPause();
    await this.#rebuilding;
    this.#logger.info({ event: "stop" }, "node stops");
    await this.#node?.stop();
    await this.#events.close();
    this.#logger.info({}, "node stopped");
    this.#resolveStopped({ reason: "stopped" });
  }

  /** Starts the node. Returns the damage if the store is damaged; rejects for any other reason. */
  async #open(forceNewCluster = false): Promise<DamagedStoreError | undefined> {
    const { client, peer, listen } = this.#options.node;
    try {
      const node = await Node.open({
        ...this.#options,
        forceNewCluster,
        config: this.#config.cluster,
        settings: () => this.#config.cluster,
        logger: this.#logger,
        events: this.#events,
      });
      this.#node = node;
      node.replica.onChange((status) => this.#setStatus(statusOf(status)));
      node.replica.onRevisions(() => {
        for (const listener of this.#appliedListeners) listener();
      });
      node.replica.onFailure((failure) => void this.#failed(node, failure));
      await node.start(listen.peer);
      const version = buildName(BUILD);
      this.#logger.info({ event: "start", version, client, peer, listen }, "node serves");
      this.#setStatus(statusOf(node.replica.status()));
      void this.#reportReady(node);
      return undefined;
    } catch (failure) {
      this.#node = undefined;
      const damage = damageIn(failure);
      if (damage === undefined) throw failure;
      return damage;
    }
  }

  async #reportReady(node: Node): Promise<void> {
    if (!(await node.caughtUp())) return;
    // Programs that start etcd wait for these words.
    this.#logger.info({ addresses: node.clientAddresses }, "ready to serve client requests");
    this.#resolveReady();
  }

  /** Stops the node after a failure of the replica. */
  async #failed(node: Node, failure: unknown): Promise<void> {
    const { committed } = node.replica.status();
    // The part that could not be closed has logged the reason.
    await node.stop().catch(() => undefined);
    if (this.#stopping !== undefined) return;
    this.#node = undefined;
    const damage = damageIn(failure);
    if (damage !== undefined && this.#options.config.nodes.length > 1) {
      this.#beginRebuild(damage, committed);
      return;
    }
    if (failure instanceof LastCopyError) await this.#reportLastCopy();
    await this.#events.close();
    this.#resolveStopped({ reason: "failed", message: messageOf(failure) });
  }

  /** Explains how to save the data. A repair is impossible, because the other members have written different entries since. */
  async #reportLastCopy(): Promise<void> {
    const { data } = this.#options.node;
    const toSave =
      "Copy its directory now. To save the data, start the copy where it cannot reach the other members, and run holdfast snapshot save there";
    const what = "the other members have lost committed entries that this node has";
    this.#logger.error(
      { event: "data", path: data },
      `${what}: it has the last copy, and stops. ${toSave}`,
    );
    const problem = `it has the last copy of committed entries that the other members have lost, and has stopped. ${toSave}. Its directory is ${data}`;
    await askOthers({
      ...this.#options,
      random: new SystemRandom(),
      logger: this.#logger,
      problem,
    });
  }

  #beginRebuild(damage: DamagedStoreError, committed = 0): void {
    this.#rebuilding = this.#rebuild(damage, committed).catch((failure: unknown) => {
      const fields = { event: "rebuild", why: messageOf(failure) };
      this.#logger.error(fields, "this node could not be rebuilt");
      this.#resolveStopped({ reason: "failed", message: messageOf(failure) });
    });
  }

  async #rebuild(found: DamagedStoreError, knownCommitted: number): Promise<void> {
    const { config, node } = this.#options;
    const random = new SystemRandom();
    let damage: DamagedStoreError | undefined = found;
    let committed = knownCommitted;
    while (damage !== undefined) {
      const { code, message: why } = damage;
      this.#logger.error(
        { event: "data", code, why },
        "the store of this node is damaged, so the node stops serving clients",
      );
      if (!(await this.#waitForOthers(why))) return;
      const { data: path, id: name } = node;
      const { cluster } = config;
      const isIntact = damage instanceof StateDivergedError;
      const logger = this.#logger;
      await replaceDamagedStore(
        { path, name, cluster },
        { why, committed, isIntact },
        random,
        logger,
      );
      damage = await this.#open();
      committed = 0;
      if (damage !== undefined) await this.#pause(this.#retryMs);
      this.#retryMs = Math.min(2 * this.#retryMs, RETRY_MS_MAX);
    }
  }

  /** Waits until the other members have a majority of the voters. Returns false if the node stops first. */
  async #waitForOthers(why: string): Promise<boolean> {
    const { data } = this.#options.node;
    const problem =
      `its store is damaged (${why}), and stays in ${data} until the other members can rebuild it. ` +
      "If they are lost, copy that directory: it may hold the last copy";
    const parts = { ...this.#options, random: new SystemRandom(), logger: this.#logger, problem };
    while (this.#stopping === undefined) {
      const reason = await whyCannotRebuild(parts);
      if (this.#stopping !== undefined) break;
      if (reason === undefined) return true;
      const notServingReason =
        `the store is damaged (${why}); it stays in ${data} until the other members can rebuild it: ${reason}. ` +
        "If they are lost, copy that directory: it may hold the last copy";
      if (notServingReason !== this.#status.notServingReason) {
        this.#logger.warn(
          { reason, path: data },
          "the node waits for the other members before it replaces its damaged store",
        );
        this.#setStatus({ role: "stopped", leader: undefined, term: 0, notServingReason });
      }
      await this.#pause(CHECK_MS);
    }
    return false;
  }

  #pause(ms: number): Promise<void> {
    if (this.#stopping !== undefined) return Promise.resolve();
    return new Promise((resume) => {
      const timer = setTimeout(resume, ms);
      this.#endPause = () => {
        clearTimeout(timer);
        resume();
      };
    });
  }

  #nameOf(member: number): string | undefined {
    const { profiles = [] } = this.#node?.replica.status().membership ?? {};
    return profiles.find(({ id }) => id === member)?.name;
  }

  #setStatus(status: NodeStatus): void {
    this.#status = status;
    for (const listener of this.#listeners) listener(status);
  }
}
