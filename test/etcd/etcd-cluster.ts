import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import http from "node:http";
import https from "node:https";
import { join } from "node:path";
import { text } from "node:stream/consumers";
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
  /** Returns the program and its first arguments for a node, counted from 0. Default: etcd. */
  readonly command?: (node: number) => readonly string[];
  /** A directory with `ca.pem`, `cert.pem` and `key.pem`, for mutual TLS on both ports. */
  readonly certificates?: string | undefined;
  /** The addresses at which the nodes reach each other. Default: those at which they listen. */
  readonly relays?: readonly string[] | undefined;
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
  command = () => [etcdTool("etcd")],
  certificates,
  relays,
}: EtcdClusterOptions = {}): Promise<EtcdCluster> {
  const directory = await temporaryDirectory();
  const ports = await freePorts(2 * nodes);
  const places = Array.from({ length: nodes }, (_, at) => {
    const name = `n${at + 1}`;
    const [client, peer] = ports.slice(2 * at);
    return {
      name,
      client: `${ip}:${client}`,
      peer: `${ip}:${peer}`,
      advertised: relays?.[at] ?? `${ip}:${peer}`,
      command: command(at),
      certificates,
    };
  });
  const members = places
    .map((place) => `${place.name}=${urlOf(place, place.advertised)}`)
    .join(",");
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
  readonly advertised: string;
  readonly command: readonly string[];
  readonly certificates: string | undefined;
}

function urlOf({ certificates }: EtcdPlace, address: string): string {
  return `${certificates === undefined ? "http" : "https"}://${address}`;
}

function tlsFlags({ certificates }: EtcdPlace): readonly string[] {
  if (certificates === undefined) return [];
  return ["--", "--peer-"].flatMap((port) => [
    `${port}client-cert-auth`,
    `${port}trusted-ca-file=${certificates}/ca.pem`,
    `${port}cert-file=${certificates}/cert.pem`,
    `${port}key-file=${certificates}/key.pem`,
  ]);
}

/** The process of one node. Tests may kill it and start it again. */
export class EtcdNode {
  readonly client: string;
  readonly peer: string;
  readonly data: string;
  readonly #place: EtcdPlace;
  readonly #name: string;
  readonly #directory: string;
  readonly #flags: readonly string[];
  #child: ChildProcess | undefined;

  constructor(
    place: EtcdPlace,
    { directory, flags }: { readonly directory: string; readonly flags: readonly string[] },
  ) {
    const { name, client, peer } = place;
    this.#place = place;
    this.data = join(directory, name);
    this.client = client;
    this.peer = peer;
    this.#name = name;
    this.#directory = directory;
    this.#flags = flags;
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  get isRunning(): boolean {
    return this.#child?.exitCode === null && this.#child.signalCode === null;
  }

  /** Resolves with the body of an HTTP response; `undefined` unless its status is 200. */
  async get(path: string): Promise<string | undefined> {
    const { certificates } = this.#place;
    const [ca, cert, key] = ["ca", "cert", "key"].map(
      (name) => certificates && readFileSync(`${certificates}/${name}.pem`),
    );
    const options = { ca, cert, key, agent: false, signal: AbortSignal.timeout(REQUEST_MS) };
    const request = (certificates === undefined ? http : https).get(
      urlOf(this.#place, this.client) + path,
      options,
    );
    const [response] = await once(request, "response");
    const body = await text(response);
    return response.statusCode === 200 ? body : undefined;
  }

  /** Starts the process. Does not wait until it serves requests. */
  async start(): Promise<void> {
    const log = openSync(this.#logPath, "a");
    const place = this.#place;
    const [program = "", ...first] = place.command;
    this.#child = spawn(
      program,
      [
        ...first,
        `--name=${this.#name}`,
        `--data-dir=${this.data}`,
        `--listen-client-urls=${urlOf(place, this.client)}`,
        `--advertise-client-urls=${urlOf(place, this.client)}`,
        `--listen-peer-urls=${urlOf(place, this.peer)}`,
        `--initial-advertise-peer-urls=${urlOf(place, place.advertised)}`,
        ...tlsFlags(place),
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
    await Promise.all(
      this.nodes.map((node) =>
        eventually(() => node.get("/health"), {
          within: HEALTHY_WITHIN_MS,
          what: `health of etcd at ${node.client}`,
        }),
      ),
    );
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
}

/** Any `ETCD_…` would be one of its flags. */
function withoutEtcdSettings(): NodeJS.ProcessEnv {
  return Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !name.startsWith("ETCD_")),
  );
}
