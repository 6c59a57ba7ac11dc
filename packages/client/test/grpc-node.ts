import {
  type handleBidiStreamingCall,
  loadPackageDefinition,
  Server,
  ServerCredentials,
  type ServiceDefinition,
} from "@grpc/grpc-js";
import {
  CLIENT_DEFINITION,
  type SessionFrame__Output,
  type SessionReply,
} from "@holdfast/protocol";
import {
  decodeBatch,
  decodeQueries,
  encodeRangeResults,
  encodeResults,
} from "@holdfast/protocol/commands";
import { MemoryMachine } from "./memory-machine.ts";

interface SessionProtocol {
  readonly holdfast: { readonly v1: { readonly Session: { readonly service: ServiceDefinition } } };
}

/** A Session server on a real port, with a state machine in memory. */
export class GrpcNode implements AsyncDisposable {
  readonly machine: MemoryMachine = new MemoryMachine();
  readonly #server = new Server();
  #address = "";
  /** Received messages, including `start`. */
  messages = 0;

  get address(): string {
    return this.#address;
  }

  /** Listens on any free port. */
  async start(): Promise<void> {
    const { holdfast } = loadPackageDefinition(CLIENT_DEFINITION) as unknown as SessionProtocol;
    this.#server.addService(holdfast.v1.Session.service, { Open: this.#open });
    const port = await new Promise<number>((resolve, reject) => {
      this.#server.bindAsync("127.0.0.1:0", ServerCredentials.createInsecure(), (error, bound) =>
        error === null ? resolve(bound) : reject(error),
      );
    });
    this.#address = `127.0.0.1:${port}`;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#server.forceShutdown();
  }

  readonly #open: handleBidiStreamingCall<SessionFrame__Output, SessionReply> = (call) => {
    call.on("data", (frame: SessionFrame__Output) => {
      this.messages += 1;
      for (const reply of this.#respond(frame)) call.write(reply);
    });
    call.on("end", () => call.end());
    call.on("error", () => call.end());
  };

  *#respond({ start, request }: SessionFrame__Output): Generator<SessionReply> {
    if (start) {
      yield { started: { protocol: 1, window: 8192, endpoints: [this.#address] } };
    }
    if (request && request.commands.length > 0) {
      const { firstSequence } = decodeBatch(request.commands);
      const results = encodeResults(this.machine.apply(request.commands));
      yield { results: { first_sequence: firstSequence, results } };
    }
    if (request && request.queries.length > 0) {
      const results = encodeRangeResults(this.machine.read(decodeQueries(request.queries)));
      yield { read_results: { read_id: request.read_id, results } };
    }
  }
}
