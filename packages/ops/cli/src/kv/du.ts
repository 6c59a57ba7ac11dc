import { byteCount } from "@holdfast/base";
import type { KeysSize, PrefixSizes } from "@holdfast/client";
import { EXIT } from "../exit-codes.ts";
import { endpointsOf, type GlobalOptions, timeoutOf, wholeNumber } from "../global-options.ts";
import { asText, printable } from "../output/printable.ts";
import { table } from "../output/table.ts";
import { countJobs, jobsNotice } from "../queue/count-jobs.ts";
import { type Terminal, write } from "../terminal.ts";
import { withAdmin } from "../with-client.ts";

/** The usual timeout is too short for millions of keys. */
const MEASURE_MS_DEFAULT = 600_000;

const NOTICES = [
  ["isStale", "the node cannot reach a leader, so these sizes may be out of date"],
  ["isPartial", "only the keys that you may read are counted"],
  ["isEstimated", "small values were sampled; measure a longer prefix for exact sizes"],
] as const;

export interface DuOptions extends GlobalOptions {
  readonly depth?: string | undefined;
  readonly limit?: string | undefined;
}

/** Prints the number and the size of the keys by prefix, largest first. */
export async function du(terminal: Terminal, prefix: string, options: DuOptions): Promise<number> {
  const depth = wholeNumber("--depth", options.depth ?? "1", 1, 16);
  const limit = wholeNumber("--limit", options.limit ?? "20", 1, 1000);
  const sizes = await withAdmin(terminal, options, async (admin, call) => {
    // An unreachable cluster must fail within the usual timeout. A server without this service
    // gets a clearer error from the measurement.
    await admin.members({ ...call, serializable: true }).catch((failure) => {
      if (failure.retryable || failure.code !== "UNAVAILABLE") throw failure;
    });
    const timeoutMs = options.timeout === undefined ? MEASURE_MS_DEFAULT : call.timeoutMs;
    return admin.measurePrefixes({ prefix, depth, limit, timeoutMs });
  });
  const selector = { prefix, timeoutMs: timeoutOf(options) };
  const jobs = sizes.isStale
    ? undefined
    : await countJobs(endpointsOf(options, terminal), selector);
  const isJson = options.output === "json";
  await write(terminal.out, isJson ? asJson(sizes, jobs) : asTable(terminal, sizes));
  for (const [flag, notice] of NOTICES)
    if (sizes[flag] && !isJson) await write(terminal.err, `${notice}\n`);
  if (jobs && !isJson) await write(terminal.err, `${jobsNotice(jobs)}: see holdfast queue list\n`);
  return EXIT.ok;
}

function asJson({ total, largest, ...rest }: PrefixSizes, jobs: number | undefined): string {
  const entries = largest.map(({ prefix, ...entry }) => {
    const text = asText(prefix);
    const name =
      text === undefined
        ? { prefixBase64: Buffer.from(prefix).toString("base64") }
        : { prefix: text };
    return { ...name, ...entry };
  });
  return `${JSON.stringify({ total, largest: entries, ...rest, jobs })}\n`;
}

function asTable(terminal: Terminal, { total, largest, omitted }: PrefixSizes): string {
  const bytesOf = (size: KeysSize): number => size.liveBytes + size.historyBytes;
  // The prefix comes last, so that a long one does not widen all rows.
  const row = (size: KeysSize, name: string): readonly string[] => [
    byteCount(bytesOf(size)),
    `${Math.round((100 * bytesOf(size)) / Math.max(1, bytesOf(total)))}%`,
    byteCount(size.liveBytes),
    byteCount(size.historyBytes),
    String(size.keys),
    name,
  ];
  return table(
    terminal,
    ["SIZE", "SHARE", "LIVE", "HISTORY", "KEYS", "PREFIX"],
    [
      ...largest.map((entry) => row(entry, printable(entry.prefix))),
      row(total, omitted === 0 ? "(total)" : `(total, with ${omitted} more; see --limit)`),
    ],
  );
}
