import { describeConnection } from "@holdfast/grpc-server";
import { DEFAULT_KEYSPACE, type KeyspaceState } from "@holdfast/keyspaces";
import { HealthService } from "@holdfast/service";
import type { FastifyRequest } from "fastify";
import type { ClientServices } from "../client-services.ts";
import { httpStatusOf } from "../gateway/gateway-calls.ts";
import { metadataOf } from "../gateway/gateway-codec.ts";
import type { HealthChecks } from "../http/health-routes.ts";
import { type KeyspaceRouter, onlyDefault } from "./keyspace-router.ts";
import { KEYSPACE_HEADER, unservedStatus } from "./routed-call.ts";

/** How long a health check waits to learn whether an unknown keyspace exists, in ms. */
const LOOK_UP_MS = 1_000;

/**
 * Returns the health checks of the keyspace that a request chooses.
 *
 * @throws Error with an HTTP status if there is no such keyspace
 */
export async function healthOf(
  { headers, socket }: FastifyRequest,
  router: KeyspaceRouter,
  node: ClientServices,
): Promise<HealthChecks> {
  const { keyspaces, replica, calls } = node;
  const metadata = metadataOf({ [KEYSPACE_HEADER]: headers[KEYSPACE_HEADER] });
  const name =
    router.explicitChoice({ metadata, connection: describeConnection(socket) }) ?? DEFAULT_KEYSPACE;
  if (name === DEFAULT_KEYSPACE) return new HealthService(replica, calls);
  try {
    if (typeof name !== "string") throw name;
    if (keyspaces === undefined) throw onlyDefault(name);
    await keyspaces.require(name, calls.call({ timeoutMs: LOOK_UP_MS, requireLeader: true }));
  } catch (failure) {
    const { code, details } = unservedStatus(failure);
    const statusCode = httpStatusOf(code);
    if (statusCode >= 500) return reportedHealth(undefined, false);
    throw Object.assign(new Error(details), { statusCode });
  }
  const local = router.local?.taking(name, "/etcdserverpb.KV/Range")?.services;
  if (local !== undefined) return new HealthService(local.replica, local.calls);
  const state = keyspaces.list().find((one) => one.name === name);
  return reportedHealth(state, keyspaces.route(name).length > 0);
}

/** A node without a replica judges by the reports of the nodes to which it would forward. */
function reportedHealth(state: KeyspaceState | undefined, hasRoute: boolean): HealthChecks {
  const unreachable = hasRoute ? undefined : "this node reaches no replica of the keyspace";
  const leaderless = state?.leader === undefined ? "RAFT NO LEADER" : undefined;
  return {
    checkRunning: () => undefined,
    checkVoter: () => undefined,
    checkLeader: () => leaderless,
    checkReads: async ({ linearizable }) => unreachable ?? (linearizable ? leaderless : undefined),
    checkAlarms: (excluded = []) => {
      const alarm = state?.alarms
        .map((kind) => kind.toUpperCase())
        .find((kind) => !excluded.includes(kind));
      return alarm && `ALARM ${alarm}`;
    },
  };
}
