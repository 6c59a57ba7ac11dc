import { writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { RowListener } from "@holdfast/backup";
import { hexId } from "@holdfast/base";
import { EXIT } from "../exit-codes.ts";
import { endpointsOf, timeoutOf, wholeNumber } from "../global-options.ts";
import { printable } from "../output/printable.ts";
import { table } from "../output/table.ts";
import { progressBar } from "../snapshot/progress-bar.ts";
import type { PlannedState } from "../snapshot/restore-plan.ts";
import type { RestoredKeys } from "../snapshot/restore-prefix.ts";
import type { ArchivedState, SourceOptions } from "../snapshot/restore-source.ts";
import { countOf } from "../status/cluster-verdict.ts";
import { type Terminal, write } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";
import { keyspacesAt, withStore } from "../with-client.ts";
import { type SettingsOptions, settingsOf } from "./keyspace.ts";

/** Keeps the revisions of several restores in a row below 2^53. */
export const BUMP_MAX = 1_000_000_000_000_000;

export interface RestoreOptions extends SettingsOptions, SourceOptions {
  readonly bumpRevision?: string | undefined;
  readonly prefix?: string | undefined;
  readonly into?: string | undefined;
  readonly dryRun?: boolean | undefined;
  readonly replace?: boolean | undefined;
  readonly firstStart?: string | undefined;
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
  if (options.firstStart !== undefined && config === undefined)
    throw new UsageError("--first-start needs --config");
  if ((config ?? prefix) === undefined && name !== undefined)
    return restoreKeyspace(terminal, from, name, options);
  if ((config === undefined) === (prefix === undefined)) {
    throw new UsageError(
      "give --config for a new cluster, or --prefix for the running cluster, or --keyspace for a new keyspace in it",
    );
  }
  if (options.replace === true)
    throw new UsageError("--replace is for one keyspace: omit it, or --config and --prefix");
  if (Object.keys(givenSettings(options)).some((setting) => setting !== "replicas" || !config))
    throw new UsageError("only a new keyspace takes settings: omit them, or --config and --prefix");
  if (prefix !== undefined && options.bumpRevision !== undefined)
    throw new UsageError("--bump-revision needs --config");
  if (prefix !== undefined) return restoreKeys(terminal, from, { ...options, prefix });
  if (into !== undefined || dryRun === true) {
    throw new UsageError("--into and --dry-run need --prefix");
  }
  return restoreNodes(terminal, from, { ...options, config: config ?? "" });
}

/** A node that has only lost its disk must join its cluster, not replace it (decision 78). */
async function isNeeded(
  terminal: Terminal,
  { config, firstStart }: RestoreOptions & { readonly config: string },
): Promise<boolean> {
  if (firstStart === undefined) return true;
  const { isEmptyDirectory } = await import("@holdfast/backup");
  const { loadClusterConfig, resolveNodeConfig } = await import("@holdfast/config");
  const { awaitFounding } = await import("@holdfast/server");
  const resolved = resolveNodeConfig({
    config: await loadClusterConfig(config),
    nodeId: firstStart,
    env: terminal.env,
  });
  const reason = (await isEmptyDirectory(resolved.node.data))
    ? await awaitFounding(resolved, (reasons) => write(terminal.err, `waiting: ${reasons}\n`))
    : `${resolved.node.data} is not empty`;
  if (reason !== undefined) await write(terminal.err, `nothing to restore: ${reason}\n`);
  return reason === undefined;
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
  if (!(await isNeeded(terminal, options))) return EXIT.ok;
  const { restoreCluster } = await import("@holdfast/backup");
  const { loadClusterConfig } = await import("@holdfast/config");
  const { SystemRandom } = await import("@holdfast/base/node");
  const { pinoLogger } = await import("@holdfast/server");
  const { absentText, planRestore } = await import("../snapshot/restore-plan.ts");
  const sources = new Map<string | undefined, Source>();
  const readerOf = await readers(terminal, from, options, sources);
  const config = await loadClusterConfig(options.config);
  const plan = await planRestore(terminal, from, options);
  const { clusterId, revision, compactRevision, snapshot, ...named } = await restoreCluster({
    config,
    founder: options.firstStart,
    ...readerOf(plan),
    keyspaces: plan.keyspaces.map((each) => ({
      ...readerOf(each),
      settings: { ...each.settings, ...givenSettings(options) },
    })),
    absent: plan.absent?.map(({ id: _, problem: __, ...absent }) => absent),
    random: new SystemRandom(),
    logger: pinoLogger(() => "error"),
  });
  const nodes = config.nodes.flatMap(({ id, data }) =>
    id === (options.firstStart ?? id) ? { id, data } : [],
  );
  const source = sources.get(plan.keyspace);
  const restored = { revision: snapshot.revision, keys: snapshot.keys, ...source };
  const keyspaces = named.keyspaces.map(({ name, revision: first, snapshot: own }) => ({
    keyspace: name,
    revision: first,
    restored: { revision: own.revision, keys: own.keys, ...sources.get(name) },
  }));
  const absent = named.catalogue.absent ?? [];
  const lists = keyspaces.length + absent.length > 0 && { keyspaces, absent };
  const lines = keyspaces.map((each) => `${keyspaceLine(each, sources.get(each.keyspace))}\n`);
  const text =
    options.output === "json"
      ? `${JSON.stringify({ clusterId, revision, compactRevision, restored, nodes, ...lists })}\n`
      : `${lines.join("")}${sourceLine(source)}restored revision ${restored.revision}; ${countOf(restored.keys, "key")}; cluster ${hexId(clusterId)} starts at revision ${revision}; the directories of its nodes are ready\n\n${table(
          terminal,
          ["NODE", "DATA"],
          nodes.map(({ id, data }) => [id, data]),
        )}`;
  await write(terminal.out, text);
  if (keyspaces.length > 0)
    await write(
      terminal.err,
      "\neach keyspace has its own log, so their states are not of one common instant\n",
    );
  await write(terminal.err, absentText(from, plan, snapshot.otherKeyspaces, options));
  return plan.absent?.some(({ problem }) => problem !== undefined) ? EXIT.conflict : EXIT.ok;
}

/** Returns a function that makes the reader of a state. The readers fill `sources`. */
async function readers(
  terminal: Terminal,
  from: string,
  options: RestoreOptions,
  sources: Map<string | undefined, Source>,
) {
  const { decodeBackup, readSnapshot, startRevision } = await import("@holdfast/backup");
  const bump = await bumpOf(from, options);
  return ({ archived, keyspace }: PlannedState) => ({
    history: archived?.history.id,
    read: (rows: RowListener, directory: string) => {
      const bar = progressBar(terminal, "restoring");
      const reading =
        archived?.read(directory, (content, time) => {
          sources.set(keyspace, sourceOf(archived, time));
          return decodeBackup(from, content, rows);
        }) ??
        readSnapshot(
          from,
          { rows, keyspace, progress: (...at) => bar.update(...at) },
          { parent: directory },
        );
      return reading
        .finally(() => bar.stop())
        .catch((failure: unknown) => {
          if (keyspace !== options.keyspace && keyspace !== "default")
            terminal.err.write(
              `the restore of the keyspace ${keyspace} has failed; with --keyspace default you can restore the keyspaces one by one\n`,
            );
          throw failure;
        });
    },
    startAfter: (restored: number) =>
      bump === undefined
        ? startRevision(Math.max(restored, archived?.highestRevision ?? 0), Date.now())
        : restored + bump,
  });
}

function keyspaceLine(
  {
    keyspace,
    revision,
    restored,
  }: { keyspace: string; revision: number; restored: { revision: number; keys: number } },
  source: Source | undefined,
): string {
  return `${sourceLine(source)}restored revision ${restored.revision}; ${countOf(restored.keys, "key")}; keyspace ${keyspace} starts at revision ${revision}`;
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
  const { chooseInFile, findArchivedState, isTarget } = await import(
    "../snapshot/restore-source.ts"
  );
  const { keyspace = options.keyspace, settings: ofFile } = await chooseInFile(from, options);
  const keyspaces = await keyspacesAt(endpointsOf(options, terminal), timeoutOf(options));
  const placement = await keyspaces.placement();
  const existing = placement.keyspaces.find((each) => each.name === name);
  const kept = existing ?? placement.absent?.find((each) => each.name === name);
  await checkIsOf(name, from, options, kept !== undefined);
  // The target may also have this name from other clusters.
  const isInPlace = options.replace && existing && name === keyspace && isTarget(from);
  const cluster = options.cluster ?? (isInPlace ? hexId(existing.id) : undefined);
  const archived = await findArchivedState(terminal, from, { ...options, cluster });
  const saved = archived?.settings ?? ofFile;
  if ((kept ?? saved) === undefined && options.output !== "json")
    await write(terminal.err, "the backup has no settings of a keyspace, so the defaults apply\n");
  // A user is bound to one keyspace, and must not get the copy by accident.
  const ofBackup = { replicas: 3, ...saved, ...(name !== keyspace && { users: [] }) };
  const request = {
    // The cluster applies the settings that it has kept. They are newer than those of the backup.
    ...(kept === undefined ? ofBackup : { replicas: kept.replicas }),
    ...givenSettings(options),
    replace: options.replace,
    bumpRevision: await bumpOf(from, options),
    highestRevision: archived?.highestRevision ?? 0,
    history: archived?.history.id ?? "",
  };
  const send = (content: AsyncIterable<Uint8Array>) => keyspaces.restore(name, content, request);
  const bar = progressBar(terminal, "restoring");
  let source: Source | undefined;
  const restoring =
    archived?.read(tmpdir(), (content, time) => {
      source = sourceOf(archived, time);
      return send(content);
    }) ?? withSnapshotContent(from, { keyspace, progress: (...at) => bar.update(...at) }, send);
  const { revision, restored } = await restoring.finally(() => bar.stop());
  const text =
    options.output === "json"
      ? JSON.stringify({ keyspace: name, revision, restored: { ...restored, ...source } })
      : keyspaceLine({ keyspace: name, revision, restored }, source);
  await write(terminal.out, `${text}\n`);
  return EXIT.ok;
}

/** A tenant must not get the data of another keyspace by accident. */
async function checkIsOf(
  name: string,
  from: string,
  options: RestoreOptions,
  isKnown: boolean,
): Promise<void> {
  if (options.into !== undefined) return;
  const { hasOtherKeyspaces } = await import("@holdfast/backup");
  const { chooseInFile } = await import("../snapshot/restore-source.ts");
  const { keyspace } = await chooseInFile(from, options);
  const source = keyspace ?? ((await hasOtherKeyspaces(from)) ? "default" : name);
  if (source === name || (source !== "default" && !isKnown)) return;
  throw new UsageError(
    `${from} has only the keyspace ${source}: use a backup of ${name}, or copy these data with --into ${name}`,
  );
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
  const { chooseInFile, findArchivedState } = await import("../snapshot/restore-source.ts");
  const { keyspace } = await chooseInFile(from, options);
  const { withDirectory } = await import("@holdfast/backup");
  const archived = await findArchivedState(terminal, from, options);
  const bar = progressBar(terminal, isDryRun ? "comparing" : "restoring");
  const restoreFile = (file: string): Promise<RestoredKeys> =>
    withStore(terminal, options, (store) =>
      restorePrefix({
        store,
        file,
        keyspace,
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
  { created, replaced, equal, leased, expired }: RestoredKeys,
  { prefix, isDryRun }: { readonly prefix: string; readonly isDryRun: boolean },
): string {
  if (created + replaced + equal + leased + expired === 0) {
    return `no key starts with ${prefix} in this snapshot; nothing to restore\n`;
  }
  const would = isDryRun ? "would be " : "";
  const left = leased === 0 ? "" : `; ${leased} with a lease left out`;
  const ended = expired === 0 ? "" : `; ${expired} left out whose time to live has ended`;
  return `keys ${would}created: ${created}, ${would}replaced: ${replaced}, already equal: ${equal}${left}${ended}\n`;
}
