import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import type { Duplex } from "node:stream";
import { SystemClock, SystemRandom } from "@holdfast/base/node";
import { expect, onTestFinished, test } from "vitest";
import type { HeldSocket } from "../src/faults/held-socket.ts";
import { LinkFaults } from "../src/faults/link-faults.ts";

const BLOCKED = { blocked: true };

/** Creates faults, and a server whose sockets are `peers`. */
async function fixture() {
  const peers: Socket[] = [];
  const server = createServer((socket) => peers.push(socket)).listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const faults = new LinkFaults(new SystemClock(), new SystemRandom());
  const dial = (member?: string): HeldSocket => {
    const socket = faults.connect({ host: "127.0.0.1", port }, member);
    // The end of the test closes the server first.
    socket.on("error", () => undefined);
    return socket;
  };
  /** Opens a connection, and returns both of its ends. */
  const open = async (member?: string): Promise<readonly [HeldSocket, Socket]> => {
    const accepted = once(server, "connection");
    const socket = dial(member);
    const [peer] = await accepted;
    return [socket, peer];
  };
  onTestFinished(() => {
    faults.set({});
    for (const peer of peers) peer.destroy();
    server.close();
  });
  return { faults, peers, dial, open };
}

/** Resolves when this many bytes have arrived. */
async function received(socket: Duplex, length: number): Promise<string> {
  let text = "";
  return new Promise((resolve) => {
    socket.on("data", (chunk: Buffer) => {
      text += chunk.toString();
      if (text.length >= length) resolve(text);
    });
  });
}

test("blocked bytes arrive in order when the fault ends; links to other members have no fault", async () => {
  const { faults, open } = await fixture();
  const [blocked, atBlocked] = await open("n2");
  const [free, atFree] = await open("n3");
  faults.set({ n2: { send: BLOCKED } });

  const held = received(atBlocked, 6);
  blocked.write("one");
  blocked.write("two");
  free.write("free");
  expect(await received(atFree, 4)).toBe("free");
  expect(atBlocked.bytesRead).toBe(0);
  faults.set({});

  expect(await held).toBe("onetwo");
});

test("a new connection to a blocked member opens when the fault ends", async () => {
  const { faults, peers, dial, open } = await fixture();
  faults.set({ "*": { send: BLOCKED }, n3: {} });
  const connected = once(dial("n2"), "connect");
  await open("n3");
  expect(peers).toHaveLength(1);

  faults.set({});

  await connected;
});

test("the peer sees a blocked connection close only when the fault ends", async () => {
  const { faults, open } = await fixture();
  const [blocked, peer] = await open("n2");
  peer.resume();
  faults.set({ n2: { send: BLOCKED } });
  blocked.destroy();
  await open("n3");
  expect(peer.readableEnded).toBe(false);

  const ended = once(peer, "close");
  faults.set({});

  await ended;
});

test("the first request of a blocked member is rejected, and its connection ends with the fault", async () => {
  const { faults, open } = await fixture();
  const [caller, accepted] = await open();
  const socket = faults.accept(accepted);
  faults.set({ n2: { receive: BLOCKED } });
  caller.write("hello");
  expect(await received(socket, 5)).toBe("hello");

  expect(socket.identified("n3")).toBe(true);
  expect(socket.identified("n2")).toBe(false);
  expect(socket.destroyed).toBe(false);
  const ended = once(socket, "close");
  faults.set({});

  await ended;
});

test("delays apply to each direction, and do not change the order", async () => {
  const { faults, open } = await fixture();
  const [caller, peer] = await open("n2");
  peer.on("data", (chunk) => peer.write(chunk));
  faults.set({ n2: { send: { delayMs: 30, jitterMs: 20 }, receive: { delayMs: 30 } } });

  const since = performance.now();
  const echoed = received(caller, 10);
  for (let digit = 0; digit < 10; digit++) caller.write(String(digit));

  expect(await echoed).toBe("0123456789");
  expect(performance.now() - since).toBeGreaterThanOrEqual(60);
});

test("a sender waits while too many bytes are held back", async () => {
  const { faults, open } = await fixture();
  const [caller, peer] = await open("n2");
  faults.set({ n2: { send: BLOCKED } });
  const chunk = Buffer.alloc(1024 * 1024, "x");
  let taken = 0;
  const write = (): Promise<void> =>
    new Promise((resolve) => {
      caller.write(chunk, () => {
        taken += 1;
        resolve();
      });
    });
  const writes = Array.from({ length: 8 }, write);
  await writes[3];
  await open("n3");
  expect(taken).toBe(4);

  const arrived = received(peer, 8 * chunk.length);
  faults.set({});

  await Promise.all(writes);
  expect((await arrived).length).toBe(8 * chunk.length);
});
