import { type Cluster, startCluster } from "@holdfast/testkit";
import { type EtcdCluster, startEtcd } from "../etcd-cluster.ts";
import { WireStore } from "./wire-store.ts";

/** Otherwise each password of a user would take longer than many other requests. */
const CHEAP_HASHES = "--bcrypt-cost=4";

/** A new etcd cluster and a new Holdfast cluster with the same number of nodes. */
export class StorePair implements AsyncDisposable {
  readonly nodes: number;
  readonly etcd: WireStore;
  readonly holdfast: WireStore;
  readonly clusters: { readonly etcd: EtcdCluster; readonly holdfast: Cluster };

  constructor(clusters: StorePair["clusters"]) {
    this.clusters = clusters;
    this.nodes = clusters.etcd.endpoints.length;
    this.etcd = new WireStore("etcd", clusters.etcd.endpoints);
    this.holdfast = new WireStore("holdfast", clusters.holdfast.endpoints);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.etcd.close();
    this.holdfast.close();
    await Promise.all([this.clusters.etcd.stop(), this.clusters.holdfast.stop()]);
  }
}

/** Starts both clusters. Needs the built command (`npm run build`) and etcd (`etcdTool`). */
export async function startPair(nodes: number): Promise<StorePair> {
  const starting = [startEtcd({ nodes, flags: [CHEAP_HASHES] }), startCluster({ nodes })] as const;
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
