import { connect } from "node:http2";

/** The status of a call that the node must reject. */
export interface GrpcRejection {
  readonly code: number;
  readonly details: string;
}

interface BadCall {
  readonly path: string;
  /** The message, without gRPC's frame header. */
  readonly bytes?: Uint8Array;
  /** The whole body, with the frame header; sent instead of `bytes`. */
  readonly framed?: Uint8Array;
  readonly headers?: Readonly<Record<string, string>>;
}

const ANSWER_WITHIN_MS = 10_000;

/**
 * Makes a gRPC call with Node's HTTP/2 client only. A gRPC library would reject invalid calls
 * before the node could.
 *
 * @throws Error if the stream fails without a status
 */
export async function grpcRejection(address: string, call: BadCall): Promise<GrpcRejection> {
  // By default, Node.js reads no response while more than 10 MB of the request wait.
  const session = connect(`http://${address}`, { maxSessionMemory: 32 });
  try {
    return await new Promise<GrpcRejection>((resolve, reject) => {
      session.once("error", reject);
      const stream = session.request({
        ":method": "POST",
        ":path": call.path,
        "content-type": "application/grpc",
        te: "trailers",
        ...call.headers,
      });
      let code = -1;
      let details = "";
      const note = (headers: Readonly<Record<string, unknown>>): void => {
        if (headers["grpc-status"] === undefined) return;
        code = Number(headers["grpc-status"]);
        details = decodeURIComponent(String(headers["grpc-message"] ?? ""));
      };
      stream.setTimeout(ANSWER_WITHIN_MS, () => reject(new Error(`no response to ${call.path}`)));
      stream.on("response", note).on("trailers", note).on("error", reject).resume();
      stream.on("close", () => resolve({ code, details }));
      stream.end(call.framed ?? framed(call.bytes ?? new Uint8Array(0)));
    });
  } finally {
    session.destroy();
  }
}

/** Encodes a protobuf message with numbers, strings and bytes as fields. */
export function message(
  ...fields: readonly (readonly [number, Uint8Array | string | number])[]
): Buffer {
  return Buffer.concat(
    fields.flatMap(([field, value]) => {
      if (typeof value === "number") return [varint(field * 8), varint(value)];
      const bytes = Buffer.from(value);
      return [varint(field * 8 + 2), varint(bytes.length), bytes];
    }),
  );
}

function framed(bytes: Uint8Array): Buffer {
  const prefix = Buffer.alloc(5);
  prefix.writeUInt32BE(bytes.length, 1);
  return Buffer.concat([prefix, bytes]);
}

function varint(value: number): Buffer {
  const bytes: number[] = [];
  for (let rest = value; ; rest = Math.floor(rest / 128)) {
    if (rest < 128) return Buffer.of(...bytes, rest);
    bytes.push((rest % 128) | 128);
  }
}
