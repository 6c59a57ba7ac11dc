import type { Row } from "../report.ts";
import { failures, percentile, type Sample } from "./clients.ts";
import { FAULT_FREE, FAULTS, type Fault } from "./faults.ts";
import { GROUPS, judged, latencySeries, silentWatches, type Trial } from "./trial.ts";

/** A p99 may be this multiple of the fault-free one, or else this many ms. */
const P99_MAX = { factor: 3, ms: 50 } as const;
const FAILED_PERCENT_MAX = 0.99;
const ETCD_FACTOR_MIN = 10;
const MINUTE_MS = 60_000;

export type Trials = ReadonlyMap<Fault, Trial>;

/** Judges the trials of one store. Without the fault-free trial, each p99 must be within 50 ms. */
export function targetRows(trials: Trials, etcd: Trials | undefined): readonly Row[] {
  const rows = [...trials].flatMap(([fault, trial]) =>
    [
      ...(FAULTS.includes(fault) ? latencyRows(trial, trials.get(FAULT_FREE)) : []),
      ...(fault.protects ?? []).flatMap((group) => availabilityRows(trial, group)),
      ...reactionRows(trial, fault),
    ].map((row) => ({ ...row, title: `${fault.name}: ${row.title}` })),
  );
  return [...rows, ...etcdRows(trials, etcd)];
}

function latencyRows(trial: Trial, faultFree: Trial | undefined): readonly Row[] {
  const rows = Object.entries(latencySeries(trial)).map(([title, samples]) => {
    const usualMs = faultFree === undefined ? 0 : p99(faultFree, latencySeries(faultFree)[title]);
    const limitMs = Math.max(P99_MAX.ms, Math.floor(P99_MAX.factor * usualMs));
    return {
      ...atMost(`${title}: p99, ms`, p99(trial, samples), limitMs),
      failed: { measured: failures(judged(trial, samples)).length },
    };
  });
  return [...rows, atMost("SDK: lost leases", Number(trial.sdk?.isLeaseLost), 0)];
}

function availabilityRows(trial: Trial, group: keyof typeof GROUPS): readonly Row[] {
  const requests = judged(trial, trial[group].requests);
  const failedPercent = (100 * failures(requests).length) / requests.length;
  return [
    atMost(`${GROUPS[group]}: failures, %`, failedPercent, FAILED_PERCENT_MAX),
    atMost(`${GROUPS[group]}: lost sessions`, trial[group].lostSessions, 0),
    atMost(`${GROUPS[group]}: silent watches`, silentWatches(trial, trial[group]), 0),
  ];
}

function reactionRows({ transfers, marks }: Trial, { allows = {} }: Fault): readonly Row[] {
  const perMinute = transfers.map(
    (first) => transfers.filter(({ at }) => at >= first.at && at < first.at + MINUTE_MS).length,
  );
  const counts = {
    transfers: transfers.length,
    "transfers in a minute": Math.max(0, ...perMinute),
    "degraded marks": marks.length,
  };
  return Object.entries(allows).map(([name, limit]) =>
    atMost(name, counts[name as keyof typeof allows], limit),
  );
}

/**
 * The SDK cannot use etcd, so all clients compete with etcd's best: `clientv3` on healthy nodes.
 */
function etcdRows(trials: Trials, etcd: Trials | undefined): readonly Row[] {
  const ratios = new Map<string, readonly number[]>();
  for (const [fault, ours] of trials) {
    const theirs = etcd?.get(fault);
    if (!fault.beatsEtcd || theirs === undefined) continue;
    for (const [title, samples] of Object.entries(latencySeries(ours))) {
      const ratio = p99(theirs, theirs.healthy.requests) / p99(ours, samples);
      ratios.set(title, [...(ratios.get(title) ?? []), ratio]);
    }
  }
  return [...ratios].map(([title, all]) => ({
    title: `${title}: etcd's p99 over ours, geometric mean of ${all.map((one) => one.toFixed(1)).join(", ")}`,
    measured: [all.reduce((product, one) => product * one) ** (1 / all.length)],
    target: { atLeast: ETCD_FACTOR_MIN },
  }));
}

function p99(trial: Trial, samples: readonly Sample[] = []): number {
  return percentile(judged(trial, samples), 0.99);
}

function atMost(title: string, figure: number, limit: number): Row {
  return { title, measured: [figure], target: { atMost: limit } };
}
