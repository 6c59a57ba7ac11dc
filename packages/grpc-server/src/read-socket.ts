import { Socket } from "node:net";
import type { Readable } from "node:stream";

/** Whether a stream would pass a new chunk to its listeners at once: it is not paused, and no earlier chunk waits. */
export function isCaughtUp(stream: Readable): boolean {
  return stream.readableFlowing === true && stream.readableLength === 0;
}

/**
 * Calls `read` with each chunk, like a listener for "data". Pausing the socket works as usual.
 *
 * After each chunk, `Readable.push` schedules a task that asks for more data, although a TCP socket continues by itself. So
 * chunks bypass that method while the socket is caught up (decision 53). Other listeners for "data" miss these chunks.
 */
export function readSocket(socket: Readable, read: (chunk: Buffer) => void): void {
  socket.on("data", read);
  if (!(socket instanceof Socket)) return;
  const push = socket.push.bind(socket);
  socket.push = (chunk: Buffer | null): boolean => {
    if (chunk === null || !isCaughtUp(socket)) return push(chunk);
    read(chunk);
    return true;
  };
}
