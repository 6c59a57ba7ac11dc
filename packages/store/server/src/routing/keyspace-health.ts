import { describeConnection } from "@holdfast/grpc-http2";
import { DEFAULT_KEYSPACE } from "@holdfast/keyspaces";
import type { HealthChecks, Node } from "@holdfast/replica-host";
import type { FastifyRequest } from "fastify";
import { httpStatusOf } from "../gateway/gateway-calls.ts";
import { metadataOf } from "../gateway/gateway-codec.ts";
import type { KeyspaceDispatch } from "./keyspace-dispatch.ts";
import { KEYSPACE_HEADER, unservedStatus } from "./routed-call.ts";

/**
 * Returns the health checks of the keyspace that a request chooses.
 *
 * @throws Error with an HTTP status if there is no such keyspace
 */
export async function healthOf(
  { headers, socket }: FastifyRequest,
  dispatch: KeyspaceDispatch,
  node: Node,
): Promise<HealthChecks> {
  const metadata = metadataOf({ [KEYSPACE_HEADER]: headers[KEYSPACE_HEADER] });
  const name =
    dispatch.explicitChoice({ metadata, connection: describeConnection(socket) }) ??
    DEFAULT_KEYSPACE;
  try {
    if (typeof name !== "string") throw name;
    return await node.health(name);
  } catch (error) {
    const { code, details } = unservedStatus(error);
    throw Object.assign(new Error(details), { statusCode: httpStatusOf(code) });
  }
}
