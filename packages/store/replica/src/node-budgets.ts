import { type Clock, type MemoryUser, RateLimiter, RepeatedTask, Semaphore } from "@holdfast/base";
import { ChunkPool } from "@holdfast/storage";
import type { TimeSlicer } from "./apply/time-slicer.ts";
import { type Holdings, LARGEST_WRITES } from "./limits/node-shares.ts";
import { TABLE_CHECK_BYTES_PER_SECOND } from "./maintenance/table-check.ts";
import type { ReplicaOptions } from "./replica-options.ts";
import { SnapshotRate } from "./snapshot/snapshot-rate.ts";

/** The interval at which a node with several replicas divides its memory again, in ms. */
export const MEMORY_REBALANCE_MS = 500;

const MEMORY_BUDGETS = {
  keyIndex: ({ keyIndex }: ReplicaOptions): number => keyIndex.loadedBytesMax,
  overlay: ({ state }: ReplicaOptions): number => state.overlayBytesMax,
  recentRows: ({ state }: ReplicaOptions): number => state.recentBytesMax,
  logCache: ({ raft }: ReplicaOptions): number => raft.cacheBytesMax,
  uncommitted: ({ raft }: ReplicaOptions): number => raft.uncommittedBytesMax,
  pending: ({ pendingBytesMax }: ReplicaOptions): number => pendingBytesMax,
};

/** The parts of a replica whose memory counts against a budget of the node. */
export type ReplicaMemory = Readonly<Record<keyof typeof MEMORY_BUDGETS, MemoryUser>>;

export interface CountedReplica {
  readonly memory: ReplicaMemory;
  /** The size of its state on disk. */
  readonly stateBytes: number;
  readonly holdings: Holdings;
  /** Called when the replicas of the node or their holdings have changed. */
  shareChanged(): void;
}

/**
 * The memory, time and bandwidth that the replicas of a node share. Together they get what the
 * options allow to a single replica. Each can always get an equal part, and may also use what the
 * others leave.
 */
export class NodeBudgets {
  readonly chunks: ChunkPool;
  readonly snapshotRate: SnapshotRate;
  /** The slices in which entries wait, and those in which reads wait. */
  readonly applying: Set<TimeSlicer> = new Set();
  readonly reading: Set<TimeSlicer> = new Set();
  readonly snapshots: RateLimiter;
  readonly backups: RateLimiter;
  readonly tableChecks: RateLimiter;
  /** Hashes that must skip garbage take turns, because each keeps up to 32 MiB of its keys. */
  readonly hashMutex: Semaphore = new Semaphore(1);
  /** Writes above {@link concurrentWriteBytes} are applied one at a time. */
  readonly largeWrites: Semaphore = new Semaphore(1);
  /** Returns the number of replicas that the node should run, also those that are not open yet. */
  plannedReplicas: () => number = () => 0;
  /** Called with the size of each snapshot chunk that is sent to a peer, or received from one. */
  transferred: (bytes: number) => void = () => undefined;
  readonly #options: ReplicaOptions;
  readonly #replicas = new Set<CountedReplica>();
  readonly #task: RepeatedTask;
  #announced = "";

  /** @param options The node may change this object while it runs. */
  constructor(clock: Clock, options: ReplicaOptions) {
    this.#options = options;
    this.chunks = new ChunkPool(options.state.overlayBytesMax);
    this.snapshotRate = new SnapshotRate(clock, options);
    this.snapshots = new RateLimiter(clock, () => this.snapshotRate.transferBytesPerSecond());
    this.backups = new RateLimiter(clock, () => this.snapshotRate.backupBytesPerSecond());
    this.tableChecks = new RateLimiter(clock, TABLE_CHECK_BYTES_PER_SECOND);
    this.#task = new RepeatedTask(clock, () => this.#divide());
  }

  get replicaCount(): number {
    return this.#replicas.size;
  }

  /** The number of replicas that divide the node's leases and sessions (decision 81). */
  get shares(): number {
    return Math.max(this.#replicas.size, this.plannedReplicas());
  }

  /** The memory for one write that all replicas may use at the same time. */
  get concurrentWriteBytes(): number {
    const { size } = this.#replicas;
    return size <= LARGEST_WRITES ? Number.POSITIVE_INFINITY : this.#options.writeBytesMax / size;
  }

  holdings(except?: CountedReplica): readonly Holdings[] {
    return [...this.#replicas].filter((one) => one !== except).map(({ holdings }) => holdings);
  }

  get isShared(): boolean {
    return this.#replicas.size > 1;
  }

  /** The average size of the states on disk. */
  get meanStateBytes(): number {
    let bytes = 0;
    for (const { stateBytes } of this.#replicas) bytes += stateBytes;
    return bytes / Math.max(1, this.#replicas.size);
  }

  add(replica: CountedReplica): void {
    this.#replicas.add(replica);
    if (this.isShared) void this.#task.runNow();
  }

  delete(replica: CountedReplica): void {
    if (this.#replicas.delete(replica)) void this.#task.runNow();
  }

  #announceHoldings(): void {
    const holdings = JSON.stringify(this.holdings());
    if (holdings === this.#announced) return;
    this.#announced = holdings;
    for (const replica of this.#replicas) replica.shareChanged();
  }

  #divide(): number | undefined {
    const replicas = Array.from(this.#replicas, ({ memory }) => memory);
    for (const [kind, budgetOf] of Object.entries(MEMORY_BUDGETS)) {
      const users = replicas.map((memory) => memory[kind as keyof ReplicaMemory]);
      const bytesMax = fairLimit(
        budgetOf(this.#options),
        users.map(({ memoryBytes }) => memoryBytes),
      );
      for (const user of users) user.limitMemory(bytesMax);
    }
    this.#announceHoldings();
    return this.isShared ? MEMORY_REBALANCE_MS : undefined;
  }
}

/**
 * Returns the largest limit for each user at which all fit into the budget, if the largest one
 * grows (max-min fairness).
 */
function fairLimit(budget: number, used: number[]): number {
  let left = budget;
  let users = used.length;
  for (const bytes of used.sort((a, b) => a - b)) {
    if (users === 1 || bytes >= left / users) break;
    left -= bytes;
    users--;
  }
  return Math.floor(left / users);
}
