import {
  FIRST_GROUP,
  hexId,
  type Millis,
  messageOf,
  RepeatedTask,
  type Revision,
} from "@holdfast/base";
import type { HashKv } from "@holdfast/protocol/commands";
import type { Replica, ReplicaStatus } from "@holdfast/replica";
import { hashKvSteps, rowLayout } from "@holdfast/state-machine";
import type { History } from "./archive/history.ts";
import { readOwnHistories } from "./archive/read-histories.ts";
import type { BackupHost, BackupSettings } from "./backup-host.ts";
import { findOwnHistory } from "./compare-history.ts";
import { DrillFailedError, runDrill } from "./drill.ts";
import { SnapshotFileCorruptError } from "./snapshot-file/snapshot-format.ts";

/** The interval at which each node checks whether a drill is due, in ms. */
export const DRILL_CHECK_MS = 60_000;
/** If a drill is not done in time, the next node begins it after this time, in ms. */
const NEXT_NODE_MS = 3_600_000;
/** The pause after the first drill that failed without finding corruption, in ms. */
const SECOND_DRILL_MS = 10_000;
/** The longest pause after a drill that failed, in ms. Each drill downloads the whole backup. */
const DRILL_RETRY_MS = 3_600_000;
/** How long this node may take to apply the committed entries before it hashes them, in ms. */
const CATCH_UP_MS_MAX: Millis = 3_600_000;

/**
 * Tests the backup regularly. One of the followers does it, because the leader has more work than
 * they.
 */
export class DrillSchedule {
  readonly #replica: Replica;
  readonly #host: BackupHost;
  readonly #settings: () => BackupSettings;
  readonly #task: RepeatedTask;
  readonly #stop = new AbortController();
  /**
   * The time of the last drill that passed, or else of the beginning of the backup, in ms since
   * 1970.
   */
  #provenAt: number;
  /** The drills of this node that have failed since one passed. Corruption counts twice. */
  #failures = 0;
  /** This node begins no drill before then, on its monotonic clock. */
  #nextAt: Millis = 0;

  constructor(replica: Replica, host: BackupHost, settings: () => BackupSettings) {
    this.#replica = replica;
    this.#host = host;
    this.#settings = settings;
    this.#provenAt = host.wallTime();
    this.#task = new RepeatedTask(host.clock, async () => {
      await this.#check().catch((failure: unknown) => {
        // The leader reports an unusable target as an event, and the age of the last drill grows.
        host.logger.warn({ why: messageOf(failure) }, "this node cannot read the backup");
      });
      if (this.#failures === 1) return SECOND_DRILL_MS;
      return Math.min(DRILL_CHECK_MS, settings().drillEveryMs);
    });
  }

  start(): void {
    void this.#task.runNow();
  }

  stop(): Promise<void> {
    this.#stop.abort();
    return this.#task.stop();
  }

  /** The time since the last drill that passed, or since the backup began. */
  get ageSeconds(): number {
    return Math.abs(this.#host.wallTime() - this.#provenAt) / 1000;
  }

  /**
   * Whether a drill of this node found corrupted or wrong data, or two have failed for any reason,
   * and none has passed since.
   */
  get isFailing(): boolean {
    return this.#failures > 1;
  }

  async #check(): Promise<void> {
    const host = this.#host;
    const { clusterId } = this.#replica.responder();
    if (clusterId === undefined) return;
    const histories = await readOwnHistories(host.store, hexId(clusterId));
    // A member without a leader cannot compare its log, and cannot run a drill.
    const own = await findOwnHistory(histories, this.#replica, host).catch(() => undefined);
    const history = own ?? histories.at(-1);
    if (history === undefined) return;
    const drill = history.all("drills").at(-1);
    if (drill !== undefined && drill.time !== this.#provenAt) this.#failures = 0;
    this.#provenAt = drill?.time ?? history.beganAt;
    const everyMs = drill === undefined ? 0 : this.#settings().drillEveryMs;
    // A date in the future must not put off the drills until then.
    const ageMs = Math.abs(host.wallTime() - this.#provenAt);
    const isDue = ageMs >= everyMs + rankOf(this.#replica.status()) * NEXT_NODE_MS;
    // The leader reports and closes a gap at the end.
    if (own?.isComplete && isDue && host.clock.now() >= this.#nextAt) await this.#drill(own);
  }

  async #drill(history: History): Promise<void> {
    const { logger, wallTime, clock } = this.#host;
    const { drillEveryMs } = this.#settings();
    const { signal } = this.#stop;
    try {
      const passed = await runDrill(this.#host, {
        history,
        signal,
        revision: this.#replica.status().revision,
        index: this.#replica.archivePoint()?.index ?? 0,
        hashAt: (revision) => this.#hashAt(revision),
      });
      this.#provenAt = wallTime();
      this.#failures = 0;
      // Nodes whose clocks differ would take turns without a pause.
      this.#nextAt = clock.now() + drillEveryMs;
      logger.info({ ...passed }, "restore drill passed: the backup matches the cluster");
    } catch (error) {
      if (signal.aborted) return;
      const isCorruption =
        error instanceof DrillFailedError || error instanceof SnapshotFileCorruptError;
      // One failure may be a short outage, so the next check repeats the drill.
      this.#failures += isCorruption ? 2 : 1;
      if (this.isFailing) this.#nextAt = clock.now() + Math.min(DRILL_RETRY_MS, drillEveryMs);
      logger.error(
        { code: "restore-drill-failed", event: "backup", why: messageOf(error) },
        "restore drill failed",
      );
    }
  }

  async #hashAt(revision: Revision): Promise<HashKv | undefined> {
    const deadline = this.#host.clock.now() + CATCH_UP_MS_MAX;
    const call = { linearizable: true, request: undefined, deadline, signal: this.#stop.signal };
    const layout = rowLayout(FIRST_GROUP);
    const hash = await this.#replica.read((point) => hashKvSteps(revision, point, layout), call);
    return "hash" in hash ? hash : undefined;
  }
}

/**
 * The position of this node in the order in which nodes test the backup: the leader is the last
 * one.
 */
function rankOf({ memberId, leader, membership }: ReplicaStatus): number {
  if (memberId === undefined) return 0;
  const ids = membership.profiles.map(({ id }) => id).filter((id) => id !== leader);
  return memberId === leader ? ids.length : ids.sort((a, b) => a - b).indexOf(memberId);
}
