import { execFile } from "node:child_process";
import { setTimeout as pause } from "node:timers/promises";
import { promisify } from "node:util";
import { type Cluster, startCluster } from "@holdfast/testkit";
import { Tenants } from "../load/tenants.ts";
import { percentile } from "../percentiles.ts";
import { count, type Shown } from "../practice.ts";

const TENANTS = 10;
const PER_SECOND = 10;
const MEASURED_SECONDS = 6;
/**
 * Calm and flood take turns, so that a change in the machine's speed affects both. In a single
 * turn, one pause of 60 ms would decide the p99.
 */
const TURNS = 3;
const RATE_LIMIT = 1000;
const FLOOD_IN_FLIGHT = 2000;
const SLOWDOWN_MAX = 3;
/** The p99 of a few hundred writes varies by this much without a flood, in ms. */
const NOISE_MS = 10;

/**
 * Tenants write at a modest rate, each to its own keyspace. Then another tenant sends far more than
 * its rate limit allows.
 */
export async function tenants(print: (line: string) => void): Promise<Shown> {
  await using cluster = await startCluster();
  await using quiet = new Tenants(cluster, "keyspaces");
  print(`create a keyspace for each of ${TENANTS + 1} tenants`);
  const noisy = await quiet.add("noisy", { requestsPerSecond: RATE_LIMIT });
  await quiet.addWriting(TENANTS, PER_SECOND);
  const recent = (): number[] => quiet.durations(performance.now() - 1000 * MEASURED_SECONDS);
  print(`one tenant floods its keyspace, whose limit is ${count(RATE_LIMIT)} requests per second`);
  // Not measured: V8 compiles the code of all nodes meanwhile, which doubles their CPU time, and
  // the leaders of the new keyspaces are still being rebalanced.
  await flood(cluster, noisy);
  const alone: number[] = [];
  const flooded: number[] = [];
  let perSecond = 0;
  for (let turn = 0; turn < TURNS; turn++) {
    await pause(1000 * MEASURED_SECONDS);
    alone.push(...recent());
    perSecond = Math.max(perSecond, await flood(cluster, noisy));
    flooded.push(...recent());
  }
  const [aloneMs, floodedMs] = [percentile(alone, 99), percentile(flooded, 99)];
  const { found, isCorrect } = await quiet.finish();
  return {
    did: `one tenant floods its keyspace while ${TENANTS} others write ${PER_SECOND} times per second each`,
    found: `the others had ${found}; their p99 was ${count(aloneMs)} ms without the flood`,
    isCorrect,
    budgets: [
      {
        what: "other tenants' p99 during the flood",
        ms: floodedMs,
        limitMs: SLOWDOWN_MAX * Math.max(aloneMs, NOISE_MS),
      },
      // The keyspace has saved some operations for a burst.
      {
        what: "flood writes",
        perSecond,
        limitPerSecond: 1.1 * RATE_LIMIT,
      },
    ],
    outcomes: [],
  };
}

/**
 * Runs `holdfast cluster bench put` in a process of its own, which does not slow this one down.
 * Returns its writes per second.
 */
async function flood({ endpoints, nodes }: Cluster, keyspace: string): Promise<number> {
  const load = [`--seconds=${MEASURED_SECONDS}`, `--in-flight=${FLOOD_IN_FLIGHT}`];
  const target = [`--endpoints=${endpoints.join(",")}`, `--keyspace=${keyspace}`];
  const { stdout } = await promisify(execFile)(process.execPath, [
    nodes[0]?.command ?? "",
    "cluster",
    "bench",
    "put",
    ...load,
    ...target,
  ]);
  return Number.parseInt(stdout.replaceAll(",", ""), 10);
}
