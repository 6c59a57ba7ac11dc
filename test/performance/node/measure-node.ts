// The case `node` of the benchmark: each feature through each interface, from Node.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { type BenchFlags, UsageError } from "../options.ts";
import { type Row, show } from "../report.ts";
import type { Case, Workload } from "./case.ts";
import { CASES } from "./cases.ts";
import { BASELINE, prepareEmbedded, type RunningStore, startStore, TWIN } from "./stores.ts";

const LOAD = fileURLToPath(new URL("load.mjs", import.meta.url));
const HOLDFASTS: readonly string[] = [BASELINE, "holdfast"];
/** Two runs of one build differ by this much. */
const SAME_SPEED = 0.95;
const TURN_SECONDS = 1;
const WARM_UP_SECONDS = 2;
/** A warm-up for a first list reads this many keys, again and again. */
const WARM_UP_KEYS = 5_000;

interface Turn {
  /** Calls per second. */
  readonly rate: number;
  readonly failed: number;
  /** The rate of the slowest application, as a part of a fair share. */
  readonly share: number;
}

/** A store and its workload. */
interface Contender {
  readonly name: string;
  readonly store: string;
  readonly workload: Workload;
  readonly turns: Turn[];
}

export async function measureNode(flags: BenchFlags): Promise<readonly Row[]> {
  const others = new Set(CASES.flatMap(({ peers = [] }) => peers));
  if (flags.store?.some((name) => !HOLDFASTS.includes(name) && !others.has(name)))
    throw new UsageError(`--store takes holdfast, ${[...others].join(", ")}`);
  const measured = await measureCases(flags, HOLDFASTS);
  return [...measured].flatMap(([one, contenders]) => rowsOf(one, contenders));
}

/**
 * The stores of a case run at once, and take turns in each round.
 *
 * @param holdfasts the builds of Holdfast that run beside the case's peers
 */
export async function measureCases(
  flags: BenchFlags,
  holdfasts: readonly string[],
): Promise<ReadonlyMap<Case, readonly Contender[]>> {
  await using loads = new Loads();
  const measured = new Map<Case, readonly Contender[]>();
  for (const one of selectedCases(flags.only)) {
    const rounds = Number(flags.rounds ?? one.rounds ?? 3);
    const startedAt = performance.now();
    const contenders = contendersOf(one, holdfasts, rounds, flags);
    await loads.prepare(one, contenders);
    for (const contender of contenders) await warmUp(loads, one, contender);
    await takeTurns(loads, one, contenders, rounds);
    show(`measured in ${Math.round((performance.now() - startedAt) / 1000)} s: ${one.title}`);
    measured.set(one, contenders);
  }
  return measured;
}

async function takeTurns(
  loads: Loads,
  one: Case,
  contenders: readonly Contender[],
  rounds: number,
): Promise<void> {
  for (let round = 0; round < rounds; round++)
    for (const { store, workload, turns } of round % 2 ? contenders.toReversed() : contenders)
      turns.push(await loads.run(store, workload));
  if (one.coldCalls !== undefined)
    for (const { turns } of contenders) turns.push(joined(turns.splice(0)));
}

/** Joins turns with equal numbers of calls. Their median would leave out the coldest one. */
function joined(turns: readonly Turn[]): Turn {
  const rate = turns.length / turns.reduce((sum, turn) => sum + 1 / turn.rate, 0);
  return { rate, failed: failures(turns), share: 1 };
}

function failures(turns: readonly Turn[]): number {
  return turns.reduce((sum, { failed }) => sum + failed, 0);
}

async function warmUp(loads: Loads, one: Case, { store, workload }: Contender): Promise<void> {
  const { warmUpSeconds: seconds = WARM_UP_SECONDS } = one;
  const keys = one.isFirst ? WARM_UP_KEYS : one.keys;
  if (seconds > 0) await loads.run(store, { ...workload, keys, isFirst: false, calls: 0, seconds });
}

function selectedCases(only: readonly string[] | undefined): readonly Case[] {
  const groups = new Set(CASES.flatMap((one) => one.groups));
  const names = CASES.map(({ name }) => name);
  if (only?.some((name) => !groups.has(name) && !names.includes(name)))
    throw new UsageError(
      `--only takes a group (${[...groups].join(", ")}) or a case (${names.join(", ")})`,
    );
  return CASES.filter(
    (one) => only?.some((name) => name === one.name || one.groups.includes(name)) ?? true,
  );
}

