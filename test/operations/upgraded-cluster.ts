import { randomUUID } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { type Cluster, type NodeProcess, startCluster } from "@holdfast/testkit";
import { Etcd3 } from "etcd3";
import { expect } from "vitest";
import { caughtUp } from "../faults/checked-load.ts";
import { olderBuild } from "./older-build.ts";

const THIS_BUILD = fileURLToPath(new URL("../../packages/cli/bin/holdfast.mjs", import.meta.url));

/** Starts three nodes of an older commit. */
export async function startOlderCluster(commit: string): Promise<Cluster> {
  const command = await olderBuild(commit);
  const cluster = await startCluster({ start: [] });
  try {
    // Write a file with few fields, because an older build refuses fields that it does not know.
    const nodes = cluster.config.nodes.map(
      ({ id, client, peer, data }) =>
        `  - { id: ${id}, client: "${client}", peer: "${peer}", data: ${JSON.stringify(data)} }`,
    );
    await writeFile(cluster.configPath, ["cluster: test", "nodes:", ...nodes, ""].join("\n"));
    for (const node of cluster.nodes) node.command = command;
    await Promise.all(cluster.nodes.map((node) => node.start()));
    await cluster.leader();
    return cluster;
  } catch (failure) {
    await cluster.stop();
    throw failure;
  }
}

/** Stops a node and starts it with the build of `commit`, or by default with the current one. */
export async function restartWith(
  cluster: Cluster,
  node: NodeProcess,
  commit?: string,
): Promise<void> {
  const since = performance.now();
  const ended = await node.stop();
  if (ended.code !== 0) throw new Error(`${node.id} ended with status ${ended.code}`);
  node.command = commit === undefined ? THIS_BUILD : await olderBuild(commit);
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
