import { framed } from "../../support/grpc-call.ts";
import { HTTP2_BEGIN, http2Frame } from "../raw-connection.ts";
import {
  callFrames,
  httpHead,
  httpPost,
  type RawCall,
  repeated,
  requestOf,
  WEB_SOCKET_BEGIN,
  webSocketFrame,
} from "./wire.ts";

/** What a connection sends, as fast as the node reads it. It never logs in. */
export interface Misbehaviour {
  readonly begin?: Uint8Array;
  /** Returns the part with a number from 0. */
  next(number: number): Uint8Array;
  /** Whether the client reads its socket. It never enlarges the windows of HTTP/2. */
  readonly reads: boolean;
  /** `tcp` is the client port without a TLS handshake. Default: the client port. */
  readonly port?: "metrics" | "tcp";
}

/** These clients use it in tokens and passwords. No log may contain it. */
export const SECRET = "MY-TEST-SECRET";

const WATCH = "/etcdserverpb.Watch/Watch";
const LOG_IN = "/etcdserverpb.Auth/Authenticate";
const REFLECTION = "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo";
/** `file_containing_symbol`, field 4. */
const FILE_OF_KV = framed(Buffer.from("\x22\x0fetcdserverpb.KV"));
const LONG_LOG_IN = { name: "root", password: SECRET.repeat(100_000) };
/** The node rejects this watch, because its range is empty. */
const EMPTY_WATCH = { create_request: { key: "Yg==", range_end: "YQ==" } };
const CHUNKED = "Transfer-Encoding: chunked";
const SINGLE_BYTES = repeated("1\r\n \r\n", 10_000);
const SCRAPES = repeated(httpHead("GET /metrics"), 500);

export function calls(call: (number: number) => RawCall, reads = true): Misbehaviour {
  return { begin: HTTP2_BEGIN, next: (number) => callFrames(number, call(number)), reads };
}

function unaryCalls(path: string, request: object): Misbehaviour {
  const data = framed(requestOf(path, request));
  return calls(() => ({ path, data, ends: true }));
}

function again(bytes: Buffer, others: Partial<Misbehaviour> = {}): Misbehaviour {
  return { next: () => bytes, reads: true, ...others };
}

/**
 * Each of these exhausts a node without budgets. `npm run bench -- hostile` runs them by default.
 */
export const MAIN_KINDS: Readonly<Record<string, Misbehaviour>> = {
  "unread-reflection": calls(() => ({ path: REFLECTION, data: repeated(FILE_OF_KV, 2_000) })),
  "large-headers": calls((number) => ({
    path: WATCH,
    headers: { pad: `${number}`.padEnd(60_000, "x") },
  })),
  "long-passwords": unaryCalls(LOG_IN, LONG_LOG_IN),
  "unknown-methods": calls(() => ({ path: "/".padEnd(60_000, "é") }), false),
  "pipelined-metrics": again(SCRAPES),
  "metrics-port": again(SCRAPES, { port: "metrics" }),
  "invalid-headers": calls((number) => ({
    path: "/grpc.health.v1.Health/Check",
    headers: { token: `${SECRET}é${number}`.padEnd(15_000, "x") },
    data: framed(Buffer.alloc(0)),
    ends: true,
  })),
};

export const KINDS: Readonly<Record<string, Misbehaviour>> = {
  ...MAIN_KINDS,
  "idle-streams": calls(() => ({ path: WATCH })),
  "unread-rejections": calls(() => ({
    path: WATCH,
    data: repeated(framed(requestOf(WATCH, EMPTY_WATCH)), 4_000),
  })),
  "incomplete-requests": calls(() => ({
    path: "/etcdserverpb.KV/Put",
    data: framed(Buffer.alloc(500_000)).subarray(0, -1),
  })),
  "wrong-passwords": unaryCalls(LOG_IN, { name: "root", password: SECRET }),
  "small-calls": unaryCalls("/etcdserverpb.KV/Range", { key: "YQ==" }),
  "window-updates": again(
    repeated(http2Frame({ type: 8, flags: 0, stream: 0, body: Buffer.of(0, 0, 0, 1) }), 5_000),
    { begin: HTTP2_BEGIN },
  ),
  "http-unread": again(httpHead("GET /console"), { reads: false }),
  "http-long-passwords": again(httpPost("/v3/auth/authenticate", LONG_LOG_IN)),
  "http-invalid-headers": again(httpHead("GET /events", `Authorization: ${SECRET}é`)),
  "http-small-chunks": again(SINGLE_BYTES, { begin: httpHead("POST /v3/kv/put", CHUNKED) }),
  "http-stream-chunks": again(SINGLE_BYTES, { begin: httpHead("POST /v3/watch", CHUNKED) }),
  "http-unwanted-body": again(SINGLE_BYTES, { begin: httpHead("GET /version", CHUNKED) }),
  "websocket-unread": again(repeated(webSocketFrame("text", JSON.stringify(EMPTY_WATCH)), 1_000), {
    begin: WEB_SOCKET_BEGIN,
    reads: false,
  }),
  "websocket-pings": again(webSocketFrame("ping", "x".repeat(125)), {
    begin: WEB_SOCKET_BEGIN,
    reads: false,
  }),
  "websocket-pongs": again(repeated(webSocketFrame("pong", ""), 10_000), {
    begin: WEB_SOCKET_BEGIN,
  }),
};
