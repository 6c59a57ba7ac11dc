import type { FrequentClient } from "@holdfast/client";
import { expect, test } from "vitest";
import { topClients } from "./top-clients.ts";

function client(name: string, ports: Readonly<Record<number, number>>): FrequentClient {
  const connections = Object.entries(ports).map(([port, perSecond]) => ({
    port: Number(port),
    perSecond,
  }));
  const writesPerSecond = connections.reduce((sum, { perSecond }) => sum + perSecond, 0);
  return { name, user: "", host: "10.0.0.1", readsPerSecond: 1, writesPerSecond, connections };
}

test("adds up a client over the nodes, and keeps the connections that stand out", () => {
  const top = topClients([
    [client("one node", { 1: 150 }), client("spread", { 2: 60, 3: 1 })],
    [],
    [client("spread", { 2: 40, 4: 70 })],
  ]);

  expect(top).toMatchObject([
    {
      name: "spread",
      readsPerSecond: 2,
      writesPerSecond: 171,
      connections: [
        { port: 2, perSecond: 100 },
        { port: 4, perSecond: 70 },
      ],
    },
    { name: "one node" },
  ]);
});
