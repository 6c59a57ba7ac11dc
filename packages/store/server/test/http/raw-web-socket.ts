import { connect, type Socket } from "node:net";
import { expect, onTestFinished } from "vitest";

const TEXT = 0x81;
const MASKED = 0x80;
const ELECTION_TIMEOUT_MS = 1000;

/**
 * A connection that requests an upgrade to a WebSocket. `received` has all data from the server.
 */
export class RawWebSocket {
  readonly socket: Socket;
  received = "";
  #dataArrived: () => void = () => undefined;

  constructor(target: string, path: string, headers: readonly string[] = []) {
    const [host, port] = target.split(":");
    this.socket = connect({ host: host as string, port: Number(port) });
    this.socket.setNoDelay(true);
    onTestFinished(() => void this.socket.destroy());
    this.socket.on("error", () => undefined);
    this.socket.on("close", () => this.#dataArrived());
    this.socket.on("data", (chunk: Buffer) => {
      this.received += chunk.toString("latin1");
      this.#dataArrived();
    });
    this.socket.write(upgradeOf(path, headers));
  }

  /** Resolves when the text has arrived. */
  async waitFor(text: string): Promise<void> {
    while (!this.received.includes(text)) {
      if (this.socket.destroyed) throw new Error(`closed without ${text}: ${this.received}`);
      await new Promise<void>((resolve) => {
        this.#dataArrived = resolve;
      });
    }
  }

  /** Sends each text as one message, all of them in one write. */
  send(...texts: readonly string[]): void {
    this.socket.write(Buffer.concat(texts.map(frameOf)));
  }
}

export function upgradeOf(path: string, headers: readonly string[] = []): string {
  return [
    `GET ${path} HTTP/1.1`,
    "Host: localhost",
    "Connection: Upgrade",
    "Upgrade: websocket",
    "Sec-WebSocket-Version: 13",
    "Sec-WebSocket-Key: MDEyMzQ1Njc4OWFiY2RlZg==",
    ...headers,
    "\r\n",
  ].join("\r\n");
}

/** A frame whose mask changes nothing (RFC 6455, section 5.2). */
function frameOf(text: string): Buffer {
  const payload = Buffer.from(text);
  const head = Buffer.alloc(14);
  head[0] = TEXT;
  const isShort = payload.length < 126;
  head[1] = MASKED | (isShort ? payload.length : 127);
  if (!isShort) head.writeBigUInt64BE(BigInt(payload.length), 2);
  return Buffer.concat([head.subarray(0, isShort ? 6 : 14), payload]);
}

/** Returns the CPU time of the longest event-loop iteration during `work`, in ms. */
export async function longestIterationMs(work: () => Promise<unknown>): Promise<number> {
  let longest = 0;
  let isOver = false;
  let since = process.cpuUsage();
  const measure = (): void => {
    const { user, system } = process.cpuUsage(since);
    longest = Math.max(longest, (user + system) / 1000);
    since = process.cpuUsage();
    if (!isOver) setImmediate(measure);
  };
  setImmediate(measure);
  await work();
  isOver = true;
  measure();
  // On any machine, a request must not hold a leader until its followers elect another.
  expect(longest).toBeLessThan(ELECTION_TIMEOUT_MS);
  return longest;
}
