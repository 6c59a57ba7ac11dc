import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import type { NodeProcess } from "@holdfast/testkit";
import type { GoProgram } from "../load-process.ts";
import { WARM_UP_SECONDS } from "../store.ts";
import {
  failures,
  type GoRecording,
  percentile,
  type Recording,
  recordClients,
  type Sample,
} from "./clients.ts";
import type { Fault } from "./faults.ts";
import { BECAME_LEADER, type LogLine, MARKED_DEGRADED, Testbed } from "./testbed.ts";

/** The targets apply from this long after the onset of a fault. */
const GRACE_SECONDS = 10;

/** One fault on a new cluster. Times are in ms since the epoch. */
export interface Trial extends Recording {
  readonly onset: number;
  readonly end: number;
  readonly sickNode: string;
  readonly firstLeader: string;
  /** Includes elections. */
  readonly transfers: readonly LogLine[];
  readonly marks: readonly LogLine[];
  readonly exited: readonly string[];
  readonly doctor: string | undefined;
}

/** Leaves the node logs and all samples in `directory`. */
export async function runTrial(
  fault: Fault,
  program: GoProgram,
  { store, seconds: measured, directory }: { store: string; seconds: number; directory: string },
): Promise<Trial> {
  await using bed = new Testbed(store);
  await bed.start(directory);
  const { cluster } = bed;
  const leader = await cluster.leader();
  const sick = fault.isOnFollower ? (cluster.others(leader)[0] as NodeProcess) : leader;
  const seconds = GRACE_SECONDS + measured;
  const withSdk = store !== "etcd";
  const ended = new AbortController();
  const start = Date.now();
  let onset = start;
  let injecting: Promise<unknown> | undefined;
  try {
    const clients = { endpoints: cluster.endpoints, sick: sick.client, withSdk };
    const recording = await recordClients(program, clients, async () => {
      await setTimeout(1000 * WARM_UP_SECONDS);
      onset = Date.now();
      const elapsed = setTimeout(1000 * seconds);
      injecting = fault.inject({ bed, program, sick, leader, seconds, signal: ended.signal });
      await Promise.race([elapsed, injecting.then(() => elapsed)]);
    });
    const trial = {
      onset,
      end: onset + 1000 * seconds,
      sickNode: sick.id,
      firstLeader: leader.id,
      transfers: (await bed.logged(BECAME_LEADER)).filter(({ at }) => at > start),
      marks: await bed.logged(MARKED_DEGRADED),
      exited: cluster.nodes.filter((node) => !node.isRunning).map(({ id }) => id),
      // After the clients, whose latency would otherwise include the CPU time of its start.
      doctor: withSdk ? await bed.doctor() : undefined,
      ...recording,
    };
    await writeFile(join(directory, "trial.json"), JSON.stringify(trial));
    return trial;
  } finally {
    ended.abort();
    await injecting;
  }
}

/** The samples to which the targets apply. */
export function judged({ onset, end }: Trial, samples: readonly Sample[]): readonly Sample[] {
  return samples.filter(({ at }) => at >= onset + 1000 * GRACE_SECONDS && at < end);
}

/** A watch is silent if any event misses the deadline, or if there was none to check. */
export function silentWatches(trial: Trial, { watches }: GoRecording): number {
  return watches
    .map((events) => judged(trial, events))
    .filter((events) => events.length === 0 || failures(events).length > 0).length;
}

export const GROUPS = {
  healthy: "clientv3, healthy nodes",
  all: "clientv3, all endpoints",
  sick: "clientv3, sick endpoint",
} as const;

/** The clients that have a latency target, by title. */
export function latencySeries({
  sdk,
  healthy,
}: Trial): Readonly<Record<string, readonly Sample[]>> {
  return {
    ...(sdk && { "SDK puts": sdk.puts, "SDK gets": sdk.gets, "SDK watch events": sdk.events }),
    [GROUPS.healthy]: healthy.requests,
  };
}

export function describeTrial(trial: Trial): string {
  const { onset, transfers, marks, exited, doctor } = trial;
  const when = ({ node, at }: LogLine) => `${node} at ${((at - onset) / 1000).toFixed(1)} s`;
  const lines = [
    `sick node: ${trial.sickNode}; leader: ${[trial.firstLeader, ...transfers.map(when)].join(", then ")}`,
    ...marks.map((mark) => `degraded: ${when(mark)}: ${mark.text}`),
    ...exited.map((node) => `${node} exited`),
    ...Object.entries(latencySeries(trial)).map(([title, all]) =>
      describeSeries(trial, title, all),
    ),
    ...(["all", "sick"] as const).flatMap((name) => [
      describeSeries(trial, GROUPS[name], trial[name].requests),
      `  of ${trial[name].watches.length} each, ${trial[name].lostSessions} sessions lost and ${silentWatches(trial, trial[name])} watches silent`,
    ]),
    ...(doctor === undefined ? [] : `doctor: ${doctor}`.split(/\n+/)),
  ];
  return lines.map((line) => `  ${line}`).join("\n");
}

function describeSeries(trial: Trial, title: string, all: readonly Sample[]): string {
  const samples = judged(trial, all);
  const failed = failures(samples);
  const early = failures(all).filter(({ at }) => at < trial.onset + 1000 * GRACE_SECONDS);
  const latency = [0.5, 0.99].map((share) => percentile(samples, share).toFixed(0)).join("/");
  const example = failed[0] === undefined ? "" : `: ${failed[0].error}`;
  return `${title.padEnd(24)} p50/p99 ${latency} ms, ${failed.length} of ${samples.length} failed (and ${early.length} before second ${GRACE_SECONDS})${example}`;
}
