import type { Case, Figures, Measured, Pair } from "./cases.ts";
import { type Conditions, Deployment } from "./deployment.ts";
import { type Data, type GoProgram, goProgram, THIS_CHECKOUT } from "./load-process.ts";
import { cpuMs, WARM_UP } from "./measure.ts";

const rate = (load: string, title: string, target?: number): Case => ({
  load,
  title,
  figure: "answered",
  ...(target && { target }),
});
const time = (load: string, title: string, target?: number): Case => ({
  ...rate(load, title, target),
  figure: "p50Ms",
});
const MEDIUM = ["medium:16", "64 KiB puts/s, 16 in flight"] as const;
const LARGE = ["large:4", "1 MB puts/s, 4 in flight"] as const;

/** The targets are those for three members that are 60 ms apart. */
const DISTANT_CASES: readonly Case[] = [
  rate("put:1", "puts/s, 1 in flight", 1.5),
  rate("put:256", "puts/s, 256 in flight", 1.4),
  rate("create:64", "2 KiB object creates/s, 64 in flight", 1.4),
  rate("mutex:16", "lock handovers/s among 16 sessions", 1.5),
  rate("get:128", "linearizable gets/s, 128 in flight", 1.65),
  rate("update:64", "updates/s (get, put if unchanged), 64 in flight", 1.46),
  rate(...MEDIUM, 1.3),
  rate(...LARGE, 1),
];

const NEAR_CASES: readonly Case[] = [
  rate("put:256", "puts/s, 256 in flight"),
  rate("get:128", "linearizable gets/s, 128 in flight"),
  rate(...MEDIUM, 1.2),
  rate(...LARGE, 1.2),
  time("restart", "restart after these writes and `kill -9`: ms until ready", 1),
  time("save", "`etcdctl snapshot save` of 200 MiB: ms", 1.5),
  {
    load: "saving",
    title: "1,000 puts/s during the snapshot: p99 as % of baseline",
    figure: "p99Ms",
  },
];

/** etcd needs an operator for this. */
const EMPTIED = time("emptied", "rebuild of a wiped member with 200 MiB: ms");
/** These cases get a cluster of their own, so that both stores have the same data. */
const WITH_200_MIB = new Set(["save", "saving", "emptied"]);

/** The baseline of these cases is Holdfast without a limit. */
const LIMITED_CASES: readonly Case[] = [
  rate("put:256", "puts/s, 256 in flight", 0.7),
  rate("get:128", "linearizable gets/s, 128 in flight", 0.7),
];

export interface DeployedOptions extends Conditions {
  /** `etcd`, or the path of a built checkout. */
  readonly baseline: string;
  readonly rounds: number;
  readonly seconds: number;
  readonly warmUpSeconds: number;
}

export function deployedCases({
  baseline,
  nodes,
  links,
  memoryMiB,
}: DeployedOptions): readonly Case[] {
  if (memoryMiB !== undefined) return LIMITED_CASES;
  if (links === undefined) return baseline === "etcd" ? NEAR_CASES : [...NEAR_CASES, EMPTIED];
  const hasTargets = nodes === 3 && links.rttMs.join() === "60" && links.mbits === 0;
  return hasTargets ? DISTANT_CASES : DISTANT_CASES.map((one) => ({ ...one, target: 1 }));
}

/**
 * Measures one store after the other. Paused clusters could not take turns: they would lose their
 * connections.
 */
export async function measureDeployed(
  options: DeployedOptions,
  cases: readonly Case[],
): Promise<Measured> {
  await using program = await goProgram();
  const measured = new Map(cases.map((one) => [one, [] as Pair[]]));
  for (let round = 0; round < options.rounds; round++) {
    for (const isLarge of new Set(cases.map(({ load }) => WITH_200_MIB.has(load)))) {
      const group = cases.filter(({ load }) => WITH_200_MIB.has(load) === isLarge);
      const baseline = await measureStore(
        options.baseline,
        { ...options, memoryMiB: undefined },
        group,
        program,
      );
      const candidate = await measureStore(THIS_CHECKOUT, options, group, program);
      for (const [at, one] of group.entries())
        measured
          .get(one)
          ?.push({ baseline: baseline[at] as Figures, candidate: candidate[at] as Figures });
    }
  }
  return measured;
}

async function measureStore(
  store: string,
  options: DeployedOptions,
  cases: readonly Case[],
  program: GoProgram,
): Promise<readonly Figures[]> {
  await using cluster = await Deployment.start(store, options, program);
  const isLarge = cases.some(({ load }) => WITH_200_MIB.has(load));
  const data: Data = { isRandom: true, keys: isLarge ? 100_000 : 10_000 };
  using clients = program.connect(cluster, data);
  const fill = async (): Promise<void> => {
    const { failed } = await clients.run(`objects:${data.keys}`);
    if (failed > 0) throw new Error(`${failed} transactions failed while loading ${store}`);
  };
  const besideSave = async (): Promise<Figures> => {
    await clients.run("put:1000/s", options.seconds);
    const alone = await clients.run("put:1000/s", options.seconds);
    const [beside] = await Promise.all([
      clients.run("put:1000/s", options.seconds),
      cluster.saveSnapshot(),
    ]);
    return { p99Ms: (100 * beside.p99Ms) / alone.p99Ms, failed: beside.failed };
  };
  const run = async (load: string): Promise<Figures> => {
    if (load === "saving") return besideSave();
    if (load === "save") return { p50Ms: await cluster.saveSnapshot(), failed: 0 };
    if (load === "restart") return { p50Ms: await cluster.restart(), failed: 0 };
    if (load === "emptied")
      return {
        p50Ms: await cluster.restart({ emptied: true, path: "/readyz/linearizable_read" }),
        failed: 0,
      };
    if (load.startsWith("update")) await fill();
    const before = await cpuMs(cluster);
    const report = await clients.run(load, options.seconds);
    await cluster.checkRunning(load);
    return { ...report, cpuMs: ((await cpuMs(cluster)) - before) / report.seconds };
  };
  if (isLarge) await fill();
  if (options.warmUpSeconds > 0) await clients.run(WARM_UP, options.warmUpSeconds);
  const figures: Figures[] = [];
  for (const { load } of cases) {
    figures.push(await run(load));
    await cluster.checkRunning(load);
  }
  return figures;
}
