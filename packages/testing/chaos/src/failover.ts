import { cpus } from "node:os";
import { setTimeout as pause } from "node:timers/promises";
import { type Cluster, startCluster } from "@holdfast/testkit";
import { median, percentile } from "./percentiles.ts";
import { untilCaughtUp } from "./target.ts";
import { lostWrites, WriteJournal, WriteProbe } from "./write-probe.ts";

export interface FailoverOptions {
  /** The number of leaders to kill. */
  readonly rounds: number;
  /** Prints one JSON object instead of lines. */
  readonly json: boolean;
}

/** The result for one killed leader. */
interface Round {
  readonly round: number;
  readonly killed: string;
  readonly leader: string;
  /** The node that accepted the next write. */
  readonly acceptedBy: string;
  /** From SIGKILL to the response to the first write that started after it. */
  readonly ms: number;
}

interface Report {
  readonly rounds: readonly Round[];
  readonly medianMs: number;
  readonly p99Ms: number;
  readonly maxMs: number;
  readonly acknowledgedWrites: number;
  readonly lostWrites: number;
  readonly machine: { readonly cpu: string; readonly cores: number; readonly node: string };
}

const KEY_PREFIX = "failover/";
const PROBE = { intervalMs: 5, timeoutMs: 1000, inFlightMax: 256 } as const;
/** The random time before each kill, so that kills are independent of heartbeats. */
const PAUSE_MS = { min: 300, spread: 300 } as const;
const ROUND_LIMIT_MS = 30_000;
const LOST_KEYS_PRINTED = 20;
const HEADER = "round  killed  new leader  accepted by  ms to the next accepted write";

/**
 * `holdfast cluster bench failover`: starts a cluster, kills its leader repeatedly during writes,
 * and measures the time until the next successful write. Then it checks that no acknowledged write
 * is lost.
 *
 * Returns the exit status: 0, 1 after a lost write, or 130 after an interruption.
 */
export async function failoverCommand({ rounds, json }: FailoverOptions): Promise<number> {
  const interruption = new AbortController();
  const interrupt = (): void => interruption.abort();
  process.once("SIGINT", interrupt).once("SIGTERM", interrupt);
  try {
    const report = await measure(rounds, json ? () => undefined : printLine, interruption.signal);
    if (report === undefined) return 130;
    printLine(json ? JSON.stringify(report, undefined, 2) : summary(report));
    return report.lostWrites === 0 ? 0 : 1;
  } finally {
    process.removeListener("SIGINT", interrupt).removeListener("SIGTERM", interrupt);
  }
}

/** Returns `undefined` after an interruption. */
async function measure(
  count: number,
  print: (line: string) => void,
  signal: AbortSignal,
): Promise<Report | undefined> {
  print("starting three nodes on free ports, heartbeat 100 ms, election timeout 1000 ms");
  await using cluster = await startCluster();
  const journal = new WriteJournal();
  const probes = cluster.nodes.map(
    (node) =>
      new WriteProbe({ node, keyPrefix: KEY_PREFIX, ...PROBE }, (write) => journal.add(write)),
  );
  for (const probe of probes) probe.start();
  const rounds: Round[] = [];
  try {
    print(HEADER);
    while (rounds.length < count && !signal.aborted) {
      await pause(PAUSE_MS.min + Math.random() * PAUSE_MS.spread);
      const round = await unlessAborted(killLeader(rounds.length + 1, cluster, journal), signal);
      if (round === undefined) break;
      rounds.push(round);
      print(describeRound(round));
    }
  } finally {
    await Promise.all(probes.map((probe) => probe.stop()));
  }
  if (signal.aborted) return undefined;
  print(`reading ${journal.size} acknowledged writes …`);
  await using client = await cluster.connect({ timeoutMs: ROUND_LIMIT_MS });
  const lost = await lostWrites(client, KEY_PREFIX, journal.writes);
  for (const key of lost.slice(0, LOST_KEYS_PRINTED)) print(`lost: ${key}`);
  const times = rounds.map(({ ms }) => ms);
  return {
    rounds,
    medianMs: median(times),
    p99Ms: percentile(times, 99),
    maxMs: Math.max(...times),
    acknowledgedWrites: journal.size,
    lostWrites: lost.length,
    machine: { cpu: cpus()[0]?.model ?? "unknown", cores: cpus().length, node: process.version },
  };
}

/** Kills the leader, waits for the next successful write, and restarts the killed node. */
async function killLeader(round: number, cluster: Cluster, journal: WriteJournal): Promise<Round> {
  const killed = await cluster.leader({ within: ROUND_LIMIT_MS });
  const killedAt = performance.now();
  killed.killNow();
  const next = await withinLimit(journal.next({ since: killedAt, exceptNode: killed.id }));
  await killed.exited();
  const leader = await cluster.leader({ within: ROUND_LIMIT_MS });
  await killed.start();
  await untilCaughtUp(killed, cluster, ROUND_LIMIT_MS);
  const ms = next.acknowledgedAt - killedAt;
  return { round, killed: killed.id, leader: leader.id, acceptedBy: next.node, ms };
}

/** Waits until the node has applied the entries that the others have applied. */
async function withinLimit<Value>(awaited: Promise<Value>): Promise<Value> {
  let timer: NodeJS.Timeout | undefined;
  const expired = new Promise<never>((_, reject) => {
    const failure = new Error(`no write succeeded within ${ROUND_LIMIT_MS} ms after the kill`);
    timer = setTimeout(() => reject(failure), ROUND_LIMIT_MS);
  });
  try {
    return await Promise.race([awaited, expired]);
  } finally {
    clearTimeout(timer);
  }
}

/** Returns `undefined` if the signal aborts first. */
async function unlessAborted<Result>(
  work: Promise<Result>,
  signal: AbortSignal,
): Promise<Result | undefined> {
  let abort: () => void = () => undefined;
  const aborted = new Promise<undefined>((resolve) => {
    abort = () => resolve(undefined);
    signal.addEventListener("abort", abort);
  });
  try {
    return await Promise.race([work, aborted]);
  } finally {
    signal.removeEventListener("abort", abort);
  }
}

function describeRound({ round, killed, leader, acceptedBy, ms }: Round): string {
  return [
    String(round).padStart(5),
    killed.padEnd(6),
    leader.padEnd(10),
    acceptedBy.padEnd(11),
    ms.toFixed(0).padStart(5),
  ].join("  ");
}

function summary({ rounds, medianMs, p99Ms, maxMs, ...writes }: Report): string {
  const times = `median ${medianMs.toFixed(0)} ms, p99 ${p99Ms.toFixed(0)} ms, max ${maxMs.toFixed(0)} ms`;
  return [
    `${times} over ${rounds.length} rounds`,
    `acknowledged writes ${writes.acknowledgedWrites}, lost ${writes.lostWrites}`,
  ].join("\n");
}

function printLine(line: string): void {
  process.stdout.write(`${line}\n`);
}
