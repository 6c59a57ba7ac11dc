import { type Cluster, eventually, freePorts, startCluster } from "@holdfast/testkit";
import { startEtcd } from "../etcd-cluster.ts";
import { WireStore } from "./wire-store.ts";

/** Otherwise each password of a user would take longer than many other requests. */
const CHEAP_HASHES = "--bcrypt-cost=4";
const KEYSPACE = "compared";
const REPLICAS = 3;

/** A new etcd cluster and a new Holdfast cluster with the same number of nodes. */
export class StorePair implements AsyncDisposable {
  readonly nodes: number;
  readonly etcd: WireStore;
  readonly holdfast: WireStore;
  readonly clusters: { readonly etcd: Cluster; readonly holdfast: Cluster };
  /** Where clients reach Holdfast. */
  readonly endpoints: readonly string[];
  /**
   * Whether Holdfast's store is a named keyspace. It has three members, and only the controller
   * changes them.
   */
  readonly isKeyspace: boolean;

  constructor(clusters: StorePair["clusters"]) {
    const ports = clusters.holdfast.config.nodes.flatMap(
      (node) => node.keyspacePorts?.[KEYSPACE] ?? [],
    );
    this.isKeyspace = ports.length > 0;
    this.endpoints = this.isKeyspace
      ? ports.map((port) => `127.0.0.1:${port}`)
      : clusters.holdfast.endpoints;
    this.clusters = clusters;
    this.nodes = clusters.etcd.endpoints.length;
    this.etcd = new WireStore("etcd", clusters.etcd.endpoints);
    this.holdfast = new WireStore("holdfast", this.endpoints);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.etcd.close();
    this.holdfast.close();
    await Promise.all([this.clusters.etcd.stop(), this.clusters.holdfast.stop()]);
  }
}

/** Starts a keyspace on three nodes. Each further node has a port for it, but no replica. */
async function startKeyspace(forwarders: number): Promise<Cluster> {
  const cluster = await startCluster({ nodes: REPLICAS + forwarders, start: [] });
  try {
    const ids = cluster.nodes.slice(REPLICAS).map(({ id }) => id);
    const ports = await freePorts(forwarders);
    await cluster.configure((node) => {
      const port = ports[ids.indexOf(node.id)];
      return port === undefined ? node : { ...node, keyspacePorts: { [KEYSPACE]: port } };
    });
    await cluster.start();
    await using store = await cluster.connect();
    for (const id of ids) await store.keyspaces.drain(id);
    await store.keyspaces.create(KEYSPACE, { timeoutMs: 30_000 });
    await eventually(async () => {
      const { health, members } = await store.keyspaces.describe(KEYSPACE);
      return health === "healthy" && members.every(({ node }) => !ids.includes(node));
    });
    return cluster;
  } catch (error) {
    await cluster.stop();
    throw error;
  }
}

/** Starts both clusters. Needs the built command (`npm run build`) and etcd (`etcdTool`). */
export async function startPair(nodes: number, isKeyspace = false): Promise<StorePair> {
  const starting = [
    startEtcd({ nodes, flags: [CHEAP_HASHES] }),
    isKeyspace ? startKeyspace(nodes) : startCluster({ nodes }),
  ] as const;
  const ended = await Promise.allSettled(starting);
  const [etcd, holdfast] = ended;
  if (etcd.status === "fulfilled" && holdfast.status === "fulfilled")
    return new StorePair({ etcd: etcd.value, holdfast: holdfast.value });
  for (const one of ended) if (one.status === "fulfilled") await one.value.stop();
  throw new AggregateError(
    ended.flatMap((one) => (one.status === "rejected" ? [one.reason] : [])),
    "etcd and Holdfast did not both start",
  );
}
