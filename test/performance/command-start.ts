import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { startCluster } from "@holdfast/testkit";
import { checkoutOf } from "./gray/testbed.ts";
import type { BenchFlags } from "./options.ts";
import type { Row } from "./report.ts";

/** The last release without a code cache. */
export const START_BASELINE = "0.6.0";
const CPU_RATIO_MAX = 0.65;
/** Linux reports CPU time in ticks of 10 ms, so a round adds up several runs. */
const TICK_MS = 10;
const RUNS = 5;

/** Measures the CPU time of `holdfast get`, alternating with the baseline. */
export async function measureCommandStart({
  vs,
  rounds = "9",
}: BenchFlags): Promise<readonly Row[]> {
  await using cluster = await startCluster({ nodes: 1 });
  const cpuMsOf = (checkout: string): number => {
    const program = join(checkout, "packages/holdfast/bin/holdfast.mjs");
    // With further certificates, Node itself needs longer to start than the command.
    const env = { ...process.env, NODE_EXTRA_CA_CERTS: undefined };
    const holdfast = (...args: string[]): Buffer =>
      execFileSync(process.execPath, [program, ...args, "--endpoints", cluster.endpoints.join()], {
        env,
      });
    // The first run also writes the cache.
    holdfast("put", "key", "value");
    const before = childTicks();
    for (let run = 0; run < RUNS; run++) holdfast("get", "key");
    return ((childTicks() - before) * TICK_MS) / RUNS;
  };
  const against: number[] = [];
  const measured: number[] = [];
  for (let round = 0; round < Number(rounds); round++) {
    against.push(cpuMsOf(vs ?? checkoutOf(START_BASELINE)));
    measured.push(cpuMsOf(checkoutOf("holdfast")));
  }
  const target = vs === undefined ? { atMost: CPU_RATIO_MAX } : undefined;
  return [{ title: "holdfast get: CPU ms", measured, against, target }];
}

/** The CPU time of the children of this process that have ended: `cutime` and `cstime`. */
function childTicks(): number {
  const stat = readFileSync("/proc/self/stat", "utf8");
  const fields = stat.slice(stat.lastIndexOf(") ") + 2).split(" ");
  return Number(fields[13]) + Number(fields[14]);
}
