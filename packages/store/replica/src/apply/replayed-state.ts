import {
  type Clock,
  type EventLoop,
  type Logger,
  type LogIndex,
  type Millis,
  type Revision,
  type Steps,
  TooLittleMemoryError,
} from "@holdfast/base";
import type { HashKv, OperationResult } from "@holdfast/protocol/commands";
import { type Entry, resolveRaftOptions } from "@holdfast/raft";
import {
  hashKvSteps,
  hashStateSteps,
  type ImportedPart,
  KEY_INDEX_LIMITS,
  queueDrift,
  type StateMachine,
  type StatePoint,
} from "@holdfast/state-machine";
import { type Engine, STATE_LIMITS } from "@holdfast/storage";
import { NodeBudgets } from "../node-budgets.ts";
import { resolveReplicaOptions } from "../replica-options.ts";
import type { ClientSnapshot } from "../snapshot/client-snapshots.ts";
import { AppliedState, openState } from "./applied-state.ts";

/** How long the state may take to become durable, in ms. */
const FLUSH_MS_MAX: Millis = 600_000;
/** A drill runs beside the state of its node, so it must fit into the smallest memory budget. */
const PART_BYTES = 2 * 1024 * 1024;

export interface ReplayedStateDeps {
  readonly clock: Clock;
  readonly eventLoop: EventLoop;
  readonly logger: Logger;
  /** The memory for one write, and that for all leases and sessions. Default: no limit. */
  readonly heldBytesMax?: number;
  /** Gets the results of each batch. If it throws, the state fails. */
  readonly applied?: (index: LogIndex, results: readonly OperationResult[]) => void;
}

/**
 * A state outside of a cluster. It starts with a snapshot, and applies archived entries like a
 * member. It rejects with `TooLittleMemoryError` if they need more than `heldBytesMax`.
 */
export class ReplayedState {
  readonly #clock: Clock;
  readonly #state: AppliedState;
  #entries: readonly Entry[] = [];
  /** A write of the state may fail between two calls of {@link apply}. */
  #failure: unknown;
  #settle: (failure?: unknown) => void = () => undefined;

  /** @param engine Has the rows of a snapshot. The state closes it. */
  static async open(
    engine: Engine,
    {
      clock,
      eventLoop,
      logger,
      applied,
      heldBytesMax = Number.POSITIVE_INFINITY,
    }: ReplayedStateDeps,
  ): Promise<ReplayedState> {
    const options = resolveReplicaOptions({
      raft: resolveRaftOptions(),
      keyIndex: {
        ...KEY_INDEX_LIMITS,
        loadedBytesMax: 2 * PART_BYTES,
        changesBytesMax: PART_BYTES,
      },
      state: {
        ...STATE_LIMITS,
        overlayBytesMax: 3 * PART_BYTES,
        flushBytes: PART_BYTES,
        recentBytesMax: PART_BYTES,
      },
      resultBytesMax: PART_BYTES,
      heldBytesMax,
      snapshotBytesPerSecond: Number.POSITIVE_INFINITY,
    });
    const budgets = new NodeBudgets(clock, options);
    const files = await openState("", {
      budgets,
      clock,
      eventLoop,
      logger,
      options,
      openEngine: async () => engine,
      published: () => undefined,
    }).catch((failure: unknown) => {
      throw explained(failure);
    });
    return new ReplayedState(clock, (self) => {
      const ignore = (): void => undefined;
      return new AppliedState(files, {
        clock,
        eventLoop,
        logger,
        options,
        budgets,
        observe: { logWritten: ignore, stateWritten: ignore, appliedSlowly: ignore },
        core: { enqueue: ignore },
        log: { entries: (from) => self.#entries.filter(({ index }) => index >= from) },
        proposer: { applied: ({ index, results }) => applied?.(index, results) },
        advanced: (index) => {
          files.machine.checkMemory();
          if (index >= (self.#entries.at(-1)?.index ?? 0)) self.#settle();
        },
        fail: (failure) => {
          self.#failure = explained(failure);
          self.#settle(self.#failure);
        },
      });
    });
  }

  private constructor(clock: Clock, create: (self: ReplayedState) => AppliedState) {
    this.#clock = clock;
    this.#state = create(this);
  }

  get point(): StatePoint {
    return this.#state.files.machine.point;
  }

  get applied(): number {
    return this.#state.applier.applied;
  }

  /** See {@link import("@holdfast/state-machine").StateMachine.rollingHash}. */
  get rollingHash(): number {
    return this.#state.files.machine.rollingHash;
  }

  /** Applies the next entries. Calls must not overlap. */
  apply(entries: readonly Entry[]): Promise<void> {
    if (this.#failure !== undefined) return Promise.reject(this.#failure);
    const last = entries.at(-1);
    if (last === undefined) return Promise.resolve();
    return new Promise((resolve, reject) => {
      this.#settle = (failure) => (failure === undefined ? resolve() : reject(failure));
      this.#entries = entries;
      this.#state.applier.applyTo(last.index);
    });
  }

  /**
   * Applies the next entry, but no operation after the one that reaches `revision`. No entry may
   * follow that one.
   */
  applyUpTo(entry: Entry, revision: Revision): Promise<void> {
    this.#state.files.machine.endAt(revision);
    return this.apply([entry]);
  }

  /** Writes data of another store as the next entry. */
  import(part: ImportedPart): Promise<void> {
    this.#state.files.machine.importNext(part);
    return this.apply([
      { kind: "noop", index: this.applied + 1, term: 1, payload: new Uint8Array() },
    ]);
  }

  /** Whether {@link applyUpTo} has left out operations of the last entry. */
  get isCut(): boolean {
    return this.#state.files.machine.isCut;
  }

  get tables(): Pick<StateMachine, "leases" | "auth" | "alarms" | "hasSession"> {
    return this.#state.files.machine;
  }

  async read<Result>(compute: (point: StatePoint) => Steps<Result>): Promise<Result> {
    return this.#state.read(compute);
  }

  /**
   * Hashes the history of all keys like a member that has compacted it up to `compactRevision`, by
   * default as far as this state.
   */
  hashKv(compactRevision: Revision = -1): Promise<HashKv> {
    const { layout } = this.#state.files.machine;
    return this.read((own) => {
      const point = { ...own, compactRevision: Math.max(own.compactRevision, compactRevision) };
      return hashKvSteps(0, point, layout);
    }) as Promise<HashKv>;
  }

  /** Hashes the whole replicated state, like a member. */
  async hashState(): Promise<number> {
    const { layout } = this.#state.files.machine;
    return (await this.read((point) => hashStateSteps(point, layout))).hash;
  }

  /** See {@link queueDrift}. */
  queueDrift(): Promise<number> {
    return queueDrift(this.#state.files.machine.layout, (page) => this.read(page));
  }

  /** Opens a snapshot of the whole state. */
  openClientSnapshot(): Promise<ClientSnapshot> {
    return this.#state.openClientSnapshot(this.#clock.now() + FLUSH_MS_MAX);
  }

  close(): Promise<void> {
    return this.#state.stop({ flush: false });
  }
}

function explained(failure: unknown): unknown {
  return failure instanceof TooLittleMemoryError ? failure.ofRestore() : failure;
}
