import { METHODS } from "node:http";
import type { Socket } from "node:net";

/**
 * The protocol of a connection, judged by its first bytes. If in doubt, the HTTP/1.1 parser gets
 * them. `websocket`: HTTP/1.1 that may be upgraded to a WebSocket of the gateway.
 */
export type ClientProtocol = "http2" | "http1" | "websocket" | "tls";

/**
 * Why the protocol could not be determined. `unknown`: the first line belongs to no version of
 * HTTP.
 */
export type PeekFailure = "closed" | "too-slow" | "unknown";

const BEGINNINGS: readonly (readonly [ClientProtocol, Buffer])[] = [
  // How every HTTP/2 connection begins (RFC 9113, section 3.4); no HTTP/1.1 request begins like
  // this.
  ["http2", Buffer.from("PRI * HTTP/2.0", "latin1")],
  // The record of a TLS handshake (RFC 8446, section 5.1).
  ["tls", Buffer.from([22, 3])],
  // All other requests to the gateway use POST.
  ["websocket", Buffer.from("GET /v3", "latin1")],
];

/**
 * Determines the protocol of a connection and leaves all bytes in the socket, unread.
 *
 * Calls `done` once. If it receives a protocol, it must hand the socket on; until then the socket
 * keeps its bytes. If it receives a failure, it must destroy the socket.
 */
export function peekProtocol(
  socket: Socket,
  timeoutMs: number,
  done: (outcome: ClientProtocol | PeekFailure) => void,
): void {
  let seen: Buffer = Buffer.alloc(0);
  const timer = setTimeout(() => fail("too-slow"), timeoutMs);

  const finish = (): void => {
    clearTimeout(timer);
    socket.off("readable", read);
    socket.off("end", gone);
    socket.off("close", gone);
    socket.off("error", gone);
  };
  const fail = (failure: PeekFailure): void => {
    finish();
    done(failure);
  };
  const gone = (): void => fail("closed");
  const read = (): void => {
    const chunk = socket.read() as Buffer | null;
    if (chunk === null) return;
    seen = seen.length === 0 ? chunk : Buffer.concat([seen, chunk]);
    const protocol = protocolOf(seen);
    // Since Node.js 26, `read` returns only the first of the buffered chunks.
    if (protocol === undefined) return read();
    finish();
    socket.unshift(seen);
    done(protocol);
  };

  socket.on("readable", read);
  socket.on("end", gone);
  socket.on("close", gone);
  socket.on("error", gone);
}

/** Returns `undefined` while more bytes are needed to tell. */
export function protocolOf(seen: Buffer): ClientProtocol | "unknown" | undefined {
  for (const [protocol, beginning] of BEGINNINGS) {
    const shared = Math.min(seen.length, beginning.length);
    if (beginning.compare(seen, 0, shared, 0, shared) !== 0) continue;
    return shared === beginning.length ? protocol : undefined;
  }
  // HTTP/2 requires that a wrong preface closes the connection (RFC 9113, section 3.4). etcd does
  // not answer it either.
  return mayBeHttp1(seen.toString("latin1")) ? "http1" : "unknown";
}

/** False if the first line is complete, and has neither a method nor a version of HTTP. */
function mayBeHttp1(text: string): boolean {
  const [line] = /^[^\r\n]+\r?\n/.exec(text) ?? [];
  return (
    line === undefined || line.includes(" HTTP/") || METHODS.some((one) => line.startsWith(one))
  );
}
