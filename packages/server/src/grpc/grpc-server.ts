import type { ServiceDefinition } from "@grpc/grpc-js";
import type { JwtTokens } from "@holdfast/auth";
import { Authenticator, authorization, logIns } from "@holdfast/auth";
import type { Clock } from "@holdfast/base";
import { ServedMethods } from "@holdfast/grpc-server";
import { CLIENT_DEFINITION, withCommonKvMessages } from "@holdfast/protocol";
import { type AdminParts, adminHandlers } from "./admin-handlers.ts";
import { type AuthParts, authHandlers } from "./auth-handlers.ts";
import { BoundedRequests, TXN_PATH } from "./bounded-requests.ts";
import { type ClusterParts, clusterHandlers } from "./cluster-handlers.ts";
import {
  type ElectionParts,
  electionHandlers,
  type LockParts,
  lockHandlers,
} from "./concurrency-handlers.ts";
import { acceptEncoded } from "./encode-in-slices.ts";
import type { GrpcHealth } from "./grpc-health.ts";
import { type KvParts, kvHandlers } from "./kv-handlers.ts";
import { LARGE_KV_RESPONSES } from "./large-kv-responses.ts";
import { addLazyReflection } from "./lazy-reflection.ts";
import { LARGE_LEASE_RESPONSES, type LeaseParts, leaseHandlers } from "./lease-handlers.ts";
import { decodingLongTransactions } from "./long-transactions.ts";
import { type MaintenanceParts, maintenanceHandlers } from "./maintenance-handlers.ts";
import { type SessionParts, sessionHandlers, withoutLargeCopies } from "./session-handlers.ts";
import { type WatchParts, watchHandlers } from "./watch-handlers.ts";

/** Creates the gRPC services of the client port. */
export function createGrpcServices(
  parts: AdminParts &
    Omit<AuthParts, "authenticator"> &
    KvParts &
    ClusterParts &
    LeaseParts &
    MaintenanceParts &
    SessionParts &
    WatchParts &
    LockParts &
    ElectionParts & {
      readonly health: GrpcHealth;
      readonly clock: Clock;
      readonly jwt?: JwtTokens | undefined;
    },
): ServedMethods {
  const bounded = new BoundedRequests();
  const authenticator = new Authenticator(parts);
  const methods = new ServedMethods(
    authorization({ ...parts, authenticator }),
    (method, handler) => {
      const audited = parts.audit?.wrap(method, handler) ?? handler;
      return method.path === TXN_PATH ? decodingLongTransactions(audited) : audited;
    },
    logIns(parts.replica, authenticator),
  );
  const kv = bounded.deferLongTransactions(service("etcdserverpb.KV"));
  methods.addService(acceptEncoded(kv, LARGE_KV_RESPONSES), kvHandlers(parts, kv));
  methods.addService(service("etcdserverpb.Cluster"), clusterHandlers(parts));
  const lease = service("etcdserverpb.Lease");
  methods.addService(acceptEncoded(lease, LARGE_LEASE_RESPONSES), leaseHandlers(parts, lease));
  methods.addService(service("etcdserverpb.Maintenance"), maintenanceHandlers(parts));
  const watch = service("etcdserverpb.Watch");
  methods.addService(acceptEncoded(watch, ["Watch"]), watchHandlers(parts));
  methods.addService(service("v3lockpb.Lock"), lockHandlers(parts));
  methods.addService(service("v3electionpb.Election"), electionHandlers(parts));
  methods.addService(service("etcdserverpb.Auth"), authHandlers({ ...parts, authenticator }));
  methods.addService(service("holdfast.v1.Admin"), adminHandlers(parts));
  methods.addService(withoutLargeCopies(service("holdfast.v1.Session")), sessionHandlers(parts));
  methods.addService(service("grpc.health.v1.Health"), parts.health.handlers);
  addLazyReflection(methods, parts.logger);
  return methods;

  function service(name: string): ServiceDefinition {
    const generated = CLIENT_DEFINITION[name] as ServiceDefinition;
    const isKv = name === "etcdserverpb.KV";
    return bounded.boundService(name, isKv ? withCommonKvMessages(generated) : generated);
  }
}
