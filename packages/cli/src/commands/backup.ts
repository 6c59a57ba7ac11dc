import type { ArchiveObject, History } from "@holdfast/backup";
import { codeOf, HoldfastError, hexId, silentLogger } from "@holdfast/base";
import type { EndpointHash, NodeUp } from "@holdfast/client";
import { EXIT } from "../exit-codes.ts";
import { endpointsOf, type GivenGlobals, timeoutOf } from "../global-options.ts";
import { ask } from "../status/ask-cluster.ts";
import { countOf } from "../status/cluster-verdict.ts";
import { type Terminal, write } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";

interface BackupOptions extends GivenGlobals {
  readonly cluster?: string | undefined;
}

/**
 * Shows which states the continuous backups of a target can restore.
 *
 * @returns the exit status for the backup that was written last: 2 if it can restore nothing, 3 if
 * not its newest state
 */
export async function backupStatus(
  terminal: Terminal,
  target: string,
  options: BackupOptions,
): Promise<number> {
  const { namedHistories } = await import("@holdfast/backup");
  const { noBackupAt, readTarget } = await import("../snapshot/backup-target.ts");
  const { histories, keyspaces } = await readTarget(target, options);
  const shown = lastWrittenFirst(namedHistories(histories, options.cluster));
  const [latest, ...others] = shown;
  const text =
    options.output === "json"
      ? JSON.stringify({
          restorable: [],
          ...(latest && historyJson(latest)),
          others: others.map(historyJson),
          ...(keyspaces.length > 0 && { keyspaces }),
        })
      : shown.map((each) => historyText(each, options.keyspace)).join("\n\n") ||
        noBackupAt(target, options.keyspace);
  await write(terminal.out, `${text}\n`);
  await write(terminal.err, otherKeyspacesNote(keyspaces));
  if (latest === undefined || latest.intact.ranges().length === 0) return EXIT.notFound;
  return latest.isComplete ? EXIT.ok : EXIT.conflict;
}

function otherKeyspacesNote(keyspaces: readonly string[]): string {
  if (keyspaces.length === 0) return "";
  return `this covers only the keyspace default; add --keyspace for the backups of ${keyspaces.join(", ")}\n`;
}

function lastWrittenFirst(histories: readonly History[]): readonly History[] {
  const writtenAt = ({ newest, beganAt }: History): number => newest?.time ?? beganAt;
  return histories.toSorted((a, b) => writtenAt(b) - writtenAt(a));
}

function historyJson(history: History): object {
  const drill = history.all("drills").at(-1);
  return {
    cluster: history.cluster,
    history: history.id,
    name: history.origin?.clusterName,
    restoredFrom: history.origin?.restoredFrom,
    restorable: history.intact.ranges().map(({ from, to }) => ({ from: json(from), to: json(to) })),
    isComplete: history.isComplete,
    drill: drill && json(drill),
  };
}

function historyText(history: History, keyspace: string | undefined): string {
  const title = `${keyspace === undefined ? "" : `keyspace ${keyspace}, `}cluster ${history.id} (${history.title})`;
  const ranges = history.intact.ranges();
  const damage = history.objects
    .filter(({ isDamaged }) => isDamaged)
    .map((object) => `  damaged: an object in ${object.kind}, of revision ${object.revision}`);
  if (ranges.length === 0) {
    const why =
      "nothing of it can be restored; if its leader cannot save a snapshot, holdfast events says why";
    return [`${title} has ${history.intact.describe()}`, ...damage, why].join("\n");
  }
  const lines = ranges.flatMap(({ from, to }, at) => [
    ...(at === 0 ? [] : ["  a gap: the states in between cannot be restored"]),
    `  revision ${from.revision} of ${timeOf(from)} to revision ${to.revision} of ${timeOf(to)}, ${ageOf(to)} ago`,
  ]);
  if (!history.isComplete) {
    lines.push(
      `  a gap: entries are missing, so the later states up to revision ${history.newest?.revision} cannot be restored`,
    );
  }
  const drill = history.all("drills").at(-1);
  const tested =
    drill === undefined
      ? "no restore has been tested yet"
      : `the last tested restore was ${ageOf(drill)} ago, of revision ${drill.revision}`;
  return [`${title}; every state can be restored from`, ...lines, ...damage, tested].join("\n");
}

/** A drill has restored the backup, and found no cluster to compare it with. */
class NotComparedError extends HoldfastError {
  readonly code = "UNAVAILABLE";
  readonly outcome = "not-applied";
}

/** How long a node may take to hash its data, in ms. */
const HASH_MS_MAX = 600_000;

/**
 * Restores a continuous backup into a temporary directory, and compares the data with those of the
 * running cluster.
 */
