import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { temporaryDirectory } from "@holdfast/testkit";
import { runProgram } from "../embedded/run-program.ts";
import { startEtcd } from "../etcd/etcd-cluster.ts";
import { buildEtcdTools } from "../etcd/etcd-tools.ts";
import { median, type Row } from "./report.ts";

const LOAD = fileURLToPath(new URL("embedded-load.mjs", import.meta.url));
/** etcd's first election takes a random time, so each round has several starts. */
const STARTS_PER_ROUND = 5;
const FIRST_PUT = `import { open } from "holdfast";
  const store = await open();
  await store.put("key", "value");
  console.log(Date.now());
  await store.close();`;

type Figures = Readonly<Record<string, number>>;

export async function measureEmbedded(rounds: number): Promise<readonly Row[]> {
  await buildEtcdTools();
  const ours: Figures[] = [];
  const theirs: Figures[] = [];
  for (let start = 1; start <= STARTS_PER_ROUND * rounds; start++) {
    const withLoad = start % STARTS_PER_ROUND === 0;
    ours.push(await measureHoldfast(withLoad));
    theirs.push(await measureEtcd(withLoad));
  }
  const all = (figures: Figures[], name: string) => figures.flatMap((one) => one[name] ?? []);
  const row = (title: string, name: string, target: Row["target"]): Row => ({
    title,
    measured: all(ours, name),
    against: all(theirs, name),
    target,
  });
  return [
    row("process start to first put: ms", "start", { atMost: 0.7 }),
    {
      ...row("each further open and put: ms", "further", { atMost: 0.05 }),
      against: all(ours, "further").map(() => median(all(theirs, "start"))),
    },
    row("adds/s, 100 in flight", "adds", { atLeast: 50 }),
    {
      title: "attempts of 100 concurrent transactions",
      measured: all(ours, "attempts"),
      target: { atMost: 500 },
    },
    row("gets/s of a durable store, 1 in flight", "gets", { atLeast: 3 }),
  ];
}

async function measureHoldfast(withLoad: boolean): Promise<Figures> {
  await using directory = await temporaryDirectory();
  const since = Date.now();
  const start = Number(await runProgram(FIRST_PUT)) - since;
  return { start, ...(withLoad && (await load("holdfast", directory.path))) };
}

async function measureEtcd(withLoad: boolean): Promise<Figures> {
  await using etcd = await startEtcd({ start: [] });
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
