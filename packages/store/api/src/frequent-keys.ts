import { type ByteString, fromByteString } from "@holdfast/base";
import type { RequestSamples, Sample } from "./request-samples.ts";

/** A key or a prefix that clients requested often. */
export interface FrequentKey {
  readonly key: Uint8Array;
  readonly readsPerSecond: number;
  readonly writesPerSecond: number;
}

/** The number of keys, and of prefixes, that {@link frequentKeys} returns. */
const FREQUENT_MAX = 20;
const WINDOW_MS = 60_000;
/** A key with a smaller part of the requests is not frequent, and its rate would be inaccurate. */
const SHARE_MIN = 0.01;
/** A prefix is left out if one longer prefix or one key has more than this part of its requests. */
const SAME_SHARE = 0.9;

/**
 * Returns the keys that clients requested most in the last minute, and the most frequent prefixes
 * that end with `/`.
 */
export function frequentKeys(source: RequestSamples): {
  readonly keys: readonly FrequentKey[];
  readonly prefixes: readonly FrequentKey[];
} {
  const { samples, seconds } = source.ofLast(WINDOW_MS);
  const keys = new Totals();
  const prefixes = new Totals();
  let requests = 0;
  for (const sample of samples) {
    const { key } = sample;
    if (key === undefined) continue;
    requests += sample.weight;
    keys.add(key, sample);
    for (let end = key.indexOf("/"); end >= 0; end = key.indexOf("/", end + 1)) {
      prefixes.add(key.slice(0, end + 1), sample);
    }
  }
  const least = SHARE_MIN * requests;
  const contained = dominated(keys, prefixes);
  return {
    keys: keys.largest(seconds, ([, total]) => sum(total) >= least),
    prefixes: prefixes.largest(
      seconds,
      ([prefix, total]) => sum(total) >= least && !contained.has(prefix),
    ),
  };
}

/** Returns the prefixes of which nearly all requests belong to one longer prefix or one key. */
function dominated(keys: Totals, prefixes: Totals): ReadonlySet<ByteString> {
  const found = new Set<ByteString>();
  for (const totals of [keys, prefixes]) {
    for (const [key, total] of totals.all) {
      const parent = key.slice(0, key.lastIndexOf("/", key.length - 2) + 1);
      const ofParent = prefixes.all.get(parent);
      if (ofParent !== undefined && parent !== key && sum(total) > SAME_SHARE * sum(ofParent)) {
        found.add(parent);
      }
    }
  }
  return found;
}

interface Total {
  read: number;
  write: number;
}

function sum({ read, write }: Total): number {
  return read + write;
}

/** The number of requests for each key. */
class Totals {
  readonly all = new Map<ByteString, Total>();

  add(key: ByteString, { kind, weight }: Sample): void {
    const total = this.all.get(key) ?? { read: 0, write: 0 };
    total[kind] += weight;
    this.all.set(key, total);
  }

  largest(
    seconds: number,
    isWanted: (entry: readonly [ByteString, Total]) => boolean,
  ): readonly FrequentKey[] {
    return [...this.all]
      .filter(isWanted)
      .sort(([, a], [, b]) => sum(b) - sum(a))
      .slice(0, FREQUENT_MAX)
      .map(([key, { read, write }]) => ({
        key: fromByteString(key),
        readsPerSecond: read / seconds,
        writesPerSecond: write / seconds,
      }));
  }
}