export async function backupDrill(
  terminal: Terminal,
  target: string,
  options: BackupOptions,
): Promise<number> {
  const backup = await import("@holdfast/backup");
  const { noBackupAt, readTarget } = await import("../snapshot/backup-target.ts");
  const { store, histories, keyspaces } = await readTarget(target, options);
  if (histories.length === 0)
    throw new backup.NotRestorableError(noBackupAt(target, options.keyspace));
  const host = backup.systemHost(store, silentLogger);
  const nodes = await Promise.all(
    endpointsOf(options, terminal).map((address) => ask(address, timeoutOf(options))),
  );
  const up = nodes
    .filter((node) => node.kind === "up")
    .sort((a, b) => Number(b.isLeader) - Number(a.isLeader));
  const [first] = up;
  if (first === undefined) {
    await throwIfRefused(nodes, timeoutOf(options));
    const revision = await backup.drillWithoutCluster(
      host,
      backup.chooseHistory(histories, options.cluster),
    );
    const reasons = nodes.flatMap((node) =>
      node.kind === "down" ? `${node.endpoint}: ${node.reason}` : [],
    );
    throw new NotComparedError(
      `the backup is undamaged and revision ${revision} can be restored, but no node responded to compare the data: ${reasons.join("; ")}`,
    );
  }
  const named = lastWrittenFirst(backup.namedHistories(histories, options.cluster));
  const history = named.find(({ cluster }) => cluster === hexId(first.clusterId));
  if (history === undefined) {
    throw new UsageError(
      `${first.endpoint} belongs to cluster ${hexId(first.clusterId)}, which wrote none of these backups; check --endpoints and the target:\n${backup.listHistories(named)}`,
    );
  }
  const members = up.filter(({ clusterId }) => clusterId === first.clusterId);
  const hashAt = (revision: number) => hashOfCluster(members, revision);
  const passed = await backup.runDrill(host, { history, revision: first.revision, hashAt });
  const { revision, earlierRevision, objects, bytes, seconds } = passed;
  const earlier = earlierRevision === undefined ? "" : `, and so does revision ${earlierRevision}`;
  const text =
    options.output === "json"
      ? JSON.stringify({ history: history.id, ...passed })
      : `PASSED: revision ${revision} was restored and equals the cluster${earlier}; no damage in ${countOf(objects, "object")} with ${bytes} B; ${seconds.toFixed(1)} s`;
  await write(terminal.out, `${text}\n`);
  await write(terminal.err, otherKeyspacesNote(keyspaces));
  if (named.length > 1) {
    await write(
      terminal.err,
      `the drill tested cluster ${history.id}; the target has other backups too: see holdfast backup status\n`,
    );
  }
  return EXIT.ok;
}

/** A node that demands a log-in has no status either. */
async function throwIfRefused(
  nodes: readonly { readonly endpoint: string }[],
  timeoutMs: number,
): Promise<void> {
  const { EtcdEndpoint } = await import("@holdfast/client");
  const tryNode = async (endpoint: string): Promise<void> => {
    using node = new EtcdEndpoint(endpoint);
    await node.hashKv(1, { timeoutMs }).catch((failure: unknown) => {
      if (["NOT_AUTHENTICATED", "PERMISSION_DENIED"].includes(codeOf(failure))) throw failure;
    });
  };
  await Promise.all(nodes.map(({ endpoint }) => tryNode(endpoint)));
}

/**
 * Returns the hash that the first responding node has at a revision; `undefined` if it does not
 * have the revision any more, or not yet.
 */
async function hashOfCluster(
  nodes: readonly NodeUp[],
  revision: number,
): Promise<EndpointHash | undefined> {
  const { EtcdEndpoint } = await import("@holdfast/client");
  for (const [at, { endpoint }] of nodes.entries()) {
    using node = new EtcdEndpoint(endpoint);
    try {
      return await node.hashKv(revision, { timeoutMs: HASH_MS_MAX });
    } catch (failure) {
      if (["COMPACTED", "FUTURE_REVISION"].includes(codeOf(failure))) return undefined;
      if (at === nodes.length - 1) throw failure;
    }
  }
  return undefined;
}

function json(object: ArchiveObject): { readonly revision: number; readonly time: string } {
  return { revision: object.revision, time: timeOf(object) };
}

function timeOf({ time }: ArchiveObject): string {
  return new Date(time).toISOString();
}

/** Rounded down to the largest unit. */
function ageOf({ time }: ArchiveObject): string {
  const seconds = Math.max(0, (Date.now() - time) / 1000);
  if (seconds < 60) return `${seconds.toFixed(1)} s`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min`;
  return `${Math.floor(seconds / 3600)} h`;
}
