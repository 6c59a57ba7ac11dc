import { type ClusterId, FIRST_GROUP, type Logger, type Revision, type Row } from "@holdfast/base";
import { SystemClock } from "@holdfast/base/node";
import { separateValues } from "@holdfast/replica";
import { restoredRow, rowLayout } from "@holdfast/state-machine";
import { type Engine, StoreDisk } from "@holdfast/storage";
import { RowBatches } from "../row-batches.ts";
import type { RowListener, SnapshotSummary } from "../snapshot-file/read-snapshot-file.ts";
import type { SnapshotFileHeader } from "../snapshot-file/snapshot-format.ts";

/** Each batch costs two syncs: of a value file, and of LevelDB. */
const BATCH_BYTES = 4 * 1024 * 1024;

/** The Raft group that a restore founds. */
export interface RestoredGroup {
  readonly clusterId: ClusterId;
  /** Encoded. */
  readonly membership: Uint8Array;
}

export interface RestoredRows {
  /** The first revision of the new cluster or keyspace. */
  readonly revision: Revision;
  readonly compactRevision: Revision;
  /** What was restored. */
  readonly snapshot: SnapshotSummary;
}

/** Creates the log and the applied state of a replica from a snapshot. */
export class ReplicaRestorer {
  readonly #disk: StoreDisk;
  readonly #stateDirectory: string;
  readonly #engine: Engine;
  readonly #batches: RowBatches;

  private constructor(disk: StoreDisk, stateDirectory: string, engine: Engine) {
    this.#disk = disk;
    this.#stateDirectory = stateDirectory;
    this.#engine = engine;
    this.#batches = new RowBatches(engine, BATCH_BYTES);
  }

  static async open(path: string, logger: Logger): Promise<ReplicaRestorer> {
    const disk = await StoreDisk.open({ path, reserveBytes: 0, clock: new SystemClock(), logger });
    try {
      const state = disk.log.head(FIRST_GROUP).stateDirectory;
      await disk.directories.keepOnly(state);
      const engine = await disk.openStagingEngine(state);
      separateValues(engine);
      return new ReplicaRestorer(disk, state, engine);
    } catch (error) {
      await disk.close();
      throw error;
    }
  }

  /** Writes rows of the state. Resolves when the next ones may follow. */
  write(rows: readonly Row[]): Promise<void> {
    return this.#batches.write(rows);
  }

  /**
   * Makes the replica a member of the new group after all rows are written. Its log starts after
   * the snapshot.
   */
  async initialize(
    { clusterId, membership }: RestoredGroup,
    snapshot: SnapshotFileHeader,
  ): Promise<void> {
    await this.#batches.flush();
    const { appliedIndex: index, appliedTerm: term } = snapshot;
    await this.#disk.log.append([
      {
        group: FIRST_GROUP,
        initialize: { clusterId, membership },
        reset: { index, term, membership, stateDirectory: this.#stateDirectory },
        hardState: { term, vote: undefined, commit: index },
      },
    ]);
  }

  async close(): Promise<void> {
    await this.#batches.idle();
    try {
      await this.#engine.close();
    } finally {
      await this.#disk.close();
    }
  }
}

/**
 * Writes the rows that `read` passes on to all replicas.
 *
 * @param startAfter returns the first revision of the new group
 * @param secret the new key that signs tokens. Default: that of the snapshot.
 */
export async function restoreRows(
  replicas: readonly ReplicaRestorer[],
  read: (listener: RowListener) => Promise<SnapshotSummary>,
  startAfter: (restored: Revision) => Revision,
  secret?: Uint8Array,
): Promise<RestoredRows> {
  const layout = rowLayout(FIRST_GROUP);
  let revision = 0;
  const snapshot = await read(async (rows, head) => {
    revision ||= startAfter(head.revision);
    const bumpRevision = revision - head.revision;
    const kept = rows.flatMap((row) => restoredRow(row, layout, { bumpRevision, secret }) ?? []);
    await Promise.all(replicas.map((replica) => replica.write(kept)));
  });
  const compactRevision = revision === snapshot.revision ? snapshot.compactRevision : revision;
  return { revision, compactRevision, snapshot };
}
