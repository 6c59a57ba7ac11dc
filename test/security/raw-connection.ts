import { once } from "node:events";
import { connect, type Socket } from "node:net";

/**
 * The first bytes of an HTTP/2 connection (RFC 9113, section 3.4), followed by an empty SETTINGS
 * frame.
 */
export const PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
const SETTINGS = http2Frame({ type: 4, flags: 0, stream: 0, body: Buffer.alloc(0) });
export const HTTP2_BEGIN: Buffer = Buffer.concat([Buffer.from(PREFACE), SETTINGS]);

/** Opens a connection to `host:port`. It sends nothing by itself. */
export async function dial(address: string): Promise<Socket> {
  const at = address.lastIndexOf(":");
  const socket = connect({ host: address.slice(0, at), port: Number(address.slice(at + 1)) });
  // A reset is a normal end here; {@link untilClosed} reports it.
  socket.on("error", () => undefined);
  await once(socket, "connect");
  return socket;
}

/** Returns what the other side sends until it closes the connection. */
export async function receivedUntilClosed(socket: Socket): Promise<string> {
  const chunks: Buffer[] = [];
  socket.on("data", (chunk: Buffer) => chunks.push(chunk));
  await untilClosed(socket);
  return Buffer.concat(chunks).toString("latin1");
}

/** Resolves when a connection is closed or reset. */
export async function untilClosed(socket: Socket): Promise<void> {
  // `once` would reject after a reset.
  if (!socket.closed) await new Promise((resolve) => socket.once("close", resolve));
}

/** Encodes the beginning of a call, without its end. */
export function beginningOfCall(path: string): Buffer {
  const headers = [
    [":method", "POST"],
    [":scheme", "http"],
    [":path", path],
    [":authority", "bad-input"],
    ["content-type", "application/grpc"],
    ["te", "trailers"],
  ];
  // Literal header fields, without index and without Huffman encoding.
  const block = headers.flatMap(([name = "", value = ""]) => [
    Buffer.of(0, name.length),
    Buffer.from(name),
    Buffer.of(value.length),
    Buffer.from(value),
  ]);
  const endOfHeaders = 4;
  const body = Buffer.concat(block);
  return Buffer.concat([
    HTTP2_BEGIN,
    http2Frame({ type: 1, flags: endOfHeaders, stream: 1, body }),
  ]);
}

export function http2Frame(frame: {
  readonly type: number;
  readonly flags: number;
  readonly stream: number;
  readonly body: Uint8Array;
}): Buffer {
  const head = Buffer.alloc(9);
  head.writeUIntBE(frame.body.length, 0, 3);
  head.writeUInt8(frame.type, 3);
  head.writeUInt8(frame.flags, 4);
  head.writeUInt32BE(frame.stream, 5);
  return Buffer.concat([head, frame.body]);
}
