import { connect } from "node:http2";

/** The status and the encoded messages of a gRPC call. */
export interface GrpcResponse {
  readonly status: number;
  readonly messages: readonly Buffer[];
}

const CALL_MS_MAX = 5000;
const PREFIX_BYTES = 5;

/**
 * Makes a gRPC call with Node's HTTP/2 client only, as a client in any language would: it sends one
 * message and closes its side.
 */
export async function grpcCall(
  address: string,
  call: {
    readonly path: string;
    readonly message: Uint8Array;
    readonly headers?: Readonly<Record<string, string>>;
  },
): Promise<GrpcResponse> {
  const session = connect(`http://${address}`);
  try {
    return await new Promise<GrpcResponse>((resolve, reject) => {
      session.once("error", reject);
      const stream = session.request({
        ":method": "POST",
        ":path": call.path,
        "content-type": "application/grpc",
        te: "trailers",
        ...call.headers,
      });
      const chunks: Buffer[] = [];
      let status = -1;
      const note = (headers: Readonly<Record<string, unknown>>): void => {
        if (headers["grpc-status"] !== undefined) status = Number(headers["grpc-status"]);
      };
      stream.setTimeout(CALL_MS_MAX, () => reject(new Error(`no response to ${call.path}`)));
      stream.on("response", note).on("trailers", note).on("error", reject);
      stream.on("data", (chunk: Buffer) => chunks.push(chunk));
      stream.on("close", () => resolve({ status, messages: messagesIn(Buffer.concat(chunks)) }));
      stream.end(framed(call.message));
    });
  } finally {
    session.close();
  }
}

/** Adds the gRPC frame header: no compression, and the length in four bytes. */
export function framed(message: Uint8Array): Buffer {
  const prefix = Buffer.alloc(PREFIX_BYTES);
  prefix.writeUInt32BE(message.length, 1);
  return Buffer.concat([prefix, message]);
}

export function messagesIn(bytes: Buffer): readonly Buffer[] {
  const messages: Buffer[] = [];
  for (let at = 0; at + PREFIX_BYTES <= bytes.length;) {
    const end = at + PREFIX_BYTES + bytes.readUInt32BE(at + 1);
    messages.push(bytes.subarray(at + PREFIX_BYTES, end));
    at = end;
  }
  return messages;
}
