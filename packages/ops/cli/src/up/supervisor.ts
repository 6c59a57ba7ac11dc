import { mainAddress } from "@holdfast/base";
import type { ClusterConfig, ProcessFault } from "@holdfast/config";
import type { NodeStatus } from "@holdfast/server";
import { NodeLog, terminalLogLine } from "./node-log.ts";
import { listenAddresses, waitUntilFree } from "./port-check.ts";
import { type Launch, type NodeEvent, SupervisedNode } from "./supervised-node.ts";

/**
 * The time to wait for free ports after the nodes have ended, in ms. Only a loaded machine needs
 * it.
 */
const PORTS_FREE_WITHIN_MS = 400;
/** The time to wait for the other nodes after the election of a leader, in ms. */
const OTHERS_READY_MS = 5_000;
/** The interval of the messages about nodes that are not ready, in ms. */
const PROGRESS_MS = 5_000;

/** The state of one node. */
export interface NodeRow {
  readonly id: string;
  readonly client: string;
  readonly peer: string;
  readonly data: string;
  readonly pid: number | undefined;
  /**
   * The role that the node reports, such as `leader`; `starting` before its first report, `down`
   * while it has no process.
   */
  readonly role: string;
}

interface Member {
  readonly node: SupervisedNode;
  role: string;
  /** The node listens and has opened its state. */
  ready: boolean;
  knowsLeader: boolean;
  /** Why the node does not serve clients. */
  notServingReason: string | undefined;
  startedAt: number;
  startCount: number;
}

interface Leader {
  readonly id: string;
  readonly term: number;
  /** The time at which its process ended. */
  lostAt: number | undefined;
}

/**
 * Starts all nodes of a cluster file, restarts them when they end, and stops them together. Passes
 * a line for each event to `show`.
 */
export class Supervisor {
  readonly #config: ClusterConfig;
  readonly #show: (line: string) => void;
  readonly #members: ReadonlyMap<string, Member>;
  #leader: Leader | undefined;
  /** Whether the start is complete. Only later starts and elections are shown. */
  #isStarted = false;
  #stopping: Promise<readonly string[]> | undefined;
  #changed: () => void = () => {};

  constructor(config: ClusterConfig, launch: Launch, show: (line: string) => void) {
    this.#config = config;
    this.#show = show;
    const members = config.nodes.map((config): [string, Member] => {
      const log = new NodeLog(logPath(config.data), (line) => this.#showLogLine(config.id, line));
      const onEvent = (event: NodeEvent) => this.#onEvent(config.id, event);
      const node = new SupervisedNode(config, launch, log, onEvent);
      return [
        config.id,
        {
          node,
          role: "starting",
          ready: false,
          knowsLeader: false,
          notServingReason: undefined,
          startedAt: 0,
          startCount: 0,
        },
      ];
    });
    this.#members = new Map(members);
  }

  /** The state of the nodes, in the order of the cluster file. */
  get rows(): readonly NodeRow[] {
    return [...this.#members.values()].map(({ node, role }) => {
      const { id, peer, data } = node.config;
      const client = mainAddress(node.config.client);
      return { id, client, peer, data, pid: node.pid, role };
    });
  }

  /** Whether {@link stop} has been called. */
  get isStopping(): boolean {
    return this.#stopping !== undefined;
  }

