import { type ClusterConfig, formatClusterConfig, type NodeConfig } from "@holdfast/config";
import type { Replica } from "@holdfast/replica";

/**
 * Returns a cluster file for a node that joins: the settings of this node's file, with the current
 * members.
 */
export function clusterFile(
  config: ClusterConfig,
  replica: Pick<Replica, "status" | "places">,
): string {
  const { profiles } = replica.status().membership;
  const { zones, regions } = replica.places;
  const nodes = profiles
    // A member without addresses has not joined yet.
    .filter(({ name, clientAddress }) => name !== "" && clientAddress !== "")
    // In a file, all nodes have a region or none has.
    .filter(({ name }) => regions.size === 0 || regions.has(name))
    .map(({ name, clientAddress: client, peerAddress: peer }): NodeConfig => {
      const written = config.nodes.find(({ id }) => id === name);
      const addresses = { client, peer, listen: { client, peer } };
      // The role matters only when the nodes of a file form a new cluster.
      const place = {
        zone: zones.get(name),
        region: regions.get(name),
        role: "voter",
        data: `.data/${name}`,
      } as const;
      return { ...written, id: name, ...addresses, ...place };
    });
  // All nodes of that zone may have been removed.
  const leaderZone = nodes.find(({ zone }) => zone === config.raft.leaderZone)?.zone;
  return formatClusterConfig({
    ...config,
    logLevel: undefined,
    raft: { ...config.raft, leaderZone },
    nodes,
  });
}
