// The case `sustained` of the benchmark: event-loop delay and memory under a constant heavy load.
import { startCluster } from "@holdfast/testkit";
import { finishMeasurement, PROBE_FLAGS } from "./event-loop-delays.ts";
import { loadCluster } from "./loaded-cluster.ts";
import type { BenchFlags } from "./options.ts";
import type { Row } from "./report.ts";
import { WARM_UP_SECONDS } from "./store.ts";

const MIB = 1024 * 1024;
const IN_FLIGHT = 1024;
/**
 * What a node may hold under this load, in MiB. docs/reference/limits.md has the limits of the
 * caches.
 */
const RESIDENT_MIB = {
  overlay: 64,
  recentRows: 32,
  freeChunks: 32,
  logEntries: 16,
  levelDbCacheWriteBuffersAndBatch: 96,
  /** The young generation, and three times the live objects. */
  heap: 120,
  /** V8 collects buffers only after this much growth. */
  unreachableBuffers: 64,
  /** The program, and the tables that LevelDB maps while it compacts them. */
  mappedFiles: 80,
};

/** Keeps 1,024 puts in flight for `--seconds` (default 60). Each row shows the worst node. */
export async function measureSustainedLoad({
  seconds = "60",
}: BenchFlags): Promise<readonly Row[]> {
  await using cluster = await startCluster({ nodeFlags: PROBE_FLAGS });
  await using client = await cluster.connect();
  const load = (forSeconds: number) =>
    loadCluster(cluster, client, { inFlight: IN_FLIGHT, forMs: 1000 * forSeconds });
  await load(WARM_UP_SECONDS);
  await Promise.all(cluster.nodes.map(finishMeasurement));
  const { nodes, failed } = await load(Number(seconds));
  const delays = await Promise.all(cluster.nodes.map(finishMeasurement));

  const worst = (title: string, figures: readonly number[], atMost: number): Row => ({
    title,
    measured: [Math.max(...figures)],
    failed: { measured: failed },
    target: { atMost },
  });
  return [
    worst(
      "event-loop delay: p99, ms",
      nodes.map((node) => node.eventLoopDelayP99Ms),
      50,
    ),
    worst(
      "the same without waiting for a core, ms",
      delays.map(({ p99Ms }) => p99Ms),
      30,
    ),
    worst(
      "RSS, MiB",
      nodes.flatMap(({ residentBytes }) => residentBytes.map((bytes) => bytes / MIB)),
      Object.values(RESIDENT_MIB).reduce((sum, mib) => sum + mib),
    ),
    worst(
      "RSS growth from the second quarter to the last, MiB",
      nodes.map(({ residentBytes: [second, last] }) => (last - second) / MIB),
      64,
    ),
  ];
}
