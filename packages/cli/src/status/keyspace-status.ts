import { clusterSafety, messageOf } from "@holdfast/base";
import type { KeyspaceDescription } from "@holdfast/client";
import { faultTolerance, type Tolerance } from "@holdfast/client/tolerance";
import { type ClusterView, lossesOf } from "@holdfast/health";
import { table } from "../output/table.ts";
import type { Terminal } from "../terminal.ts";
import { absentLines } from "./absent-keyspaces.ts";
import { byteCount } from "./status-row.ts";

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

/** Such as `any 1 node`. */
export function keyspaceLosses(keyspace: KeyspaceDescription): string {
  const tolerance = keyspaceTolerance(keyspace);
  if (tolerance.missing > 0) return "nothing: it has no quorum";
  return lossesOf({ ...tolerance, criticalNodes: [] });
}

export function healthText({ colours }: Terminal, { health, alarms }: KeyspaceDescription): string {
  const text = [health, ...alarms.map((alarm) => `alarm ${alarm}`)].join(", ");
  if (health === "unavailable" || alarms.length > 0) return colours.red(text);
  return health === "healthy" ? colours.green(text) : colours.yellow(text);
}

export function keyspaceTable(
  terminal: Terminal,
  keyspaces: readonly KeyspaceDescription[],
): string {
  const rows = keyspaces.map((keyspace) => [
    keyspace.name,
    healthText(terminal, keyspace),
    keyspace.leader ?? "-",
    keyspace.members
      .map(({ node, role }) =>
        role === "leader" || role === "follower" ? node : `${node} (${role})`,
      )
      .join(", "),
    String(keyspace.revision),
    byteCount(keyspace.stateBytes),
    keyspace.quotaBytes === undefined ? "-" : byteCount(keyspace.quotaBytes),
  ]);
  return table(
    terminal,
    ["KEYSPACE", "HEALTH", "LEADER", "NODES", "REVISION", "SIZE", "QUOTA"],
    rows,
  );
}

export function toleranceTable(
  terminal: Terminal,
  keyspaces: readonly KeyspaceDescription[],
): string {
  const rows = keyspaces.map((keyspace) => [
    keyspace.name,
    keyspaceLosses(keyspace),
    keyspaceTolerance(keyspace).criticalNodes.join(", ") || "none",
  ]);
  return table(terminal, ["KEYSPACE", "CAN LOSE NOW", "CRITICAL NODES"], rows);
}

/**
 * Formats the named keyspaces of a cluster after an empty line. Returns no text if there are none.
 */
export function keyspaceSection(
  terminal: Terminal,
  { placement, placementFailure }: ClusterView,
  format: typeof keyspaceTable = keyspaceTable,
): string {
  if (placementFailure !== undefined)
    return `\nthe named keyspaces are not shown: ${messageOf(placementFailure)}\n`;
  if (placement === undefined) return "";
  const { keyspaces, drainedNodes } = placement;
  const drained = drainedNodes.length === 0 ? "" : `\ndrained nodes: ${drainedNodes.join(", ")}\n`;
  return `\n${format(terminal, keyspaces)}${absentLines(placement)}${drained}`;
}
