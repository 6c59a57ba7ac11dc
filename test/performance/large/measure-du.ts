// The case `du` of the benchmark: `holdfast kv du` on many small keys, beside steady puts.
import { setTimeout } from "node:timers/promises";
import { connectAdmin } from "@holdfast/client";
import type { NodeProcess } from "@holdfast/testkit";
import { Deployment } from "../deployment.ts";
import { goProgram, THIS_CHECKOUT } from "../load-process.ts";
import type { BenchFlags } from "../options.ts";
import { type Row, show } from "../report.ts";
import {
  BASELINE_SECONDS,
  besidePuts,
  describePuts,
  type Puts,
  p99Of,
  runBulk,
  settle,
  warmUp,
} from "./steps.ts";

const KEYS_DEFAULT = 1_000_000;
const ROUNDS_DEFAULT = 4;
const VALUES = { valueBytes: 100, isRandom: true };
const SECONDS_MAX = 10;
const P99_RATIO_MAX = 2;

/**
 * Measures on the leader, through which all puts pass.
 *
 * @throws Error if the command fails or misses keys.
 */
export async function measureDu(given: BenchFlags): Promise<readonly Row[]> {
  const keys = Number(given.keys ?? KEYS_DEFAULT);
  const rounds = Number(given.rounds ?? ROUNDS_DEFAULT);
  const baselineSeconds = Number(given.seconds ?? BASELINE_SECONDS);
  await using program = await goProgram();
  await using cluster = await Deployment.start(THIS_CHECKOUT, { nodes: 3, tls: false }, program);
  show(`Node.js ${process.version}, three members, ${keys} values of ${VALUES.valueBytes} bytes`);
  await runBulk(cluster, program, `fill:${keys}`, { ...VALUES, keys });
  await settle(cluster);
  using clients = program.connect(cluster, VALUES);
  await warmUp(clients, baselineSeconds);
  const alone: Puts[] = [];
  const during: (Puts & { readonly result: number })[] = [];
  // Alternating keeps a change of the machine's speed out of the ratio.
  for (let round = 1; round <= rounds; round++) {
    const { client } = await leaderOf(cluster);
    const before = await besidePuts(clients, () => setTimeout((1000 * baselineSeconds) / rounds));
    const beside = await besidePuts(clients, () => timeDu(client, keys));
    show(
      `  alone: ${describePuts(before)}; du: ${beside.result.toFixed(1)} s, ${describePuts(beside)}`,
    );
    alone.push(before);
    during.push(beside);
  }
  const failed = (runs: readonly Puts[]): number => runs.reduce((sum, one) => sum + one.failed, 0);
  return [
    {
      title: `kv du of ${keys} keys: s`,
      measured: during.map(({ result }) => result),
      target: { atMost: SECONDS_MAX },
    },
    {
      title: "put p99 during kv du: ms",
      measured: [p99Of(during)],
      against: [p99Of(alone)],
      failed: { measured: failed(during), against: failed(alone) },
      target: { atMost: P99_RATIO_MAX },
    },
  ];
}

/**
 * Resolves with the duration in seconds. At depth 2, each key is an entry of its own. It makes the
 * command's request itself, because starting a process here would delay the members.
 */
async function timeDu(endpoint: string, keys: number): Promise<number> {
  const since = performance.now();
  using admin = connectAdmin(endpoint);
  const { total } = await admin.measurePrefixes({ depth: 2, timeoutMs: 600_000 });
  if (total.keys < keys) throw new Error(`kv du found only ${total.keys} of ${keys} keys`);
  return (performance.now() - since) / 1000;
}

async function leaderOf({ nodes }: Deployment): Promise<NodeProcess> {
  for (const node of nodes) {
    if ((await node.metrics()).get("etcd_server_is_leader") === 1) return node;
  }
  throw new Error("the cluster has no leader");
}
