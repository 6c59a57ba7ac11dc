import { setTimeout } from "node:timers/promises";
import { Deployment } from "../deployment.ts";
import { costOf, LOAD, WARM_UP_SECONDS } from "../everyday.ts";
import { type GoProgram, THIS_CHECKOUT } from "../load-process.ts";
import { type Row, show } from "../report.ts";
import { checkoutOf } from "./testbed.ts";

/** The last release without outlier detection. */
const BASELINE = "0.3.0";
const RATIO_MAX = 1.05;
/** The second cluster is younger, so the background work of a start must be over in both. In ms. */
const SETTLE_MS = 60_000;
const OBJECTS = { keys: 1000, objectBytes: 2048 };

/** Both clusters run at the same time, so that the machine's noise affects them alike. */
export async function measureCpuCost(
  program: GoProgram,
  { rounds, seconds }: { readonly rounds: number; readonly seconds: number },
): Promise<readonly Row[]> {
  const ratios = { idle: [] as number[], "steady state": [] as number[] };
  for (let round = 0; round < rounds; round++) {
    const conditions = { nodes: 3, tls: false };
    await using theirs = await Deployment.start(checkoutOf(BASELINE), conditions, program);
    await using ours = await Deployment.start(THIS_CHECKOUT, conditions, program);
    using theirClients = program.connect(theirs, OBJECTS);
    using ourClients = program.connect(ours, OBJECTS);
    const run = async (load: string, forSeconds?: number) => {
      const reports = await Promise.all(
        [theirClients, ourClients].map((one) => one.run(load, forSeconds)),
      );
      if (reports.some(({ failed }) => failed > 0)) throw new Error(`requests of ${load} failed`);
    };
    const compare = async (state: keyof typeof ratios) => {
      const [before, now] = await Promise.all([costOf(theirs, seconds), costOf(ours, seconds)]);
      show(
        `  ${state}: ${now.cpuMs.toFixed(2)} CPU ms/s per node, against ${before.cpuMs.toFixed(2)} in ${BASELINE}`,
      );
      ratios[state].push(now.cpuMs / before.cpuMs);
    };
    await run(`objects:${OBJECTS.keys}`);
    await setTimeout(SETTLE_MS);
    await compare("idle");
    await run(LOAD, WARM_UP_SECONDS);
    await Promise.all([compare("steady state"), run(LOAD, seconds)]);
  }
  return Object.entries(ratios).map(([state, measured]) => ({
    title: `cpu: ${state}, ratio to ${BASELINE}`,
    measured,
    target: { atMost: RATIO_MAX },
  }));
}
