// What tests import from "holdfast/testing".
import { type Cluster, type ClusterOptions, startCluster as start } from "@holdfast/testkit";

export {
  type Cluster,
  type ClusterOptions,
  eventually,
  type NodeOrId,
  type NodeProcess,
} from "@holdfast/testkit";

/**
 * Starts a process per node, on free ports and in a temporary directory, and waits for a leader.
 * `await using` or `stop` removes the processes and the files, as does this process exiting, even
 * on `kill -9`.
 *
 * ```ts
 * await using cluster = await startCluster({ nodes: 3 });
 * await using store = await cluster.connect();
 * await cluster.kill(await cluster.leader());
 * await store.put("still", "works");
 * ```
 *
 * @throws Error with the last lines of each node's output, if the cluster does not start.
 */
export function startCluster(options: ClusterOptions = {}): Promise<Cluster> {
  return start({ enableFaults: true, ...options });
}
