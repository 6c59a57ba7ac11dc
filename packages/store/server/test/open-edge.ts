import {
  type CallOptions,
  type Client,
  type ClientUnaryCall,
  credentials,
  type GrpcObject,
  loadPackageDefinition,
  Metadata,
  type ServiceClientConstructor,
  type ServiceError,
} from "@grpc/grpc-js";
import { type Random, silentLogger } from "@holdfast/base";
import { MemoryBudget, SystemClock, SystemEventLoop, SystemRandom } from "@holdfast/base/node";
import { CLUSTER_LIMITS } from "@holdfast/config";
import { CLIENT_DEFINITION } from "@holdfast/protocol";
import { resolveRaftOptions } from "@holdfast/raft";
import { NO_PEER_ADDRESS, resolveReplicaOptions } from "@holdfast/replica";
import { Node, type ServiceOptions } from "@holdfast/replica-host";
import { memoryStorage } from "@holdfast/storage";
import { MEMBERSHIP_CODEC } from "@holdfast/transport";
import { onTestFinished } from "vitest";
import { ClientEdge, type ClientEdgeOptions } from "../src/client-edge.ts";
import type { ClientEdgeDeps } from "../src/client-services.ts";
import { WriteResponses } from "../src/grpc/write-responses.ts";
import { NodeCertificates } from "../src/node-certificates.ts";
import { ReplicaMetrics } from "../src/telemetry/replica-metrics.ts";
import { SingleReplica } from "./single-replica.ts";

const HOST = "127.0.0.1";
const PACKAGES = loadPackageDefinition(CLIENT_DEFINITION);

/** A decoded response. */
// biome-ignore lint/suspicious/noExplicitAny: responses of loaded definitions have no types
export type Answer = any;

export type CallMethod = (
  method: string,
  request: object,
  options?: {
    readonly metadata?: Readonly<Record<string, string>>;
    readonly timeoutMs?: number;
    /** Cancels the call when it is aborted. */
    readonly signal?: AbortSignal;
  },
) => Promise<Answer>;

type EdgeDeps = Partial<
  Pick<ClientEdgeDeps, "faults" | "audit" | "jwt" | "settings" | "logger" | "replicaMetrics">
> & {
  readonly replica?: SingleReplica;
  readonly random?: Random;
  readonly stopNode?: () => void;
};

export type EdgeOptions = Partial<ClientEdgeOptions & ServiceOptions>;

/**
 * Creates the client port of a node in memory. The node never starts: its services call `replica`.
 */
export async function createEdge(
  options: EdgeOptions = {},
  {
    replica = new SingleReplica(),
    stopNode = () => undefined,
    logger = silentLogger,
    random = new SystemRandom(),
    ...others
  }: EdgeDeps = {},
): Promise<ClientEdge> {
  const [clock, eventLoop] = [new SystemClock(), new SystemEventLoop()];
  const self = { name: "n1", peerAddress: NO_PEER_ADDRESS, clientAddress: "" };
  const writeResponses = new WriteResponses();
  const node = await Node.open({
    wallClock: Date.now,
    ...{ clock, eventLoop, random, logger, self, nodes: [self] },
    storage: memoryStorage(clock, random),
    membershipCodec: MEMBERSHIP_CODEC,
    joining: { bootstrap: false },
    replicaOptions: resolveReplicaOptions({ raft: resolveRaftOptions({}) }),
    serviceOptions: {
      slowRequestMs: CLUSTER_LIMITS.slowRequestMs,
      encodeResults: (results) => writeResponses.encodeBatch(results),
      ...options,
    },
  });
  onTestFinished(() => node.stop());
  const services = node.replicas.services.create({ keyspace: undefined, replica, logger });
  Object.assign(node.replicas.default, { services });
  return new ClientEdge(
    {
      ...{ node, clock, eventLoop, logger, writeResponses, memory: new MemoryBudget(), stopNode },
      certificates: new NodeCertificates(),
      replicaMetrics: new ReplicaMetrics(),
      clusterFile: () => "cluster: test",
      ...others,
    },
    { listen: `${HOST}:0`, ...options },
  );
}

/**
 * Opens the client port of a replica in memory, with gRPC clients. The end of the test closes them.
 */
export async function openEdge(
  options: EdgeOptions = {},
  { replica = new SingleReplica(), ...others }: Omit<EdgeDeps, "stopNode"> = {},
) {
  let stopsRequested = 0;
  const stopNode = (): void => {
    stopsRequested++;
  };
  const edge = await createEdge(options, { replica, stopNode, ...others });
  await edge.start();
  onTestFinished(() => edge.stop());
  const target = `${HOST}:${edge.listening?.port}`;
  return {
    replica,
    edge,
    stopsRequested: () => stopsRequested,
    target,
    url: `http://${target}`,
    kv: callerOf(clientOf(target, "etcdserverpb", "KV")),
    ownKv: callerOf(clientOf(target, "holdfast", "v1", "KV")),
    queue: callerOf(clientOf(target, "holdfast", "v1", "Queue")),
    cluster: callerOf(clientOf(target, "etcdserverpb", "Cluster")),
    maintenance: callerOf(clientOf(target, "etcdserverpb", "Maintenance")),
    lease: callerOf(clientOf(target, "etcdserverpb", "Lease")),
    lock: callerOf(clientOf(target, "v3lockpb", "Lock")),
    election: callerOf(clientOf(target, "v3electionpb", "Election")),
    auth: callerOf(clientOf(target, "etcdserverpb", "Auth")),
    admin: callerOf(clientOf(target, "holdfast", "v1", "Admin")),
    session: () => clientOf(target, "holdfast", "v1", "Session"),
  };
}

/** Creates a client of a service, such as `etcdserverpb`, `KV`. */
export function clientOf(target: string, ...path: readonly string[]): Client {
  const Service = path.reduce<unknown>((at, name) => (at as GrpcObject)[name], PACKAGES);
  const client = new (Service as ServiceClientConstructor)(target, credentials.createInsecure(), {
    "grpc.use_local_subchannel_pool": 1,
  });
  onTestFinished(() => client.close());
  return client;
}

/** Returns a name such as `KV/Put`. Two packages have a service `KV`, so ours is `OwnKV`. */
export function shortNameOf(path: string): string {
  return path.replace("holdfast.v1.KV", "OwnKV").replace(/.*\.|^\//, "");
}

type Unary = (
  request: object,
  metadata: Metadata,
  options: CallOptions,
  done: (failure: ServiceError | null, response: Answer) => void,
) => ClientUnaryCall;

export function callerOf(client: Client): CallMethod {
  const methods = client as unknown as Readonly<Record<string, Unary>>;
  return (method, request, { metadata = {}, timeoutMs, signal } = {}) =>
    new Promise((resolve, reject) => {
      const sent = new Metadata();
      for (const [name, value] of Object.entries(metadata)) sent.set(name, value);
      const options = timeoutMs === undefined ? {} : { deadline: Date.now() + timeoutMs };
      const call = methods[method]?.(request, sent, options, (failure, response) =>
        failure === null ? resolve(response) : reject(failure),
      );
      signal?.addEventListener("abort", () => call?.cancel());
    });
}

export function bytes(text: string): Uint8Array {
  return Buffer.from(text, "latin1");
}
