import { type ClusterId, hexId, NEWEST_LEVEL, randomBytes, randomWireId } from "@holdfast/base";
import { encodeCatalogue, KeyspaceFiles } from "@holdfast/keyspaces";
import { bootstrapMembership } from "@holdfast/replica";
import { newStoreId, nodeFiles } from "@holdfast/storage";
import { encodeMembership } from "@holdfast/transport";
import { derivedRandom } from "./derived-random.ts";
import { SECRET_BYTES } from "./keyspace-restorer.ts";
import { NodeRestorer } from "./node-restorer.ts";
import { type RestoredRows, restoreRows } from "./replica-restorer.ts";
import {
  type KeyspacesRequest,
  placeKeyspaces,
  type RestoredKeyspaces,
  type RestoreSource,
  restoreKeyspaces,
  unnamedKeyspaces,
} from "./restore-keyspaces.ts";
import { StagedDirectory } from "./staged-directory.ts";

/** Its own source is that of `default`. */
export type RestoreRequest = RestoreSource &
  KeyspacesRequest & {
    /**
     * Creates only the directory of this node. Restores of the same data with equal nodes and equal
     * numbers from `random` give one cluster. Default: creates all directories.
     */
    readonly onlyNode?: string;
    /**
     * Makes this node the only member, with a replica of every keyspace. The keyspaces get their
     * other replicas when the other nodes are added.
     */
    readonly founder?: string | undefined;
    /** The new cluster's backup records it, so that a repeated restore can recognize itself. */
    readonly restoreId?: string | undefined;
  };

export interface RestoredCluster extends RestoredRows, RestoredKeyspaces {
  readonly clusterId: ClusterId;
}

/**
 * Creates the directories of a new cluster whose nodes all start with the state of a snapshot. A
 * failure leaves no directory from which a node could start, and does not touch files that somebody
 * else has created in the meantime.
 *
 * @throws DirectoryNotEmptyError, FilesUnusableError, KeyspaceError, and the errors of `read`
 */
export async function restoreCluster(request: RestoreRequest): Promise<RestoredCluster> {
  const { config, random, logger, onlyNode, founder } = request;
  const storeSeed = randomBytes(random, SECRET_BYTES);
  const places = config.nodes
    .filter(({ id }) => id === (onlyNode ?? founder ?? id))
    .map(({ id, data }) => ({
      name: id,
      directory: new StagedDirectory(data),
    }));
  for (const { directory } of places) await directory.checkIsEmpty();
  const begun: StagedDirectory[] = [];
  const nodes: NodeRestorer[] = [];
  try {
    for (const { name, directory } of places) {
      await directory.begin();
      begun.push(directory);
      const path = directory.staging;
      const place = { path, name, cluster: config.cluster };
      nodes.push(await NodeRestorer.open(place, derivedRandom(storeSeed, name), logger));
    }
    const directories = new Map(places.map(({ name, directory }) => [name, directory.staging]));
    const restored = await restoreInto(nodes, directories, storeSeed, request);
    for (const node of nodes) await node.close();
    for (const directory of begun) await directory.fill();
    for (const directory of begun) await directory.finish();
    return restored;
  } catch (error) {
    for (const node of nodes) await node.close();
    for (const directory of begun) await directory.discard();
    throw error;
  }
}

/**
 * Makes the checks of {@link restoreCluster} that need no data, and creates nothing.
 *
 * @throws DirectoryNotEmptyError, KeyspaceError
 */
export async function checkRestore(request: KeyspacesRequest): Promise<void> {
  for (const { data } of request.config.nodes) await new StagedDirectory(data).checkIsEmpty();
  placeKeyspaces(request);
}

async function restoreInto(
  nodes: readonly NodeRestorer[],
  directories: ReadonlyMap<string, string>,
  storeSeed: Uint8Array,
  request: RestoreRequest,
): Promise<RestoredCluster> {
  const { config, read, startAfter, history, random, onlyNode, founder } = request;
  const placed = placeKeyspaces(request);
  const keyspaces = placed.keyspaces.map((each) =>
    founder === undefined ? each : { ...each, nodes: [founder] },
  );
  const named = await restoreKeyspaces({ ...placed, keyspaces }, directories, request);
  const [directory = ""] = directories.values();
  const replicas = nodes.map(({ replica }) => replica);
  // The conversion of a snapshot of etcd would give each node another key for its tokens.
  const secret = onlyNode === undefined ? undefined : randomBytes(random, SECRET_BYTES);
  const restored = await restoreRows(replicas, (rows) => read(rows, directory), startAfter, secret);
  const clusterId = randomWireId(random) as ClusterId;
  const members = config.nodes.filter(({ id }) => id === (founder ?? id));
  const founders = members.map(({ id, peer, client, role }) => ({
    name: id,
    peerAddress: peer,
    clientAddress: client,
    storeId: newStoreId(derivedRandom(storeSeed, id)),
    readsLevel: NEWEST_LEVEL,
    isStandby: role !== "voter" && founder === undefined,
  }));
  const { snapshot } = restored;
  const absent = request.absent ? (named.catalogue.absent ?? []) : unnamedKeyspaces(snapshot);
  const catalogue = { ...named.catalogue, absent };
  const hasCatalogue = catalogue.keyspaces.length + absent.length > 0;
  const membership = encodeMembership({
    ...bootstrapMembership(clusterId, founders),
    ...(hasCatalogue && { catalogue: encodeCatalogue(catalogue) }),
  });
  // With this copy, a node knows the bound users before its first client.
  for (const path of hasCatalogue ? directories.values() : [])
    await new KeyspaceFiles(nodeFiles(path)).writeCatalogue(catalogue);
  // All nodes need the same generation, and separate restores have no common time.
  const restoredAt = onlyNode === undefined ? Date.now() : 0;
  const source = {
    restoredFrom: history ?? hexId(snapshot.clusterId),
    restoreId: request.restoreId,
  };
  await Promise.all(
    nodes.map((node) => node.initialize({ clusterId, membership }, snapshot, source, restoredAt)),
  );
  return { clusterId, ...restored, ...named, catalogue };
}
