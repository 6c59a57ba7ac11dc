import { type BootId, FIRST_GROUP, SeededRandom, type StoreId, silentLogger } from "@holdfast/base";
import { type MembershipCodec, resolveRaftOptions } from "@holdfast/raft";
import { type Engine, StateDirectories, WriteAheadLog } from "@holdfast/storage";
import { Replica } from "../src/replica.ts";
import { resolveReplicaOptions } from "../src/replica-options.ts";
import type { ManualTime } from "./manual-time.ts";
import type { MemoryDisk } from "./memory-disk.ts";

const NODE = { name: "n1", peerAddress: "n1:1", clientAddress: "n1:2" };
const codec: MembershipCodec = {
  encode: (membership) => new TextEncoder().encode(JSON.stringify(membership)),
  decode: (bytes) => JSON.parse(new TextDecoder().decode(bytes)),
};

/** The uninitialized replica of a cluster with one node. */
export async function replicaOn(
  disk: MemoryDisk,
  time: ManualTime,
  budgets?: Replica["budgets"],
  options = resolveReplicaOptions({ raft: resolveRaftOptions() }),
) {
  const wal = { files: disk.files, directory: "wal", logger: silentLogger };
  const opening = WriteAheadLog.open({ ...wal, segmentBytes: 64 * 1024 });
  const { log, recovered } = await time.until(opening);
  const openEngine = (directory: string): Promise<Engine> => disk.openEngine(directory);
  const replica = new Replica(
    {
      self: { ...NODE, storeId: "1".repeat(32) as StoreId },
      bootId: "2".repeat(32) as BootId,
      nodes: [NODE],
      bootstrap: false,
      options,
      clock: time,
      wallClock: () => time.now(),
      eventLoop: time,
      random: new SeededRandom(1),
      logger: silentLogger,
      log,
      recovered: recovered.get(FIRST_GROUP),
      membershipCodec: codec,
      observe: {
        logWritten: () => undefined,
        stateWritten: () => undefined,
        appliedSlowly: () => undefined,
        memberOpened: () => undefined,
        snapshotsInFlight: () => undefined,
        snapshotEnded: () => undefined,
      },
      directories: new StateDirectories(disk.files),
      diskSpace: { diskFullReason: undefined, onChange: () => undefined },
      openEngine,
      openStagingEngine: openEngine,
    },
    budgets,
  );
  const network = {
    setPeers: () => undefined,
    send: () => undefined,
    hello: () => Promise.reject(new Error("there is no other node")),
    snapshotSource: () => {
      throw new Error("no peer offers a snapshot");
    },
  };
  return { replica, network, log };
}
