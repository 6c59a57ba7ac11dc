import { writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { hexId } from "@holdfast/base";
import { EXIT } from "../exit-codes.ts";
import { endpointsOf, timeoutOf, wholeNumber } from "../global-options.ts";
import { printable } from "../output/printable.ts";
import { table } from "../output/table.ts";
import { progressBar } from "../snapshot/progress-bar.ts";
import type { RestoredKeys } from "../snapshot/restore-prefix.ts";
import type { ArchivedState, SourceOptions } from "../snapshot/restore-source.ts";
import { otherKeyspacesWarning } from "../snapshot/summary-text.ts";
import { countOf } from "../status/cluster-verdict.ts";
import { type Terminal, write } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";
import { keyspacesAt, withStore } from "../with-client.ts";
import { type SettingsOptions, settingsOf } from "./keyspace.ts";

/** Keeps the revisions of several restores in a row below 2^53. */
const BUMP_MAX = 1_000_000_000_000_000;

export interface RestoreOptions extends SettingsOptions, SourceOptions {
  readonly bumpRevision?: string | undefined;
  readonly prefix?: string | undefined;
  readonly into?: string | undefined;
  readonly dryRun?: boolean | undefined;
}

/**
 * Creates a new cluster or keyspace from a snapshot or a backup, or writes some of its keys to the
 * running cluster.
 */
export async function restore(
  terminal: Terminal,
  from: string,
  options: RestoreOptions,
): Promise<number> {
  const { config, prefix, into, dryRun } = options;
  const name = into ?? options.keyspace;
  if ((config ?? prefix) === undefined && name !== undefined)
    return restoreKeyspace(terminal, from, name, options);
  if ((config === undefined) === (prefix === undefined)) {
    throw new UsageError(
      "give --config for a new cluster, or --prefix for the running cluster, or --keyspace for a new keyspace in it",
    );
  }
  if (Object.keys(givenSettings(options)).length > 0)
    throw new UsageError("only a new keyspace takes settings: omit them, or --config and --prefix");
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
  if (options.keyspace !== undefined && options.keyspaceFrom === "environment") {
    throw new UsageError(
      `HOLDFAST_KEYSPACE does not choose the data of a new cluster: unset it, or add --keyspace default or --keyspace ${options.keyspace}`,
    );
  }
  const { decodeBackup, readSnapshot, restoreCluster, startRevision } = await import(
    "@holdfast/backup"
  );
  const bump = await bumpOf(from, options);
  const { loadClusterConfig } = await import("@holdfast/config");
  const { SystemRandom } = await import("@holdfast/base/node");
  const { pinoLogger } = await import("@holdfast/server");
  const { findArchivedState } = await import("../snapshot/restore-source.ts");
  const config = await loadClusterConfig(options.config);
  const archived = await findArchivedState(terminal, from, options);
  const others = (await archived?.otherKeyspaces()) ?? [];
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
  await write(terminal.err, otherKeyspacesWarning(snapshot) + nextRestores(from, others, options));
  return EXIT.ok;
}

/** Returns the commands that complete the restore of a cluster. */
function nextRestores(
  from: string,
  keyspaces: Awaited<ReturnType<ArchivedState["otherKeyspaces"]>>,
  { at }: RestoreOptions,
): string {
  if (keyspaces.length === 0) return "";
  const commands = keyspaces.map(({ name, isDropped }) => {
    const command = `holdfast snapshot restore '${from}' --keyspace ${name}${at === undefined ? "" : ` --at '${at}'`}`;
    return `  ${isDropped ? "# was dropped: " : ""}${command}\n`;
  });
  return `\nwarning: the new cluster has only the keyspace default. Start it, then restore the named keyspaces:\n${commands.join("")}`;
}

async function bumpOf(from: string, { bumpRevision }: RestoreOptions): Promise<number | undefined> {
  const { isEtcdSnapshot } = await import("@holdfast/backup");
  if (bumpRevision !== undefined) return wholeNumber("--bump-revision", bumpRevision, 0, BUMP_MAX);
  // After a move from etcd, watches must resume at their revisions.
  return (await isEtcdSnapshot(from)) ? 0 : undefined;
}

/** Creates a keyspace in the running cluster. */
async function restoreKeyspace(
  terminal: Terminal,
  from: string,
  name: string,
  options: RestoreOptions,
): Promise<number> {
  if (options.dryRun === true) throw new UsageError("--dry-run needs --prefix");
  const { withSnapshotContent } = await import("@holdfast/backup");
  const { findArchivedState } = await import("../snapshot/restore-source.ts");
  const archived = await findArchivedState(terminal, from, options);
  if (archived !== undefined && archived.settings === undefined)
    await write(terminal.err, "the backup has no settings of a keyspace, so the defaults apply\n");
  const request = {
    replicas: 3,
    ...archived?.settings,
    // A user is bound to one keyspace, and must not get the copy by accident.
    ...(name !== options.keyspace && { users: [] }),
    ...givenSettings(options),
    bumpRevision: await bumpOf(from, options),
    highestRevision: archived?.highestRevision ?? 0,
    history: archived?.history.id ?? "",
  };
  const keyspaces = await keyspacesAt(endpointsOf(options, terminal), timeoutOf(options));
  const send = (content: AsyncIterable<Uint8Array>) => keyspaces.restore(name, content, request);
  const bar = progressBar(terminal, "restoring");
  let source: Source | undefined;
  const restoring =
    archived?.read(tmpdir(), (content, time) => {
      source = sourceOf(archived, time);
      return send(content);
    }) ?? withSnapshotContent(from, { progress: (...at) => bar.update(...at) }, send);
  const { revision, restored } = await restoring.finally(() => bar.stop());
  const text =
    options.output === "json"
      ? JSON.stringify({ keyspace: name, revision, restored: { ...restored, ...source } })
      : `${sourceLine(source)}restored revision ${restored.revision}; ${countOf(restored.keys, "key")}; keyspace ${name} starts at revision ${revision}`;
  await write(terminal.out, `${text}\n`);
  return EXIT.ok;
}

/** Returns only those settings of a keyspace that the command line has. */
function givenSettings(options: RestoreOptions): object {
  const all = { ...settingsOf(options), replicas: options.replicas && Number(options.replicas) };
  return Object.fromEntries(Object.entries(all).filter(([, value]) => value !== undefined));
}

/** Which state of a continuous backup was restored. */
interface Source {
  readonly history: string;
  readonly keyspace: string | undefined;
  readonly name: string | undefined;
  /** In UTC. */
  readonly time: string;
}

function sourceOf({ history, keyspace }: ArchivedState, time: number): Source {
  return {
    history: history.id,
    keyspace,
    name: history.origin?.clusterName,
    time: new Date(time).toISOString(),
  };
}

function sourceLine(source: Source | undefined): string {
  if (source === undefined) return "";
  const keyspace = source.keyspace === undefined ? "" : `keyspace ${source.keyspace}, `;
  return `read the state of ${source.time} from the backup of ${keyspace}cluster ${source.history} (${source.name ?? "name unknown"})\n`;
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
