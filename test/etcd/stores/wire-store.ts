import {
  type ChannelCredentials,
  type Client,
  type ClientDuplexStream,
  credentials,
  loadPackageDefinition,
  Metadata,
  type ServiceError,
  status,
} from "@grpc/grpc-js";
import { CLIENT_DEFINITION, type EtcdProtocol } from "@holdfast/protocol";
import { SERVICE_OF, type WireRequest, type WireResponse } from "./wire-method.ts";

const CALL_MS_MAX = 15_000;
const MESSAGE_BYTES_MAX = 64 * 1024 * 1024;

const { etcdserverpb } = loadPackageDefinition(CLIENT_DEFINITION) as unknown as EtcdProtocol;
const SERVICES = ["KV", "Lease", "Cluster", "Maintenance", "Auth", "Watch"] as const;

type Service = (typeof SERVICES)[number];
type Clients = Readonly<Record<Service, Client>>;
type Unary = (
  request: object,
  metadata: Metadata,
  options: { readonly deadline: number },
  settle: (failure: ServiceError | null, response: unknown) => void,
) => void;
type Duplex = (metadata: Metadata) => ClientDuplexStream<object, unknown>;

/** A client for a cluster of etcd or Holdfast. It uses only gRPC and etcd's proto files. */
export class WireStore {
  readonly name: string;
  readonly #nodes: readonly Clients[];

  constructor(name: string, endpoints: readonly string[]) {
    this.name = name;
    this.#nodes = endpoints.map((endpoint) => clientsOf(endpoint));
  }

  /** Calls a method on a node, with the token of a user. A failed call resolves with its status. */
  call({ method, request }: WireRequest, node: number, token = ""): Promise<WireResponse> {
    const metadata = new Metadata();
    if (token !== "") metadata.set("token", token);
    if (method === "LeaseKeepAlive") {
      return this.#askOnce("Lease", method, { request, node, metadata });
    }
    const client = this.#client(SERVICE_OF[method], node);
    const ask = (client as unknown as Readonly<Record<string, Unary>>)[method];
    if (ask === undefined) throw new Error(`there is no method ${method}`);
    return new Promise((resolve) => {
      ask.call(
        client,
        withoutEmptyBytes(request),
        metadata,
        { deadline: Date.now() + CALL_MS_MAX },
        (failure, response) => resolve(answerOf(failure, response)),
      );
    });
  }

  /** Opens a stream on a node. */
  stream(
    service: "Watch" | "Lease",
    method: "Watch" | "LeaseKeepAlive",
    node: number,
    metadata: Metadata = new Metadata(),
  ): ClientDuplexStream<object, unknown> {
    const client = this.#client(service, node);
    const open = (client as unknown as Readonly<Record<string, Duplex>>)[method];
    if (open === undefined) throw new Error(`there is no method ${method}`);
    return open.call(client, metadata);
  }

  /** Makes one request on a stream that answers each request once. */
  #askOnce(
    service: "Lease",
    method: "LeaseKeepAlive",
    {
      request,
      node,
      metadata,
    }: { readonly request: object; readonly node: number; readonly metadata: Metadata },
  ): Promise<WireResponse> {
    const call = this.stream(service, method, node, metadata);
    return new Promise((resolve) => {
      call.once("data", (response: unknown) => {
        resolve(answerOf(null, response));
        call.end();
      });
      call.on("error", (failure: ServiceError) => resolve(answerOf(failure, undefined)));
      call.write(request);
    });
  }

  close(): void {
    for (const clients of this.#nodes) for (const client of Object.values(clients)) client.close();
  }

  #client(service: Service, node: number): Client {
    const clients = this.#nodes[node];
    if (clients === undefined) throw new Error(`${this.name} has no node ${node}`);
    return clients[service];
  }
}

function clientsOf(endpoint: string): Clients {
  const insecure: ChannelCredentials = credentials.createInsecure();
  const options = {
    "grpc.max_receive_message_length": MESSAGE_BYTES_MAX,
    "grpc.max_send_message_length": MESSAGE_BYTES_MAX,
  };
  const made = SERVICES.map((service) => [
    service,
    new etcdserverpb[service](endpoint, insecure, options),
  ]);
  return Object.fromEntries(made) as Clients;
}

/**
 * Removes empty bytes, which clients do not send either. etcd treats an empty `range_end` in a
 * message as the end of all keys.
 */
function withoutEmptyBytes(request: object): object {
  const kept = Object.entries(request).filter(
    ([, field]) => !(Buffer.isBuffer(field) && field.length === 0),
  );
  return Object.fromEntries(
    kept.map(([name, field]) => [
      name,
      isPlain(field) ? withoutEmptyBytes(field) : itemsWithoutEmptyBytes(field),
    ]),
  );
}

function itemsWithoutEmptyBytes(field: unknown): unknown {
  return Array.isArray(field)
    ? field.map((item: unknown) => (isPlain(item) ? withoutEmptyBytes(item) : item))
    : field;
}

function isPlain(field: unknown): field is object {
  return (
    typeof field === "object" && field !== null && !Buffer.isBuffer(field) && !Array.isArray(field)
  );
}

function answerOf(failure: ServiceError | null, response: unknown): WireResponse {
  return failure === null
    ? { code: "OK", details: "", response }
    : { code: status[failure.code] ?? "?", details: failure.details, response: undefined };
}
