import {
  chooseHistory,
  decodeSnapshotFile,
  developmentHistories,
  openBackupStore,
  type RowListener,
  readHistories,
  readIndex,
  readInventory,
  readSnapshot,
  restoreCluster,
  snapshotFileOf,
  startRevision,
  systemHost,
  withRestoredState,
} from "@holdfast/backup";
import type { Logger } from "@holdfast/base";
import { MemoryBudget, SystemRandom } from "@holdfast/base/node";
import { invalidArgument } from "@holdfast/client/core";
import type { ClusterConfig } from "@holdfast/config";
import { STANDALONE_CONFIG, STANDALONE_NODE } from "@holdfast/server/standalone";
import { EarlierBuildError } from "@holdfast/storage";
import type { NodePlan } from "./messages.ts";

/**
 * Fills the empty directory of a store's only member from a file or a continuous backup.
 *
 * @throws DirectoryNotEmptyError, SnapshotFileCorruptError, TooLittleMemoryError
 */
export async function restoreDirectory(
  node: NodePlan,
  from: string,
  logger: Logger,
  signal: AbortSignal,
): Promise<void> {
  const config = configOf(node);
  if (config.nodes.length > 1)
    throw invalidArgument(
      "restoreFrom requires a single-node config: restore that member, and let the others join it",
    );
  const memory = new MemoryBudget(config.limits.memoryBytes, true);
  const source = from.includes("://")
    ? await archiveAt(from, logger, memory)
    : await fileAt(from, memory);
  await restoreCluster({
    config,
    logger,
    random: new SystemRandom(),
    history: source.history,
    startAfter: (restored) => startRevision(Math.max(restored, source.highestRevision), Date.now()),
    read: async (listener, directory) => {
      if (source.otherKeyspaces > 0) throw keyspacesError(from);
      const summary = await source.read((...rows) => {
        signal.throwIfAborted();
        return listener(...rows);
      }, directory);
      if (summary.otherKeyspaces > 0) throw keyspacesError(from);
      return summary;
    },
  });
}

function keyspacesError(from: string): Error {
  return invalidArgument(
    `${from} is from a cluster with named keyspaces, which require three nodes: restore it with holdfast backup restore-cluster`,
  );
}

function configOf(node: NodePlan): ClusterConfig {
  if ("config" in node) return node.config;
  const { name: id, clientAddress: client, peerAddress: peer } = STANDALONE_NODE;
  const own = {
    id,
    client,
    peer,
    listen: { client, peer },
    data: node.data as string,
    zone: undefined,
    role: "voter",
  } as const;
  return { ...(node.settings ?? STANDALONE_CONFIG), nodes: [own] };
}

async function fileAt(path: string, memory: MemoryBudget) {
  return {
    history: undefined,
    highestRevision: 0,
    otherKeyspaces: (await readIndex(path))?.parts.slice(1).length ?? 0,
    read: (rows: RowListener, parent: string) => readSnapshot(path, { rows }, { parent, memory }),
  };
}

async function archiveAt(target: string, logger: Logger, memory: MemoryBudget) {
  const store = openBackupStore(target);
  const later = await readHistories(store);
  const earlier = developmentHistories(await store.list(""), later);
  const histories = [...earlier, ...later];
  if (histories.length === 0)
    throw invalidArgument(
      `${target} contains no continuous backup: check restoreFrom against backup.target, and specify a snapshot file without file://`,
    );
  const history = chooseHistory(histories);
  if (earlier.includes(history))
    throw new EarlierBuildError(
      `a development build before version 0.1.0 wrote ${target}: convert it with holdfast backup restore-cluster`,
    );
  return {
    history: history.id,
    highestRevision: Math.max(...histories.map(({ newest }) => newest?.revision ?? 0)),
    otherKeyspaces: (await readInventory(store, history, Number.POSITIVE_INFINITY)).keyspaces
      .length,
    read: (rows: RowListener, parent: string) =>
      withRestoredState(
        systemHost(store, logger, { parent, memory }),
        { history, point: {} },
        ({ state }) => decodeSnapshotFile(target, snapshotFileOf(state, history), rows),
      ),
  };
}
