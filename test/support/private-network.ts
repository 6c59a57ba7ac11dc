import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import type { NodeHost } from "@holdfast/testkit";

/** Packets in one direction between two places are dropped silently. */
export interface LinkFault {
  readonly from: Place;
  readonly to: Place;
  /**
   * The share of dropped packets.
   *
   * @default 1
   */
  readonly loss?: number;
  /** Whether only new TCP connections fail, as behind a full connection table. */
  readonly isSynOnly?: boolean;
  /** Drops only the packets above this size, as a path with a wrong MTU does. In bytes. */
  readonly aboveBytes?: number;
}

/** The id of a node, or {@link CLIENTS}. */
export type Place = string;

/** All clients of this process. */
export const CLIENTS: Place = "clients";

/** Cuts the links in both directions. */
export function cut(place: Place, ...others: readonly Place[]): readonly LinkFault[] {
  return [...cutIncoming(place, ...others), ...cutOutgoing(place, ...others)];
}

/** The place receives nothing from the others. */
export function cutIncoming(place: Place, ...others: readonly Place[]): readonly LinkFault[] {
  return others.map((other) => ({ from: other, to: place }));
}

/** The others receive nothing from the place. */
export function cutOutgoing(place: Place, ...others: readonly Place[]): readonly LinkFault[] {
  return others.map((other) => ({ from: place, to: other }));
}

/** Both directions lose a share of their packets. */
export function lossy(
  loss: number,
  place: Place,
  ...others: readonly Place[]
): readonly LinkFault[] {
  return cut(place, ...others).map((fault) => ({ ...fault, loss }));
}

/**
 * Each network has its own /24 between 10.200.0.0 and 10.254.255.0, which depends on the process
 * id.
 */
const SECOND_BYTE = { first: 200, count: 55 } as const;
const BYTE_VALUES = 256;
/**
 * Limit for the networks of one process, so that its addresses do not overlap with those of the
 * next process id.
 */
const NETWORKS_PER_PROCESS = 8;
const ROUTER_BYTE = 254;
const CLIENTS_BYTE = 253;
const TABLE_LOCK_WAIT_S = "10";
const QUEUE_MS = 400;
const DIVERTED_TABLE = 100;
let opened = 0;

/**
 * A network for a cluster. Each node has its own network namespace. Another namespace is the router
 * between the nodes and this process. Its rules drop packets silently, so connections are neither
 * rejected nor reset.
 *
 * With a router instead of a bridge, one table contains all faults and can be replaced atomically.
 * The host's network has one additional interface and route, which disappear with the router.
 */
export class PrivateNetwork implements AsyncDisposable {
  /** The hosts for `startCluster`: n1, n2, and so on. */
  readonly hosts: readonly NodeHost[];
  readonly #prefix: string;
  readonly #uplink: string;
  readonly #router: NetworkNamespace;
  readonly #members: readonly NetworkNamespace[];
  readonly #limited = new Set<Place>();

  private constructor(
    number: number,
    router: NetworkNamespace,
    members: readonly NetworkNamespace[],
  ) {
    const second = SECOND_BYTE.first + (Math.floor(number / BYTE_VALUES) % SECOND_BYTE.count);
    this.#prefix = `10.${second}.${number % BYTE_VALUES}`;
    this.#uplink = `hf${router.pid}`;
    this.#router = router;
    this.#members = members;
    this.hosts = members.map(({ enter }, at) => ({ ip: `${this.#prefix}.${at + 1}`, enter }));
  }

  /** @throws Error without the permission to create namespaces. */
  static async open(nodes: number): Promise<PrivateNetwork> {
    const number = process.pid * NETWORKS_PER_PROCESS + (opened % NETWORKS_PER_PROCESS);
    opened += 1;
    const namespaces = Array.from({ length: nodes + 1 }, () => NetworkNamespace.open());
    const results = await Promise.allSettled(namespaces);
    const [router, ...members] = results.flatMap((one) =>
      one.status === "fulfilled" ? [one.value] : [],
    );
    try {
      await Promise.all(namespaces);
      if (router === undefined) throw new Error("the router has no namespace");
      const network = new PrivateNetwork(number, router, members);
      await network.#connect();
      return network;
    } catch (error) {
      for (const one of [router, ...members]) await one?.[Symbol.asyncDispose]();
      throw error;
    }
  }

