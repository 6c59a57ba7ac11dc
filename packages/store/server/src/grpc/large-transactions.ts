import { type sendUnaryData, status, type UntypedHandleCall } from "@grpc/grpc-js";
import type { UnaryCall } from "@holdfast/grpc-http2";
import { OverloadedError } from "@holdfast/replica";
import { decodeInSteps } from "../requests/decode-in-steps.ts";
import { TOO_MANY_REQUESTS } from "./too-many-requests.ts";

/** The request of a `Txn` that has too many parts to be decoded in one step. */
export class LargeTransaction {
  readonly steps: Iterator<void, object>;
  readonly bytes: number;

  constructor(steps: Iterator<void, object>, bytes: number) {
    this.steps = steps;
    this.bytes = bytes;
  }
}

type Handler = (call: UnaryCall, callback: sendUnaryData<object>) => void;

/** Returns a handler that decodes a {@link LargeTransaction} before `handler` sees the call. */
export function decodingLargeTransactions(handler: UntypedHandleCall): UntypedHandleCall {
  const serve = handler as unknown as Handler;
  const decoding: Handler = (call, callback) => {
    const { request } = call;
    if (!(request instanceof LargeTransaction)) return serve(call, callback);
    const decodeAndServe = async (): Promise<void> => {
      call.request = await decodeInSteps(request.steps, request.bytes);
      if (!call.cancelled) serve(call, callback);
    };
    decodeAndServe().catch((failure: unknown) =>
      callback(failure instanceof OverloadedError ? TOO_MANY_REQUESTS : UNDECODABLE),
    );
  };
  return decoding as unknown as UntypedHandleCall;
}

/** The same status as the gRPC server sends for other requests. */
const UNDECODABLE = { code: status.INTERNAL, details: "Error deserializing request" };
