import { codeOf } from "@holdfast/base";
import type { EndpointStatus } from "@holdfast/client";
import type { ClusterView, KnownMembers } from "@holdfast/health";
import { degradedNodes, isOfNamedKeyspace } from "@holdfast/health";
import { keyspacesAt, throwIfKeyspaceRejected } from "../with-client.ts";
import { laggingMembers } from "./lagging-members.ts";

/** The longest timeout of a request for the confirmed list of the members, in ms. */
const LIST_MS = 1000;

/**
 * Requests the state of all members, of which `endpoints` are some.
 *
 * @throws RequestError `NOT_AUTHENTICATED` if the nodes that respond reject the user
 */
export async function queryCluster(
  endpoints: readonly string[],
  timeoutMs: number,
): Promise<ClusterView> {
  const { nodes, known } = await queryNodes(endpoints, timeoutMs);
  const behind = await laggingMembers(nodes, ask);
  return { nodes, known, behind, ...(await askPlacement(nodes, timeoutMs)) };
}

/** Returns whom to ask about the whole cluster: only the leader while some node is degraded. */
export function reliableEndpoints(nodes: readonly EndpointStatus[]): readonly string[] {
  const leaders = nodes.filter((node) => node.kind === "up" && node.isLeader);
  const chosen = leaders.length > 0 && degradedNodes(nodes).length > 0 ? leaders : nodes;
  return chosen.map(({ endpoint }) => endpoint);
}

async function askPlacement(
  nodes: readonly EndpointStatus[],
  timeoutMs: number,
): Promise<Pick<ClusterView, "placement" | "placementFailure">> {
  const knowing = nodes.filter((node) => node.kind === "up" && node.description?.hasKeyspaces);
  if (knowing.length === 0) return {};
  const keyspaces = await keyspacesAt(reliableEndpoints(knowing), timeoutMs);
  return keyspaces.placement().then(
    (placement) => ({ placement }),
    (placementFailure: unknown) => ({ placementFailure }),
  );
}

/** Requests the status of the given nodes, then of the other members that they know. */
export async function queryNodes(
  endpoints: readonly string[],
  timeoutMs: number,
): Promise<Pick<ClusterView, "nodes" | "known">> {
  const responses = await Promise.all(endpoints.map((endpoint) => askNode(endpoint, timeoutMs)));
  const given = responses.map(({ status }) => status);
  const up = given.filter((node) => node.kind === "up");
  if (up.length === 0) {
    const rejection = responses.find(({ failure }) => codeOf(failure) === "NOT_AUTHENTICATED");
    if (rejection !== undefined) throw rejection.failure;
    return { nodes: given, known: undefined };
  }
  const known = await knownMembers(reliableEndpoints(up), timeoutMs);
  // A node without a replica of the keyspace returns the status of another node.
  const shown =
    known !== undefined && isOfNamedKeyspace(up)
      ? given.filter(({ endpoint }) =>
          known.members.some(({ clientAddress }) => clientAddress === endpoint),
        )
      : given;
  const others = (known?.members ?? []).filter(
    ({ id, isStarted, clientAddress }) =>
      isStarted &&
      !endpoints.includes(clientAddress) &&
      shown.every((node) => node.kind === "down" || node.memberId !== id),
  );
  const asked = await Promise.all(others.map(({ clientAddress }) => ask(clientAddress, timeoutMs)));
  const { otherClustersAmong } = await import("@holdfast/client");
  const foreign = otherClustersAmong(given, asked);
  const members = asked.map((node): EndpointStatus => {
    const reason = foreign.get(node.endpoint);
    return reason === undefined ? node : { kind: "down", endpoint: node.endpoint, reason };
  });
  const nodes = [...shown, ...members];
  // This machine may reach none of the advertised addresses.
  return { nodes: nodes.some(({ kind }) => kind === "up") ? nodes : given, known };
}

/** Returns the members as a quorum confirms them, or as one node knows them. */
async function knownMembers(
  endpoints: readonly string[],
  timeoutMs: number,
): Promise<KnownMembers | undefined> {
  const { connectAdmin } = await import("@holdfast/client");
  using admin = connectAdmin(endpoints);
  const call = { timeoutMs: Math.min(timeoutMs, LIST_MS) };
  try {
    return { members: await admin.members(call), isConfirmed: true };
  } catch {
    // This list needs no quorum, but the login before it may be slow.
    return await admin.members({ timeoutMs, serializable: true }).then(
      (members) => ({ members, isConfirmed: false }),
      () => undefined,
    );
  }
}

/** Requests the status and the description of one node. */
export async function ask(endpoint: string, timeoutMs: number): Promise<EndpointStatus> {
  return (await askNode(endpoint, timeoutMs)).status;
}

/** `failure` says why the node sent no description. */
async function askNode(
  endpoint: string,
  timeoutMs: number,
): Promise<{ readonly status: EndpointStatus; readonly failure: unknown }> {
  const { AdminEndpoint, EtcdEndpoint, withDescription } = await import("@holdfast/client");
  using node = new EtcdEndpoint(endpoint);
  using admin = new AdminEndpoint(endpoint);
  let failure: unknown;
  const [status, description] = await Promise.all([
    node.status({ timeoutMs }),
    // Nodes of etcd do not have this method.
    admin.describe({ timeoutMs }).catch((thrown: unknown) => {
      failure = thrown;
      return throwIfKeyspaceRejected(thrown);
    }),
  ]);
  return { status: status.kind === "up" ? withDescription(status, description) : status, failure };
}
