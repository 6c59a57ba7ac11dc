import type { FrequentKey, NodeLoad, OperationCounts } from "@holdfast/client";

/** What a node did between two measurements, per second. */
export interface NodeRates {
  readonly reads: OperationRates;
  readonly writes: OperationRates;
  readonly conflictsPerSecond: number;
  readonly receivedBytesPerSecond: number;
  readonly sentBytesPerSecond: number;
  readonly eventsPerSecond: number;
  /** The part of one CPU core; above 1 if several threads were busy. */
  readonly cpu: number;
}

export interface OperationRates {
  readonly perSecond: number;
  readonly failedPerSecond: number;
  /** In ms; `undefined` if there were no operations. */
  readonly p50Ms: number | undefined;
  readonly p99Ms: number | undefined;
}

/** The upper bound of the first bucket for durations, in ms. */
const FIRST_BOUND_MS = 0.125;

/** Returns `undefined` if the process of the node has restarted in between. */
export function ratesOf(before: NodeLoad, after: NodeLoad): NodeRates | undefined {
  const seconds = after.uptimeSeconds - before.uptimeSeconds;
  if (seconds <= 0) return undefined;
  const rate = (
    name: "conflicts" | "receivedBytes" | "sentBytes" | "events" | "cpuSeconds",
  ): number => (after[name] - before[name]) / seconds;
  return {
    reads: operationRates(before.reads, after.reads, seconds),
    writes: operationRates(before.writes, after.writes, seconds),
    conflictsPerSecond: rate("conflicts"),
    receivedBytesPerSecond: rate("receivedBytes"),
    sentBytesPerSecond: rate("sentBytes"),
    eventsPerSecond: rate("events"),
    cpu: rate("cpuSeconds"),
  };
}

function operationRates(
  before: OperationCounts,
  after: OperationCounts,
  seconds: number,
): OperationRates {
  const counts = after.durations.map((count, at) => count - (before.durations[at] ?? 0));
  return {
    perSecond: counts.reduce((sum, count) => sum + count, 0) / seconds,
    failedPerSecond: (after.failed - before.failed) / seconds,
    p50Ms: percentile(counts, 0.5),
    p99Ms: percentile(counts, 0.99),
  };
}

/** Estimates a percentile, in ms. Within a bucket, it assumes evenly distributed durations. */
function percentile(counts: readonly number[], part: number): number | undefined {
  const wanted = part * counts.reduce((sum, count) => sum + count, 0);
  let below = 0;
  for (const [at, count] of counts.entries()) {
    if (count > 0 && below + count >= wanted) {
      const upper = FIRST_BOUND_MS * 2 ** at;
      const lower = at === 0 ? 0 : upper / 2;
      return lower + ((wanted - below) / count) * (upper - lower);
    }
    below += count;
  }
  return undefined;
}

/** Adds the requests for the same keys on all nodes. The most frequent key comes first. */
export function sumOfKeys(lists: readonly (readonly FrequentKey[])[]): readonly FrequentKey[] {
  const sums = new Map<string, FrequentKey>();
  for (const found of lists.flat()) {
    const text = Buffer.from(found.key).toString("latin1");
    const sum = sums.get(text);
    sums.set(text, {
      key: found.key,
      readsPerSecond: found.readsPerSecond + (sum?.readsPerSecond ?? 0),
      writesPerSecond: found.writesPerSecond + (sum?.writesPerSecond ?? 0),
    });
  }
  return [...sums.values()].sort((a, b) => requestsFor(b) - requestsFor(a));
}

function requestsFor({ readsPerSecond, writesPerSecond }: FrequentKey): number {
  return readsPerSecond + writesPerSecond;
}
