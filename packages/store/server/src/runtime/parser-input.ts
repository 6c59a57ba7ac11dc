import type { Server } from "node:http";
import type { Socket } from "node:net";
import { ConnectionBudget, WORK_BYTES } from "@holdfast/grpc-http2";

/** The HTTP parser gets about this many lines at a time. */
const LINES_MAX = 128;
/** Shorter lines count together, in bytes, so that empty lines cannot make the search slow. */
const LINE_BYTES_MIN = 16;
const LINE_FEED = 0x0a;

/**
 * Lets the parser of a server get its input in pieces of a few requests. Nothing can stop it within
 * a piece, and one chunk of a socket may contain thousands of requests, for which it creates
 * megabytes of objects.
 */
export function parseInPieces(server: Server): void {
  server.prependListener("connection", (socket) => {
    // Since Node.js 26, `read` returns only the first of the buffered chunks.
    const peeked: Buffer[] = [];
    do peeked.push(socket.read() ?? Buffer.alloc(0));
    while (socket.readableLength > 0);
    const bytes = Buffer.concat(peeked);
    for (const piece of bytes.length === 0 ? [] : piecesOf(bytes).reverse()) socket.unshift(piece);
    const push = socket.push.bind(socket);
    socket.push = (chunk: Buffer | null) => {
      if (chunk === null) return push(null);
      const pieces = piecesOf(chunk);
      // A handler may get thousands of tiny chunks of a body as one, and so cannot count them.
      ConnectionBudget.of(socket).work((pieces.length - 1) * LINES_MAX * WORK_BYTES.frame);
      return pieces.reduce((_, piece) => push(piece), true);
    };
  });
  // Without another listener, the parser reads directly from the operating system.
  server.on("connection", (socket) => socket.on("data", () => undefined));
}

/**
 * The parser gets no further piece of this connection. Pausing would not do, because Node.js
 * resumes after each request.
 */
export function stopParsing(socket: Socket): void {
  socket.removeAllListeners("data").on("data", () => socket.pause());
}

function piecesOf(chunk: Buffer): Buffer[] {
  const pieces: Buffer[] = [];
  let from = 0;
  let at = chunk.indexOf(LINE_FEED);
  for (let lines = 1; at >= 0; lines++) {
    if (lines % LINES_MAX === 0) {
      pieces.push(chunk.subarray(from, at));
      from = at;
    }
    at = chunk.indexOf(LINE_FEED, at + LINE_BYTES_MIN);
  }
  return [...pieces, chunk.subarray(from)];
}
