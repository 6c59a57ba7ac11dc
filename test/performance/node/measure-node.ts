// The case `node` of the benchmark: puts, hot keys, locks and lists through several Node clients.
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { type BenchFlags, UsageError } from "../options.ts";
import { type Row, show } from "../report.ts";
import { BASELINE, PEERS, type RunningStore, startStore } from "./stores.ts";

const LOAD = fileURLToPath(new URL("load.mjs", import.meta.url));
const WARM_UP_SECONDS = 5;

/** What `load.mjs` runs. */
interface Workload {
  readonly call: "take" | "takeBounded" | "transfer" | "put" | "withLock" | "list";
  readonly applications: number;
  /** Of all applications together. Default: 64. */
  readonly callers?: number;
  readonly keys: number;
  readonly valueBytes?: number;
  readonly isDistant?: true;
}

interface Case extends Workload {
  readonly name: string;
  readonly title: string;
  /** The lowest ratio to the baseline. */
  readonly atLeast: number;
  /** The other stores that run it. */
  readonly peers?: readonly string[];
  /** Default: {@link WARM_UP_SECONDS}. */
  readonly warmUpSeconds?: number;
}

interface Turn {
  readonly rate: number;
  readonly failed: number;
  /** The rate of the slowest application, as a part of a fair share. */
  readonly share: number;
}

const ONE = { call: "take", applications: 1, keys: 1 } as const;
const FOUR = { ...ONE, applications: 4 } as const;
const BOUNDED = { call: "takeBounded", atLeast: 20 } as const;
const LOCK = { call: "withLock", peers: ["etcd"] } as const;
const ALONE = { applications: 1, callers: 1, valueBytes: 100 } as const;
const LIST = { ...ALONE, call: "list", atLeast: 2, peers: ["etcd"] } as const;
const CASES: readonly Case[] = [
  // A store with few writes stays cold for long, so this case comes first and has no warm-up.
  {
    ...ALONE,
    name: "put",
    title: "one put at a time, from a cold start",
    call: "put",
    keys: 1000,
    atLeast: 1.5,
    peers: PEERS,
    warmUpSeconds: 0,
  },
  { ...ONE, name: "hot", title: "one application", atLeast: 10, peers: PEERS },
  { ...FOUR, name: "hot-4", title: "four applications", atLeast: 4, peers: PEERS },
  { ...ONE, ...BOUNDED, name: "bounded", title: "bounded add, one application" },
  { ...FOUR, ...BOUNDED, name: "bounded-4", title: "bounded add, four applications" },
  { ...ONE, name: "spread", title: "2,000 keys", keys: 2000, atLeast: 1, peers: PEERS },
  {
    ...FOUR,
    name: "skew",
    title: "transfers among 1,000 skewed accounts",
    call: "transfer",
    keys: 1000,
    atLeast: 1,
  },
  { ...ONE, name: "large", title: "a value of 10 KB", valueBytes: 10_000, atLeast: 1 },
  { ...FOUR, name: "distant", title: "four applications, 20 ms away", isDistant: true, atLeast: 1 },
  { ...LOCK, name: "locks", title: "64 uncontended locks", applications: 1, keys: 64, atLeast: 2 },
  {
    ...LOCK,
    name: "lock-16",
    title: "one lock, 16 waiters in four applications",
    applications: 4,
    callers: 16,
    keys: 1,
    atLeast: 3,
  },
  { ...LIST, name: "list-10k", title: "a repeated list of 10,000 keys", keys: 10_000 },
  { ...LIST, name: "list-200k", title: "a repeated list of 200,000 keys", keys: 200_000 },
];

/** All stores run at once, and take turns in each round. */
export async function measureNode(flags: BenchFlags): Promise<readonly Row[]> {
  const { only, store: peers = [...PEERS], rounds = "3", seconds = "2" } = flags;
  const cases = CASES.filter(({ name }) => only?.includes(name) ?? true);
  if (cases.length === 0)
    throw new UsageError(`--only takes one of ${CASES.map(({ name }) => name).join(", ")}`);
  const stores = new Map<string, RunningStore & { readonly load: Load }>();
  try {
    const isNeeded = (name: string) =>
      !PEERS.includes(name) || cases.some((one) => one.peers?.includes(name));
    for (const name of new Set([BASELINE, "holdfast", ...peers.filter(isNeeded)])) {
      const store = await startStore(name);
      stores.set(name, { ...store, load: startLoad(store) });
    }
    const rows: Row[] = [];
    for (const one of cases) {
      const loads = [...stores].filter(
        ([name]) => one.peers?.includes(name) || !PEERS.includes(name),
      );
      const turns = new Map(loads.map(([name]) => [name, [] as Turn[]]));
      const { warmUpSeconds = WARM_UP_SECONDS } = one;
      for (const [, { load }] of loads) await load.run(one, warmUpSeconds);
      for (let round = 0; round < Number(rounds); round++)
        for (const [name, { load }] of loads)
          turns.get(name)?.push(await load.run(one, Number(seconds)));
      show(`measured: ${one.title}`);
      rows.push(...rowsOf(one, turns));
    }
    return rows;
  } finally {
    for (const { load, stop } of stores.values()) {
      load.stop();
      await stop();
    }
  }
}

function rowsOf(one: Case, turns: ReadonlyMap<string, readonly Turn[]>): readonly Row[] {
  const own = turns.get("holdfast") ?? [];
  const failures = (some: readonly Turn[]) => some.reduce((sum, { failed }) => sum + failed, 0);
  const rows = [...turns]
    .filter(([name]) => name !== "holdfast")
    .map(([name, others]) => ({
      title: `${one.title}: calls/s, versus ${name}`,
      measured: own.map(({ rate }) => rate),
      against: others.map(({ rate }) => rate),
      failed: { measured: failures(own), against: failures(others) },
      target: name === BASELINE ? { atLeast: one.atLeast } : undefined,
    }));
  if (one.applications === 1) return rows;
  const measured = own.map(({ share }) => share);
  return [...rows, { title: `${one.title}: smallest share`, measured, target: { atLeast: 0.5 } }];
}

interface Load {
  run(workload: Workload, seconds: number): Promise<Turn>;
  stop(): void;
}

function startLoad({ client }: RunningStore): Load {
  const child = spawn(process.execPath, [LOAD, JSON.stringify(client)], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return {
    async run(workload, seconds) {
      child.stdin.write(`${JSON.stringify({ ...workload, seconds })}\n`);
      const { value, done } = await lines.next();
      if (done === true) throw new Error(`the load program of ${client.kind} has ended`);
      return JSON.parse(value);
    },
    stop: () => void child.kill(),
  };
}
