// The case `tracking` of the benchmark: the cost of `AsyncLocalStorage` in the SDK (decision 77).
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { startCluster } from "@holdfast/testkit";
import { checkoutOf } from "./gray/testbed.ts";
import type { BenchFlags } from "./options.ts";
import type { Row } from "./report.ts";

/** The last release that tracked neither `transaction` nor `lead`. */
export const UNTRACKED_RELEASE = "0.5.0";
const LOAD = fileURLToPath(new URL("tracking-load.mjs", import.meta.url));
/** The two programs take short turns, so that changes in the machine's speed affect both. */
const TURN_SECONDS = 0.5;
const WARM_UP_SECONDS = 3;
const LOADS = [
  { name: "one", title: "transactions/s, 1 in flight", target: { atLeast: 0.9 } },
  { name: "many", title: "transactions/s, 256 in flight", target: { atLeast: 0.9 } },
  { name: "idle", title: "puts/s after these transactions, 256 in flight" },
  { name: "leading", title: "puts/s beside a lead function, 256 in flight" },
];

/** Runs the SDKs of both versions against the same node. */
export async function measureTracking({
  rounds = "15",
  node = process.execPath,
}: BenchFlags): Promise<readonly Row[]> {
  await using cluster = await startCluster({ nodes: 1 });
  const { client: endpoint } = cluster.node("n1");
  using before = startProgram(node, checkoutOf(UNTRACKED_RELEASE), endpoint);
  using now = startProgram(node, checkoutOf("holdfast"), endpoint);
  const rows: Row[] = [];
  for (const { name, ...row } of LOADS) {
    const against: number[] = [];
    const measured: number[] = [];
    for (const program of [before, now]) await program.rateOf(name, WARM_UP_SECONDS);
    for (let round = 0; round < Number(rounds); round++) {
      against.push(await before.rateOf(name, TURN_SECONDS));
      measured.push(await now.rateOf(name, TURN_SECONDS));
    }
    rows.push({ ...row, measured, against });
  }
  return rows;
}

function startProgram(node: string, checkout: string, endpoint: string) {
  const child = spawn(node, [LOAD, checkout, endpoint], { stdio: ["pipe", "pipe", "inherit"] });
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return {
    async rateOf(load: string, seconds: number): Promise<number> {
      child.stdin.write(`${load} ${seconds}\n`);
      const { value, done } = await lines.next();
      if (done === true) throw new Error(`the program with the SDK of ${checkout} has ended`);
      return Number(value);
    },
    [Symbol.dispose]: () => void child.kill(),
  };
}
