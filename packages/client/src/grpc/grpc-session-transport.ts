import type { ServiceError } from "@grpc/grpc-js";
import type { SessionClient } from "@holdfast/protocol";
import type {
  SessionFrame,
  SessionStream,
  SessionStreamHandlers,
  SessionTransport,
} from "../core/connection/session-transport.ts";
import { loadProtocol } from "./client-protocol.ts";
import { failureReason } from "./failure-reason.ts";
import { keyspaceError } from "./keyspace-metadata.ts";
import type { Login } from "./login.ts";
import type { NodeAccess } from "./node-access.ts";
import { decodeReply, encodeFrame } from "./session-wire-codec.ts";

/** Session streams over gRPC, each with its own connection. */
export class GrpcSessionTransport implements SessionTransport {
  readonly userName: string | undefined;
  readonly #access: NodeAccess;

  constructor(access: NodeAccess) {
    this.#access = access;
    this.userName = access.logIn.user;
  }

  open(address: string, handlers: SessionStreamHandlers): SessionStream {
    const client = new (loadProtocol().holdfast.v1.Session)(...this.#access.to(address));
    return new GrpcSessionStream(client, { address, logIn: this.#access.logIn }, handlers);
  }
}

class GrpcSessionStream implements SessionStream {
  readonly #client: SessionClient;
  readonly #call: ReturnType<SessionClient["Open"]>;
  readonly #handlers: SessionStreamHandlers;
  #isOver = false;

  constructor(
    client: SessionClient,
    { address, logIn }: { readonly address: string; readonly logIn: Login },
    handlers: SessionStreamHandlers,
  ) {
    this.#client = client;
    this.#handlers = handlers;
    this.#call = client.Open();
    this.#call.on("data", (wire) => {
      if (this.#isOver) return;
      const reply = decodeReply(wire);
      if (reply === undefined) this.#end("the node sent an unknown response type");
      else handlers.received(reply);
    });
    this.#call.on("error", (error: ServiceError) => {
      const rejection = keyspaceError(error) ?? logIn.rejectionOf(error);
      if (rejection !== undefined && !this.#isOver) {
        const { code, message, outcome, retryable } = rejection;
        const whole = { firstSequence: 0, readId: 0 };
        handlers.received({ kind: "failure", ...whole, code, message, outcome, retryable });
      }
      this.#end(failureReason(error, address), error);
    });
    this.#call.on("end", () => this.#end("the node closed the stream"));
  }

  send(frame: SessionFrame): void {
    if (!this.#isOver) this.#call.write(encodeFrame(frame));
  }

  close(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#call.cancel();
    this.#client.close();
  }

  #end(reason: string, cause?: unknown): void {
    if (this.#isOver) return;
    this.close();
    this.#handlers.ended(reason, cause);
  }
}
