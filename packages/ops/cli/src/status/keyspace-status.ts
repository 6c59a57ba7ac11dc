import { byteCount, messageOf } from "@holdfast/base";
import type { KeyspaceDescription } from "@holdfast/client";
import { type ClusterView, keyspaceTolerance, lossesOf } from "@holdfast/health";
import { table } from "../output/table.ts";
import type { Terminal } from "../terminal.ts";
import { absentLines } from "./absent-keyspaces.ts";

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
