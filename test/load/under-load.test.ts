import { beforeAll, expect, test } from "vitest";
import {
  COLLECTOR_FLAGS,
  type CollectedMemory,
  memoryAfterCollection,
} from "../collected-memory.ts";
import { sharedCluster } from "../shared-cluster.ts";
import { show } from "../show.ts";
import { eventLoopDelays, PROBE_FLAGS } from "./event-loop-delays.ts";
import { type LoadReport, loadCluster, type NodeReport } from "./loaded-cluster.ts";

const MIB = 1024 * 1024;
/**
 * The maximum growth in one phase. If nodes kept all written data, it would be six times as much.
 */
const GROWN_MIB_MAX = 8;
const PHASE_MS = 8_000;
/**
 * Caches and buffers of limited size, about 12 MiB, may take several phases to fill. A leak grows
 * in each phase.
 */
const PHASES_MAX = 4;
/** A measurement with fewer timers is one of an idle node. */
const TIMERS_MIN = 200;
const cluster = sharedCluster({ nodeFlags: [...COLLECTOR_FLAGS, ...PROBE_FLAGS] });

interface Phase {
  readonly report: LoadReport;
  readonly memory: readonly CollectedMemory[];
}

const phases: Phase[] = [];
beforeAll(async () => {
  await using client = await cluster().connect();
  // The first phase fills the caches.
  do {
    const report = await loadCluster(cluster(), client, { inFlight: 1024, forMs: PHASE_MS });
    phases.push({ report, memory: await memoryAfterCollection(cluster()) });
  } while (phases.length < PHASES_MAX && !grownMib().every((grown) => grown < GROWN_MIB_MAX));
}, 120_000);

test("1,024 puts in flight are all acknowledged", () => {
  for (const { report } of phases) {
    expect(report.failed).toBe(0);
    expect(report.acknowledged).toBeGreaterThan(10_000);
  }
});

test("the p99 delay of every node's event loop is below 30 ms", async () => {
  for (const node of cluster().nodes) {
    // Only the last phase counts, because V8 still compiles code in the first.
    const delay = (await eventLoopDelays(node)).findLast(
      ({ timers }) => timers >= TIMERS_MIN,
    )?.p99Ms;
    expect(delay).toBeGreaterThan(0);
    expect(delay).toBeLessThan(30);
  }
});

test("there is no election", () => {
  for (const { terms } of nodes()) expect(terms[1]).toBe(terms[0]);
});

test("live memory does not grow with the amount of written data", () => {
  show("reachable MiB", { phases: phases.map(({ memory }) => memory.map(inMib)) });
  for (const grown of grownMib()) expect(grown).toBeLessThan(GROWN_MIB_MAX);
});

test("resident memory stays below the sum of the cache limits", () => {
  for (const { residentBytes } of nodes()) {
    expect(Math.max(...residentBytes)).toBeLessThan(448 * MIB);
  }
});

/** The reports of all nodes in all phases. */
function nodes(): readonly NodeReport[] {
  return phases.flatMap(({ report }) => report.nodes);
}

/**
 * Returns how much the live memory of each node grew in the last phase; infinity after only one
 * phase.
 */
function grownMib(): readonly number[] {
  const [before, after] = phases.slice(-2).map(({ memory }) => memory);
  if (before === undefined || after === undefined) return [Number.POSITIVE_INFINITY];
  return after.map((one, at) => inMib(one) - inMib(before[at]));
}

function inMib(memory: CollectedMemory | undefined): number {
  return Math.round((memory?.liveBytes ?? Number.NaN) / MIB);
}
