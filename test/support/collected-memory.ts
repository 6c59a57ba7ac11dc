import { fileURLToPath } from "node:url";
import type { Cluster, NodeProcess } from "@holdfast/testkit";
import { untilAllCaughtUp } from "./shared-cluster.ts";

/**
 * Node.js options for a node that collects its garbage on SIGUSR2, so that memory can be compared.
 */
export const COLLECTOR_FLAGS: readonly string[] = [
  "--expose-gc",
  "--import",
  fileURLToPath(new URL("collect-garbage.mjs", import.meta.url)),
];

/** The memory of an idle node after garbage collection. */
export interface CollectedMemory {
  readonly id: string;
  readonly residentBytes: number;
  /** Used heap and external buffers, in bytes. */
  readonly liveBytes: number;
}

/** Freed buffers count until a later sweep, so the smallest of several measurements is used. */
const ROUNDS = 4;

/**
 * Waits until all nodes have applied the same entries, then collects garbage and measures each
 * node.
 */
export async function memoryAfterCollection(cluster: Cluster): Promise<readonly CollectedMemory[]> {
  await untilAllCaughtUp(cluster);
  return Promise.all(cluster.nodes.map(collectedMemory));
}

async function collectedMemory(node: NodeProcess): Promise<CollectedMemory> {
  let smallest: CollectedMemory | undefined;
  for (let round = 0; round < ROUNDS; round++) {
    node.signal("SIGUSR2");
    // The node answers only after the collection.
    const metrics = await node.metrics();
    const of = (name: string): number => metrics.get(name) ?? Number.NaN;
    const residentBytes = of("process_resident_memory_bytes");
    const liveBytes = of("nodejs_heap_size_used_bytes") + of("nodejs_external_memory_bytes");
    if (smallest === undefined || liveBytes < smallest.liveBytes) {
      smallest = { id: node.id, residentBytes, liveBytes };
    }
  }
  if (smallest === undefined) throw new Error("there was no measurement");
  return smallest;
}
