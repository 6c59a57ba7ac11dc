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
import { silentLogger } from "@holdfast/base";
import { SystemClock, SystemEventLoop, SystemRandom } from "@holdfast/base/node";
import { CLIENT_DEFINITION } from "@holdfast/protocol";
import { onTestFinished } from "vitest";
import { ClientEdge, type ClientEdgeOptions } from "../src/client-edge.ts";
import type { ClientEdgePorts } from "../src/client-services.ts";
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

type EdgeParts = Partial<
  Pick<ClientEdgePorts, "faults" | "audit" | "jwt" | "settings" | "logger">
> & {
  readonly replica?: SingleReplica;
  readonly stopNode?: () => void;
};

/** Creates the client port of a replica in memory. */
export function createEdge(
  options: Partial<ClientEdgeOptions> = {},
  { replica = new SingleReplica(), stopNode = () => undefined, ...others }: EdgeParts = {},
): ClientEdge {
  return new ClientEdge(
    {
      replica,
      clock: new SystemClock(),
      eventLoop: new SystemEventLoop(),
      random: new SystemRandom(),
      logger: silentLogger,
      layout: replica.layout,
      ...others,
      clusterFile: () => "cluster: test",
      stopNode,
    },
    { listen: `${HOST}:0`, ...options },
  );
}

/** Opens the client port of a replica in memory, with gRPC clients. The end of the test closes them. */
export async function openEdge(
  options: Partial<ClientEdgeOptions> = {},
  { replica = new SingleReplica(), ...others }: Omit<EdgeParts, "stopNode"> = {},
) {
  let stopsRequested = 0;
  const stopNode = (): void => {
    stopsRequested++;
  };
  const edge = createEdge(options, { replica, stopNode, ...others });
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

type Unary = (
  request: object,
  metadata: Metadata,
  options: CallOptions,
  done: (failure: ServiceError | null, answer: Answer) => void,
) => ClientUnaryCall;

export function callerOf(client: Client): CallMethod {
  const methods = client as unknown as Readonly<Record<string, Unary>>;
  return (method, request, { metadata = {}, timeoutMs, signal } = {}) =>
    new Promise((resolve, reject) => {
      const sent = new Metadata();
      for (const [name, value] of Object.entries(metadata)) sent.set(name, value);
      const options = timeoutMs === undefined ? {} : { deadline: Date.now() + timeoutMs };
      const call = methods[method]?.(request, sent, options, (failure, answer) =>
        failure === null ? resolve(answer) : reject(failure),
      );
      signal?.addEventListener("abort", () => call?.cancel());
    });
}

export function bytes(text: string): Uint8Array {
  return Buffer.from(text, "latin1");
}
