import {
  type ClusterId,
  FIRST_GROUP,
  type Logger,
  type LogIndex,
  type Random,
  type Row,
  type StoreId,
  type Term,
} from "@holdfast/base";
import { SystemClock } from "@holdfast/base/node";
import type { Engine, NodePlace } from "@holdfast/storage";
import { DataDirectory, NodeDisk } from "@holdfast/storage";
import { RowBatches } from "../row-batches.ts";

/** Creates the directory of a node from a snapshot. */
export class NodeRestorer {
  readonly storeId: StoreId;
  readonly #directory: DataDirectory;
  readonly #disk: NodeDisk;
  readonly #state: { readonly name: string; readonly engine: Engine };
  readonly #batches: RowBatches;
  #closing: Promise<void> | undefined;

  private constructor(
    directory: DataDirectory,
    disk: NodeDisk,
    state: { readonly name: string; readonly engine: Engine },
  ) {
    this.storeId = directory.storeId;
    this.#directory = directory;
    this.#disk = disk;
    this.#state = state;
    this.#batches = new RowBatches(state.engine);
  }

  static async open(place: NodePlace, random: Random, logger: Logger): Promise<NodeRestorer> {
    const { path } = place;
    const directory = await DataDirectory.open(place, random);
    try {
      const clock = new SystemClock();
      const disk = await NodeDisk.open({ path, reserveBytes: 0, clock, logger });
      const state = disk.log.head(FIRST_GROUP).stateDirectory;
      await disk.directories.keepOnly(state);
      const engine = await disk.openStagingEngine(state);
      return new NodeRestorer(directory, disk, { name: state, engine });
    } catch (failure) {
      await directory.close();
      throw failure;
    }
  }

  /** Writes rows of the state. Resolves when the next ones may follow. */
  write(rows: readonly Row[]): Promise<void> {
    return this.#batches.write(rows);
  }

  /** Makes the node a member of the new cluster after all rows are written. Its log starts after the snapshot. */
  async initialize(head: {
    readonly clusterId: ClusterId;
    readonly membership: Uint8Array;
    readonly index: LogIndex;
    readonly term: Term;
    readonly restoredFrom: string;
  }): Promise<void> {
    await this.#batches.flush();
    const { clusterId, membership, index, term, restoredFrom } = head;
    await this.#disk.log.append([
      {
        group: FIRST_GROUP,
        initialize: { clusterId, membership },
        reset: { index, term, membership, stateDirectory: this.#state.name },
        hardState: { term, vote: undefined, commit: index },
      },
    ]);
    await this.#directory.record({ restoredFrom });
    await this.#directory.recordMember(clusterId);
  }

  /** Idempotent. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    await this.#state.engine.close();
    await this.#disk.close();
    await this.#directory.close();
  }
}
