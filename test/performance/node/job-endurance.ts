// The case `jobs` of the benchmark: whether a queue at its full rate leaves anything behind.
import { spawnSync } from "node:child_process";
import { memoryBytes } from "../../support/resident-memory.ts";
import { THIS_CHECKOUT } from "../load-process.ts";
import type { BenchFlags } from "../options.ts";
import { type Row, show } from "../report.ts";
import { startLoad } from "./measure-node.ts";
import { startHoldfast } from "./stores.ts";

const SECONDS = 1200;
const TURNS = 40;
/** The log fills up to its limit during the first quarter, so that one does not count. */
const [EARLY, LATE] = [1, 3];
const MIB = 1024 * 1024;

type Sample = Readonly<Record<"rate" | "disk" | "memory", number>>;

/** Compares the last quarter of the run with the second one. */
export async function measureJobEndurance(flags: BenchFlags): Promise<readonly Row[]> {
  const store = await startHoldfast(THIS_CHECKOUT);
  const load = startLoad(store);
  const seconds = Number(flags.seconds ?? SECONDS) / TURNS;
  const workload = {
    call: "job",
    clients: 4,
    callers: 256,
    keys: 1,
    seconds,
    jobs: { name: "endurance" },
  };
  const samples: Sample[] = [];
  try {
    while (samples.length < TURNS) {
      const { rate, failed } = await load.run(workload);
      if (failed > 0) throw new Error(`${failed} jobs failed`);
      const disk = Math.max(...store.nodes.map(({ data }) => directoryMiB(data)));
      const memory = Math.max(...store.nodes.map(memoryBytes)) / MIB;
      samples.push({ rate, disk, memory });
      show(`${Math.round(rate)} jobs/s, ${disk} MiB on disk, ${Math.round(memory)} MiB of memory`);
    }
  } finally {
    await load.stop();
  }
  const row = (title: string, figure: keyof Sample, target: Row["target"]): Row => {
    const quarter = (at: number): readonly number[] =>
      samples.slice((at * TURNS) / 4, ((at + 1) * TURNS) / 4).map((one) => one[figure]);
    return { title, against: quarter(EARLY), measured: quarter(LATE), target };
  };
  return [
    row("jobs/s", "rate", { atLeast: 0.9 }),
    row("the largest data directory, MiB", "disk", { atMost: 1.1 }),
    row("the largest node's memory, MiB", "memory", { atMost: 1.1 }),
  ];
}

/** `du` fails if a file is deleted while it runs, but still prints the sum. */
function directoryMiB(path: string): number {
  return Number.parseInt(spawnSync("du", ["-sm", path], { encoding: "utf8" }).stdout, 10);
}
