import { rm } from "node:fs/promises";
import { codeOf, type Millis } from "@holdfast/base";
import { renameDurably } from "@holdfast/base/node";
import { EXIT } from "../exit-codes.ts";
import { endpointsOf, type GlobalOptions, timeoutOf } from "../global-options.ts";
import { warnOfOmittedJobs } from "../omitted-jobs.ts";
import type { AnonymousOption } from "../secured-data.ts";
import type { ScopeOptions } from "../snapshot/keyspace-access.ts";
import { onDisk } from "../snapshot/local-file.ts";
import { transferProgress } from "../snapshot/progress-bar.ts";
import {
  type CheckedFile,
  fileText,
  missingKeyspaces,
  summaryText,
} from "../snapshot/summary-text.ts";
import { type Terminal, write } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";

/** The suffix of the file until it is complete and checked. */
const UNFINISHED = ".part";

/** A file that lacks a keyspace must not replace the last one that has it. */
const INCOMPLETE = ".incomplete";

/** Up to this age of a snapshot, an export may ignore the time since it was saved, in ms. */
const EXPORT_AGE_MS_MAX: Millis = 600_000;

const RESCUE =
  "if the quorum is lost, add --serializable to save a surviving replica, which may lack the latest writes\n";

/** Saves all keyspaces or the chosen one to a file, and checks the file. */
export async function snapshotSave(
  terminal: Terminal,
  path: string,
  options: ScopeOptions & { readonly serializable?: boolean | undefined },
): Promise<number> {
  const { queryScope } = await import("../snapshot/keyspace-access.ts");
  const { fetchSnapshots, SnapshotFileWriter } = await import("@holdfast/client");
  const unfinished = `${path}${UNFINISHED}`;
  const scope = await queryScope(terminal, options);
  const isImplied = options.keyspaceFrom === "environment" && options.keyspace === undefined;
  if (isImplied && scope.placement?.keyspaces.length) {
    throw new UsageError(
      "HOLDFAST_KEYSPACE or the URL selects default, so the snapshot would lack the other keyspaces: remove that to save all of them, or add --keyspace default",
    );
  }
  const { serializable = false } = options;
  const rescue = serializable ? "" : RESCUE;
  try {
    const endpoints = endpointsOf(options, terminal);
    const progress = (label: string) => transferProgress(terminal, label);
    const failures = await SnapshotFileWriter.write(unfinished, (file) =>
      fetchSnapshots({
        file,
        endpoints,
        scope,
        progress,
        serializable,
        timeoutMs: timeoutOf(options),
      }),
    );
    const checked = await checkFile(terminal, unfinished);
    const isComplete = scope.chosen !== undefined || missingKeyspaces(checked) === undefined;
    const file = isComplete ? path : `${path}${INCOMPLETE}`;
    await onDisk(file, () => renameDurably(unfinished, file));
    await show(terminal, file, checked, options);
    if (options.keyspace !== undefined && checked.index === undefined)
      await write(
        terminal.err,
        "the file is missing the keyspace settings: only the cluster's root user can save them\n",
      );
    if (isComplete) return EXIT.ok;
    const reasons = failures.map((line) => `error: could not save ${line}\n`).join("");
    await write(
      terminal.err,
      `${reasons}${path} is unchanged, and ${file} contains the other keyspaces: check holdfast status, then retry\n${rescue}`,
    );
    return EXIT.unavailable;
  } catch (error) {
    await rm(unfinished, { force: true });
    if (["UNAVAILABLE", "TIMEOUT"].includes(codeOf(error))) await write(terminal.err, rescue);
    throw error;
  }
}

/** Checks a snapshot file and prints a summary. */
export async function snapshotStatus(
  terminal: Terminal,
  file: string,
  options: GlobalOptions,
): Promise<number> {
  await show(terminal, file, await checkFile(terminal, file), options);
  return EXIT.ok;
}

export async function checkFile(terminal: Terminal, file: string): Promise<CheckedFile> {
  const { readIndex, readSnapshot } = await import("@holdfast/backup");
  const index = await readIndex(file);
  using bar = transferProgress(terminal, "checking");
  const check = async (keyspace: string | undefined) => ({
    keyspace,
    ...(await readSnapshot(file, { keyspace, progress: (...at) => bar.update(...at) })),
  });
  const first = await check(index?.parts[0]?.keyspace);
  const others = [];
  for (const { keyspace } of index?.parts.slice(1) ?? []) others.push(await check(keyspace));
  return { index, snapshots: [first, ...others] };
}

async function show(
  terminal: Terminal,
  file: string,
  checked: CheckedFile,
  { output }: GlobalOptions,
): Promise<void> {
  await write(terminal.out, fileText(terminal, file, checked, output));
  const lacked = missingKeyspaces(checked);
  if (lacked !== undefined)
    await write(
      terminal.err,
      `warning: this snapshot is missing ${lacked}: run holdfast snapshot save without --keyspace to save all keyspaces\n`,
    );
}

/** Converts a snapshot file into a snapshot of etcd, and prints a summary. */
export async function snapshotExport(
  terminal: Terminal,
  file: string,
  etcdFile: string,
  options: ScopeOptions & AnonymousOption & { readonly trustClock?: boolean | undefined },
): Promise<number> {
  const { exportForEtcd, isSnapshotFile, readSnapshot } = await import("@holdfast/backup");
  // This also protects the input, under any name.
  for (const written of [etcdFile, `${etcdFile}${UNFINISHED}`]) {
    if (!(await isSnapshotFile(written))) continue;
    throw new UsageError(
      `the export would overwrite the snapshot ${written}: choose another name for the new file`,
    );
  }
  const { chooseInFile } = await import("../restore/restore-source.ts");
  const { keyspace } = await chooseInFile(file, options);
  using bar = transferProgress(terminal, "converting");
  const listener = { keyspace, progress: (...at: [number, number]) => bar.update(...at) };
  if (options.allowAnonymous !== true && (await readSnapshot(file, listener)).hasAuth) {
    throw new UsageError(
      "the snapshot is from a store that had users, but an export has none, so etcd would accept any client; add --allow-anonymous, and enable authentication in etcd before clients can reach it",
    );
  }
  const remainingMs = options.trustClock === true ? byThisClock : asSaved;
  const summary = await onDisk(etcdFile, () =>
    exportForEtcd(file, etcdFile, { ...listener, remainingMs }),
  );
  bar.stop();
  await write(terminal.out, summaryText(terminal, { ...summary, file: etcdFile }, options.output));
  await warnOfOmittedJobs(terminal, summary.jobs, {
    action: "export",
    remedy: "etcd has no queues, so let the workers finish them, and export a new snapshot",
  });
  return EXIT.ok;
}

function byThisClock(savedMs: Millis, ageMs: Millis): Millis {
  return savedMs - ageMs;
}

/** No cluster can confirm this machine's clock, so it must not expire a key (decision 76). */
function asSaved(savedMs: Millis, ageMs: Millis): Millis {
  const wouldRevive = savedMs > 0 && savedMs < ageMs;
  if (!wouldRevive && ageMs <= EXPORT_AGE_MS_MAX) return savedMs;
  const now = Date.now();
  const [savedAt, time] = [now - ageMs, now].map((ms) => new Date(ms).toISOString());
  throw new UsageError(
    `the snapshot has keys with a TTL, ${wouldRevive ? "which may have expired" : "and may be old"}: its last entry is from ${savedAt}, and this machine's clock shows ${time}; if that clock is right, add --trust-clock to subtract the difference from their TTLs`,
  );
}
