// Starts three replicas of each store. A write returns once a majority has synced it.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { join } from "node:path";
import {
  type Cluster,
  freePorts,
  LOOPBACK_HOST,
  startCluster,
  temporaryDirectory,
} from "@holdfast/testkit";
import { etcdTool } from "../../etcd/etcd-tools.ts";
import { cached, useCachedPrograms } from "../../support/cache.ts";
import { checkoutOf } from "../gray/testbed.ts";
import { THIS_CHECKOUT } from "../load-process.ts";
import { MemoryGroup } from "../memory-group.ts";
import { UsageError } from "../options.ts";

export const BASELINE = "0.6.0";
export const PEERS: readonly string[] = ["etcd", "zookeeper", "nats", "valkey"];
/** A second cluster of this checkout. */
export const TWIN = "twin";
/** The servers of the job queues. */
const SERVERS: Readonly<Record<string, string>> = { bullmq: "valkey", jetstream: "nats" };
const CLIENTS = [
  "ioredis@6.1.0",
  "bullmq@6.9.14",
  "@nats-io/jetstream@3.4.0",
  "@nats-io/kv@3.4.0",
  "@nats-io/transport-node@3.4.0",
  "node-zookeeper-client@1.1.3",
];
const ONE_WAY_MS = 10;
const HOST = "127.0.0.1";

export interface RunningStore {
  /** What `load.mjs` needs. `directory` contains the client library. */
  readonly client: {
    readonly kind: string;
    readonly directory: string;
    /** A directory for the client's files. */
    readonly scratch: string;
    readonly addresses?: readonly string[];
    readonly distant?: readonly string[];
    /** The store's command-line client. */
    readonly command?: readonly string[];
  };
  stop(): Promise<unknown>;
}

interface Replica {
  readonly number: number;
  readonly directory: string;
  readonly client: number;
  readonly peer: number;
  readonly election: number;
}

type Command = (own: Replica, all: readonly Replica[]) => readonly [string, ...string[]];

const COMMANDS: Readonly<Record<string, Command>> = {
  etcd: ({ number, directory, client, peer }, all) => [
    etcdTool("etcd"),
    `--name=m${number}`,
    `--data-dir=${directory}/data`,
    `--listen-client-urls=http://${HOST}:${client}`,
    `--advertise-client-urls=http://${HOST}:${client}`,
    `--listen-peer-urls=http://${HOST}:${peer}`,
    `--initial-advertise-peer-urls=http://${HOST}:${peer}`,
    `--initial-cluster=${all.map((one) => `m${one.number}=http://${HOST}:${one.peer}`)}`,
  ],
  zookeeper({ number, directory, client }, all) {
    writeFileSync(join(directory, "myid"), `${number}`);
    const settings = [
      "tickTime=500\ninitLimit=60\nsyncLimit=20\nmaxSessionTimeout=60000\nadmin.enableServer=false",
      `dataDir=${directory}\nclientPort=${client}\nclientPortAddress=${HOST}`,
      ...all.map((one) => `server.${one.number}=${HOST}:${one.peer}:${one.election}`),
    ];
    writeFileSync(join(directory, "zoo.cfg"), settings.join("\n"));
    const main = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
    return ["java", "-cp", "/usr/share/java/zookeeper.jar", main, join(directory, "zoo.cfg")];
  },
  nats({ number, directory, client, peer }, all) {
    const routes = all.map((one) => `nats://${HOST}:${one.peer}`);
    const settings = {
      server_name: `n${number}`,
      listen: `${HOST}:${client}`,
      jetstream: { store_dir: directory, sync_interval: "always" },
      cluster: { name: "bench", listen: `${HOST}:${peer}`, routes },
    };
    writeFileSync(join(directory, "nats.conf"), JSON.stringify(settings));
    return ["nats-server", "--config", join(directory, "nats.conf")];
  },
  valkey: ({ number, directory, client }, [first]) => [
    "valkey-server",
    ...["--bind", HOST, "--port", `${client}`, "--dir", directory, "--save", ""],
    ...["--appendonly", "yes", "--appendfsync", "always", "--repl-diskless-sync-delay", "0"],
    ...(number === 1 ? [] : ["--replicaof", HOST, `${first?.client}`]),
  ],
};

