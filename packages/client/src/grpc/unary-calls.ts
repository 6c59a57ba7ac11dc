import {
  type Client,
  type ClientUnaryCall,
  Metadata,
  type requestCallback,
  type ServiceError,
} from "@grpc/grpc-js";
import { onAbort } from "../core/base/abort-signals.ts";

// The last overload of a generated method takes only a request and a callback.
export type RequestOf<Method> = Method extends (request: infer Request, settle: never) => unknown
  ? Request
  : never;
export type ReplyOf<Method> = Method extends (
  request: never,
  settle: requestCallback<infer Reply>,
) => unknown
  ? Reply
  : never;

interface UnaryOptions {
  readonly metadata?: Metadata;
  /** Cancels the call. */
  readonly signal?: AbortSignal | undefined;
}

/** Calls the unary methods of one service of a node, and rejects with the result of `errorOf`. */
export class UnaryCalls<Service extends Client> {
  readonly client: Service;
  readonly #errorOf: (error: ServiceError) => Error;

  constructor(client: Service, errorOf: (error: ServiceError) => Error) {
    this.client = client;
    this.#errorOf = errorOf;
  }

  call<Name extends keyof Service>(
    name: Name,
    request: RequestOf<Service[Name]>,
    { timeoutMs }: { readonly timeoutMs: number },
    { metadata = new Metadata(), signal }: UnaryOptions = {},
  ): Promise<ReplyOf<Service[Name]>> {
    const method = this.client[name] as (...given: unknown[]) => ClientUnaryCall;
    return new Promise((resolve, reject) => {
      const settle = (error: ServiceError | null, reply: ReplyOf<Service[Name]>): void => {
        stopListening();
        if (error === null) resolve(reply);
        else reject(this.#errorOf(error));
      };
      // gRPC deadlines use the wall clock.
      const options = { deadline: Date.now() + timeoutMs };
      const call = method.call(this.client, request, metadata, options, settle);
      // Last, because a closed client throws. gRPC never settles a call synchronously.
      const stopListening = onAbort(signal, () => call.cancel());
    });
  }

  close(): void {
    this.client.close();
  }

  [Symbol.dispose](): void {
    this.close();
  }
}
