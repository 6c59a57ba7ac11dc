import { hasCode } from "../core/base/request-error.ts";
import { combinedError } from "../core/cluster/cluster-admin.ts";
import type { AccessOptions } from "../core/connection/access-options.ts";
import { AdminEndpoint } from "./admin-endpoint.ts";
import { GrpcKeyspaces, type Placement } from "./grpc-keyspaces.ts";
import { NodeAccess } from "./node-access.ts";

/** The keyspaces that a snapshot or a check covers. */
export interface Scope {
  /** The one keyspace that the options, the user or the port choose. */
  readonly chosen: string | undefined;
  /** `undefined` if the cluster has only `default`, does not respond, or rejects a tenant. */
  readonly placement: Placement | undefined;
  /** Why no node has said whether there are named keyspaces. */
  readonly failure?: unknown;
  /** Default: that of the environment. */
  readonly access?: AccessOptions;
}

export async function findScope(
  endpoints: readonly string[],
  timeoutMs: number,
  access: AccessOptions,
): Promise<Scope> {
  const given = access.keyspace || undefined;
  const nodes =
    given === undefined
      ? endpoints.map((address) => new AdminEndpoint(address, new NodeAccess(access)))
      : [];
  let failure: unknown;
  const node = await Promise.any(nodes.map((each) => each.describe({ timeoutMs }))).catch(
    ({ errors }: AggregateError) => {
      failure = combinedError(errors);
      return undefined;
    },
  );
  for (const each of nodes) each[Symbol.dispose]();
  const chosen = given ?? node?.keyspace;
  if (chosen === undefined && !node?.hasKeyspaces)
    return { chosen, placement: undefined, failure, access };
  const ofCluster = new NodeAccess({ ...access, keyspace: false });
  const asked = new GrpcKeyspaces({ addresses: () => endpoints }, timeoutMs, ofCluster).placement();
  return {
    chosen,
    placement: await (chosen === undefined ? asked : asked.catch(() => undefined)),
    access,
  };
}

/**
 * Runs `work` in a keyspace as the cluster's root, or else as a user of that keyspace.
 *
 * @param keyspace `undefined`: the one that the process uses anyway
 */
export async function inKeyspace<Result>(
  keyspace: string | undefined,
  { placement, access = {} }: Scope,
  endpoint: string,
  work: (access: NodeAccess) => Promise<Result>,
): Promise<Result> {
  // Only the cluster's root gets the placement.
  if (placement !== undefined && keyspace !== undefined && keyspace !== "default") {
    const cluster = new NodeAccess({ ...access, keyspace: "default" });
    const login = await cluster.forHttp(endpoint).catch(() => undefined);
    const token = login?.headers.authorization;
    try {
      if (token !== undefined)
        return await work(new NodeAccess({ tls: access.tls, keyspace, token }));
    } catch (error) {
      if (!isRejection(error)) throw error;
    }
  }
  return work(new NodeAccess({ ...access, keyspace: keyspace ?? access.keyspace }));
}

export function isRejection(failure: unknown): boolean {
  return hasCode(failure, "NOT_AUTHENTICATED", "PERMISSION_DENIED");
}
