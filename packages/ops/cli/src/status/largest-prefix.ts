import { byteCount } from "@holdfast/base";
import type { KeysSize, PrefixSize } from "@holdfast/client";
import type { Finding } from "@holdfast/health";
import { printable } from "../output/printable.ts";
import { countJobs, jobsNotice } from "../queue/count-jobs.ts";

/** The default timeout of the measurements, in ms: enough for millions of keys. */
const MEASURE_MS = 30_000;
/** The timeout of each request that counts jobs, in ms. */
const COUNT_MS = 5_000;
const DEPTH = 3;
/** A deeper prefix is named instead if it has this share of the largest, as under `/registry/`. */
const DOMINANT_SHARE = 0.8;

interface LargestPrefix extends Pick<KeysSize, "keys" | "liveBytes" | "historyBytes"> {
  /** Escaped as in a table. */
  readonly prefix: string;
  /** Of all keys that the user may read, from 0 to 1. */
  readonly share: number;
}

/**
 * Adds the largest prefix and the number of jobs to each finding about a quota. A finding stays as
 * it is if its keyspace cannot be measured, such as on etcd or without the permission.
 */
export async function withLargestPrefixes(
  findings: readonly Finding[],
  endpoints: readonly string[],
  timeoutMs: number = MEASURE_MS,
): Promise<readonly (Finding & { readonly largestPrefix?: LargestPrefix })[]> {
  const keyspaces = new Set(findings.flatMap(({ fullKeyspace }) => fullKeyspace ?? []));
  const largest = new Map<string | undefined, Awaited<ReturnType<typeof measure>>>();
  const jobsIn = new Map<string | undefined, number | undefined>();
  await Promise.allSettled(
    [...keyspaces].map(async (keyspace) => {
      largest.set(keyspace, await measure(endpoints, keyspace, timeoutMs));
      const selector = { keyspace, prefix: "", timeoutMs: Math.min(timeoutMs, COUNT_MS) };
      jobsIn.set(keyspace, await countJobs(endpoints, selector));
    }),
  );
  return findings.map((finding) => {
    const [found, jobs] = [largest.get(finding.fullKeyspace), jobsIn.get(finding.fullKeyspace)];
    const option = finding.fullKeyspace === "default" ? "" : ` --keyspace ${finding.fullKeyspace}`;
    let { cause, next } = finding;
    if (found !== undefined) {
      cause += `; ${found.text}`;
      next += `; holdfast kv du${option} lists the largest prefixes`;
    }
    if (jobs) {
      cause += `; ${jobsNotice(jobs)}`;
      next += `; holdfast queue list${option} shows the jobs`;
    }
    return { ...finding, cause, next, ...(found && { largestPrefix: found.largestPrefix }) };
  });
}

async function measure(endpoints: readonly string[], keyspace: string, timeoutMs: number) {
  const { connectAdmin } = await import("@holdfast/client");
  using admin = connectAdmin(endpoints, { keyspace });
  const { total, largest, isPartial } = await admin.measurePrefixes({ depth: DEPTH, timeoutMs });
  const [first] = largest;
  if (first === undefined) return undefined;
  const { prefix, keys, liveBytes, historyBytes } = dominantIn(first, largest);
  const share = (liveBytes + historyBytes) / bytesOf(total);
  const largestPrefix: LargestPrefix = {
    prefix: printable(prefix),
    keys,
    liveBytes,
    historyBytes,
    share,
  };
  const which = isPartial ? "the largest prefix that you may read" : "the largest prefix";
  const sizes = `${byteCount(liveBytes)} live and ${byteCount(historyBytes)} of history`;
  const text = `${which} is ${largestPrefix.prefix} (${Math.round(100 * share)}%), with ${sizes}`;
  return { largestPrefix, text };
}

/** The deepest entry with most of the bytes of `first`. Only one per level can have that many. */
function dominantIn(first: PrefixSize, entries: readonly PrefixSize[]): PrefixSize {
  const isInside = ({ prefix, depth }: PrefixSize): boolean =>
    depth > 1 && Buffer.compare(prefix.subarray(0, first.prefix.length), first.prefix) === 0;
  const least = DOMINANT_SHARE * bytesOf(first);
  if (first.isKey) return first;
  return entries.findLast((entry) => isInside(entry) && bytesOf(entry) >= least) ?? first;
}

function bytesOf({ liveBytes, historyBytes }: KeysSize): number {
  return liveBytes + historyBytes;
}
