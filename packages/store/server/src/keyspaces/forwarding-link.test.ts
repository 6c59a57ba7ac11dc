import { duplexPair } from "node:stream";
import { expect, onTestFinished, test, vi } from "vitest";
import { ForwardingLink, STUCK_MS } from "./forwarding-link.ts";

const SETTINGS = Buffer.from("000000040000000000", "hex");
const PING_ACK = Buffer.from("0000080601000000000000000000000000", "hex");

test("a link takes no calls while the ping of an earlier call is overdue", async () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  const [socket, peer] = duplexPair();
  const link = new ForwardingLink("n2", socket);
  onTestFinished(() => {
    link.connection.close();
    vi.useRealTimers();
  });
  peer.write(Buffer.concat([SETTINGS, PING_ACK]));
  await link.use(async () => undefined);

  vi.advanceTimersByTime(STUCK_MS);
  expect(link.takesCalls).toBe(true);
  vi.advanceTimersByTime(1);
  expect(link.takesCalls).toBe(false);
  expect(link.connection.isClosed).toBe(false);

  await new Promise((resolve) => peer.write(PING_ACK, resolve));
  expect(link.takesCalls).toBe(true);
});
