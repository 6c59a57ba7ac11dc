import { createServer, type Server } from "node:http";
import type { Socket } from "node:net";
import type { Logger } from "@holdfast/base";
import { descriptorShares, Listeners } from "@holdfast/base/node";
import { type CertificateFiles, TlsHandshakes } from "@holdfast/certificates";
import type { Logins, SharedLimits } from "@holdfast/grpc-http2";
import { listen } from "../client-port/listen.ts";
import type { HttpServers } from "./http-server.ts";
import { queueRequests } from "./request-queue.ts";

const SERVED = /^\/(metrics|health|livez|readyz)\b/;
const HANDSHAKES = { protocols: ["http/1.1"], timeoutMs: 5_000 };

/** A port that serves only the metrics and the health checks, for scrapers and load balancers. */
export class MetricsPort {
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();
  #listeners: Listeners | undefined;

  /** @param http Serves the requests. */
  constructor({ http }: HttpServers, logins: Logins, shared: SharedLimits) {
    this.#server = createServer((request, response) => {
      if (!SERVED.test(request.url ?? "")) {
        response.writeHead(404).end();
        return;
      }
      http.emit("request", request, response);
    });
    queueRequests(this.#server, logins, shared);
  }

  /**
   * Listens on a list of endpoints. Only those whose scheme asks for TLS use `files`.
   *
   * @throws PortTakenError, ListenError
   */
  start(list: string, files: CertificateFiles | undefined, logger: Logger): Promise<void> {
    const serve = (socket: Socket): void => void this.#server.emit("connection", socket);
    const handshakes = files && new TlsHandshakes(files, logger, serve, HANDSHAKES);
    // Starts the time limits of requests.
    this.#server.emit("listening");
    const options = {
      connectionsMax: descriptorShares().metrics,
      noDelay: true,
      allowHalfOpen: true,
    };
    this.#listeners = new Listeners(logger, options);
    return listen(this.#listeners, list, false, (socket, tls) => {
      this.#sockets.add(socket);
      socket.on("error", () => undefined).once("close", () => this.#sockets.delete(socket));
      if (tls === false) serve(socket);
      else handshakes?.begin(socket);
    });
  }

  stop(): void {
    void this.#listeners?.close();
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
  }
}