  /** Replaces all current faults atomically. */
  async setFaults(faults: readonly LinkFault[]): Promise<void> {
    const rules = faults.map(({ from, to, loss = 1, isSynOnly, aboveBytes }) => {
      const size = aboveBytes === undefined ? "" : ` -m length ! --length 0:${aboveBytes}`;
      const share = loss < 1 ? ` -m statistic --mode random --probability ${loss}` : "";
      return `-A FORWARD -s ${this.address(from)} -d ${this.address(to)}${isSynOnly ? " -p tcp --syn" : ""}${size}${share} -j DROP`;
    });
    const table = ["*filter", ":FORWARD ACCEPT [0:0]", ...rules, "COMMIT", ""].join("\n");
    await this.#router.run(["iptables-restore", "-w", TABLE_LOCK_WAIT_S], table);
  }

  /**
   * Limits the bandwidth towards a place, in kbit/s. Packets that would wait longer than
   * {@link QUEUE_MS} are dropped.
   */
  async limitBandwidth(place: Place, kbit: number): Promise<void> {
    this.#limited.add(place);
    const rate = ["rate", `${kbit}kbit`, "burst", "4kb", "latency", `${QUEUE_MS}ms`];
    await this.#router.run(["tc", "qdisc", "replace", "dev", place, "root", "tbf", ...rate]);
  }

  /** A command prefix that runs the command in the router's namespace. */
  get enterRouter(): readonly string[] {
    return this.#router.enter;
  }

  /**
   * Routes these paths, and no others, through a TUN device in the router's namespace. The packets
   * that its owner writes back continue to their destination.
   */
  async divert(device: string, paths: readonly Omit<LinkFault, "loss">[]): Promise<void> {
    // Reverse path filtering would drop the returning packets.
    await this.#router.run(["sh", "-c", "echo 0 | tee /proc/sys/net/ipv4/conf/*/rp_filter"]);
    await this.#router.run(["ip", "rule", "flush", "table", String(DIVERTED_TABLE)]);
    const commands = [
      `link set ${device} up`,
      `route replace default dev ${device} table ${DIVERTED_TABLE}`,
      ...paths.map(
        ({ from, to }) => `rule add iif ${from} to ${this.address(to)} table ${DIVERTED_TABLE}`,
      ),
    ];
    await this.#router.run(["ip", "-batch", "-"], commands.join("\n"));
  }

  /** Ends all faults and bandwidth limits. */
  async heal(): Promise<void> {
    await this.setFaults([]);
    for (const place of this.#limited) {
      await this.#router.run(["tc", "qdisc", "delete", "dev", place, "root"]);
      this.#limited.delete(place);
    }
  }

