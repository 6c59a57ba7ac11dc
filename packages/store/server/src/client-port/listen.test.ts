import { silentLogger } from "@holdfast/base";
import { Listeners } from "@holdfast/base/node";
import { expect, onTestFinished, test } from "vitest";
import { listen } from "./listen.ts";
import { ListenError, PortTakenError } from "./listen-errors.ts";
import { findPortHolder } from "./port-holder.ts";

const HOST = "127.0.0.1";

async function listenOn(list: string): Promise<Listeners> {
  const listeners = new Listeners(silentLogger, { connectionsMax: 1 });
  onTestFinished(() => listeners.close());
  await listen(listeners, list, false, (socket) => socket.destroy());
  return listeners;
}

test("port 0 becomes one that the system chose", async () => {
  const { endpoints, port } = await listenOn(`${HOST}:0`);

  expect(endpoints).toEqual([{ host: HOST, port }]);
  expect(port).toBeGreaterThan(0);
});

test("a taken port is rejected with the port, the process and its command", async ({ skip }) => {
  skip(process.platform !== "linux", "needs Linux");
  const { port } = await listenOn(`${HOST}:0`);

  const rejected = await listenOn(`${HOST}:${port}`).catch((failure: unknown) => failure);

  expect(rejected).toBeInstanceOf(PortTakenError);
  expect((rejected as PortTakenError).holder?.pid).toBe(process.pid);
  for (const number of [port, process.pid]) expect(String(rejected)).toContain(`${number}`);
});

test("an address of another machine is rejected with what to check", async () => {
  const rejected = await listenOn("192.0.2.1:0").catch((failure: unknown) => failure);

  expect(rejected).toBeInstanceOf(ListenError);
  expect((rejected as ListenError).message).toContain("listen.client");
});

test("a free port has no holder", async () => {
  const closed = await listenOn(`${HOST}:0`);
  const { port = 0 } = closed;
  await closed.close();

  expect(await findPortHolder(port)).toBeUndefined();
});
