import { once } from "node:events";
import { lstat, unlink } from "node:fs/promises";
import { connect, createServer, type Server, type ServerOpts, type Socket } from "node:net";
import type { Endpoint } from "../endpoint.ts";
import { codeOf, messageOf } from "../error.ts";
import type { Logger } from "../logger.ts";

export interface ListenersOptions extends ServerOpts {
  /**
   * Maximum number of open connections on all endpoints together. Further ones are closed at once.
   */
  readonly connectionsMax: number;
  /** Returns the number of open connections that have a limit of their own. Default: none. */
  readonly uncounted?: () => number;
  /** Called for each connection above that limit. */
  readonly dropped?: () => void;
}

/** Accepts connections on several TCP ports and Unix sockets. */
export class Listeners {
  /** Where connections are accepted, with the ports that the system chose for port 0. */
  readonly endpoints: Endpoint[] = [];
  readonly #logger: Logger;
  readonly #options: ListenersOptions;
  readonly #servers: Server[] = [];
  #connections = 0;

  constructor(logger: Logger, options: ListenersOptions) {
    this.#logger = logger;
    this.#options = options;
  }

  /** The first TCP port. */
  get port(): number | undefined {
    return this.endpoints.find((endpoint) => "port" in endpoint)?.port;
  }

  /** Rejects with the error of the system, such as `EADDRINUSE`. */
  async listen(endpoint: Endpoint, accept: (socket: Socket) => void): Promise<void> {
    const { connectionsMax, uncounted, dropped, ...options } = this.#options;
    const server = createServer(options, (socket) => {
      if (this.#connections - (uncounted?.() ?? 0) >= connectionsMax) {
        socket.destroy();
        return dropped?.();
      }
      this.#connections++;
      socket.once("close", () => this.#connections--);
      accept(socket);
    });
    if ("path" in endpoint) await removeAbandonedSocket(endpoint.path);
    // Without a host, Node.js listens on `::`, or on `0.0.0.0` if the kernel has no IPv6
    // (`server.listen` in its documentation).
    const address =
      "host" in endpoint && endpoint.host === "::" ? { port: endpoint.port } : endpoint;
    // Without `exclusive`, the workers of `node:cluster` would share the port, so that its clients
    // would reach different stores.
    await once(server.listen({ ...address, exclusive: true }), "listening");
    server.on("error", (failure) =>
      this.#logger.error({ reason: messageOf(failure) }, "failed to accept a connection"),
    );
    this.#servers.push(server);
    const bound = server.address();
    const isTcp = typeof bound === "object" && bound !== null;
    this.endpoints.push(isTcp ? { ...endpoint, port: bound.port } : endpoint);
  }

  /** Accepts no more connections. Resolves when the open ones have ended. */
  async close(): Promise<void> {
    await Promise.all(this.#servers.splice(0).map((server) => once(server.close(), "close")));
  }
}

/** A killed process leaves its socket file behind. Other files, and sockets in use, must stay. */
async function removeAbandonedSocket(path: string): Promise<void> {
  const found = await lstat(path).catch(() => undefined);
  if (found?.isSocket() !== true) return;
  const socket = connect({ path });
  const outcome = await once(socket, "connect").catch(codeOf);
  socket.destroy();
  if (outcome === "ECONNREFUSED") await unlink(path);
}
