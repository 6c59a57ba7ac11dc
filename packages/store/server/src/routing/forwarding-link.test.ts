import { duplexPair } from "node:stream";
import { expect, onTestFinished, test, vi } from "vitest";
import { ForwardingLink, STUCK_MS } from "./forwarding-link.ts";

const SETTINGS = Buffer.from("000000040000000000", "hex");
const PING_ACK = Buffer.from("0000080601000000000000000000000000", "hex");

function connectedLink() {
  vi.useFakeTimers({ toFake: ["performance"] });
  const [socket, peer] = duplexPair();
  const link = new ForwardingLink("n2", socket);
  onTestFinished(() => {
    link.connection.close();
    vi.useRealTimers();
  });
  peer.write(Buffer.concat([SETTINGS, PING_ACK]));
  return { link, acknowledge: () => new Promise((resolve) => peer.write(PING_ACK, resolve)) };
}

test("a link takes no calls while the ping of an earlier call is overdue", async () => {
  const { link, acknowledge } = connectedLink();
  await link.use(async () => undefined);

  vi.advanceTimersByTime(STUCK_MS);
  expect(link.takesCalls).toBe(true);
  vi.advanceTimersByTime(1);
  expect(link.takesCalls).toBe(false);
  expect(link.connection.isClosed).toBe(false);

  await acknowledge();
  expect(link.takesCalls).toBe(true);
});

test("a call that leaves behind a pending ping gets a ping of its own", async () => {
  const { link, acknowledge } = connectedLink();
  await link.use(async () => undefined);
  await link.use(async () => undefined);

  await acknowledge();
  vi.advanceTimersByTime(STUCK_MS + 1);
  expect(link.takesCalls).toBe(false);

  await acknowledge();
  vi.advanceTimersByTime(STUCK_MS + 1);
  expect(link.takesCalls).toBe(true);
});
