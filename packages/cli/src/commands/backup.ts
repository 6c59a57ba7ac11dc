import { codeOf, HoldfastError, messageOf, silentLogger } from "@holdfast/base";
import type { EndpointHash } from "@holdfast/client";
import type { ArchiveObject } from "@holdfast/server";
import { EXIT } from "../exit-codes.ts";
import { endpointsOf, type GivenGlobals, timeoutOf } from "../global-options.ts";
import { ask } from "../status/ask-cluster.ts";
import { countOf } from "../status/cluster-verdict.ts";
import { type Terminal, write } from "../terminal.ts";

/**
 * Shows which states a continuous backup can restore.
 *
 * @returns the exit status: 2 if there is none
 */
export async function backupStatus(
  terminal: Terminal,
  target: string,
  options: GivenGlobals & { readonly cluster?: string | undefined },
): Promise<number> {
  const { ArchiveContents, openBackupStore } = await import("@holdfast/server");
  const contents = await ArchiveContents.read(openBackupStore(target), options.cluster);
  const { cluster, earlier, drill } = contents;
  const ranges = contents.ranges();
  const exitCode = ranges.length === 0 ? EXIT.notFound : EXIT.ok;
  if (options.output === "json") {
    const restorable = ranges.map(({ from, to }) => ({ from: json(from), to: json(to) }));
    await write(
      terminal.out,
      `${JSON.stringify({ cluster, restorable, drill: drill && json(drill), earlier })}\n`,
    );
    return exitCode;
  }
  const lines = ranges.map(
    ({ from, to }) =>
      `  revision ${from.revision} of ${timeOf(from)} to revision ${to.revision} of ${timeOf(to)}, ${ageOf(to)} ago`,
  );
  const text =
    ranges.length === 0
      ? `${target} has no complete snapshot, so nothing can be restored; the leader tries every 30 s to save one, and logs why it fails`
      : [
          `cluster ${cluster}; every state can be restored from`,
          ...lines,
          drill === undefined
            ? "no restore has been tested yet"
            : `the last tested restore was ${ageOf(drill)} ago, of revision ${drill.revision}`,
          ...(earlier.length === 0
            ? []
            : [`the target also has earlier clusters, for --cluster: ${earlier.join(", ")}`]),
        ].join("\n");
  await write(terminal.out, `${text}\n`);
  return exitCode;
}

/** A drill has restored the backup, and found no cluster to compare it with. */
class NotComparedError extends HoldfastError {
  readonly code = "UNAVAILABLE";
  readonly outcome = "not-applied";
}

/** How long a node may take to hash its data, in ms. */
const HASH_MS_MAX = 600_000;

/** Restores a continuous backup into a temporary directory, and compares the data with those of the running cluster. */
export async function backupDrill(
  terminal: Terminal,
  target: string,
  options: GivenGlobals,
): Promise<number> {
  const { openBackupStore, runDrill } = await import("@holdfast/server");
  const endpoints = endpointsOf(options, terminal);
  const hashAt = (revision: number) => hashOfCluster(endpoints, revision, timeoutOf(options));
  const store = openBackupStore(target);
  const passed = await runDrill({ store, logger: silentLogger, hashAt });
  const { revision, objects, bytes, seconds } = passed;
  const text =
    options.output === "json"
      ? JSON.stringify(passed)
      : `PASSED: revision ${revision} was restored and equals the cluster; no damage in ${countOf(objects, "object")} with ${bytes} B; ${seconds.toFixed(1)} s`;
  await write(terminal.out, `${text}\n`);
  return EXIT.ok;
}

/** Returns the hash that the first responding node has at a revision; `undefined` if it does not have the revision any more, or not yet. */
async function hashOfCluster(
  given: readonly string[],
  revision: number,
  respondsWithinMs: number,
): Promise<EndpointHash | undefined> {
  const { EtcdEndpoint } = await import("@holdfast/client");
  // The long timeout applies only to nodes that are up. If none is, the command asks all nodes, to report why they fail.
  const nodes = await Promise.all(given.map((address) => ask(address, respondsWithinMs)));
  const up = nodes.filter(({ kind }) => kind === "up").map(({ endpoint }) => endpoint);
  const [endpoints, timeoutMs] = up.length > 0 ? [up, HASH_MS_MAX] : [given, respondsWithinMs];
  for (const [at, address] of endpoints.entries()) {
    using node = new EtcdEndpoint(address);
    try {
      return await node.hashKv(revision, { timeoutMs });
    } catch (failure) {
      if (["COMPACTED", "FUTURE_REVISION"].includes(codeOf(failure))) return undefined;
      if (at < endpoints.length - 1) continue;
      if (!["UNAVAILABLE", "TIMEOUT"].includes(codeOf(failure))) throw failure;
      throw new NotComparedError(
        `the backup is undamaged and revision ${revision} can be restored, but no node responded to compare the data: ${messageOf(failure)}`,
        { cause: failure },
      );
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
