import type { ServiceDefinition, UntypedServiceImplementation } from "@grpc/grpc-js";
import { authorization, logins } from "@holdfast/auth";
import { type Authorization, ServedMethods } from "@holdfast/grpc-http2";
import { CLIENT_DEFINITION, withCommonKvMessages } from "@holdfast/protocol";
import type { ClientServices } from "../client-services.ts";
import { BoundedRequests, TXN_PATH } from "./bounded-requests.ts";
import { countedHandlers, type Methods } from "./counted-methods.ts";
import { acceptEncoded } from "./encode-in-slices.ts";
import { adminHandlers } from "./handlers/admin-handlers.ts";
import { authHandlers } from "./handlers/auth-handlers.ts";
import { clusterHandlers } from "./handlers/cluster-handlers.ts";
import { electionHandlers, lockHandlers } from "./handlers/concurrency-handlers.ts";
import { keyspaceHandlers } from "./handlers/keyspace-handlers.ts";
import { kvHandlers } from "./handlers/kv-handlers.ts";
import { LARGE_LEASE_RESPONSES, leaseHandlers } from "./handlers/lease-handlers.ts";
import { maintenanceHandlers } from "./handlers/maintenance-handlers.ts";
import { queueHandlers } from "./handlers/queue-handlers.ts";
import { sessionHandlers, withoutLargeCopies } from "./handlers/session-handlers.ts";
import { txnCallHandlers } from "./handlers/txn-call-handlers.ts";
import { watchHandlers } from "./handlers/watch-handlers.ts";
import { LARGE_KV_RESPONSES } from "./large-kv-responses.ts";
import { decodingLargeTransactions } from "./large-transactions.ts";
import { addLazyReflection } from "./lazy-reflection.ts";

/**
 * Creates the gRPC services of one keyspace. `restrict` may reject more calls than its permissions
 * do.
 */
export function createGrpcServices(
  services: ClientServices,
  restrict: (own: Authorization) => Authorization = (own) => own,
): ServedMethods {
  const { replica, calls, authenticator, locks, elections, sessions, headers, rpcMetrics } =
    services;
  const { audit } = services.edge;
  const bounded = new BoundedRequests();
  const methods = new ServedMethods(
    restrict(authorization(replica, calls, authenticator)),
    (method, handler) => {
      const audited = audit?.wrap(method, handler) ?? handler;
      return method.path === TXN_PATH ? decodingLargeTransactions(audited) : audited;
    },
    logins(replica, authenticator),
  );
  const kv = bounded.deferLargeTransactions(service("etcdserverpb.KV"));
  add(acceptEncoded(kv, LARGE_KV_RESPONSES), kvHandlers(services, kv));
  add(service("etcdserverpb.Cluster"), clusterHandlers(services));
  const lease = service("etcdserverpb.Lease");
  add(acceptEncoded(lease, LARGE_LEASE_RESPONSES), leaseHandlers(services, lease));
  add(service("etcdserverpb.Maintenance"), maintenanceHandlers(services));
  const watch = service("etcdserverpb.Watch");
  add(acceptEncoded(watch, ["Watch"]), watchHandlers(services));
  add(service("v3lockpb.Lock"), lockHandlers(locks, headers));
  add(service("v3electionpb.Election"), electionHandlers(elections, headers));
  add(service("etcdserverpb.Auth"), authHandlers(services));
  add(service("holdfast.v1.Admin"), adminHandlers(services));
  add(service("holdfast.v1.KV"), txnCallHandlers(services));
  add(service("holdfast.v1.Queue"), queueHandlers(services));
  add(service("holdfast.v1.Keyspaces"), keyspaceHandlers(services));
  add(withoutLargeCopies(service("holdfast.v1.Session")), sessionHandlers(sessions, audit));
  methods.addService(service("grpc.health.v1.Health"), services.grpcHealth.handlers);
  addLazyReflection(methods, services.logger);
  return methods;

  function add(definition: ServiceDefinition, own: Methods<UntypedServiceImplementation>): void {
    methods.addService(definition, countedHandlers(definition, own, rpcMetrics));
  }

  function service(name: string): ServiceDefinition {
    const generated = CLIENT_DEFINITION[name] as ServiceDefinition;
    const isKv = name === "etcdserverpb.KV";
    return bounded.boundService(name, isKv ? withCommonKvMessages(generated) : generated);
  }
}
