import { type Cluster, eventually, type NodeProcess } from "@holdfast/testkit";
import { expect } from "vitest";
import { memoryBytes } from "../support/resident-memory.ts";

const MEBIBYTE = 1024 * 1024;
/** How much a node's memory may grow in a test: the heap grows in steps, and V8 compiles code. */
const GROWTH_BYTES_MAX = 200 * MEBIBYTE;
const RESTS_WITHIN_MS = 15_000;

/** The state of a node before a test sends invalid input. */
export interface Baseline {
  readonly pid: number | undefined;
  readonly memoryBytes: number;
}

export function baselineOf(node: NodeProcess): Baseline {
  return { pid: node.pid, memoryBytes: memoryBytes(node) };
}

/**
 * Checks that a node is still the same process, serves requests, and has freed the connections and
 * memory of the test.
 */
export async function expectUnharmed(
  cluster: Cluster,
  node: NodeProcess,
  baseline: Baseline,
  growthMax: number = GROWTH_BYTES_MAX,
): Promise<void> {
  expect(node.pid).toBe(baseline.pid);
  await using client = await cluster.connect();
  const value = `${baseline.memoryBytes} ${performance.now()}`;
  await client.put("unharmed", value);
  expect((await client.get("unharmed"))?.text()).toBe(value);
  await eventually(async () => (await connections(node)) <= CLIENTS_OF_TEST, {
    within: RESTS_WITHIN_MS,
    what: "the end of the test's connections",
  });
  expect(memoryBytes(node) - baseline.memoryBytes).toBeLessThan(growthMax);
}

/** The test's own client, and the connections that read the metrics. */
const CLIENTS_OF_TEST = 4;

export async function connections(node: NodeProcess): Promise<number> {
  const count = (await node.metrics()).get("holdfast_client_connections");
  if (count === undefined) throw new Error("there is no such metric");
  return count;
}
