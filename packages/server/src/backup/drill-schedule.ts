import {
  type Clock,
  hexId,
  type Logger,
  type Millis,
  messageOf,
  type Revision,
} from "@holdfast/base";
import type { BackupConfig } from "@holdfast/config";
import type { Replica, ReplicaStatus } from "@holdfast/replica";
import { type HashKv, hashKvSteps, type RowLayout } from "@holdfast/state-machine";
import { ArchiveContents } from "./archive-objects.ts";
import type { BackupStore } from "./backup-store.ts";
import { runDrill } from "./drill.ts";

export interface DrillScheduleParts {
  readonly replica: Pick<Replica, "read" | "status">;
  readonly store: BackupStore;
  /** Returns the current settings. */
  config(): BackupConfig;
  readonly layout: RowLayout;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** The interval at which each node checks whether a drill is due, in ms. */
export const DRILL_CHECK_MS = 60_000;
/** If a drill is not done in time, the next node begins it after this time, in ms. */
const NEXT_NODE_MS = 3_600_000;
/** The pause after a test that failed, in ms. Each test downloads the whole backup. */
const DRILL_RETRY_MS = 3_600_000;
/** How long hashing all data of this node may take, in ms. */
const HASH_MS_MAX: Millis = 3_600_000;

/** Tests the backup regularly. One of the followers does it, because the leader has more work than they. */
export class DrillSchedule {
  readonly #parts: DrillScheduleParts;
  readonly #stop = new AbortController();
  /** The time of the last test that passed, or of the first snapshot, in ms since 1970. */
  #provenAt: number | undefined;
  /** The earliest time for the next test, in ms since 1970. */
  #retryAt = 0;
  #endPause: () => void = () => undefined;
  #running: Promise<void> = Promise.resolve();

  constructor(parts: DrillScheduleParts) {
    this.#parts = parts;
  }

  start(): void {
    this.#running = this.#run();
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    this.#endPause();
    await this.#running;
  }

  /** The time since the backup was last tested successfully; 0 before it has a snapshot. */
  get ageSeconds(): number {
    return this.#provenAt === undefined ? 0 : Math.max(0, Date.now() - this.#provenAt) / 1000;
  }

  async #run(): Promise<void> {
    const { clock, logger } = this.#parts;
    const { signal } = this.#stop;
    while (!signal.aborted) {
      try {
        await this.#check();
      } catch (failure) {
        if (!signal.aborted)
          logger.error(
            { event: "backup", why: messageOf(failure) },
            "the test of the backup failed",
          );
      }
      if (signal.aborted) return;
      await new Promise<void>((resume) => {
        const cancel = clock.timer(DRILL_CHECK_MS, resume);
        this.#endPause = () => {
          cancel();
          resume();
        };
      });
    }
  }

  async #check(): Promise<void> {
    const { replica, store, logger } = this.#parts;
    const status = replica.status();
    const { clusterId } = status;
    if (clusterId === undefined) return;
    const cluster = hexId(clusterId);
    const { drill, snapshots } = await ArchiveContents.read(store, cluster);
    this.#provenAt = drill?.time ?? snapshots[0]?.time;
    if (this.#provenAt === undefined) return;
    const dueAt =
      (drill === undefined ? this.#provenAt : drill.time + this.#parts.config().drillEveryMs) +
      rankOf(status) * NEXT_NODE_MS;
    if (Date.now() < Math.max(dueAt, this.#retryAt)) return;
    const hashAt = (revision: Revision) => this.#hashAt(revision);
    const { signal } = this.#stop;
    const passed = await runDrill({ store, cluster, logger, signal, hashAt }).catch(
      (failure: unknown) => {
        this.#retryAt = Date.now() + DRILL_RETRY_MS;
        throw failure;
      },
    );
    this.#provenAt = Date.now();
    logger.info(
      { ...passed },
      "the backup was restored for a test, and has the data of the cluster",
    );
  }

  async #hashAt(revision: Revision): Promise<HashKv | undefined> {
    const { replica, layout, clock } = this.#parts;
    const deadline = clock.now() + HASH_MS_MAX;
    const hash = await replica.read((point) => hashKvSteps(revision, point, layout), {
      linearizable: true,
      request: undefined,
      deadline,
    });
    return "hash" in hash ? hash : undefined;
  }
}

/** The position of this node in the order in which nodes test the backup: the leader is the last one. */
function rankOf({ memberId, leader, membership }: ReplicaStatus): number {
  if (memberId === undefined) return 0;
  const ids = membership.profiles.map(({ id }) => id).filter((id) => id !== leader);
  return memberId === leader ? ids.length : ids.sort((a, b) => a - b).indexOf(memberId);
}
