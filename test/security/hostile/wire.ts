import type { ServiceDefinition } from "@grpc/grpc-js";
import { CLIENT_DEFINITION } from "@holdfast/protocol";
import { http2Frame } from "../raw-connection.ts";

const FRAME_BYTES_MAX = 16_384;
const [DATA, HEADERS, CONTINUATION] = [0, 1, 9];
const [END_STREAM, END_HEADERS] = [1, 4];

export function repeated(bytes: Uint8Array | string, times: number): Buffer {
  return Buffer.alloc(Buffer.byteLength(bytes) * times, bytes);
}

/** Encodes the request of a method such as `/etcdserverpb.KV/Put`. */
export function requestOf(path: string, request: object): Buffer {
  const [, service = "", name = ""] = path.split("/");
  const method = (CLIENT_DEFINITION[service] as ServiceDefinition)[name];
  if (method === undefined) throw new Error(`there is no method ${path}`);
  return method.requestSerialize(request);
}

export interface RawCall {
  readonly path: string;
  /** Further headers; each character is one byte. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly data?: Buffer;
  /** Whether the data ends the stream. */
  readonly ends?: boolean;
}

/**
 * Encodes the frames of a connection's call with a number from 0. They ignore the server's windows.
 */
export function callFrames(number: number, { path, headers, data, ends }: RawCall): Buffer {
  const stream = 2 * number + 1;
  const all = {
    ":method": "POST",
    ":scheme": "http",
    ":path": path,
    "content-type": "application/grpc",
    ...headers,
  };
  const block = Object.entries(all).flatMap((field) => [Buffer.of(0), ...field.flatMap(literal)]);
  const head = split(Buffer.concat(block)).map((body, at, { length }) =>
    http2Frame({
      type: at === 0 ? HEADERS : CONTINUATION,
      flags: at === length - 1 ? END_HEADERS : 0,
      stream,
      body,
    }),
  );
  const rest = split(data ?? Buffer.alloc(0)).map((body, at, { length }) =>
    http2Frame({ type: DATA, flags: ends && at === length - 1 ? END_STREAM : 0, stream, body }),
  );
  return Buffer.concat([...head, ...rest]);
}

function split(bytes: Buffer): Buffer[] {
  return Array.from({ length: Math.ceil(bytes.length / FRAME_BYTES_MAX) }, (_, at) =>
    bytes.subarray(at * FRAME_BYTES_MAX, (at + 1) * FRAME_BYTES_MAX),
  );
}

/** A string of a header block (RFC 7541, section 5.2). */
function literal(text: string): Buffer[] {
  const more = text.length - 127;
  const length =
    more < 0 ? [text.length] : [127, 128 | (more & 127), 128 | ((more >> 7) & 127), more >> 14];
  return [Buffer.from(length), Buffer.from(text, "latin1")];
}

/** The beginning of an HTTP/1.1 request, such as `GET /version`. */
export function httpHead(request: string, ...headers: readonly string[]): Buffer {
  return Buffer.from(
    [`${request} HTTP/1.1`, "Host: localhost", ...headers, "\r\n"].join("\r\n"),
    "latin1",
  );
}

export function httpPost(path: string, json: object): Buffer {
  const body = Buffer.from(JSON.stringify(json));
  return Buffer.concat([httpHead(`POST ${path}`, `Content-Length: ${body.length}`), body]);
}

export const WEB_SOCKET_BEGIN = httpHead(
  "GET /v3/watch",
  "Connection: Upgrade",
  "Upgrade: websocket",
  "Sec-WebSocket-Version: 13",
  `Sec-WebSocket-Key: ${Buffer.alloc(16).toString("base64")}`,
);

/** A final WebSocket frame of at most 125 bytes, with a mask that changes nothing. */
export function webSocketFrame(type: "text" | "ping" | "pong", text: string): Buffer {
  const first = { text: 0x81, ping: 0x89, pong: 0x8a }[type];
  return Buffer.concat([Buffer.of(first, 0x80 | text.length, 0, 0, 0, 0), Buffer.from(text)]);
}
