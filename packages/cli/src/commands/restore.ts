import { writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { hexId } from "@holdfast/base";
import { EXIT } from "../exit-codes.ts";
import { type GivenGlobals, wholeNumber } from "../global-options.ts";
import { printable } from "../output/printable.ts";
import { table } from "../output/table.ts";
import { progressBar } from "../snapshot/progress-bar.ts";
import type { RestoredKeys } from "../snapshot/restore-prefix.ts";
import type { ArchivedState, SourceOptions } from "../snapshot/restore-source.ts";
import { countOf } from "../status/cluster-verdict.ts";
import { type Terminal, write } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";
import { withStore } from "../with-client.ts";

/** Keeps the revisions of several restores in a row below 2^53. */
const BUMP_MAX = 1_000_000_000_000_000;

export interface RestoreOptions extends GivenGlobals, SourceOptions {
  readonly config?: string | undefined;
  readonly bumpRevision?: string | undefined;
  readonly prefix?: string | undefined;
  readonly into?: string | undefined;
  readonly dryRun?: boolean | undefined;
}

/** Creates a new cluster from a snapshot or a backup, or writes some of its keys to the running cluster. */
export async function restore(
  terminal: Terminal,
  from: string,
  options: RestoreOptions,
): Promise<number> {
  const { config, prefix, into, dryRun } = options;
  if ((config === undefined) === (prefix === undefined)) {
    throw new UsageError("give --config for a new cluster, or --prefix for the running cluster");
  }
  if (prefix !== undefined && options.bumpRevision !== undefined)
    throw new UsageError("--bump-revision needs --config");
  if (prefix !== undefined) return restoreKeys(terminal, from, { ...options, prefix });
  if (into !== undefined || dryRun === true) {
    throw new UsageError("--into and --dry-run need --prefix");
  }
  return restoreNodes(terminal, from, { ...options, config: config ?? "" });
}

/** Creates the data directories of a new cluster. */
async function restoreNodes(
  terminal: Terminal,
  from: string,
  options: RestoreOptions & { readonly config: string },
): Promise<number> {
  const { decodeBackup, isEtcdSnapshot, readSnapshot, restoreCluster, startRevision } =
    await import("@holdfast/backup");
  // After a move from etcd, watches must resume at their revisions.
  const given = options.bumpRevision ?? ((await isEtcdSnapshot(from)) ? "0" : undefined);
  const bump = given === undefined ? undefined : wholeNumber("--bump-revision", given, 0, BUMP_MAX);
  const { loadClusterConfig } = await import("@holdfast/config");
  const { SystemRandom } = await import("@holdfast/base/node");
  const { pinoLogger } = await import("@holdfast/server");
  const { findArchivedState } = await import("../snapshot/restore-source.ts");
  const config = await loadClusterConfig(options.config);
  const archived = await findArchivedState(terminal, from, options);
  const bar = progressBar(terminal, "restoring");
  let source: Source | undefined;
  const { clusterId, revision, compactRevision, snapshot } = await restoreCluster({
    config,
    history: archived?.history.id,
    read: (rows, directory) =>
      archived?.read(directory, (content, time) => {
        source = sourceOf(archived, time);
        return decodeBackup(from, content, rows);
      }) ?? readSnapshot(from, { rows, progress: (...at) => bar.update(...at) }, directory),
    startAfter: (restored) =>
      bump === undefined
        ? startRevision(Math.max(restored, archived?.highestRevision ?? 0), Date.now())
        : restored + bump,
    random: new SystemRandom(),
    logger: pinoLogger(() => "error"),
  }).finally(() => bar.stop());
  const nodes = config.nodes.map(({ id, data }) => ({ id, data }));
  const restored = { revision: snapshot.revision, keys: snapshot.keys, ...source };
  const text =
    options.output === "json"
      ? `${JSON.stringify({ clusterId, revision, compactRevision, restored, nodes })}\n`
      : `${sourceLine(source)}restored revision ${restored.revision}; ${countOf(restored.keys, "key")}; cluster ${hexId(clusterId)} starts at revision ${revision}; the directories of its nodes are ready\n\n${table(
          terminal,
          ["NODE", "DATA"],
          nodes.map(({ id, data }) => [id, data]),
        )}`;
  await write(terminal.out, text);
  return EXIT.ok;
}

/** Which state of a continuous backup was restored. */
interface Source {
  readonly history: string;
  readonly name: string | undefined;
  /** In UTC. */
  readonly time: string;
}

function sourceOf({ history }: ArchivedState, time: number): Source {
  return {
    history: history.id,
    name: history.origin?.clusterName,
    time: new Date(time).toISOString(),
  };
}

function sourceLine(source: Source | undefined): string {
  if (source === undefined) return "";
  return `read the state of ${source.time} from the backup of cluster ${source.history} (${source.name ?? "name unknown"})\n`;
}

async function restoreKeys(
  terminal: Terminal,
  from: string,
  options: RestoreOptions & { readonly prefix: string },
): Promise<number> {
  const { prefix, into = prefix, dryRun: isDryRun = false, output } = options;
  const { restorePrefix } = await import("../snapshot/restore-prefix.ts");
  const { findArchivedState } = await import("../snapshot/restore-source.ts");
  const { withDirectory } = await import("@holdfast/backup");
  const archived = await findArchivedState(terminal, from, options);
  const bar = progressBar(terminal, isDryRun ? "comparing" : "restoring");
  const restoreFile = (file: string): Promise<RestoredKeys> =>
    withStore(terminal, options, (store) =>
      restorePrefix({
        store,
        file,
        prefix,
        into,
        isDryRun,
        progress: (...at) => bar.update(...at),
        restored: async (key, as) => {
          if (isDryRun && output !== "json")
            await write(terminal.out, `${as}\t${printable(key)}\n`);
        },
      }),
    );
  try {
    let source: Source | undefined;
    const keys = await (archived === undefined
      ? restoreFile(from)
      : withDirectory(tmpdir(), async (directory) => {
          const file = join(directory, "restored.db");
          await archived.read(directory, (content, time) => {
            source = sourceOf(archived, time);
            return writeFile(file, content);
          });
          return restoreFile(file);
        }));
    bar.stop();
    const text =
      output === "json"
        ? `${JSON.stringify({ ...keys, restored: source })}\n`
        : sourceLine(source) + summary(keys, { prefix, isDryRun });
    await write(terminal.out, text);
    return EXIT.ok;
  } finally {
    bar.stop();
  }
}

function summary(
  { created, replaced, equal, leased }: RestoredKeys,
  { prefix, isDryRun }: { readonly prefix: string; readonly isDryRun: boolean },
): string {
  if (created + replaced + equal + leased === 0) {
    return `no key starts with ${prefix} in this snapshot; nothing to restore\n`;
  }
  const would = isDryRun ? "would be " : "";
  const left = leased === 0 ? "" : `; ${leased} with a lease left out`;
  return `keys ${would}created: ${created}, ${would}replaced: ${replaced}, already equal: ${equal}${left}\n`;
}
