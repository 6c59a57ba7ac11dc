import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { PeerClient } from "../src/grpc/peer-client.ts";
import { type PeerLimits, resolvePeerLimits } from "../src/peer-limits.ts";
import { realClock, until } from "./support/real-time.ts";

/** Returns the port of a server that accepts connections and never responds. */
async function silentPort(): Promise<number> {
  const sockets: Socket[] = [];
  const server = createServer((socket) => {
    sockets.push(socket.on("error", () => undefined));
  }).listen(0, "127.0.0.1");
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  await once(server, "listening");
  return (server.address() as AddressInfo).port;
}

function clientOn(socket: Socket, limits?: Partial<PeerLimits>): PeerClient {
  return new PeerClient("peer:1", realClock, resolvePeerLimits(limits), () => socket);
}

const WAYS_TO_GIVE_UP = {
  "is disconnected": (socket: Socket) => {
    const client = clientOn(socket);
    client.disconnect();
    return client;
  },
  "times out": (socket: Socket) => clientOn(socket, { pingTimeoutMs: 1 }),
};

test.each(Object.entries(WAYS_TO_GIVE_UP))(
  "a client that %s during a partition does not connect when the partition ends",
  async (_, giveUp) => {
    let endPartition = (): void => undefined;
    const socket = connect({
      host: "peer",
      port: await silentPort(),
      autoSelectFamily: false,
      lookup: (_host, _options, found) => {
        endPartition = () => found(null, "127.0.0.1", 4);
      },
    });
    let connections = 0;
    socket.on("connect", () => connections++);
    const client = giveUp(socket);
    await until(() => client.isClosed, "the client has given up");

    endPartition();

    await until(() => socket.closed, "the socket is closed");
    expect(connections).toBe(0);
  },
);
