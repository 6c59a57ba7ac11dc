import { createServer, type Server } from "node:http";
import type { LogIns, SharedLimits } from "@holdfast/grpc-server";
import { type ListenAddress, listen } from "../client-port/listen.ts";
import type { HttpServers } from "./http-server.ts";
import { queueRequests } from "./request-queue.ts";

const CONNECTIONS_MAX = 256;
const SERVED = /^\/(metrics|health|livez|readyz)\b/;

/** A port without TLS that serves only the metrics and the health checks, for scrapers and load balancers. */
export class MetricsPort {
  readonly #server: Server;

  /** @param http Serves the requests. */
  constructor({ http }: HttpServers, logIns: LogIns, shared: SharedLimits) {
    this.#server = createServer((request, response) => {
      if (!SERVED.test(request.url ?? "")) {
        response.writeHead(404).end();
        return;
      }
      http.emit("request", request, response);
    });
    queueRequests(this.#server, logIns, shared);
    this.#server.maxConnections = CONNECTIONS_MAX;
  }

  /** @throws PortTakenError, ListenError */
  start(address: ListenAddress): Promise<ListenAddress> {
    return listen(this.#server, address);
  }

  stop(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }
}
