import { type Cluster, startCluster } from "@holdfast/testkit";
import { goProgram } from "./load-process.ts";
import { type MeasureOptions, START_WITHIN_MS, WARM_UP } from "./measure.ts";
import type { Row } from "./report.ts";

interface Step {
  readonly title: string;
  readonly load: string;
  readonly keys?: number;
  readonly valueBytes?: number;
}

/** Measurements of one cluster, one at a time. */
interface Series {
  readonly nodes: number;
  readonly steps: readonly Step[];
}

const PUTS = "put:256";

const counted = (count: number, noun: string): string =>
  `${count} ${noun}${count === 1 ? "" : "s"}`;

const VALUES: Series = {
  nodes: 3,
  steps: [256, 1_024, 4_096, 16_384, 65_536].map((valueBytes) => ({
    title: `puts of ${valueBytes} bytes`,
    load: PUTS,
    valueBytes,
  })),
};
const WATCHERS: Series = {
  nodes: 3,
  steps: [1, 10, 100, 1_000, 5_000].map((watchers) => ({
    title: `events to ${counted(watchers, "watcher")} of one key`,
    load: `watch:${watchers}`,
  })),
};
const NODES: readonly Series[] = [1, 3, 5, 7].map((nodes) => ({
  nodes,
  steps: [{ title: `puts with ${counted(nodes, "node")}`, load: PUTS }],
}));
const keysOf = (counts: readonly number[]): Series => ({
  nodes: 3,
  steps: counts.map((keys) => ({ title: `puts with ${keys} keys`, load: PUTS, keys })),
});

const MICROSECONDS = 1_000_000;

/**
 * Measures how the cost of Holdfast's work grows with the size of values, the numbers of keys,
 * watchers and nodes. Each step has two rows: the rate, and the processor time of all nodes
 * together for each put or event, including that for connecting.
 */
export async function measureGrowth(
  { seconds, warmUpSeconds }: Omit<MeasureOptions, "rounds">,
  keyCounts: readonly number[],
): Promise<readonly Row[]> {
  await using program = await goProgram();
  const rows: Row[] = [];
  for (const { nodes, steps } of [VALUES, keysOf(keyCounts), WATCHERS, ...NODES]) {
    await using cluster = await startCluster({ nodes, within: START_WITHIN_MS });
    await program.load(cluster, WARM_UP, { seconds: warmUpSeconds });
    for (const { title, load, keys, valueBytes } of steps) {
      if (keys !== undefined) await program.load(cluster, `fill:${keys}`);
      const before = await cpuSeconds(cluster);
      const report = await program.load(cluster, load, { seconds, keys, valueBytes });
      const used = (await cpuSeconds(cluster)) - before;
      const each = (used * MICROSECONDS) / (report.answered * report.seconds);
      rows.push(
        { title: `${title}: per second`, measured: [report.answered] },
        { title: `${title}: CPU µs/op`, measured: [each] },
      );
    }
  }
  return rows;
}

/** The processor time that all nodes have used, in seconds. */
async function cpuSeconds({ nodes }: Cluster): Promise<number> {
  const metrics = await Promise.all(nodes.map((node) => node.metrics()));
  return metrics.reduce((sum, one) => sum + (one.get("process_cpu_seconds_total") ?? 0), 0);
}