  /** All nodes must have stopped. */
  async [Symbol.asyncDispose](): Promise<void> {
    await runTool(["ip", "link", "delete", this.#uplink]);
    for (const namespace of [this.#router, ...this.#members]) {
      await namespace[Symbol.asyncDispose]();
    }
  }

  address(place: Place): string {
    if (place === CLIENTS) return `${this.#prefix}.${CLIENTS_BYTE}`;
    const host = this.hosts[Number(place.slice(1)) - 1];
    if (host === undefined) throw new Error(`the network has no place ${place}`);
    return host.ip;
  }

  /** Connects each place with the router. */
  async #connect(): Promise<void> {
    const gateway = `${this.#prefix}.${ROUTER_BYTE}`;
    const clients = this.address(CLIENTS);
    const uplink = this.#uplink;
    await runTool(
      ["ip", "-batch", "-"],
      [
        `link add ${uplink} type veth peer name ${CLIENTS} netns ${this.#router.pid}`,
        `address add ${clients}/32 dev ${uplink}`,
        `link set ${uplink} up`,
        `route add ${this.#prefix}.0/24 via ${gateway} dev ${uplink} onlink src ${clients}`,
      ].join("\n"),
    );
    const atRouter = [`address add ${gateway}/32 dev lo`, ...interfaceTo(CLIENTS, clients)];
    for (const [at, member] of this.#members.entries()) {
      const place = `n${at + 1}`;
      const ip = this.address(place);
      atRouter.push(`link add ${place} type veth peer name uplink netns ${member.pid}`);
      atRouter.push(...interfaceTo(place, ip));
    }
    await this.#router.run(["ip", "-batch", "-"], atRouter.join("\n"));
    const connecting = this.#members.map(async (member, at) => {
      const own = [
        `address add ${this.address(`n${at + 1}`)}/32 dev uplink`,
        "link set uplink up",
        `route add default via ${gateway} dev uplink onlink`,
      ];
      await member.run(["ip", "-batch", "-"], own.join("\n"));
    });
    await Promise.all(connecting);
  }
}

function interfaceTo(place: Place, ip: string): readonly string[] {
  return [`link set ${place} up`, `route add ${ip}/32 dev ${place}`];
}

/** Starts a command that is killed when this process ends. */
const KILLED_WITH_US = ["setpriv", "--pdeathsig", "KILL"] as const;
/** Prints a line when the network is ready, and keeps it until standard input ends. */
const HOLD =
  "echo 1 > /proc/sys/net/ipv4/ip_forward && ip link set lo up && echo ready && exec cat";

/**
 * A network namespace that forwards packets. It has no name in the file system, so it disappears
 * with its last process, and all its processes end with this one.
 */
class NetworkNamespace implements AsyncDisposable {
  readonly pid: number;
  readonly #holder: ChildProcess;

  private constructor(holder: ChildProcess, pid: number) {
    this.#holder = holder;
    this.pid = pid;
  }

  static async open(): Promise<NetworkNamespace> {
    const [command, ...args] = [...KILLED_WITH_US, "unshare", "--net", "sh", "-c", HOLD];
    const holder = spawn(command, args, { stdio: ["pipe", "pipe", "inherit"] });
    await Promise.race([once(holder.stdout, "data"), failureOf(holder)]);
    if (holder.pid === undefined)
      throw new Error("the process for a network namespace did not start");
    return new NetworkNamespace(holder, holder.pid);
  }

  /**
   * A command prefix that runs the command in this namespace with `exec`, so that signals reach it.
   */
  get enter(): readonly string[] {
    return [...KILLED_WITH_US, "nsenter", `--net=/proc/${this.pid}/ns/net`];
  }

  /** Runs a tool in this namespace and returns its output. */
  async run(command: readonly string[], input?: string): Promise<string> {
    return runTool([...this.enter, ...command], input);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#holder.exitCode !== null || this.#holder.signalCode !== null) return;
    const ended = once(this.#holder, "exit");
    this.#holder.stdin?.end();
    await ended;
  }
}

async function failureOf(holder: ChildProcess): Promise<never> {
  const [code] = await once(holder, "exit");
  throw new Error(`cannot create a network namespace: status ${code}`);
}

const RUN_MS_MAX = 10_000;

/** Runs a tool of the system and returns its output. @throws Error with its error output. */
function runTool([command = "", ...args]: readonly string[], input = ""): Promise<string> {
  return new Promise((resolve, reject) => {
    const options = { timeout: RUN_MS_MAX, encoding: "utf8" } as const;
    const child = execFile(command, args, options, (failure, stdout, stderr) => {
      if (failure === null) resolve(stdout);
      else reject(new Error(`${[command, ...args].join(" ")}: ${stderr || failure.message}`));
    });
    child.stdin?.on("error", () => undefined).end(input);
  });
}
