import { once } from "node:events";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { createServer as createTlsServer, type TlsOptions } from "node:tls";
import type { ServiceDefinition, UntypedServiceImplementation } from "@grpc/grpc-js";
import { ClientConnection } from "./client-connection.ts";
import {
  type ConnectionOptions,
  type ErrorLog,
  NEVER_OVERLOADED,
  type Overload,
  type SharedLimits,
  SOCKET_OPTIONS,
} from "./connection-options.ts";
import { type Authorization, ServedMethods } from "./served-methods.ts";

export interface GrpcServerOptions extends Partial<ConnectionOptions> {
  /** @default every call may run */
  readonly authorize?: Authorization;
  /** @default no call is rejected */
  readonly overload?: Overload;
  /** @default only the limits of each connection apply */
  readonly shared?: SharedLimits;
  /** @default the console */
  readonly logger?: ErrorLog;
  /** The options of `tls.createServer`. @default no TLS */
  readonly tls?: TlsOptions;
}

/**
 * A gRPC server with a port of its own. To share a port, pass its sockets to
 * {@link ClientConnection} instead.
 */
export class GrpcServer {
  readonly #methods: ServedMethods;
  readonly #server: Server;
  readonly #connections = new Set<ClientConnection>();

  constructor({
    authorize,
    overload = NEVER_OVERLOADED,
    logger = console,
    tls,
    shared,
    ...options
  }: GrpcServerOptions = {}) {
    this.#methods = new ServedMethods(authorize);
    const parts = { methods: this.#methods, overload, logger, shared };
    const accept = (socket: Socket): void => {
      // The "close" event follows an error.
      socket.on("error", () => undefined);
      const connection = new ClientConnection(socket, parts, options);
      this.#connections.add(connection);
      socket.once("close", () => this.#connections.delete(connection));
    };
    this.#server =
      tls === undefined
        ? createServer(SOCKET_OPTIONS, accept)
        : createTlsServer({ ...SOCKET_OPTIONS, ALPNProtocols: ["h2"], ...tls }, accept);
  }

  /** Adds a service, with the same arguments as grpc-js's `Server`. */
  addService(service: ServiceDefinition, handlers: UntypedServiceImplementation): void {
    this.#methods.addService(service, handlers);
  }

  /** Returns the port, which the operating system chooses for port 0. */
  async listen(port: number, host: string = "127.0.0.1"): Promise<number> {
    this.#server.listen({ port, host, exclusive: true });
    await once(this.#server, "listening");
    return (this.#server.address() as AddressInfo).port;
  }

  /** Rejects new calls. Resolves when the open calls have ended. */
  async close(): Promise<void> {
    const closed = once(this.#server, "close");
    this.#server.close();
    for (const connection of this.#connections) connection.drain();
    await closed;
  }
}
