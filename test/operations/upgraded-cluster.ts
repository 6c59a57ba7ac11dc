import { randomUUID } from "node:crypto";
import { fileURLToPath } from "node:url";
import type { Cluster, NodeProcess } from "@holdfast/testkit";
import { Etcd3 } from "etcd3";
import { expect } from "vitest";
import { caughtUp } from "../faults/checked-load.ts";

export const NEXT_BUILD: string = fileURLToPath(new URL("next-build.mjs", import.meta.url));
export const THIS_BUILD: string = fileURLToPath(
  new URL("../../packages/cli/bin/holdfast.mjs", import.meta.url),
);

/** Stops a node and starts it with another build. */
export async function restartWith(
  cluster: Cluster,
  node: NodeProcess,
  build: string,
): Promise<void> {
  const since = performance.now();
  const ended = await node.stop();
  if (ended.code !== 0) throw new Error(`${node.id} ended with status ${ended.code}`);
  node.command = build;
  await node.start();
  await caughtUp(cluster, node, since);
}

/** Requests a lease from one node. Returns the lease id or the error text. */
export async function askForLease(node: NodeProcess): Promise<string> {
  const client = new Etcd3({ hosts: `http://${node.client}` });
  try {
    const { ID } = await client.leaseClient.leaseGrant({ TTL: 600 });
    return ID;
  } catch (failure) {
    return String(failure);
  } finally {
    client.close();
  }
}

/** Commits a transaction on each node, and reads its writes on the next node. */
export async function commitTransactions({ nodes }: Cluster): Promise<void> {
  for (const [at, node] of nodes.entries()) {
    const value = randomUUID();
    const writer = new Etcd3({ hosts: `http://${node.client}` });
    const reader = new Etcd3({ hosts: `http://${nodes[(at + 1) % nodes.length]?.client}` });
    try {
      const { succeeded } = await writer
        .if(`transactions/${value}`, "Create", "==", 0)
        .then(writer.put(`transactions/${value}`).value(value), writer.put("last").value(value))
        .commit();
      expect(succeeded).toBe(true);
      expect(await reader.get(`transactions/${value}`).string()).toBe(value);
      expect(await reader.get("last").string()).toBe(value);
    } finally {
      writer.close();
      reader.close();
    }
  }
}
