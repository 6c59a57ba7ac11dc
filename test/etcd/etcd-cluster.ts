import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import {
  eventually,
  freePorts,
  type TemporaryDirectory,
  temporaryDirectory,
} from "@holdfast/testkit";
import { etcdTool } from "./etcd-tools.ts";

const HEALTHY_WITHIN_MS = 20_000;
const REQUEST_MS = 1000;
const LAST_LINES = 15;

export interface EtcdClusterOptions {
  /** @default 1 */
  readonly nodes?: number;
  /** @default "127.0.0.1" */
  readonly ip?: string;
  /** Additional flags of etcd. */
  readonly flags?: readonly string[];
}

/**
 * Starts a cluster of etcd on free ports and waits until all nodes are healthy.
 *
 * `await using` kills the processes and deletes the files.
 */
export async function startEtcd(options?: EtcdClusterOptions): Promise<EtcdCluster> {
  const cluster = await prepareEtcd(options);
  try {
    await cluster.start();
    return cluster;
  } catch (failure) {
    const logs = await cluster.lastLogLines();
    await cluster.stop();
    throw new Error(`etcd did not start\n${logs}`, { cause: failure });
  }
}

/** Like {@link startEtcd}, but starts no process. */
export async function prepareEtcd({
  nodes = 1,
  ip = "127.0.0.1",
  flags = [],
}: EtcdClusterOptions = {}): Promise<EtcdCluster> {
  const directory = await temporaryDirectory();
  const ports = await freePorts(2 * nodes);
  const places = Array.from({ length: nodes }, (_, at) => {
    const name = `n${at + 1}`;
    const [client, peer] = ports.slice(2 * at);
    return { name, client: `${ip}:${client}`, peer: `${ip}:${peer}` };
  });
  const members = places.map((place) => `${place.name}=http://${place.peer}`).join(",");
  const shared = [`--initial-cluster=${members}`, "--initial-cluster-state=new", ...flags];
  return new EtcdCluster(
    directory,
    places.map((place) => new EtcdNode(place, { directory: directory.path, flags: shared })),
  );
}

interface EtcdPlace {
  readonly name: string;
  /** `host:port` */
  readonly client: string;
  readonly peer: string;
}

/** The process of one node. Tests may kill it and start it again. */
class EtcdNode {
  readonly client: string;
  readonly peer: string;
  readonly #name: string;
  readonly #directory: string;
  readonly #flags: readonly string[];
  #child: ChildProcess | undefined;

  constructor(
    { name, client, peer }: EtcdPlace,
    { directory, flags }: { readonly directory: string; readonly flags: readonly string[] },
  ) {
    this.client = client;
    this.peer = peer;
    this.#name = name;
    this.#directory = directory;
    this.#flags = flags;
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** Starts the process. Does not wait until it serves requests. */
  async start(): Promise<void> {
    const log = openSync(this.#logPath, "a");
    this.#child = spawn(
      etcdTool("etcd"),
      [
        `--name=${this.#name}`,
        `--data-dir=${join(this.#directory, this.#name)}`,
        `--listen-client-urls=http://${this.client}`,
        `--advertise-client-urls=http://${this.client}`,
        `--listen-peer-urls=http://${this.peer}`,
        `--initial-advertise-peer-urls=http://${this.peer}`,
        ...this.#flags,
      ],
      { stdio: ["ignore", log, log], env: withoutEtcdSettings() },
    );
    closeSync(log);
    await once(this.#child, "spawn");
  }

  /** Waits for the exit of the process. */
  async exited(): Promise<void> {
    const child = this.#child;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    await once(child, "exit");
  }

  /** Sends SIGKILL without waiting. */
  killNow(): void {
    this.#child?.kill("SIGKILL");
  }

  /** The last lines of its log. */
  async lastLogLines(): Promise<string> {
    const log = await readFile(this.#logPath, "utf8").catch(() => "");
    return `--- ${this.#name}\n${log.trimEnd().split("\n").slice(-LAST_LINES).join("\n")}`;
  }

  get #logPath(): string {
    return join(this.#directory, `${this.#name}.log`);
  }
}

/** A running cluster of etcd. */
export class EtcdCluster implements AsyncDisposable {
  readonly nodes: readonly EtcdNode[];
  readonly #directory: TemporaryDirectory;
  readonly #killAll = (): void => {
    for (const node of this.nodes) node.killNow();
  };

  constructor(directory: TemporaryDirectory, nodes: readonly EtcdNode[]) {
    this.#directory = directory;
    this.nodes = nodes;
  }

  /** Client addresses of all nodes. */
  get endpoints(): readonly string[] {
    return this.nodes.map(({ client }) => client);
  }

  /** Peer addresses of all nodes. */
  get peers(): readonly string[] {
    return this.nodes.map(({ peer }) => peer);
  }

  async start(): Promise<void> {
    process.once("exit", this.#killAll);
    await Promise.all(this.nodes.map((node) => node.start()));
    await Promise.all(this.endpoints.map((endpoint) => this.#healthy(endpoint)));
  }

  /** The last lines of each node's log, for error messages. */
  async lastLogLines(): Promise<string> {
    const texts = await Promise.all(this.nodes.map((node) => node.lastLogLines()));
    return texts.join("\n");
  }

  /** Kills the processes and deletes their files. */
  async stop(): Promise<void> {
    this.#killAll();
    await Promise.all(this.nodes.map((node) => node.exited()));
    process.removeListener("exit", this.#killAll);
    await this.#directory.remove();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }

  async #healthy(endpoint: string): Promise<void> {
    await eventually(
      async () => {
        const answer = await fetch(`http://${endpoint}/health`, {
          signal: AbortSignal.timeout(REQUEST_MS),
        });
        return answer.ok;
      },
      { within: HEALTHY_WITHIN_MS, what: `health of etcd at ${endpoint}` },
    );
  }
}

/** Any `ETCD_…` would be one of its flags. */
function withoutEtcdSettings(): NodeJS.ProcessEnv {
  return Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !name.startsWith("ETCD_")),
  );
}
