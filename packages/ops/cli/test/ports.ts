import { once } from "node:events";
import { createServer, type Server } from "node:net";
import { onTestFinished } from "vitest";

/** Listens on a loopback port until the end of the test. Port 0 is any free one. */
export async function listen(port: number): Promise<number> {
  const server = await open(port);
  onTestFinished(() => close(server));
  return portOf(server);
}

async function open(port: number): Promise<Server> {
  const server = createServer().listen(port, "127.0.0.1");
  await once(server, "listening");
  return server;
}

async function close(server: Server): Promise<void> {
  server.close();
  await once(server, "close");
}

function portOf(server: Server): number {
  const address = server.address();
  return typeof address === "object" && address !== null ? address.port : 0;
}
