import { resolve } from "node:path";
import { invalidArgument } from "@holdfast/client/core";
import { clusterConfigOf, loadClusterConfig, resolveNodeConfig } from "@holdfast/config";
import type { NodePlan } from "./messages.ts";
import type { MemberConfig, MemberOptions } from "./open-options.ts";

/** A configuration needs a node, whose addresses a store without a peer port ignores. */
const ANY_NODE = { id: "n1", client: "127.0.0.1:1", peer: "127.0.0.1:2" };

/** Reads and checks the settings of one member. `data` replaces the directory of its node. */
export async function readConfig(
  given: string | MemberConfig,
  { node: nodeId, data, listen, join, moved = false }: MemberOptions,
): Promise<NodePlan> {
  const config =
    typeof given === "string"
      ? await loadClusterConfig(given)
      : clusterConfigOf(completed(given), "the option config");
  if (nodeId === undefined) return { data: data && resolve(data), listen, settings: config };
  const { node } = resolveNodeConfig({ config, nodeId });
  if (
    typeof given !== "string" &&
    (data ?? given.nodes?.find(({ id }) => id === nodeId)?.data) === undefined
  )
    throw invalidArgument(`member ${nodeId} requires data, its directory`);
  const flags = { data: resolve(data ?? node.data) };
  // `holdfast/testing` sets this variable for the applications that it runs.
  const enableFaults = process.env["HOLDFAST_ENABLE_FAULTS"] === "true";
  return {
    ...resolveNodeConfig({ config, nodeId, flags }),
    enableFaults,
    mustJoin: join !== undefined,
    moved,
  };
}

function completed({ cluster = "embedded", nodes = [ANY_NODE], ...others }: MemberConfig): object {
  if (!Array.isArray(nodes)) return { cluster, nodes };
  return {
    ...others,
    cluster,
    nodes: nodes.map((node) => ({ data: `.data/${node?.id}`, ...node })),
  };
}
