import { type ClusterId, FIRST_GROUP, fromByteString, hexId } from "@holdfast/base";
import type { KeyspaceHost } from "@holdfast/keyspaces";
import type { KeyValue } from "@holdfast/protocol/commands";
import type { Membership } from "@holdfast/raft";
import { ReplayedState } from "@holdfast/replica";
import { RESTORED } from "./keyspace-clients.ts";

export function restoredKey(keyspace: ClusterId): KeyValue {
  const { key, revision } = RESTORED;
  const pair = { key: fromByteString(key), value: fromByteString(hexId(keyspace)) };
  return { ...pair, createRevision: revision, modRevision: revision, version: 1, lease: 0n };
}

/**
 * Writes a store as a restore does: a state with the key {@link RESTORED}, and a log that begins
 * after that state.
 */
export async function writeRestoredStore(
  { storage, clock, eventLoop, logger, membershipCodec }: KeyspaceHost,
  directory: string,
  cluster: { readonly clusterId: ClusterId; readonly membership: Membership },
): Promise<void> {
  const { clusterId } = cluster;
  const disk = await storage.openStore(directory, logger);
  try {
    const { stateDirectory } = disk.log.head(FIRST_GROUP);
    await disk.directories.keepOnly(stateDirectory);
    const state = await ReplayedState.open(await disk.openEngine(stateDirectory), {
      clock,
      eventLoop,
      logger,
    });
    await state.import({ events: [{ kind: "put", ...restoredKey(clusterId) }] });
    // A snapshot makes the state durable.
    const { appliedIndex: index, appliedTerm: term } = await state.openClientSnapshot();
    await state.close();
    const membership = membershipCodec.encode(cluster.membership);
    await disk.log.append([
      {
        group: FIRST_GROUP,
        initialize: { clusterId, membership },
        reset: { index, term, membership, stateDirectory },
        hardState: { term, vote: undefined, commit: index },
      },
    ]);
  } finally {
    await disk.close();
  }
}
