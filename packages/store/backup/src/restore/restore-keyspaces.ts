import { join } from "node:path";
import {
  type ClusterId,
  hexId,
  type Logger,
  NEWEST_LEVEL,
  type Random,
  type Revision,
  randomBytes,
  randomWireId,
} from "@holdfast/base";
import type { ClusterConfig } from "@holdfast/config";
import {
  ABSENT_MAX,
  type AbsentKeyspace,
  type Catalogue,
  changeCatalogue,
  firstMembership,
  type Keyspace,
  KeyspaceError,
  KeyspaceFiles,
  type KeyspaceSettings,
  NO_CATALOGUE,
  pathOf,
  SETTINGS,
  withKeyspace,
} from "@holdfast/keyspaces";
import { newStoreId, nodeFiles } from "@holdfast/storage";
import { encodeMembership } from "@holdfast/transport";
import type { RowListener, SnapshotSummary } from "../snapshot-file/read-snapshot-file.ts";
import { SECRET_BYTES } from "./keyspace-restorer.ts";
import { ReplicaRestorer, type RestoredRows, restoreRows } from "./replica-restorer.ts";

/** The data of one keyspace. */
export interface RestoreSource {
  /**
   * Passes the rows of the snapshot to `listener`. May keep temporary files in `directory`
   * meanwhile.
   */
  read(listener: RowListener, directory: string): Promise<SnapshotSummary>;
  /**
   * Returns the first revision of the new keyspace. If it is above the restored one, the history is
   * compacted up to there. Otherwise clients may see a revision again with different changes.
   */
  startAfter(restored: Revision): Revision;
  /** The id of the backup's history; `undefined` for a snapshot file. */
  readonly history?: string | undefined;
}

export interface KeyspacesRequest {
  /** The new cluster. */
  readonly config: ClusterConfig;
  /** Default: none. */
  readonly keyspaces?: readonly (RestoreSource & { readonly settings: KeyspaceSettings })[];
  /**
   * The keyspaces without data. Default: as many unnamed ones as the snapshot says that it lacks.
   */
  readonly absent?: readonly AbsentKeyspace[] | undefined;
  readonly random: Random;
  readonly logger: Logger;
}

export interface RestoredKeyspaces {
  readonly catalogue: Catalogue;
  readonly keyspaces: readonly (RestoredRows & { readonly name: string })[];
}

/**
 * Chooses the nodes of all keyspaces, as the cluster would.
 *
 * @throws KeyspaceError if the new cluster is too small
 */
export function placeKeyspaces({
  config,
  keyspaces = [],
  absent = [],
  random,
}: KeyspacesRequest): Catalogue {
  const voting = config.nodes.flatMap(({ role, region }) => (role === "voter" && region) || []);
  const nodes = config.nodes.map(({ id, zone, region, role }) => ({
    name: id,
    zone,
    missingMs: undefined,
    isStable: true,
    isReadReplica: role !== "voter" && role !== "standby",
    // The controller adds the standbys of a second region.
    isRemote: region !== undefined && voting.length > 0 && !voting.includes(region),
    report: undefined,
  }));
  // Each keyspace inherits its settings, so it keeps a leader zone that the new cluster lacks.
  const wanted = keyspaces.map(
    ({ settings }) => ({ ...SETTINGS.parse(settings), reason: "not-restored" }) as const,
  );
  const kept = absent.filter(({ reason, users = [] }) => reason !== "dropped" || users.length > 0);
  let catalogue: Catalogue = { ...NO_CATALOGUE, version: 1, absent: [...kept, ...wanted] };
  try {
    for (const { name, replicas } of wanted) {
      const id = randomWireId(random) as ClusterId;
      const request = {
        kind: "create",
        id,
        settings: { name, replicas },
        level: NEWEST_LEVEL,
      } as const;
      catalogue = changeCatalogue(catalogue, request, nodes);
    }
  } catch (error) {
    if (!(error instanceof KeyspaceError)) throw error;
    const fitsThree =
      nodes.filter(({ isReadReplica }) => !isReadReplica).length >= 3 &&
      wanted.some(({ replicas }) => replicas > 3);
    const fewer = fitsThree ? "--replicas 3 to restore with fewer nodes, or " : "";
    throw new KeyspaceError(
      error.code,
      `${error.message}. Use ${fewer}--keyspace default to omit the named keyspaces`,
    );
  }
  return catalogue;
}

/** Stands for the keyspaces of which a snapshot of `default` knows only the number. */
export function unnamedKeyspaces({ otherKeyspaces }: SnapshotSummary): readonly AbsentKeyspace[] {
  return Array.from({ length: Math.min(otherKeyspaces, ABSENT_MAX) }, (_, at) => ({
    name: `unnamed-${at + 1}`,
    replicas: 3,
    reason: "unnamed",
  }));
}

/**
 * Writes the replicas of the placed keyspaces on the nodes that have a directory.
 *
 * @param directories by the names of the nodes
 */
export async function restoreKeyspaces(
  placed: Catalogue,
  directories: ReadonlyMap<string, string>,
  { keyspaces: sources = [], random, logger }: KeyspacesRequest,
): Promise<RestoredKeyspaces> {
  let catalogue = placed;
  const keyspaces = [];
  const [scratch = ""] = directories.values();
  for (const { settings, read, startAfter, history } of sources) {
    const keyspace = placed.keyspaces.find(({ name }) => name === settings.name) as Keyspace;
    const founders = keyspace.nodes.map((name) => ({ name, storeId: newStoreId(random) }));
    const replicas: ReplicaRestorer[] = [];
    try {
      for (const { name, storeId } of founders) {
        const directory = directories.get(name);
        if (directory === undefined) continue;
        const store = { keyspace: keyspace.id, storeId };
        await new KeyspaceFiles(nodeFiles(directory)).create(store, async () => undefined);
        replicas.push(await ReplicaRestorer.open(join(directory, pathOf(store)), logger));
      }
      const secret = randomBytes(random, SECRET_BYTES);
      const restored = await restoreRows(
        replicas,
        (rows) => read(rows, scratch),
        startAfter,
        secret,
      );
      const membership = encodeMembership(firstMembership({ ...keyspace, founders }));
      for (const replica of replicas)
        await replica.initialize({ clusterId: keyspace.id, membership }, restored.snapshot);
      const restoredFrom = history ?? hexId(restored.snapshot.clusterId);
      catalogue = withKeyspace(catalogue, { ...keyspace, founders, restoredFrom });
      keyspaces.push({ name: keyspace.name, ...restored });
    } finally {
      for (const replica of replicas) await replica.close();
    }
  }
  return { catalogue, keyspaces };
}
