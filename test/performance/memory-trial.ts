import { type Conditions, Deployment } from "./deployment.ts";
import { goProgram, THIS_CHECKOUT } from "./load-process.ts";

/** The loads of the benchmark, and then more large requests at once than fit into the memory. */
const LOADS = [
  "put:1024",
  "get:1024",
  "prefix:64",
  "update:64",
  "create:64",
  "list:1",
  "keylist:1",
  "count:1",
  "beside:1000/s",
  "queue:1",
  "mutex:16",
  "watch:1000",
  "renew:1024",
  // Each of the 11 keyspaces has about 2,400 leases in 256 MiB, and the renewals keep theirs.
  "expire:1000",
  "medium:16",
  "large:4",
  "medium:256",
  "large:128",
  "getlarge:256",
];
const OF_VALUES = /^(put|get|prefix):/;
const KEYSPACE_LOADS = ["put:128", "medium:16", "large:4", "list:1"];

export interface MemoryTrial extends Conditions {
  readonly seconds: number;
  /** The number of values of 2 KiB in `default`. */
  readonly values: number;
  /** The number of objects that it gets for lists. Each named keyspace gets a tenth. */
  readonly objects: number;
  readonly keyspaces: number;
  /** Default: all. */
  readonly loads?: readonly string[];
}

export interface TrialStep {
  readonly name: string;
  readonly seconds: number;
  readonly peakMiB: number;
  /** The number of requests that failed. */
  readonly failed: number;
}

/**
 * Runs loads, snapshot transfers and restarts on members with a memory limit.
 *
 * @throws Error if a member ends.
 */
export async function* tryMemoryLimit(trial: MemoryTrial): AsyncGenerator<TrialStep> {
  const { seconds, objects, loads = LOADS } = trial;
  await using program = await goProgram();
  await using cluster = await Deployment.start(THIS_CHECKOUT, trial, program);
  const step = async (
    name: string,
    ...work: readonly Promise<{ readonly failed: number } | number>[]
  ): Promise<TrialStep> => {
    const since = performance.now();
    await Promise.allSettled(work);
    await cluster.checkRunning(name);
    const reports = await Promise.all(work);
    const failed = reports.reduce<number>(
      (sum, one) => sum + (typeof one === "number" ? 0 : one.failed),
      0,
    );
    return {
      name,
      failed,
      seconds: (performance.now() - since) / 1000,
      peakMiB: cluster.takePeakMiB(),
    };
  };
  const names = Array.from({ length: trial.keyspaces }, (_, at) => `tenant-${at + 1}`);
  for (const name of names) await cluster.holdfast("keyspace", "create", name, "--timeout=60000");
  for (const keyspace of names)
    yield await step(
      `objects in ${keyspace}`,
      program.load(cluster, `objects:${objects / 10}`, { keyspace }),
    );
  for (const load of KEYSPACE_LOADS) {
    const runs = names.map((keyspace) =>
      program.load(cluster, load, { keyspace, seconds, keys: objects / 10, isRandom: true }),
    );
    yield await step(`${load} in ${names.length} keyspaces at once`, ...runs);
  }
  yield await step(
    `${trial.values} values of 2 KiB`,
    program.load(cluster, `fill:${trial.values}`, { valueBytes: 2048, isRandom: true }),
  );
  for (const load of [`objects:${objects}`, ...loads]) {
    const keys = OF_VALUES.test(load) ? trial.values : objects;
    yield await step(load, program.load(cluster, load, { seconds, keys, isRandom: true }));
  }
  yield await step("a restart after `kill -9`", cluster.restart());
  yield await step("`etcdctl snapshot save`", cluster.saveSnapshot());
  yield await step("an emptied member", cluster.restart({ emptied: true }));
}
