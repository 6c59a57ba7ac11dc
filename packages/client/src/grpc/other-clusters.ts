import type { EndpointStatus } from "../core/cluster/cluster-status.ts";
import { otherClusterReason } from "../core/connection/cluster-identity.ts";
import { GrpcStatusSource } from "./grpc-status-source.ts";
import { NodeAccess } from "./node-access.ts";

/**
 * Returns, with the reasons, the `advertised` addresses that lead to another cluster than the
 * `given` ones. Call this before you use addresses from a list of members. The certificates and the
 * user come from the environment variables.
 */
export async function findOtherClusters(
  given: readonly string[],
  advertised: readonly string[],
  timeoutMs: number,
): Promise<ReadonlyMap<string, string>> {
  const learnt = advertised.filter((address) => address !== "" && !given.includes(address));
  if (learnt.length === 0) return new Map();
  const source = new GrpcStatusSource(new NodeAccess());
  const ask = (addresses: readonly string[]) =>
    Promise.all(addresses.map((address) => source.status(address, timeoutMs)));
  return otherClustersAmong(...(await Promise.all([ask(given), ask(learnt)])));
}

/** Like {@link findOtherClusters}, for nodes whose status is known. */
export function otherClustersAmong(
  given: readonly EndpointStatus[],
  advertised: readonly EndpointStatus[],
): ReadonlyMap<string, string> {
  const joined = (nodes: readonly EndpointStatus[]) =>
    nodes.filter((node) => node.kind === "up").filter(({ clusterId }) => clusterId !== 0);
  const ids = joined(given).map(({ clusterId }) => clusterId);
  const [expected] = ids;
  if (expected === undefined) return new Map();
  const others = joined(advertised).filter(({ clusterId }) => !ids.includes(clusterId));
  return new Map(
    others.map(({ endpoint, clusterId }) => [endpoint, otherClusterReason(clusterId, expected)]),
  );
}
