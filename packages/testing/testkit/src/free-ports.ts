import { createServer } from "node:net";

/**
 * Below the ephemeral ports (Linux: from 32768), which could take a port before its
 * node starts.
 */
const FIRST_PORT = 10_000;
/** Each process has its own ports, so that concurrent tests do not choose the same ones. */
const PORTS_OF_PROCESS = 100;
const PROCESSES = 225;

const first = FIRST_PORT + (process.pid % PROCESSES) * PORTS_OF_PROCESS;
let chosen = 0;

/**
 * Finds free ports of 127.0.0.1.
 *
 * @throws Error if too few of the 100 ports of this process are free.
 */
export async function freePorts(count: number): Promise<readonly number[]> {
  const ports: number[] = [];
  for (let tried = 0; ports.length < count; tried++) {
    if (tried === PORTS_OF_PROCESS) {
      throw new Error(
        `fewer than ${count} of ${PORTS_OF_PROCESS} ports starting at ${first} are free`,
      );
    }
    const port = first + (chosen++ % PORTS_OF_PROCESS);
    if (await isFree(port)) ports.push(port);
  }
  return ports;
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once("error", () => resolve(false));
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
  });
}
