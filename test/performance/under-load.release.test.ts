import { reportFigure } from "@holdfast/testkit";
import { beforeAll, expect, test } from "vitest";
import {
  COLLECTOR_FLAGS,
  type CollectedMemory,
  memoryAfterCollection,
} from "../support/collected-memory.ts";
import { sharedCluster } from "../support/shared-cluster.ts";
import { show } from "../support/show.ts";
import { type LoadReport, loadCluster, type NodeReport } from "./loaded-cluster.ts";

const MIB = 1024 * 1024;
/**
 * The test counts puts instead of seconds, because a slow machine needs longer to fill the caches,
 * and would hide a leak.
 */
const PUTS_PER_UNIT = 250_000;
/**
 * The maximum growth for each unit of puts. If nodes kept all written data, it would be six times
 * as much.
 */
const GROWN_MIB_MAX = 8;
/**
 * Pools of buffers grow in steps of several MiB whenever the disk is slower than before, up to
 * their limits. So the test takes the average of several units.
 */
const MEASURED_UNITS = 3;
const PHASE_MS = 8_000;
const cluster = sharedCluster({ nodeFlags: COLLECTOR_FLAGS });

interface Phase {
  readonly report: LoadReport;
  readonly memory: readonly CollectedMemory[];
}

/** The phases that fill the caches, and those after them. */
let filling: readonly Phase[];
let measured: readonly Phase[];
beforeAll(async () => {
  filling = await load(PUTS_PER_UNIT);
  measured = await load(MEASURED_UNITS * PUTS_PER_UNIT);
});

test("1,024 puts in flight are all acknowledged", () => {
  for (const { report } of phases()) {
    expect(report.failed).toBe(0);
  }
  const fewest = Math.min(...phases().map(({ report }) => report.acknowledged));
  reportFigure("puts in the slowest phase of 8 s", fewest, { above: 10_000 });
});

test("there is no election", () => {
  for (const { terms } of nodes()) expect(terms[1]).toBe(terms[0]);
});

test("live memory does not grow with the amount of written data", () => {
  show("reachable MiB", {
    phases: phases().map(({ memory }) => memory.map((one) => Math.round(inMib(one)))),
  });
  const units = putsOf(measured) / PUTS_PER_UNIT;
  for (const at of cluster().nodes.keys()) {
    const grown = inMib(measured.at(-1)?.memory[at]) - inMib(filling.at(-1)?.memory[at]);
    expect(grown / units).toBeLessThan(GROWN_MIB_MAX);
  }
});

/** Runs phases until the nodes have acknowledged at least `puts` puts. */
async function load(puts: number): Promise<readonly Phase[]> {
  await using client = await cluster().connect();
  const done: Phase[] = [];
  while (putsOf(done) < puts) {
    const report = await loadCluster(cluster(), client, { inFlight: 1024, forMs: PHASE_MS });
    done.push({ report, memory: await memoryAfterCollection(cluster()) });
  }
  return done;
}

function putsOf(some: readonly Phase[]): number {
  return some.reduce((sum, { report }) => sum + report.acknowledged, 0);
}

function phases(): readonly Phase[] {
  return [...filling, ...measured];
}

/** The reports of all nodes in all phases. */
function nodes(): readonly NodeReport[] {
  return phases().flatMap(({ report }) => report.nodes);
}

function inMib(memory: CollectedMemory | undefined): number {
  return (memory?.liveBytes ?? Number.NaN) / MIB;
}
