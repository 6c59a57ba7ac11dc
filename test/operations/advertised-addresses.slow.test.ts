import { type Cluster, startCluster } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { TcpForwarder } from "./tcp-forwarder.ts";

/** Makes every node listen on all interfaces, and advertise the addresses of TCP forwarders. */
async function behindForwarders(cluster: Cluster): Promise<void> {
  const translated = new Map<string, string>();
  for (const { client, peer } of cluster.config.nodes) {
    for (const address of [client, peer]) {
      const forwarder = await TcpForwarder.open(portOf(address));
      onTestFinished(() => forwarder[Symbol.asyncDispose]());
      translated.set(address, forwarder.address);
    }
  }
  await cluster.configure((node) => ({
    ...node,
    client: translated.get(node.client) ?? "",
    peer: translated.get(node.peer) ?? "",
    listen: {
      client: `0.0.0.0:${portOf(node.client)}`,
      peer: `[::]:${portOf(node.peer)}`,
    },
  }));
}

function portOf(address: string): number {
  return Number(address.split(":").at(-1));
}

test("nodes that listen on all interfaces can be reached by their advertised addresses only", async () => {
  await using cluster = await startCluster({ start: [], allowAnonymous: ["clients", "peers"] });
  await behindForwarders(cluster);

  await cluster.start();
  await using client = await cluster.connect();
  await client.put("a", "b");
  const [first = "", ...others] = cluster.endpoints;
  const status = await holdfast(["--endpoints", first, "status"]);

  expect(status).toMatchObject({ code: 0, stderr: "" });
  expect(status.stdout).toContain("HEALTHY");
  // `status` found the other nodes by their advertised addresses.
  for (const endpoint of others) expect(status.stdout).toContain(endpoint);
});
