import { lstat, open, rm } from "node:fs/promises";
import { hasSharedLease, isDeadlineId } from "@holdfast/backup";
import { type ByteString, codeOf, countOf, toByteString } from "@holdfast/base";
import { renameDurably } from "@holdfast/base/node";
import type { Entry, Holdfast } from "@holdfast/client";
import { EXIT } from "../exit-codes.ts";
import { type GlobalOptions, timeoutOf, wholeNumber } from "../global-options.ts";
import { type Confirmation, confirmAllKeys } from "../key-arguments.ts";
import { warnOfOmittedJobs } from "../omitted-jobs.ts";
import { onDisk } from "../snapshot/local-file.ts";
import { keyProgress } from "../snapshot/progress-bar.ts";
import { type Terminal, write } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";
import { withStore } from "../with-client.ts";
import { formatRecord } from "./key-record.ts";
import { LeaseDeadlines } from "./lease-deadlines.ts";

const BATCH_KEYS_MAX = 1024;
const BATCH_BYTES_MAX = 1024 * 1024;

export interface ExportOptions extends GlobalOptions, Confirmation {
  readonly prefix?: string | undefined;
  readonly rev?: string | undefined;
  readonly skipLeased?: boolean | undefined;
}

interface Summary {
  readonly revision: number;
  keys: number;
  withTtl: number;
  skipped: number;
  /** Skipped keys that have not expired by their TTL, and that the user has not excluded. */
  missing: number;
}

type Sink = (lines: string) => Promise<void>;

/** A file that lacks keys must not pass for the requested one. */
const INCOMPLETE = ".incomplete";

/** Streams the keys of one revision to a file, or to standard output for `-`. */
export async function exportKeys(
  terminal: Terminal,
  path: string,
  options: ExportOptions,
): Promise<number> {
  confirmAllKeys(options.prefix, options, "export all keys");
  const isStdout = path === "-";
  // The progress bar must not overwrite exported lines.
  const screen = isStdout ? { ...terminal, isInteractive: !terminal.isInteractive } : terminal;
  let jobs: ReadonlyMap<ByteString, number> = new Map();
  const run = (sink: Sink) =>
    withStore(terminal, options, async (store) => {
      jobs = await jobsOf(store, options.prefix ?? "");
      return streamKeys(screen, store, sink, options);
    });
  const summary = await (isStdout ? run(toStream(terminal.out)) : toFile(path, run));
  const text = options.output === "json" ? JSON.stringify(summary) : describe(summary);
  await write(isStdout ? terminal.err : terminal.out, `${text}\n`);
  await warnOfOmittedJobs(terminal, jobs, {
    action: "export",
    remedy: "holdfast snapshot save includes them",
  });
  if (summary.missing === 0) return EXIT.ok;
  const others = isStdout ? "the output" : `${path}${INCOMPLETE}`;
  await write(
    terminal.err,
    `error: the export lacks ${countOf(summary.missing, "leased key")}, which only their owners can put again; ${others} has all other keys\n`,
  );
  return EXIT.conflict;
}

/** Counts the jobs of the queues whose names have a prefix. */
async function jobsOf(store: Holdfast, prefix: string): Promise<ReadonlyMap<ByteString, number>> {
  const jobs = new Map<ByteString, number>();
  try {
    for await (const { name, ready, delayed, running, dead } of store.queues({ prefix })) {
      const count = ready + delayed + running + dead;
      if (count > 0) jobs.set(toByteString(Buffer.from(name)), count);
    }
  } catch (error) {
    // An older cluster has no queues.
    if (codeOf(error) !== "CLUSTER_VERSION") throw error;
  }
  return jobs;
}

async function streamKeys(
  screen: Terminal,
  store: Holdfast,
  sink: Sink,
  options: ExportOptions,
): Promise<Summary> {
  const keys = { prefix: options.prefix ?? "" };
  const wanted =
    options.rev === undefined ? 0 : wholeNumber("--rev", options.rev, 1, Number.MAX_SAFE_INTEGER);
  const { revision: latest, count } = await store.range(keys, {
    countOnly: true,
    revision: wanted,
  });
  const revision = wanted || latest;
  const summary = { revision, keys: 0, withTtl: 0, skipped: 0, missing: 0 };
  using leases = new LeaseDeadlines(store, timeoutOf(options));
  using bar = keyProgress(screen, "exporting");
  for await (const entries of batchesOf(store.list(keys, { revision }))) {
    const deadlines = options.skipLeased ? new Map<bigint, number>() : await leases.of(entries);
    // A lock or a registration from the past must not return without its owner.
    const isLive = (entry: Entry) =>
      deadlines.has(entry.lease) && (wanted === 0 || hasSharedLease(entry));
    const kept = entries.filter((entry) => entry.lease === 0n || isLive(entry));
    const lines = kept.map(({ keyBytes: key, value, lease }) =>
      formatRecord({ key, value, expiresAt: deadlines.get(lease) }),
    );
    await sink(lines.join(""));
    summary.keys += kept.length;
    summary.withTtl += kept.filter(({ lease }) => lease !== 0n).length;
    summary.skipped += entries.length - kept.length;
    if (wanted !== 0 && !options.skipLeased)
      summary.missing += entries.filter(
        (entry) => entry.lease !== 0n && !isLive(entry) && !isDeadlineId(entry.lease),
      ).length;
    bar.update(summary.keys + summary.skipped, count);
  }
  // An import takes an empty file for the output of a failed export.
  if (summary.keys === 0) await sink("[]\n");
  return summary;
}

/** Bounds the memory of an export. */
async function* batchesOf(entries: AsyncIterable<Entry>): AsyncGenerator<readonly Entry[]> {
  const batch: Entry[] = [];
  let bytes = 0;
  for await (const entry of entries) {
    bytes += entry.keyBytes.length + entry.value.length;
    if (batch.push(entry) < BATCH_KEYS_MAX && bytes < BATCH_BYTES_MAX) continue;
    yield batch.splice(0);
    bytes = 0;
  }
  if (batch.length > 0) yield batch;
}

/**
 * Unlike `write`, this fails on an error: a full disk must not leave a silently truncated export.
 */
function toStream(stream: NodeJS.WritableStream): Sink {
  return (lines) =>
    onDisk(
      "standard output",
      () =>
        new Promise((resolve, reject) => {
          stream.write(lines, (error) => (error ? reject(error) : resolve()));
        }),
    );
}

/** Replaces `path` atomically, so that a failed export keeps the previous file. */
async function toFile(path: string, run: (sink: Sink) => Promise<Summary>): Promise<Summary> {
  if ((await lstat(path).catch(() => undefined))?.isFile() === false)
    throw new UsageError(`${path} is not a regular file; use - for standard output`);
  const partial = `${path}.part`;
  const file = await onDisk(partial, () => open(partial, "w", 0o600));
  try {
    const summary = await run((lines) => onDisk(partial, () => file.writeFile(lines)));
    await onDisk(path, async () => {
      await file.sync();
      await file.close();
      await renameDurably(partial, summary.missing > 0 ? `${path}${INCOMPLETE}` : path);
    });
    return summary;
  } catch (error) {
    await file.close();
    await rm(partial, { force: true });
    throw error;
  }
}

function describe({ keys, revision, withTtl, skipped }: Summary): string {
  return [
    `exported ${countOf(keys, "key")} at revision ${revision}`,
    ...(withTtl > 0 ? [`${withTtl} with a TTL`] : []),
    ...(skipped > 0 ? [`skipped ${countOf(skipped, "leased key")}`] : []),
  ].join("; ");
}
