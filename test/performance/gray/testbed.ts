import { existsSync } from "node:fs";
import { join } from "node:path";
import { type Cluster, type NodeProcess, Subprocess, startCluster } from "@holdfast/testkit";
import { startEtcd } from "../../etcd/etcd-cluster.ts";
import {
  buildRelease,
  commandOf,
  RELEASES,
  toolNameOf,
} from "../../operations/releases/releases.ts";
import { cached } from "../../support/cache.ts";
import { type LinkFault, PrivateNetwork } from "../../support/private-network.ts";
import { type GoProgram, THIS_CHECKOUT } from "../load-process.ts";
import { Machine } from "./machine.ts";

const NODES = 3;
/** The line with which Holdfast or etcd logs that it leads. */
export const BECAME_LEADER = /"event":"leader"|became leader at term/;
export const MARKED_DEGRADED = /^(?=.*"level":"warn").*"event":"degraded"/;

export interface LogLine {
  readonly node: string;
  /** In ms since the epoch. */
  readonly at: number;
  readonly text: string;
}

/** The built checkout of a release, or else this one. */
export function checkoutOf(store: string): string {
  const release = RELEASES.find(({ version }) => version === store);
  if (release === undefined) return THIS_CHECKOUT;
  if (!existsSync(commandOf(release))) buildRelease(release);
  return cached(toolNameOf(release));
}

export interface TestbedOptions {
  /** A built checkout of Holdfast. Default: that of the store. */
  readonly checkout?: string | undefined;
  /**
   * Without machines, only the network can fail, and the host needs no cgroups or loop devices.
   *
   * @default true
   */
  readonly hasMachines?: boolean;
}

/** Three nodes, each with its own network namespace, disk and cgroups. */
export class Testbed implements AsyncDisposable {
  cluster!: Cluster;
  network!: PrivateNetwork;
  readonly #store: string;
  readonly #options: TestbedOptions;
  readonly #machines: Machine[] = [];
  readonly #routers: Subprocess[] = [];

  /** @param store `holdfast`, `etcd`, or the version of a release. */
  constructor(store: string, options: TestbedOptions = {}) {
    this.#store = store;
    this.#options = options;
  }

  /** @param directory Keeps the logs. */
  async start(directory: string): Promise<void> {
    this.network = await PrivateNetwork.open(NODES);
    const hosts = [];
    for (const [at, { ip, enter }] of this.network.hosts.entries()) {
      if (this.#options.hasMachines === false) {
        // Like a cgroup, this keeps the start of a client from stalling the node.
        hosts.push({ ip, enter: ["nice", "-n", "-5", ...enter] });
        continue;
      }
      const machine = new Machine(join(directory, `n${at + 1}`));
      this.#machines.push(machine);
      hosts.push({ ip, enter: [...(await machine.create()), ...enter] });
    }
    const options = { nodes: NODES, hosts, directory };
    const config = join(directory, "cluster.yaml");
    this.cluster = await (this.#store === "etcd"
      ? startEtcd(options)
      : startCluster({
          ...options,
          ...((await this.#knowsAllowAnonymous()) ? {} : { allowAnonymous: [] }),
          launcher: ({ id }) => this.#holdfast("serve", "--config", config, "--node", id),
        }));
  }

  machine(node: NodeProcess): Machine {
    return this.#machines[this.cluster.nodes.indexOf(node)] as Machine;
  }

  /**
   * Delays or drops the packets of these paths in a TUN router. All other packets stay in the
   * kernel. Resolves with a function that turns the fault off and on.
   */
  async impair(
    program: GoProgram,
    paths: readonly (LinkFault & { readonly delayMs?: number })[],
  ): Promise<(isOn: boolean) => Promise<void>> {
    const { network } = this;
    const device = `tun${this.#routers.length}`;
    const addressed = paths.map((path) => ({
      ...path,
      from: network.address(path.from),
      to: network.address(path.to),
    }));
    const flag = `-tun=${JSON.stringify({ device, paths: addressed })}`;
    const router = new Subprocess({ command: [...network.enterRouter, program.path, flag] });
    this.#routers.push(router);
    await router.prints(/ready/);
    await network.divert(device, paths);
    return (isOn) => network.divert(device, isOn ? paths : []);
  }

  /**
   * The matching lines of all nodes, oldest first. Unlike polling, this costs the nodes nothing.
   */
  async logged(pattern: RegExp): Promise<readonly LogLine[]> {
    const found: LogLine[] = [];
    for (const node of this.cluster.nodes) {
      // etcd 3.4 logs plain text.
      const lines = (await node.logs()).split("\n").filter((line) => line.startsWith("{"));
      for (const text of lines.filter((line) => pattern.test(line))) {
        const { time, ts } = JSON.parse(text);
        found.push({ node: node.id, at: new Date(time ?? ts).getTime(), text });
      }
    }
    return found.sort((a, b) => a.at - b.at);
  }

  /** The output of `holdfast doctor`. */
  async doctor(): Promise<string> {
    const doctor = new Subprocess(
      this.#holdfast("doctor", `--endpoints=${this.cluster.endpoints}`),
    );
    await doctor.exited;
    return (doctor.stdout + doctor.stderr).trim();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const parts = [this.cluster, ...this.#machines, ...this.#routers];
    await Promise.all(parts.map((part) => part?.[Symbol.asyncDispose]()));
    await this.network?.[Symbol.asyncDispose]();
  }

  /** Releases up to 0.5.0 admit everyone, and reject the setting. */
  async #knowsAllowAnonymous(): Promise<boolean> {
    const help = new Subprocess(this.#holdfast("serve", "--help"));
    await help.exited;
    return help.stdout.includes("--allow-anonymous");
  }

  #holdfast(...args: readonly string[]) {
    const { checkout = checkoutOf(this.#store) } = this.#options;
    const program = join(checkout, "node_modules/holdfast/bin/holdfast.mjs");
    return { command: [process.execPath, program, ...args] };
  }
}
