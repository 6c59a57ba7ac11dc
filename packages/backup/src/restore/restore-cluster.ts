import {
  type ClusterId,
  hexId,
  type Logger,
  NEWEST_LEVEL,
  type Random,
  type Revision,
  randomWireId,
} from "@holdfast/base";
import type { ClusterConfig } from "@holdfast/config";
import { foundingMembership } from "@holdfast/replica";
import { encodeMembership } from "@holdfast/transport";
import type { BackupSummary, RowListener } from "../snapshot-file/read-backup.ts";
import { NodeRestorer } from "./node-restorer.ts";
import { type RestoredRows, restoreRows } from "./replica-restorer.ts";
import { StagedDirectory } from "./staged-directory.ts";

export interface RestoreRequest {
  /** The new cluster. Each of its nodes gets a directory. */
  readonly config: ClusterConfig;
  /**
   * Passes the rows of the snapshot to `listener`. May keep temporary files in `directory`
   * meanwhile.
   */
  read(listener: RowListener, directory: string): Promise<BackupSummary>;
  /**
   * Returns the first revision of the new cluster. If it is above the restored one, the history is
   * compacted up to there. Otherwise clients may see a revision again with different changes.
   */
  startAfter(restored: Revision): Revision;
  /** The id of the backup's history; `undefined` for a snapshot file. */
  readonly history?: string | undefined;
  readonly random: Random;
  readonly logger: Logger;
}

export interface RestoredCluster extends RestoredRows {
  readonly clusterId: ClusterId;
}

/**
 * Creates the directories of a new cluster whose nodes all start with the state of a snapshot. A
 * failure leaves no directory from which a node could start, and does not touch files that somebody
 * else has created in the meantime.
 *
 * @throws DirectoryNotEmptyError, FilesUnusableError, and the errors of `read`
 */
export async function restoreCluster(request: RestoreRequest): Promise<RestoredCluster> {
  const { config, random, logger } = request;
  const places = config.nodes.map(({ id, data }) => ({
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
      nodes.push(await NodeRestorer.open({ path, name, cluster: config.cluster }, random, logger));
    }
    const restored = await restoreInto(nodes, (begun[0] as StagedDirectory).staging, request);
    for (const node of nodes) await node.close();
    for (const directory of begun) await directory.fill();
    for (const directory of begun) await directory.finish();
    return restored;
  } catch (failure) {
    for (const node of nodes) await node.close();
    for (const directory of begun) await directory.discard();
    throw failure;
  }
}

async function restoreInto(
  nodes: readonly NodeRestorer[],
  directory: string,
  { config, read, startAfter, history, random }: RestoreRequest,
): Promise<RestoredCluster> {
  const replicas = nodes.map(({ replica }) => replica);
  const restored = await restoreRows(replicas, (rows) => read(rows, directory), startAfter);
  const clusterId = randomWireId(random) as ClusterId;
  const founders = config.nodes.map(({ id, peer, client, role }, at) => ({
    name: id,
    peerAddress: peer,
    clientAddress: client,
    storeId: (nodes[at] as NodeRestorer).storeId,
    readsLevel: NEWEST_LEVEL,
    isStandby: role !== "voter",
  }));
  const membership = encodeMembership(foundingMembership(clusterId, founders));
  const { snapshot } = restored;
  const restoredFrom = history ?? hexId(snapshot.clusterId);
  await Promise.all(
    nodes.map((node) => node.initialize({ clusterId, membership }, snapshot, restoredFrom)),
  );
  return { clusterId, ...restored };
}
