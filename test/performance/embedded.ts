// npm run bench:embedded: measures the targets of embedded stores beside etcd.
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { parseArgs, promisify } from "node:util";
import { median } from "@holdfast/chaos";
import { temporaryDirectory } from "@holdfast/testkit";
import { runProgram } from "../embedded/run-program.ts";
import { prepareEtcd } from "../etcd/etcd-cluster.ts";
import { buildEtcdTools } from "../etcd/etcd-tools.ts";

const LOAD = fileURLToPath(new URL("embedded-load.mjs", import.meta.url));
/** etcd's first election takes a random time, so each round has several starts. */
const STARTS_PER_ROUND = 5;
const FIRST_PUT = `import { open } from "holdfast";
  const store = await open();
  await store.put("key", "value");
  console.log(Date.now());
  await store.close();`;

/**
 * `of` names Holdfast's figure, and `against` etcd's. A goal above its `must` means that more is
 * better.
 */
const TARGETS = [
  { name: "new process to its first put, ms", of: "start", against: "start", must: 0.7, goal: 0.3 },
  {
    name: "each further open and put, ms",
    of: "further",
    against: "start",
    must: 0.05,
    goal: 0.02,
  },
  { name: "100 concurrent adds, per second", of: "adds", against: "adds", must: 50, goal: 200 },
  { name: "100 concurrent transactions, attempts", of: "attempts", must: 500, goal: 200 },
  {
    name: "durable gets, one in flight, per second",
    of: "gets",
    against: "gets",
    must: 3,
    goal: 10,
  },
];

type Figures = Readonly<Record<string, number>>;

/** Prints the medians of all rounds. Resolves with 1 if a figure misses its `must`. */
export async function main(args: string[]): Promise<number> {
  const { values } = parseArgs({ args, options: { rounds: { type: "string", default: "3" } } });
  await buildEtcdTools();
  const ours: Figures[] = [];
  const theirs: Figures[] = [];
  for (let start = 1; start <= STARTS_PER_ROUND * Number(values.rounds); start++) {
    const withLoad = start % STARTS_PER_ROUND === 0;
    ours.push(await measureHoldfast(withLoad));
    theirs.push(await measureEtcd(withLoad));
  }
  const middle = (all: Figures[], name: string) => median(all.flatMap((one) => one[name] ?? []));
  const shown = (figure: number) => figure.toLocaleString("en", { maximumSignificantDigits: 3 });
  let status = 0;
  print("case", "etcd", "Holdfast", "ratio", "must", "goal");
  for (const { name, of, against, must, goal } of TARGETS) {
    const [our, their] = [middle(ours, of), middle(theirs, against ?? of)];
    const figure = against === undefined ? our : our / their;
    const meets = (limit: number) => (goal > must ? figure >= limit : figure <= limit);
    const verdict = (limit: number) =>
      `${goal > must ? "≥" : "≤"} ${limit} ${meets(limit) ? "PASS" : "MISS"}`;
    print(
      name,
      shown(their),
      shown(our),
      against ? `${shown(figure)} ×` : "",
      verdict(must),
      verdict(goal),
    );
    if (!meets(must)) status = 1;
  }
  return status;
}

function print(name: string, ...cells: readonly string[]): void {
  process.stdout.write(`${name.padEnd(40)}${cells.map((cell) => cell.padStart(13)).join("")}\n`);
}

async function measureHoldfast(withLoad: boolean): Promise<Figures> {
  await using directory = await temporaryDirectory();
  const since = Date.now();
  const start = Number(await runProgram(FIRST_PUT)) - since;
  return { start, ...(withLoad && (await load("holdfast", directory.path))) };
}

async function measureEtcd(withLoad: boolean): Promise<Figures> {
  await using etcd = await prepareEtcd();
  const [address = ""] = etcd.endpoints;
  const request = { method: "POST", body: JSON.stringify({ key: btoa("key") }) };
  const put = () =>
    fetch(`http://${address}/v3/kv/put`, request).then(
      ({ ok }) => ok,
      () => false,
    );
  // This attempt only loads `fetch`.
  await put();
  const since = Date.now();
  await etcd.nodes[0]?.start();
  // No pauses, because they would count against etcd. Once its port is open, a request waits for
  // the leader.
  while (!(await put())) {
    if (Date.now() - since > 30_000) throw new Error(await etcd.lastLogLines());
  }
  return { start: Date.now() - since, ...(withLoad && (await load("etcd", address))) };
}

async function load(...args: readonly string[]): Promise<Figures> {
  return JSON.parse((await promisify(execFile)(process.execPath, [LOAD, ...args])).stdout);
}