  /**
   * Starts every node. Resolves when all are ready and know a leader, or {@link OTHERS_READY_MS}
   * after its election, or after {@link stop}.
   */
  async start(): Promise<void> {
    for (const { node } of this.#members.values()) node.start();
    const startedAt = performance.now();
    const progress = setInterval(() => this.#showProgress(startedAt), PROGRESS_MS);
    try {
      await this.#until(() => this.#leader !== undefined);
      await this.#until(() => this.#missing().length === 0, OTHERS_READY_MS);
    } finally {
      clearInterval(progress);
      this.#isStarted = true;
    }
  }

  /** Stops every node. Resolves with the addresses that are still in use, each with its process. */
  stop(): Promise<readonly string[]> {
    this.#stopping ??= this.#stopAll();
    this.#changed();
    return this.#stopping;
  }

  /** Replaces the injected fault of a node's process; `undefined` ends it. */
  setFault(id: string, fault: ProcessFault | undefined): void {
    this.#members.get(id)?.node.setFault(fault);
  }

  /** Kills every process. */
  kill(): void {
    for (const { node } of this.#members.values()) node.kill();
  }

  async #stopAll(): Promise<readonly string[]> {
    await Promise.all([...this.#members.values()].map(({ node }) => node.stop()));
    return waitUntilFree(listenAddresses(this.#config.nodes), PORTS_FREE_WITHIN_MS);
  }

  /** Resolves when `holds` returns true, after `withinMs`, or after {@link stop}. */
  async #until(holds: () => boolean, withinMs?: number): Promise<void> {
    if (holds() || this.#stopping !== undefined) return;
    await new Promise<void>((resolve) => {
      const timer =
        withinMs === undefined ? undefined : setTimeout(() => this.#endWait(resolve), withinMs);
      this.#changed = () => {
        if (!holds() && this.#stopping === undefined) return;
        clearTimeout(timer);
        this.#endWait(resolve);
      };
    });
  }

  #endWait(resolve: () => void): void {
    this.#changed = () => {};
    resolve();
  }

  #onEvent(id: string, event: NodeEvent): void {
    const member = this.#members.get(id);
    if (member === undefined) return;
    if (event.kind === "started") this.#onStarted(member);
    else if (event.kind === "ready") this.#onReady(id, member);
    else if (event.kind === "status") this.#onStatus(id, member, event);
    else if (event.kind === "process-fault") this.setFault(event.node, event.fault);
    else if (event.kind === "failed") this.#show(`${id} failed: ${event.message}`);
    else this.#onEnded(id, member, event);
    this.#changed();
  }

  #onStarted(member: Member): void {
    member.role = "starting";
    member.startedAt = performance.now();
    member.startCount++;
  }

  #onReady(id: string, member: Member): void {
    member.ready = true;
    if (!this.#isStarted || this.#stopping !== undefined) return;
    const tookMs = Math.round(performance.now() - member.startedAt);
    const what = member.startCount > 1 ? "restarted" : "started";
    this.#show(`${id} has ${what} as process ${member.node.pid} in ${tookMs} ms`);
  }

  #onStatus(id: string, member: Member, status: Omit<NodeStatus, "state">): void {
    member.role = status.role;
    member.knowsLeader = status.leader !== undefined;
    member.notServingReason = status.notServingReason;
    const before = this.#leader;
    if (status.role !== "leader" || status.term <= (before?.term ?? -1)) return;
    this.#leader = { id, term: status.term, lostAt: undefined };
    if (this.#isStarted) this.#show(`${id} is the new leader, term ${status.term}${since(before)}`);
  }

  #onEnded(
    id: string,
    member: Member,
    { how, delayMs }: { readonly how: string; readonly delayMs: number },
  ): void {
    member.ready = false;
    member.knowsLeader = false;
    member.notServingReason = undefined;
    member.role = "down";
    const led = this.#leader?.id === id;
    if (this.#leader !== undefined && led) this.#leader.lostAt = performance.now();
    const next = delayMs === 0 ? "restarting it" : `restarting it in ${delayMs / 1000} s`;
    this.#show(`${id}${led ? ", the leader," : ""} ${how}; ${next}`);
  }

  #showLogLine(id: string, line: string): void {
    const text = terminalLogLine(line);
    if (text !== undefined) this.#show(`${id} | ${text}`);
  }

  #missing(): readonly string[] {
    return [...this.#members]
      .filter(([, { ready, knowsLeader }]) => !(ready && knowsLeader))
      .map(([id]) => id);
  }

  #showProgress(startedAt: number): void {
    const seconds = Math.round((performance.now() - startedAt) / 1000);
    this.#show(
      `after ${seconds} s ${this.#leader === undefined ? "there is no leader yet" : "some nodes are not ready"}`,
    );
    for (const [id, { role, ready, knowsLeader, notServingReason, node }] of this.#members) {
      if (ready && knowsLeader) continue;
      const why =
        notServingReason ??
        (ready ? "it has no leader" : `see its log ${logPath(node.config.data)}`);
      this.#show(`  ${id} ${role}: ${why}`);
    }
  }
}

/** The log is next to the data directory, because a node rejects a directory with other files. */
export function logPath(data: string): string {
  return `${data.replace(/[\\/]+$/, "")}.log`;
}

function since(before: Leader | undefined): string {
  if (before === undefined) return "";
  if (before.lostAt === undefined) return `, after ${before.id}`;
  return `, ${Math.round(performance.now() - before.lostAt)} ms after the exit of ${before.id}`;
}
