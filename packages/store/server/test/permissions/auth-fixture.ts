import type {
  Client,
  Metadata as GrpcMetadata,
  MethodDefinition,
  ServiceDefinition,
  ServiceError,
} from "@grpc/grpc-js";
import { Metadata } from "@grpc/grpc-js";
import { CLIENT_DEFINITION } from "@holdfast/protocol";
import { type Answer, bytes, clientOf, openEdge } from "../open-edge.ts";

/**
 * The types of permissions. For each there is a user with that name, who has only permissions of
 * this type.
 */
export const TYPES = ["READ", "WRITE", "READWRITE"] as const;
/**
 * The callers in the tables of auth-matrix.slow.test.ts, in the order of their columns; `-` has no
 * token, and `nothing` no role.
 */
export const CALLERS = ["-", "nothing", ...TYPES, "root"] as const;
export type CallerName = (typeof CALLERS)[number];

/** The ranges that the roles of the users permit. */
const PERMITTED = [
  ["a", "c"],
  ["c", "e"],
  ["f", "g"],
  ["k", ""],
] as const;

/** A node with authentication on, and the tokens of its users. */
export class SecuredNode {
  readonly edge: Awaited<ReturnType<typeof openEdge>>;
  readonly tokens = new Map<CallerName, string>();
  readonly #clients = new Map<string, Client>();

  constructor(edge: SecuredNode["edge"]) {
    this.edge = edge;
  }

  static async open(deps: Parameters<typeof openEdge>[1] = {}): Promise<SecuredNode> {
    const node = new SecuredNode(await openEdge({}, deps));
    const { auth } = node.edge;
    for (const name of CALLERS.filter((caller) => caller !== "-")) {
      await auth("UserAdd", { name, password: name });
      if (name === "nothing") continue;
      await auth("RoleAdd", { name });
      await auth("UserGrantRole", { user: name, role: name });
      if (name === "root") continue;
      for (const [key, end] of PERMITTED) {
        const perm = { permType: name, key: bytes(key), range_end: bytes(end) };
        await auth("RoleGrantPermission", { name, perm });
      }
    }
    await auth("AuthEnable", {});
    for (const name of CALLERS.filter((caller) => caller !== "-")) {
      const { token } = await auth("Authenticate", { name, password: name });
      node.tokens.set(name, token);
    }
    return node;
  }

  /**
   * Calls a method, such as `etcdserverpb.KV/Range`. Resolves with the first response, and rejects
   * with the status of a failed call.
   */
  async call(path: string, request: object, caller: CallerName): Promise<Answer> {
    const metadata = new Metadata();
    const token = this.tokens.get(caller);
    if (token !== undefined) metadata.set("token", token);
    const [service = "", method = ""] = path.split("/");
    const methods = CLIENT_DEFINITION[service] as ServiceDefinition;
    const { requestStream, responseStream } = methods[method] as MethodDefinition<object, object>;
    const client = this.#clientOf(service) as unknown as Methods;
    return new Promise((resolve, reject) => {
      const done = (failure: ServiceError | null, response: Answer): void =>
        failure === null ? resolve(response) : reject(failure);
      if (!responseStream) {
        client[method]?.(request, metadata, done);
        return;
      }
      const stream = requestStream
        ? client[method]?.(metadata)
        : client[method]?.(request, metadata);
      stream?.once("data", (response: Answer) => {
        stream.cancel();
        resolve(response);
      });
      stream?.on("error", reject);
      stream?.on("end", () => reject(new Error("the stream ended without a response")));
      if (requestStream) stream?.write(request);
    });
  }

  /** Grants a lease with a key. */
  async leaseOf(key?: string): Promise<string> {
    const { ID } = await this.call("etcdserverpb.Lease/LeaseGrant", { TTL: 60 }, "root");
    if (key === undefined) return ID;
    await this.call("etcdserverpb.KV/Put", { key: bytes(key), lease: ID }, "root");
    return ID;
  }

  #clientOf(service: string): Client {
    const known = this.#clients.get(service);
    if (known !== undefined) return known;
    const client = clientOf(this.edge.target, ...service.split("."));
    this.#clients.set(service, client);
    return client;
  }
}

type Methods = Readonly<Record<string, (...args: readonly (object | GrpcMetadata)[]) => Stream>>;

interface Stream extends NodeJS.EventEmitter {
  cancel(): void;
  write(message: object): void;
}
