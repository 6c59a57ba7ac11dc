import { startCluster } from "@holdfast/testkit";
import { onTestFinished } from "vitest";

/**
 * Starts one node that advertises `advertised`, but listens at the returned address, as behind a
 * tunnel.
 */
export async function startAdvertising(advertised: string): Promise<string> {
  const cluster = await startCluster({ nodes: 1, start: [] });
  onTestFinished(() => cluster.stop());
  const [address = ""] = cluster.endpoints;
  await cluster.configure((node) => ({
    ...node,
    client: advertised,
    listen: { client: address, peer: node.peer },
  }));
  await cluster.node("n1").start();
  return address;
}
