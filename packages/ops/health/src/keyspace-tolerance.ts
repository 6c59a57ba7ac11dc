import { clusterSafety } from "@holdfast/base";
import type { KeyspaceDescription } from "@holdfast/client";
import { faultTolerance, type Tolerance } from "@holdfast/client/tolerance";

/** Returns what may fail before a named keyspace loses its quorum. */
export function keyspaceTolerance(
  keyspace: KeyspaceDescription,
): Omit<Tolerance, "nodesAfterHealing" | "standbys"> {
  const { members, replicas, quorum, standbys } = keyspace;
  const all = members.map(({ node, zone = "", role }) => {
    const isWorking = role === "leader" || role === "follower";
    return { name: node, zone, role: "voter", isWorking } as const;
  });
  // During a move there is one member more, which does not raise the quorum.
  const voters = all
    .toSorted((a, b) => Number(b.isWorking) - Number(a.isWorking))
    .slice(0, replicas);
  const { zones, warnings } = faultTolerance(voters);
  const safety = clusterSafety([keyspace]);
  const missing = Math.max(0, quorum - all.filter(({ isWorking }) => isWorking).length);
  const criticalNodes = safety.nodes.filter((node) => safety.of(node).processNeededBy.length > 0);
  const failedNodes = all.flatMap(({ name, isWorking }) =>
    isWorking || standbys?.includes(name) ? [] : name,
  );
  return { missing, nodes: safety.spareNodes, zones, criticalNodes, failedNodes, warnings };
}
