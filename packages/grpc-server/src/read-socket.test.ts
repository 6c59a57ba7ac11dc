import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { readSocket } from "./read-socket.ts";

/** Returns a socket that receives the bytes and then the end. */
async function receiving(bytes: Buffer): Promise<Socket> {
  const server = createServer().listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  connect((server.address() as AddressInfo).port, "127.0.0.1").end(bytes);
  const [socket] = await once(server, "connection");
  return socket;
}

test("chunks keep their order, and none arrives during a pause", async () => {
  const sent = randomBytes(4 * 1024 * 1024);
  const socket = await receiving(sent);
  const chunks: Buffer[] = [];
  let isPaused = false;
  let readInPause = 0;

  // The server puts back the bytes that show the protocol.
  socket.unshift(Buffer.from("first"));
  readSocket(socket, (chunk) => {
    if (isPaused) readInPause++;
    if (chunks.push(chunk) % 3 !== 0) return;
    isPaused = true;
    socket.pause();
    // The event loop polls the socket between these two callbacks.
    setImmediate(() =>
      setImmediate(() => {
        isPaused = false;
        socket.resume();
      }),
    );
  });
  await once(socket, "end");

  expect(readInPause).toBe(0);
  expect(Buffer.concat(chunks).equals(Buffer.concat([Buffer.from("first"), sent]))).toBe(true);
});
