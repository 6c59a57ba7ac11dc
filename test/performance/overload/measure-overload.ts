import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { startCluster, temporaryDirectory } from "@holdfast/testkit";
import { type Row, show } from "../report.ts";
import { findPeak, type LoadReport, type RateReport } from "./find-peak.ts";

/** A put costs a cluster more work if it has more nodes. */
const NODES = 7;

/** How long a client waits for a response. */
const DEADLINE_SECONDS = 5;
/**
 * If the clients use more of their processor time, they delay the responses, and the result is too
 * low.
 */
const CPU_SHARE_MAX = 0.95;
const TOOL = fileURLToPath(new URL("./clients/", import.meta.url));
/** Long enough for busy machines. */
const START_WITHIN_MS = 60_000;
/**
 * The time for a run beyond its length and the deadline of requests. Clients connect before it
 * starts.
 */
const CONNECT_MS_MAX = 60_000;
const WARM_UP_RUNS_MAX = 8;
/**
 * The cluster still warms up if a run answers this many times as many requests as the best one
 * before.
 */
const WARMER = 1.05;
/**
 * Runs with overload are this many times as long as the others, because nodes need some time to
 * measure the shares of clients.
 */
const LONGER = 3;
/**
 * The peak and the overload are measured in turn, because the speed of a shared machine changes.
 */
const ROUNDS = 3;

const ON_THE_FIRST_CORE = `#!/bin/sh
exec taskset --cpu-list 0 '${process.execPath}' "$@"
`;

const run = promisify(execFile);

export interface OverloadOptions {
  /** The multiple of the capacity that the clients send. */
  readonly times: number;
  /** Each client has its own connections. */
  readonly clients: number;
  /** The length of each run. */
  readonly seconds: number;
}

/**
 * Measures how many puts per second a new cluster can respond, and then sends several times as
 * many. The clients must be able to send more than the cluster can respond. So the cluster gets one
 * core, and the clients get all others.
 */
export async function measureOverload(options: OverloadOptions): Promise<readonly Row[]> {
  const { times, clients, seconds } = options;
  await using directory = await temporaryDirectory();
  const tool = join(directory.path, "overload");
  await run("go", ["build", "-mod=readonly", "-o", tool, "."], { cwd: TOOL });
  const program = join(directory.path, "node-of-the-cluster");
  await writeFile(program, ON_THE_FIRST_CORE, { mode: 0o755 });
  await using cluster = await startCluster({ nodes: NODES, program, within: START_WITHIN_MS });

  const offer = async (
    rate: number,
    { from = clients, lasts = seconds } = {},
  ): Promise<RateReport> => {
    const { stdout } = await run(
      "taskset",
      [
        "--cpu-list",
        `1-${availableParallelism() - 1}`,
        tool,
        `-endpoints=${cluster.endpoints.join(",")}`,
        `-runs=put:${rate}/s`,
        `-clients=${from}`,
        `-deadline=${DEADLINE_SECONDS}s`,
        `-duration=${lasts}s`,
      ],
      { timeout: (lasts + DEADLINE_SECONDS) * 1_000 + CONNECT_MS_MAX },
    );
    const report = JSON.parse(stdout) as RateReport;
    show(reportLine(report));
    return report;
  };
  const overload = async (peak: number): Promise<Round> => {
    // The client that sends less is a process of its own, so it does not wait for the work of the
    // others.
    const lasts = LONGER * seconds;
    const [{ sustained: answered, cpuShare }, quietClient] = await Promise.all([
      offer(Math.round(times * peak), { lasts }),
      offer(peak / clients / 2, { from: 1, lasts }),
    ]);
    if (cpuShare > CPU_SHARE_MAX)
      show("The clients need more processor time than they get, so the result may be too low.");
    return { peak, answered, quietShare: quietClient.answered / quietClient.offered };
  };
  let peak = await findPeak(offer);
  await warmUp(() => offer(Math.round(times * peak)));
  const rounds: Round[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    peak = await findPeak(offer, Math.round(peak));
    rounds.push(await overload(peak));
  }
  return [
    {
      title: `answered puts/s while clients send ${times} times the capacity`,
      measured: rounds.map((round) => round.answered),
      against: rounds.map((round) => round.peak),
      target: { atLeast: 0.8 },
    },
    {
      title: "per cent of answers for a client that sends half of its fair share",
      measured: rounds.map((round) => 100 * round.quietShare),
      target: { atLeast: 99 },
    },
  ];
}

/**
 * What the cluster answered per second when clients sent as much as it can respond, and when they
 * sent too much.
 */
interface Round {
  readonly peak: number;
  readonly answered: number;
  /** The share of answers for the client that sends half of its fair share. */
  readonly quietShare: number;
}

/**
 * Repeats a run until the cluster no longer answers more than before. V8 compiles functions only
 * after many calls, and all nodes share one core, so this takes minutes.
 */
async function warmUp(run: () => Promise<LoadReport>): Promise<void> {
  let best = 0;
  for (let runs = 0; runs < WARM_UP_RUNS_MAX; runs++) {
    const { answered } = await run();
    if (answered < WARMER * best) return;
    best = Math.max(best, answered);
  }
}

function reportLine({ offered, answered, outcomes, p50Ms, p99Ms, cpuShare }: LoadReport): string {
  return `offered ${offered.toFixed(0)}/s, answered ${answered.toFixed(0)}/s, p50 ${p50Ms.toFixed(0)} ms, p99 ${p99Ms.toFixed(0)} ms, ${JSON.stringify(outcomes)}, clients' CPU ${percent(cpuShare)}`;
}

function percent(share: number): string {
  return `${(100 * share).toFixed(1)} %`;
}
