import { open, rename, rm } from "node:fs/promises";
import { HoldfastError, messageOf } from "@holdfast/base";
import { EXIT } from "../exit-codes.ts";
import { endpointsOf, type GivenGlobals } from "../global-options.ts";
import { progressBar } from "../snapshot/progress-bar.ts";
import { otherKeyspacesWarning, summaryText } from "../snapshot/summary-text.ts";
import { type Terminal, write } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";

/** The suffix of the file until it is complete and checked. */
const UNFINISHED = ".part";

/** Saves a snapshot of the first responding node to a file, and checks the file. */
export async function snapshotSave(
  terminal: Terminal,
  path: string,
  options: GivenGlobals,
): Promise<number> {
  const unfinished = `${path}${UNFINISHED}`;
  try {
    await fetchTo(unfinished, terminal, endpointsOf(options, terminal));
    const { readSnapshot } = await import("@holdfast/backup");
    const summary = await readSnapshot(unfinished, {});
    await onDisk(path, () => rename(unfinished, path));
    await write(terminal.out, summaryText(terminal, { ...summary, file: path }, options.output));
    await write(terminal.err, otherKeyspacesWarning(summary));
    return EXIT.ok;
  } catch (failure) {
    await rm(unfinished, { force: true });
    throw failure;
  }
}

/**
 * Tries the nodes in order, and prefers the error of one that responded if all fail. If the local
 * file fails, tries no other node.
 */
async function fetchTo(
  path: string,
  terminal: Terminal,
  endpoints: readonly string[],
): Promise<void> {
  const { RequestError } = await import("@holdfast/client");
  const failures: HoldfastError[] = [];
  for (const endpoint of endpoints) {
    try {
      return await fetchFrom(endpoint, path, terminal);
    } catch (failure) {
      if (!(failure instanceof RequestError)) throw failure;
      failures.push(failure);
    }
  }
  throw failures.find(({ code }) => code !== "UNAVAILABLE") ?? failures.at(-1);
}

async function fetchFrom(endpoint: string, path: string, terminal: Terminal): Promise<void> {
  const { EtcdEndpoint } = await import("@holdfast/client");
  using node = new EtcdEndpoint(endpoint);
  // Another user may have created this file in a shared directory, and could read it. A new file is
  // private.
  await onDisk(path, () => rm(path, { force: true }));
  const file = await onDisk(path, () => open(path, "wx"));
  const bar = progressBar(terminal, `saving from ${endpoint}`);
  try {
    let bytes = 0;
    for await (const part of node.snapshot()) {
      await onDisk(path, () => file.writeFile(part.bytes));
      bytes += part.bytes.length;
      bar.update(bytes, bytes + part.remainingBytes);
    }
    await onDisk(path, () => file.sync());
  } finally {
    bar.stop();
    await file.close();
  }
}

/** Runs `work`. If it fails, the error names the path. */
async function onDisk<Result>(path: string, work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (failure) {
    if (failure instanceof HoldfastError) throw failure;
    throw new LocalFileError(`${path}: ${messageOf(failure)}`, { cause: failure });
  }
}

class LocalFileError extends HoldfastError {
  readonly code = "FILE_UNUSABLE";
  readonly outcome = "not-applied";
}

/** Checks a snapshot file and prints a summary. */
export async function snapshotStatus(
  terminal: Terminal,
  file: string,
  options: GivenGlobals,
): Promise<number> {
  const { readSnapshot } = await import("@holdfast/backup");
  const bar = progressBar(terminal, "checking");
  try {
    const summary = await readSnapshot(file, { progress: (...at) => bar.update(...at) });
    bar.stop();
    await write(terminal.out, summaryText(terminal, { ...summary, file }, options.output));
    await write(terminal.err, otherKeyspacesWarning(summary));
    return EXIT.ok;
  } finally {
    bar.stop();
  }
}

/** Converts a snapshot file into a snapshot of etcd, and prints a summary. */
export async function snapshotExport(
  terminal: Terminal,
  file: string,
  etcdFile: string,
  options: GivenGlobals,
): Promise<number> {
  const { exportForEtcd, isSnapshotFile } = await import("@holdfast/backup");
  // This also protects the input, under any name.
  for (const written of [etcdFile, `${etcdFile}${UNFINISHED}`]) {
    if (!(await isSnapshotFile(written))) continue;
    throw new UsageError(
      `the export would overwrite the snapshot ${written}: choose another name for the new file`,
    );
  }
  const bar = progressBar(terminal, "converting");
  try {
    const convert = () => exportForEtcd(file, etcdFile, (...at) => bar.update(...at));
    const summary = await onDisk(etcdFile, convert);
    bar.stop();
    if (summary.hasAuth) {
      await write(
        terminal.err,
        "warning: the export has no users and roles, so etcd will answer everybody: create them and enable authentication before clients can connect\n",
      );
    }
    await write(
      terminal.out,
      summaryText(terminal, { ...summary, file: etcdFile }, options.output),
    );
    return EXIT.ok;
  } finally {
    bar.stop();
  }
}
