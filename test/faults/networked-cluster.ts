import type { Cluster, NodeProcess } from "@holdfast/testkit";
import type { PrivateNetwork } from "../support/private-network.ts";
import { sharedCluster } from "../support/shared-cluster.ts";
import { sharedNetwork } from "./shared-network.ts";

/** A cluster of three nodes in a private network. */
export interface NetworkedCluster {
  readonly cluster: Cluster;
  readonly network: PrivateNetwork;
}

/** The roles of the nodes when a fault begins. */
export interface Roles {
  readonly leader: NodeProcess;
  readonly follower: NodeProcess;
  readonly other: NodeProcess;
}

/**
 * Creates one cluster for all tests of a file. The tests are skipped without network namespaces or
 * iptables.
 */
export function networkedCluster(): () => NetworkedCluster {
  const network = sharedNetwork();
  const cluster = sharedCluster(() => {
    const opened = network();
    return opened === undefined ? undefined : { hosts: opened.hosts };
  });
  return () => {
    const opened = network();
    if (opened === undefined) throw new Error("the file's network was not opened");
    return { cluster: cluster(), network: opened };
  };
}

export async function roles(cluster: Cluster): Promise<Roles> {
  const leader = await cluster.leader();
  const [follower, other] = cluster.others(leader);
  if (follower === undefined || other === undefined) throw new Error("there are no three nodes");
  return { leader, follower, other };
}
