import { resolve } from "node:path";
import { loadClusterConfig, type ResolvedNodeConfig, resolveNodeConfig } from "@holdfast/config";

/**
 * Reads the settings of one member from a cluster file. `data` replaces the directory in the file.
 */
export async function readMember(
  path: string,
  nodeId: string,
  data: string | undefined,
): Promise<ResolvedNodeConfig & { readonly enableFaults: boolean }> {
  const config = await loadClusterConfig(path);
  const { node } = resolveNodeConfig({ config, nodeId });
  const flags = { data: resolve(data ?? node.data) };
  // `holdfast/testing` sets this variable for the applications that it runs.
  const enableFaults = process.env["HOLDFAST_ENABLE_FAULTS"] === "true";
  return { ...resolveNodeConfig({ config, nodeId, flags }), enableFaults };
}
