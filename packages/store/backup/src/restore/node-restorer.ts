import type { Logger, Random } from "@holdfast/base";
import { encodeGeneration, KeyspaceFiles, restoredGeneration } from "@holdfast/keyspaces";
import { DataDirectory, type NodePlace, nodeFiles } from "@holdfast/storage";
import type { Origin } from "../archive/history.ts";
import type { SnapshotFileHeader } from "../snapshot-file/snapshot-format.ts";
import { ReplicaRestorer, type RestoredGroup } from "./replica-restorer.ts";

/** Creates the directory of a node from a snapshot, for a cluster of the newest version. */
export class NodeRestorer {
  readonly replica: ReplicaRestorer;
  readonly #directory: DataDirectory;
  #closing: Promise<void> | undefined;

  private constructor(directory: DataDirectory, replica: ReplicaRestorer) {
    this.replica = replica;
    this.#directory = directory;
  }

  static async open(place: NodePlace, random: Random, logger: Logger): Promise<NodeRestorer> {
    const directory = await DataDirectory.open(place, random);
    try {
      return new NodeRestorer(directory, await ReplicaRestorer.open(place.path, logger));
    } catch (error) {
      await directory.close();
      throw error;
    }
  }

  /** Makes the node a member of the new cluster after all rows are written. */
  async initialize(
    group: RestoredGroup,
    snapshot: SnapshotFileHeader,
    source: Pick<Origin, "restoredFrom" | "restoreId">,
    restoredAt: number,
  ): Promise<void> {
    await this.replica.initialize(group, snapshot);
    const generation = restoredGeneration(group.clusterId, snapshot.clusterId, restoredAt);
    await new KeyspaceFiles(nodeFiles(this.#directory.path)).write(
      "generation",
      encodeGeneration(generation),
    );
    await this.#directory.record(source);
    await this.#directory.recordMember(group.clusterId);
  }

  /** Idempotent. */
  close(): Promise<void> {
    this.#closing ??= this.replica.close().then(() => this.#directory.close());
    return this.#closing;
  }
}
