import { fileURLToPath } from "node:url";
import { eventually, type NodeProcess } from "@holdfast/testkit";

/** Node.js options for a node that measures its event loop with `event-loop-probe.mjs`. */
export const PROBE_FLAGS: readonly string[] = [
  "--import",
  fileURLToPath(new URL("event-loop-probe.mjs", import.meta.url)),
];

/** How late the timers of a node were, without the time in which it waited for a processor core. */
export interface EventLoopDelay {
  readonly p99Ms: number;
  /** The longest delay, including the wait for a core. */
  readonly maxMs: number;
  readonly timers: number;
}

/** Returns all finished measurements of a node. */
export async function eventLoopDelays(node: NodeProcess): Promise<readonly EventLoopDelay[]> {
  const lines = (await node.logs()).split("\n").filter((line) => line.includes('"p99Ms"'));
  return lines.map((line) => JSON.parse(line) as EventLoopDelay);
}

/** Finishes the current measurement of a node and returns it. The next one begins. */
export async function finishMeasurement(node: NodeProcess): Promise<EventLoopDelay> {
  const finished = (await eventLoopDelays(node)).length;
  node.signal("SIGUSR2");
  return eventually(async () => (await eventLoopDelays(node))[finished], {
    within: 10_000,
    what: `${node.id} logs the delay of its event loop`,
  });
}
