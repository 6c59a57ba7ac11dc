import type { IncomingMessage, RequestListener, Server, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import {
  ConnectionBudget,
  describeConnection,
  type Logins,
  type SharedLimits,
  WORK_BYTES,
} from "@holdfast/grpc-http2";
import { InvalidHeaderError, metadataOf } from "../gateway/gateway-codec.ts";
import { parseInPieces, stopParsing } from "../runtime/parser-input.ts";

/**
 * Pipelined requests of a connection that may wait. The node answers the next one with 429, and
 * closes the connection.
 */
const WAITING_MAX = 32;
/** It closes the connection after this time even if requests still wait, in ms. */
const CLOSING_MS = 10_000;
/** What a request and its response need in memory without their text, in bytes. */
const EXCHANGE_BYTES = 4_096;

const TOO_MANY = `more than ${WAITING_MAX} requests are pending on this connection: read the responses before sending more\n`;

const ARRIVALS = new WeakMap<IncomingMessage, number>();

/**
 * When a pipelined request arrived, as `performance.now()`. For other requests, the current time.
 */
export function waitingSince(request: IncomingMessage): number {
  return ARRIVALS.get(request) ?? performance.now();
}

/**
 * Lets a server work on one request of each connection at a time, within the connection's budget.
 * Node.js would start all requests that arrive together.
 */
export function queueRequests(server: Server, logins: Logins, shared: SharedLimits): void {
  parseInPieces(server);
  const queues = new WeakMap<Socket, RequestQueue>();
  server.prependListener("connection", (socket) =>
    queues.set(socket, new RequestQueue(socket, logins, shared)),
  );
  const queued =
    (serve: RequestListener): RequestListener =>
    (request, response) => {
      const queue = queues.get(request.socket);
      // Another server has passed the request on, after its own queue.
      if (queue === undefined) serve(request, response);
      else queue.add(request, response, serve);
    };
  const [serve] = server.listeners("request") as [RequestListener];
  server.off("request", serve).on("request", queued(serve));
  server.on(
    "checkExpectation",
    queued((_request, response) => response.writeHead(417).end()),
  );
}

/** The requests of one connection. The first one is in work. */
class RequestQueue {
  readonly #socket: Socket;
  readonly #logins: Logins;
  readonly #budget: ConnectionBudget;
  readonly #large: SharedLimits["large"];
  readonly #starts: (() => void)[] = [];
  #hasRejected = false;
  #countedWrites = 0;

  constructor(socket: Socket, logins: Logins, shared: SharedLimits) {
    this.#socket = socket;
    this.#logins = logins;
    this.#large = shared.large;
    this.#budget = ConnectionBudget.of(socket, logins.isRequired, shared);
  }

  add(request: IncomingMessage, response: ServerResponse, serve: RequestListener): void {
    if (this.#socket.destroyed || this.#hasRejected) return;
    const bytes = request.rawHeaders.reduce(
      (sum, text) => sum + text.length + 32,
      EXCHANGE_BYTES + (request.url?.length ?? 0),
    );
    const memory = this.#budget.open();
    memory.resize(bytes);
    if (this.#starts.length > WAITING_MAX) return this.#reject(response);
    response.once("prefinish", () => {
      memory.resize(bytes + this.#socket.writableLength);
      if (!request.complete) this.#discardBody(request);
    });
    response.once("close", () => {
      memory.release();
      this.#large?.ended(request);
      this.#startNext();
    });
    const start = (): void => {
      this.#budget.work(WORK_BYTES.call + bytes - EXCHANGE_BYTES);
      const checked = this.#budget.isAnonymous ? this.#recognize(request) : undefined;
      if (checked === undefined) serve(request, response);
      else void checked.then(() => serve(request, response));
    };
    if (this.#starts.push(start) > 1) {
      ARRIVALS.set(request, performance.now());
      // Node.js passes the body on after the headers, and then stops reading.
      setImmediate(() => memory.resize(bytes + request.readableLength));
    } else if (this.#budget.mustWait) this.#budget.wait(start);
    else start();
  }

  #startNext(): void {
    const { bytesWritten } = this.#socket;
    this.#budget.work(bytesWritten - this.#countedWrites);
    this.#countedWrites = bytesWritten;
    this.#starts.shift();
    const [start] = this.#starts;
    // After a response that closes the connection, the client could not learn the result of a
    // further request.
    if (start !== undefined && this.#socket.writable) this.#budget.wait(start);
  }

  #recognize({ headers, socket }: IncomingMessage): Promise<void> | undefined {
    try {
      const connection = describeConnection(socket);
      return this.#logins.recognize({
        metadata: metadataOf(headers),
        connection,
        identity: undefined,
      });
    } catch (error) {
      // The route reports the header if it needs it.
      if (error instanceof InvalidHeaderError) return undefined;
      throw error;
    }
  }

  /** Node.js would read the rest of an unwanted body as fast as the client sends it. */
  #discardBody(request: IncomingMessage): void {
    request.on("data", ({ length }: Buffer) => {
      this.#budget.ration(WORK_BYTES.frame + length);
      if (!this.#budget.mustWait || request.isPaused()) return;
      request.pause();
      this.#budget.wait(() => request.resume());
    });
  }

  #reject(response: ServerResponse): void {
    this.#hasRejected = true;
    stopParsing(this.#socket);
    response.writeHead(429, { connection: "close", "content-type": "text/plain" }).end(TOO_MANY);
    const timer = setTimeout(() => this.#socket.destroy(), CLOSING_MS).unref();
    this.#socket.once("close", () => clearTimeout(timer));
  }
}
