import { codeOf, OLDEST_LEVEL } from "@holdfast/base";
import type { Holdfast, NodeUp } from "@holdfast/client";
import { RestartUnsafeError } from "./safe-to-stop.ts";
import {
  acceptsUnboundNames,
  BINDING_REMEDY,
  findLockouts,
  hasExternalUsers,
} from "./unbound-users.ts";

/** This version does not connect to these (decision 20). */
const SKIPPED_VERSION = /^0\.[0-5]\./;

/**
 * Checks that a node of this version could rejoin the running ones. Otherwise the first node that
 * restarts would be isolated, and its earlier version would reject its directory.
 *
 * @throws EarlierBuildError
 */
export async function checkNoReleaseIsSkipped(
  nodes: readonly { readonly name: string; readonly node: NodeUp }[],
): Promise<void> {
  for (const { name, node } of nodes) {
    const version = node.description?.version ?? "";
    if (!SKIPPED_VERSION.test(version)) continue;
    const { EarlierBuildError } = await import("@holdfast/storage");
    throw new EarlierBuildError(
      `${name} runs version ${version}, to which this version does not connect, so no node was restarted. Stop all nodes and then start them, or upgrade one minor version at a time`,
    );
  }
}

/**
 * Checks that a cluster of version 0.6.0 has reached its own feature level, which an absent member
 * prevents. Those nodes do not report the level, but below it they reject a numeric comparison.
 *
 * @throws EarlierBuildError
 */
export async function checkClusterVersion(
  store: Holdfast,
  absent: readonly string[],
): Promise<void> {
  const key = crypto.randomUUID();
  try {
    // Nodes check only writes. This one changes nothing, because the key does not exist.
    await store.txn({
      compare: [{ key, is: "less", value: 0 }],
      then: [{ kind: "delete", keys: key }],
    });
  } catch (failure) {
    // The SDK retries that rejection until its timeout.
    if (!(failure instanceof Error) || codeOf(failure.cause) !== "CLUSTER_VERSION") throw failure;
    const { EarlierBuildError } = await import("@holdfast/storage");
    throw new EarlierBuildError(
      `a rolling upgrade needs cluster version ${OLDEST_LEVEL}, which the cluster cannot reach without ${absent.join(" and ")}, so no node was restarted. Start each absent member with version 0.6.0, or remove it. Or stop all nodes, and start them with this version`,
    );
  }
}

/** @throws RestartUnsafeError if a user of a named keyspace may lose access */
export async function checkTenants(
  nodes: readonly { readonly node: NodeUp }[],
  timeoutMs: number,
): Promise<void> {
  const { endpoint } =
    nodes.find(
      ({ node: { description } }) => description?.hasKeyspaces && acceptsUnboundNames(description),
    )?.node ?? {};
  if (endpoint === undefined) return;
  const { AdminEndpoint } = await import("@holdfast/client");
  const { parseClusterConfig } = await import("@holdfast/config");
  using admin = new AdminEndpoint(endpoint);
  const config = parseClusterConfig(await admin.clusterFile({ timeoutMs }), "cluster file");
  if (!hasExternalUsers(config)) return;
  const lockouts = await findLockouts(config, endpoint, { timeoutMs });
  if (lockouts.length === 0) return;
  const lines = lockouts.map(({ text }) => `  ${text}\n`).join("");
  throw new RestartUnsafeError(
    `this version accepts a certificate or a JWT in a named keyspace only if its name is bound to it, so no node was restarted:\n${lines}${BINDING_REMEDY}. If others remain, add --checked to this command when holdfast serve --check passes on every machine`,
  );
}
