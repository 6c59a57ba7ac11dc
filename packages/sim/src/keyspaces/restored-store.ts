import { type ClusterId, FIRST_GROUP, fromByteString, hexId } from "@holdfast/base";
import type { KeyspaceHost } from "@holdfast/keyspaces";
import type { Membership } from "@holdfast/raft";
import { ReplayedState } from "@holdfast/replica";
import { RESTORED } from "./keyspace-clients.ts";

/** Writes a store as a restore does: a state with the key {@link RESTORED}, and a log that begins after that state. */
export async function writeRestoredStore(
  { openDisk, clock, eventLoop, logger, membershipCodec }: KeyspaceHost,
  directory: string,
  cluster: { readonly clusterId: ClusterId; readonly membership: Membership },
): Promise<void> {
  const { clusterId } = cluster;
  const disk = await openDisk(directory, logger);
  try {
    const { stateDirectory } = disk.log.head(FIRST_GROUP);
    await disk.directories.keepOnly(stateDirectory);
    const state = await ReplayedState.open(
      await disk.openEngine(stateDirectory),
      clock,
      eventLoop,
      logger,
    );
    const { revision } = RESTORED;
    const pair = { key: fromByteString(RESTORED.key), value: fromByteString(hexId(clusterId)) };
    const kv = { ...pair, createRevision: revision, modRevision: revision, version: 1, lease: 0n };
    await state.import({ events: [{ kind: "put", ...kv }] });
    // A snapshot makes the state durable.
    const { appliedIndex: index, appliedTerm: term } = await state.openBackup();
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
