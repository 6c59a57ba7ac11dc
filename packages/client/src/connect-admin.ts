import { SystemClock } from "@holdfast/protocol/runtime";
import { checkFields } from "./core/base/fields.ts";
import { ClusterAdmin } from "./core/cluster/cluster-admin.ts";
import type { AccessOptions } from "./core/connection/access-options.ts";
import { AdminEndpoint } from "./grpc/admin-endpoint.ts";
import { GrpcKeyspaces } from "./grpc/grpc-keyspaces.ts";
import { ACCESS_FIELDS, NodeAccess, readConnectionString } from "./grpc/node-access.ts";

/**
 * Returns a cluster admin client. `addresses` are client addresses of any of
 * its nodes. The client connects on first use. The caller must close it.
 *
 * @throws RequestError `INVALID_ARGUMENT` for an invalid address, option or certificate.
 */
export function connectAdmin(
  addresses: string | readonly string[],
  options: AccessOptions = {},
): ClusterAdmin {
  checkFields("the connectAdmin options", options, ACCESS_FIELDS);
  const given = readConnectionString(addresses, options);
  const access = new NodeAccess(given.access);
  const nodes = given.addresses.map((address) => new AdminEndpoint(address, access));
  return new ClusterAdmin(nodes, { clock: new SystemClock() });
}

/**
 * Returns a client for the keyspaces of a cluster. The certificates and the user come from the
 * environment variables.
 *
 * @throws RequestError `INVALID_ARGUMENT`
 */
export function connectKeyspaces(
  addresses: string | readonly string[],
  timeoutMs: number,
): GrpcKeyspaces {
  const given = readConnectionString(addresses, { keyspace: false });
  return new GrpcKeyspaces(
    { addresses: () => given.addresses },
    timeoutMs,
    new NodeAccess(given.access),
  );
}
