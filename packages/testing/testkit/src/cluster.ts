import { rmSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { assertRuntimeRunsNodes } from "@holdfast/base/node";
import { type ConnectOptions, connect, type Holdfast, type NodeUp } from "@holdfast/client";
import {
  type AuditConfig,
  type BackupConfig,
  CLUSTER_LIMITS,
  type ClientsConfig,
  type ClusterConfig,
  type ClusterLimits,
  COMPACTION_DEFAULT,
  type CompactionConfig,
  formatClusterConfig,
  HEALING_DEFAULT,
  type HealingConfig,
  isLoopbackAddress,
  type JwtConfig,
  type NodeConfig,
  type NodeRole,
  type TlsPorts,
} from "@holdfast/config";
import { Cleaner } from "./cleaner.ts";
import { eventually } from "./eventually.ts";
import { freePorts, releasePorts } from "./free-ports.ts";
import { LOOPBACK_HOST, type NodeHost, NodeProcess } from "./node-process.ts";
import type { Launch } from "./subprocess.ts";
import { type TemporaryDirectory, temporaryDirectory } from "./temporary-directory.ts";

/** A node of a cluster, or its id, such as `n1`. */
export type NodeOrId = NodeProcess | string;

export interface ClusterOptions {
  /** @default 3 */
  readonly nodes?: number;
  /**
   * An application that embeds the members. Each node then runs `node APP CONFIG ID`, which
   * must call `open({ config, node })` with these two arguments. Default: each node runs `holdfast
   * serve`.
   */
  readonly app?: string | URL;
  /**
   * Describes the process of a node for another server with etcd's API, such as etcd itself. It
   * replaces `app`, `program` and `nodeFlags`.
   */
  readonly launcher?: (node: NodeConfig, cluster: ClusterConfig) => Launch;
  /** @default 100 */
  readonly heartbeatMs?: number;
  /** @default 1000 */
  readonly electionTimeoutMs?: number;
  readonly limits?: Partial<ClusterLimits>;
  /** The `clients` settings of the cluster file, such as `requestBytesMax`. */
  readonly clients?: ClientsConfig;
  /** @default COMPACTION_DEFAULT */
  readonly compaction?: CompactionConfig;
  /** The directory for all files, which is kept. Default: a temporary one. */
  readonly directory?: string;
  /**
   * The ids of the nodes to start. Default: all nodes; the cluster then also waits for a leader.
   */
  readonly start?: readonly string[];
  /**
   * Time limit for the first election, in ms.
   *
   * @default 40000
   */
  readonly within?: number;
  /** Flags for Node.js, such as `["--import", "tsx"]`. */
  readonly nodeFlags?: readonly string[];
  /**
   * The Node.js program.
   *
   * @default process.execPath
   */
  readonly program?: string;
  /** The hosts of n1, n2, and so on. Default: this machine. */
  readonly hosts?: readonly NodeHost[];
  /** The zones of n1, n2, and so on. */
  readonly zones?: readonly string[];
  /** The regions of n1, n2, and so on. */
  readonly regions?: readonly string[];
  /**
   * Starts the nodes with `--enable-faults`, which `partition` needs. On by default in
   * `holdfast/testing`.
   */
  readonly enableFaults?: boolean;
  /** Node roles, by node ID. Default: all vote. */
  readonly roles?: Readonly<Record<string, NodeRole>>;
  /** The leader's preferred zone. */
  readonly leaderZone?: string;
  /** @default HEALING_DEFAULT */
  readonly healing?: HealingConfig;
  /**
   * For TLS on the client port, this process needs the variables HOLDFAST_CACERT, HOLDFAST_CERT
   * and HOLDFAST_KEY.
   */
  readonly tls?: TlsPorts;
  /** Default: nobody, but everybody with `hosts` beyond loopback. */
  readonly allowAnonymous?: ClusterConfig["allowAnonymous"];
  readonly jwt?: JwtConfig;
  /** Default: no audit log. */
  readonly audit?: AuditConfig;
  /** Default: no continuous backup. */
  readonly backup?: BackupConfig;
}

/**
 * Starts the built command as one process per node, on free ports, and waits for a leader.
 *
 * `await using` kills the processes and deletes temporary files.
 */
export async function startCluster(options: ClusterOptions = {}): Promise<Cluster> {
  if (options.program === undefined) assertRuntimeRunsNodes();
  const { nodes = 3 } = options;
  if (!Number.isInteger(nodes) || nodes < 1)
    throw new Error(`nodes must be an integer of at least 1, not ${nodes}`);
  const temporary = options.directory === undefined ? await temporaryDirectory() : undefined;
  const directory = options.directory ?? temporary?.path ?? "";
  const config = await clusterConfig(directory, options);
  const cluster = new Cluster(config, { ...options, directory, temporary });
  try {
    await cluster.start(options);
    return cluster;
  } catch (error) {
    const logs = await cluster.lastLogLines();
    await cluster.stop();
    throw new Error(`the cluster did not start\n${logs}`, { cause: error });
  }
}

/** A running cluster with the nodes n1, n2, and so on. */
export class Cluster implements AsyncDisposable {
  readonly directory: string;
  readonly configPath: string;
  readonly #options: ClusterOptions;
  readonly #hosts: readonly NodeHost[];
  /** The ids in each group of a partition; empty without one. */
  #groups: readonly (readonly string[])[] = [];
  /** The nodes that were paused when the links were set last. */
  #withOldLinks: ReadonlySet<NodeProcess> = new Set();
  readonly #cleaner: Cleaner;
  #config: ClusterConfig;
  #nodes: readonly NodeProcess[];
  #lastNumber: number;
  readonly #temporary: TemporaryDirectory | undefined;
  readonly #killAll = (): void => {
    for (const node of this.nodes) node.killNow();
    if (this.#temporary !== undefined)
      rmSync(this.#temporary.path, { recursive: true, force: true, maxRetries: 3 });
  };

  constructor(
    config: ClusterConfig,
    place: ClusterOptions & {
      readonly directory: string;
      readonly temporary: TemporaryDirectory | undefined;
    },
  ) {
    this.directory = place.directory;
    this.#temporary = place.temporary;
    this.#cleaner = new Cleaner(place.temporary?.path);
    this.#options = place;
    this.#hosts = place.hosts ?? [];
    this.configPath = join(place.directory, "cluster.yaml");
    this.#config = config;
    this.#nodes = config.nodes.map((node) => this.#process(node));
    this.#lastNumber = config.nodes.length;
  }

  get config(): ClusterConfig {
    return this.#config;
  }

  get nodes(): readonly NodeProcess[] {
    return this.#nodes;
  }

  get endpoints(): readonly string[] {
    return this.nodes.map((node) => node.client);
  }

  async start({ start, within = LEADER_WITHIN_MS }: ClusterOptions = {}): Promise<void> {
    this.#cleaner.start();
    await mkdir(this.directory, { recursive: true });
    await writeFile(this.configPath, formatClusterConfig(this.config));
    process.once("exit", this.#killAll);
    const chosen = start === undefined ? this.nodes : start.map((id) => this.node(id));
    await Promise.all(chosen.map((node) => node.start()));
    if (start !== undefined) return;
    const hasEnded = (): boolean => this.nodes.some((node) => !node.isRunning);
    await eventually(async () => hasEnded() || (await this.#agreedLeader()), {
      within,
      what: AGREED_LEADER,
    });
    if (hasEnded()) throw new Error("a node exited during startup");
  }

  /** Kills a node as `kill -9` does. Its files stay. */
  async kill(node: NodeOrId): Promise<void> {
    await this.node(node).kill();
  }

  /**
   * Freezes a node until `resume` or `heal`. Its connections stay open, like those of a hung
   * machine.
   *
   * @throws Error with the code `UNSUPPORTED_PLATFORM` on Windows
   */
  pause(node: NodeOrId): void {
    this.node(node).pause();
  }

  /** Lets a paused node continue. Resolves when the current partition applies to it. */
  async resume(node: NodeOrId): Promise<void> {
    const resumed = this.node(node);
    resumed.resume();
    if (this.#withOldLinks.has(resumed)) await this.#setLinks();
  }

  /**
   * Kills a node if running, starts it with its files, and waits until it responds. Then a
   * partition applies to it again.
   */
  async restart(node: NodeOrId): Promise<void> {
    const restarted = this.node(node);
    await restarted.kill();
    await restarted.start();
    const what = `a response from ${restarted.id}`;
    await eventually(async () => (await restarted.status()).kind === "up", {
      within: LEADER_WITHIN_MS,
      what,
    });
    if (this.#groups.length > 0) await this.#setLinks();
  }

  /**
   * Drops all traffic between groups of nodes, until `heal`, the next partition, or for ten
   * minutes. Each argument is a group, and the remaining nodes are another. Clients still reach all
   * nodes.
   *
   * ```ts
   * await cluster.partition(await cluster.leader());
   * await cluster.partition(["n1", "n2"], ["n3"]);
   * ```
   */
  async partition(...groups: readonly (NodeOrId | readonly NodeOrId[])[]): Promise<void> {
    const given = groups.map((group) => [group].flat().map((node) => this.node(node).id));
    const remaining = this.nodes.map(({ id }) => id).filter((id) => !given.flat().includes(id));
    const all = [...given, remaining].filter((group) => group.length > 0);
    if (all.length < 2 || all.flat().length > this.nodes.length) {
      throw new Error('a partition requires two or more disjoint groups, as in partition("n1")');
    }
    this.#groups = all;
    await this.#setLinks();
  }

  /** Heals the partition and resumes all paused nodes. A killed node needs `restart`. */
  async heal(): Promise<void> {
    for (const node of this.nodes) node.resume();
    if (this.#groups.length === 0) return;
    this.#groups = [];
    await this.#setLinks();
  }

  /**
   * Both ends block each link, so that a partition also holds for a node that is paused or
   * restarts.
   */
  async #setLinks(): Promise<void> {
    this.#withOldLinks = new Set(this.nodes.filter((node) => node.isPaused));
    const blocked = { send: { blocked: true }, receive: { blocked: true } };
    await Promise.all(
      this.#awake.map((node) => {
        const others = this.#groups.filter((group) => !group.includes(node.id)).flat();
        const links = Object.fromEntries(others.map((id) => [id, blocked]));
        return others.length === 0 ? node.endFaults() : node.injectFaults({ links });
      }),
    );
  }

  get #awake(): readonly NodeProcess[] {
    return this.nodes.filter((node) => node.isRunning && !node.isPaused);
  }

  /** Adds a node to the cluster file, without starting it or making it a member. */
  async addNode(): Promise<NodeProcess> {
    this.#lastNumber += 1;
    const [client, peer] = await freePorts(2);
    const { ip } = hostOf(this.#hosts, this.#lastNumber);
    const node = nodeConfig(this.directory, { number: this.#lastNumber, ip, client, peer });
    const process = this.#process(node);
    await this.#rewrite({ ...this.#config, nodes: [...this.#config.nodes, node] });
    this.#nodes = [...this.#nodes, process];
    return process;
  }

  /** Kills a node that is no longer a member, and removes it from the cluster file. */
  async dropNode(node: NodeProcess): Promise<void> {
    await node.kill();
    const nodes = this.#config.nodes.filter(({ id }) => id !== node.id);
    await this.#rewrite({ ...this.#config, nodes });
    this.#nodes = this.others(node);
  }

  /** Changes the settings of nodes in the cluster file. Changed nodes must be stopped. */
  async configure(change: (node: NodeConfig) => NodeConfig): Promise<void> {
    const nodes = this.#config.nodes.map(change);
    this.#nodes = nodes.map((node, at) => {
      const process = this.#nodes[at];
      if (process !== undefined && node === this.#config.nodes[at]) return process;
      if (process?.isRunning)
        throw new Error(`${node.id} is running: stop it before changing its settings`);
      return this.#process(node);
    });
    await this.#rewrite({ ...this.#config, nodes });
  }

  node(wanted: NodeOrId): NodeProcess {
    const id = typeof wanted === "string" ? wanted : wanted.id;
    const found = this.nodes.find((node) => node.id === id);
    if (found === undefined) throw new Error(`node ${id} not found`);
    return found;
  }

  /**
   * Waits until all nodes that respond have the same leader. In a partition, only the largest group
   * counts.
   */
  async leader({
    within = LEADER_WITHIN_MS,
  }: {
    readonly within?: number;
  } = {}): Promise<NodeProcess> {
    return eventually(() => this.#agreedLeader(), { within, what: AGREED_LEADER });
  }

  others(node: NodeProcess): readonly NodeProcess[] {
    return this.nodes.filter((other) => other !== node);
  }

  /** Connects an SDK client, which the caller must close. */
  async connect(options?: ConnectOptions): Promise<Holdfast> {
    return connect(this.endpoints, options);
  }

  /** The last lines of each node's log, for error messages. */
  async lastLogLines(): Promise<string> {
    const texts = await Promise.all(
      this.nodes.map(async (node) => {
        const lines = (await node.logs()).trimEnd().split("\n").slice(-LAST_LINES);
        return `--- ${node.id}\n${lines.join("\n")}`;
      }),
    );
    return texts.join("\n");
  }

  /** Kills all nodes and deletes temporary files. */
  async stop(): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.kill()));
    process.removeListener("exit", this.#killAll);
    await releasePorts(this.config.nodes.flatMap(portsOf));
    await this.#temporary?.remove();
    await this.#cleaner.close();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }

  #process(node: NodeConfig): NodeProcess {
    const { nodeFlags, program, enableFaults, app, launcher } = this.#options;
    return new NodeProcess(node, {
      configPath: this.configPath,
      logPath: join(this.directory, `${node.id}.log`),
      nodeFlags,
      program,
      enableFaults,
      app: app instanceof URL ? fileURLToPath(app) : app,
      launch: launcher && (() => launcher(node, this.#config)),
      cleaner: this.#cleaner,
      enter: hostOf(this.#hosts, Number(node.id.slice(1))).enter,
    });
  }

  async #rewrite(config: ClusterConfig): Promise<void> {
    this.#config = config;
    await writeFile(this.configPath, formatClusterConfig(config));
  }

  async #agreedLeader(): Promise<NodeProcess | undefined> {
    const [largest] = this.#groups.toSorted((a, b) => b.length - a.length);
    const running = this.#awake.filter(({ id }) => largest?.includes(id) ?? true);
    const exited = this.nodes.length - running.length;
    if (running.length === 0) throw new Error(`none of the ${exited} nodes is running`);
    const statuses = await Promise.all(
      running.map((node) => node.status({ timeoutMs: STATUS_MS })),
    );
    const up = statuses.filter((status) => status.kind === "up");
    const leader = leaderAmong(up);
    if (leader === undefined || up.some((status) => status.leaderId !== leader.memberId))
      return undefined;
    return this.nodes.find((node) => node.client === leader.endpoint);
  }
}

const AGREED_LEADER = "a leader known to all running nodes";
const LEADER_WITHIN_MS = 40_000;
/** Short, because a paused node must not delay the search for a leader. */
const STATUS_MS = 1000;
const LAST_LINES = 15;

function leaderAmong(statuses: readonly NodeUp[]): NodeUp | undefined {
  return statuses
    .filter((status) => status.isLeader)
    .sort((a, b) => b.raftTerm - a.raftTerm)
    .at(0);
}

async function clusterConfig(directory: string, options: ClusterOptions): Promise<ClusterConfig> {
  const { nodes: count = 3, heartbeatMs = 100, electionTimeoutMs = 1000, hosts = [] } = options;
  const ports = await freePorts(2 * count);
  const nodes = Array.from({ length: count }, (_, at) => {
    const { ip } = hostOf(hosts, at + 1);
    const [client, peer] = ports.slice(2 * at);
    const node = nodeConfig(directory, { number: at + 1, ip, client, peer });
    const role = options.roles?.[node.id] ?? "voter";
    return { ...node, zone: options.zones?.[at], region: options.regions?.[at], role } as const;
  });
  const isLocal = nodes.every(({ peer }) => isLoopbackAddress(peer));
  const { allowAnonymous = isLocal ? [] : ["clients", "peers"] } = options;
  return {
    cluster: "test",
    raft: { heartbeatMs, electionTimeoutMs, leaderZone: options.leaderZone },
    limits: { ...CLUSTER_LIMITS, ...options.limits },
    clients: options.clients,
    compaction: options.compaction ?? COMPACTION_DEFAULT,
    healing: options.healing ?? HEALING_DEFAULT,
    tls: options.tls ?? {},
    // Version 0.5.0 rejects the field, even if it is empty.
    allowAnonymous: allowAnonymous.length > 0 ? allowAnonymous : undefined,
    audit: options.audit,
    jwt: options.jwt,
    backup: options.backup,
    nodes,
  };
}

function portsOf({ client, peer }: NodeConfig): number[] {
  return [client, peer].map((address) => Number(address.split(":").at(-1)));
}

function hostOf(hosts: readonly NodeHost[], number: number): NodeHost {
  return hosts[number - 1] ?? LOOPBACK_HOST;
}

function nodeConfig(
  directory: string,
  node: {
    readonly number: number;
    readonly ip: string;
    readonly client: number | undefined;
    readonly peer: number | undefined;
  },
): NodeConfig {
  const id = `n${node.number}`;
  const [client, peer] = [`${node.ip}:${node.client}`, `${node.ip}:${node.peer}`];
  return {
    id,
    client,
    peer,
    listen: { client, peer },
    data: join(directory, id),
    zone: undefined,
    role: "voter",
  };
}