export async function startStore(name: string, memoryMiB?: number): Promise<RunningStore> {
  if (name === "holdfast" || name === TWIN) return startHoldfast(THIS_CHECKOUT, memoryMiB);
  if (name === BASELINE) return startHoldfast(checkoutOf(name));
  const server = SERVERS[name] ?? name;
  const command = COMMANDS[server] as Command;
  useCachedPrograms();
  const libraries = cached("node-clients");
  // The tests depend on etcd's client anyway.
  if (name !== "etcd")
    execFileSync("npm", ["install", "--ignore-scripts", `--prefix=${libraries}`, ...CLIENTS]);
  const files = await temporaryDirectory();
  const ports = await freePorts(9);
  const replicas = [1, 2, 3].map((number): Replica => {
    const directory = join(files.path, `${number}`);
    mkdirSync(directory);
    const [client = 0, peer = 0, election = 0] = ports.slice(3 * number - 3);
    return { number, directory, client, peer, election };
  });
  const servers = replicas.map((own) => {
    const [program, ...args] = command(own, replicas);
    return spawn(program, args, { stdio: "ignore" });
  });
  await Promise.all(servers.map((server) => once(server, "spawn"))).catch((cause: unknown) => {
    const tool = name === "etcd" ? "pinned-etcd" : server;
    throw new UsageError(`cannot start ${name}; run npm run install:tools -- ${tool}`, { cause });
  });
  const addresses = replicas.map(({ client }) => `${HOST}:${client}`);
  return {
    client: {
      kind: name,
      directory: libraries,
      scratch: files.path,
      addresses,
      command: [etcdTool("etcdctl")],
    },
    async stop() {
      await Promise.all(servers.map((server) => server.kill("SIGKILL") && once(server, "exit")));
      await files[Symbol.asyncDispose]();
    },
  };
}

/** Holdfast or `level` inside the load program, which opens it. */
export async function prepareEmbedded(name: string): Promise<RunningStore> {
  const files = await temporaryDirectory();
  const library =
    name === "level"
      ? { kind: name, directory: join(THIS_CHECKOUT, "packages/storage") }
      : { kind: "embedded", directory: checkoutOf(name) };
  return { client: { ...library, scratch: files.path }, stop: () => files.remove() };
}

export async function startHoldfast(
  directory: string,
  memoryMiB?: number,
): Promise<RunningStore & Pick<Cluster, "nodes">> {
  const program = join(directory, "packages/holdfast/bin/holdfast.mjs");
  const files = await temporaryDirectory();
  const groups = memoryMiB ? [1, 2, 3].map(() => new MemoryGroup(memoryMiB * 1024 * 1024)) : [];
  const hosts = groups.map(({ prefix }) => ({ ...LOOPBACK_HOST, enter: prefix }));
  const cluster = await startCluster({ start: [], ...(memoryMiB && { hosts }) });
  for (const node of cluster.nodes) node.command = program;
  await cluster.start();
  const distant = await Promise.all(cluster.endpoints.map(startDelay));
  return {
    client: {
      kind: "holdfast",
      directory,
      scratch: files.path,
      addresses: cluster.endpoints,
      distant,
      command: [process.execPath, program],
    },
    nodes: cluster.nodes,
    async stop() {
      await Promise.all([cluster.stop(), files.remove()]);
      for (const group of groups) group[Symbol.dispose]();
    },
  };
}

/** Returns the address of a relay that delays both directions. */
async function startDelay(address: string): Promise<string> {
  const forward = (from: Socket, to: Socket): void => {
    from.setNoDelay().on("data", (bytes) => setTimeout(() => to.write(bytes), ONE_WAY_MS));
    from.on("error", () => undefined).on("close", () => to.destroy());
  };
  const relay = createServer((client) => {
    const node = connect(Number(address.split(":")[1]), HOST);
    forward(client, node);
    forward(node, client);
  });
  await once(relay.listen(0, HOST).unref(), "listening");
  return `${HOST}:${(relay.address() as AddressInfo).port}`;
}
