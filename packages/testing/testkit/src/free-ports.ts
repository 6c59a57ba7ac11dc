// A port that is free now may be taken before its node starts, or while the node is down. So each
// port is reserved by a listener on the next one. All threads and processes see that listener, and
// the system closes it when its owner ends.
import { createServer, type Server } from "node:net";
import { codeOf } from "@holdfast/base";

/**
 * Below the ephemeral ports (Linux: from 32768), which could take a port before its node starts.
 * Above 10080, the highest port that `fetch` rejects
 * (https://fetch.spec.whatwg.org/#port-blocking).
 */
const FIRST_PORT = 10_100;
const PAIRS_OF_PORTS = 11_000;

const reservations = new Map<number, Server>();
/**
 * A random start makes it unlikely that clients of a cluster that has just ended find a new one.
 */
let nextPair = Math.floor(Math.random() * PAIRS_OF_PORTS);

/**
 * Finds free ports of 127.0.0.1. No other caller on this machine gets them until
 * {@link releasePorts}, or until this thread ends.
 *
 * @throws Error if too few ports are free, or with the system's error if it forbids listening.
 */
export async function freePorts(count: number): Promise<readonly number[]> {
  const ports: number[] = [];
  try {
    for (let tried = 0; ports.length < count; tried++) {
      if (tried === PAIRS_OF_PORTS) {
        const range = `${FIRST_PORT} to ${FIRST_PORT + 2 * PAIRS_OF_PORTS - 1}`;
        throw new Error(`too few ports from ${range} are free; stop the clusters that are unused`);
      }
      const port = FIRST_PORT + 2 * (nextPair++ % PAIRS_OF_PORTS);
      if (await reserve(port)) ports.push(port);
    }
  } catch (error) {
    await releasePorts(ports);
    throw error;
  }
  return ports;
}

/** Lets others choose these ports. Ignores those that this thread has not reserved. */
export async function releasePorts(ports: readonly number[]): Promise<void> {
  for (const port of ports) {
    const reservation = reservations.get(port);
    reservations.delete(port);
    if (reservation !== undefined) await close(reservation);
  }
}

async function reserve(port: number): Promise<boolean> {
  const reservation = await listenIfFree(port + 1);
  if (reservation === undefined) return false;
  reservations.set(port, reservation.unref());
  const probe = await listenIfFree(port);
  await (probe === undefined ? releasePorts([port]) : close(probe));
  return probe !== undefined;
}

function listenIfFree(port: number): Promise<Server | undefined> {
  return new Promise((resolve, reject) => {
    const server = createServer((socket) => socket.destroy());
    // Windows answers EACCES for the ports that it has set aside.
    server.on("error", (error) =>
      ["EADDRINUSE", "EACCES"].includes(codeOf(error)) ? resolve(undefined) : reject(error),
    );
    server.listen({ port, host: "127.0.0.1", exclusive: true }, () => resolve(server));
  });
}

function close(server: Server): Promise<unknown> {
  return new Promise((closed) => server.close(closed));
}