function contendersOf(
  one: Case,
  holdfasts: readonly string[],
  rounds: number,
  flags: BenchFlags,
): readonly Contender[] {
  const seconds = Number(flags.seconds ?? one.seconds ?? TURN_SECONDS);
  const calls = one.calls ?? Math.ceil((one.coldCalls ?? 0) / rounds);
  const contender = (name: string, store: string, changes?: Partial<Workload>): Contender => ({
    name,
    store,
    workload: { ...one, seconds, calls, ...changes },
    turns: [],
  });
  const peers = one.peers?.filter((name) => flags.store?.includes(name) ?? true) ?? [];
  return [
    ...(one.isNew ? ["holdfast"] : holdfasts).map((name) => contender(name, name)),
    ...(one.twin ? [contender(one.twin.name, TWIN, one.twin)] : []),
    // No peer keeps lists in memory, so writing new keys for each turn would only take time.
    ...peers.map((name) => contender(name, name, { isFirst: false })),
    ...(one.plain ? [contender(`a plain ${one.plain}`, "holdfast", { call: one.plain })] : []),
  ];
}

function rowsOf(one: Case, contenders: readonly Contender[]): readonly Row[] {
  const { title, unit, keys, hasTarget, targets, applications = 1 } = one;
  const own = contenders.find(({ name }) => name === "holdfast")?.turns ?? [];
  const figure = ({ rate }: Turn) =>
    unit === "ms" ? 1000 / rate : rate * (unit === "keys/s" ? keys : 1);
  const target = unit === "ms" ? { atMost: 1 / SAME_SPEED } : { atLeast: SAME_SPEED };
  const rows = contenders
    .filter(({ name }) => name !== "holdfast")
    .map(({ name, turns }) => ({
      title: `${title}: ${unit ?? "calls/s"}, versus ${name}`,
      measured: own.map(figure),
      against: turns.map(figure),
      failed: { measured: failures(own), against: failures(turns) },
      target: name === BASELINE && hasTarget === true ? target : targets?.[name],
    }));
  if (rows.length === 0) return [{ title: `${title}: ${unit}`, measured: own.map(figure) }];
  if (applications === 1) return rows;
  const measured = own.map(({ share }) => share);
  return [...rows, { title: `${title}: smallest share`, measured, target: { atLeast: 0.5 } }];
}

/** The running stores, each with its load program. Consecutive cases share them if they can. */
class Loads implements AsyncDisposable {
  readonly #loads = new Map<string, Load>();
  #isEmbedded = false;
  #hadFirstLists = false;

  async prepare(one: Case, contenders: readonly Contender[]): Promise<void> {
    const { isEmbedded = false, isFirst = false, coldCalls, memoryMiB } = one;
    // The keys of first lists would keep the stores busy with compactions in the next case.
    const isUnfit = this.#isEmbedded !== isEmbedded || (this.#hadFirstLists && !isFirst);
    if ((coldCalls ?? memoryMiB) !== undefined || isUnfit) await this[Symbol.asyncDispose]();
    this.#isEmbedded = isEmbedded;
    this.#hadFirstLists = isFirst;
    for (const { store } of contenders) {
      if (this.#loads.has(store)) continue;
      this.#loads.set(
        store,
        startLoad(await (isEmbedded ? prepareEmbedded(store) : startStore(store, memoryMiB))),
      );
    }
  }

  run(store: string, workload: Workload): Promise<Turn> {
    return (this.#loads.get(store) as Load).run(workload);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#loads.values().map((load) => load.stop()));
    this.#loads.clear();
  }
}

interface Load {
  run(workload: Workload): Promise<Turn>;
  /** Also stops the store. */
  stop(): Promise<void>;
}

export function startLoad({ client, stop }: RunningStore): Load {
  const child = spawn(process.execPath, [LOAD, JSON.stringify(client)], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  const exited = once(child, "exit");
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return {
    async run(workload) {
      child.stdin.write(`${JSON.stringify(workload)}\n`);
      const { value, done } = await lines.next();
      if (done === true) throw new Error(`the load program of ${client.kind} has ended`);
      return JSON.parse(value);
    },
    async stop() {
      child.kill("SIGKILL");
      await exited;
      await stop();
    },
  };
}
