import {
  chooseHistory,
  decodeSnapshotFile,
  type History,
  readHistories,
  snapshotFileOf,
  startRevision,
} from "@holdfast/backup";
import { codeOf, FIRST_GROUP, hexId, type Millis, type Row } from "@holdfast/base";
import type { OpenReplica } from "@holdfast/replica-host";
import { restoredRow, rowLayout } from "@holdfast/state-machine";
import { leaderOf, statusOf } from "../cluster-status.ts";
import type { Dice } from "../dice.ts";
import { ensureRejection } from "../invariants/backup-checker.ts";
import type { Machine } from "../machine/machine.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";
import { ensure } from "../violation.ts";
import type { SimulatedBackups } from "./simulated-backups.ts";
import { LATE_MS_MAX } from "./simulated-target.ts";
import { type DirectoryCopy, SingleNodeCluster } from "./single-node-cluster.ts";
import { StateRecord } from "./state-record.ts";

/**
 * After this time without faults, late writes have arrived and each leader has checked its backup,
 * in ms.
 */
export const QUIET_MS: Millis = 2 * LATE_MS_MAX + 10_000;
/** A backup is healthy if its lag is below this, in seconds. */
const LAG_SECONDS_MAX = 2;
/** Without faults a backup must be healthy after this time, in ms. */
export const HEALS_MS = 120_000;
/** The time limit of the operator's commands, in ms. */
export const COMMAND_MS = 600_000;
/** The number of random restores in each check. */
const RESTORES = 4;

/** A cluster that runs. */
interface Running {
  readonly machines: readonly Machine[];
  readonly record: StateRecord;
}

/**
 * The end of a run with backups: checks the first cluster's backup, then wipes, copies, sets back
 * and restores whole clusters.
 */
export class BackupPhases {
  readonly #run: SimulatedCluster;
  readonly #backups: SimulatedBackups;
  readonly #dice: Dice;
  readonly #clusters: SingleNodeCluster[] = [];
  /** For the id of each restored cluster, the history that it has replaced. */
  readonly #replaced = new Map<string, string>();

  constructor(run: SimulatedCluster, backups: SimulatedBackups) {
    this.#run = run;
    this.#backups = backups;
    this.#dice = run.stream("disasters");
  }

  async run(): Promise<void> {
    const run = this.#run;
    await this.#check([{ machines: run.machines, record: this.#backups.first.record }]);
    for (const machine of run.machines) run.turnOff(machine, true);
    for (let left = run.plan.backup.disasters; left > 0; left--) {
      this.#backups.target.isFaulty = true;
      await this.#disaster();
      await this.#work();
      await this.#check(
        this.#running.map(({ machine, record }) => ({ machines: [machine], record })),
      );
    }
  }

  get #running(): readonly SingleNodeCluster[] {
    return this.#clusters.filter(({ machine }) => machine.process !== undefined);
  }

  async #disaster(): Promise<void> {
    const dice = this.#dice;
    const { marks } = this.#run;
    const original = dice.pick(this.#running);
    const isCopied = original !== undefined && dice.chance(0.6);
    const copy = isCopied ? original.stop() : undefined;
    if (isCopied) original.start();
    if (isCopied) await this.#work();
    if (dice.chance(0.7)) for (const cluster of this.#running) cluster.stop();
    if (this.#running.length > 0) marks.hit("two clusters with one target");
    if (!isCopied && dice.chance(0.6)) return this.#restore();
    marks.hit(isCopied ? "cluster went back in time" : "cluster founded again");
    this.#run.recordFault(
      isCopied ? "goBack" : "wipe",
      `a cluster starts with ${isCopied ? "an older copy of a" : "an empty"} disk`,
    );
    this.#add(copy).start();
  }

  #add(copy?: DirectoryCopy): SingleNodeCluster {
    const cluster = new SingleNodeCluster(
      this.#run,
      this.#run.clientSlot + 1 + this.#clusters.length,
      copy,
    );
    this.#clusters.push(cluster);
    return cluster;
  }

  /** Starts a cluster from a random revision. No cluster may have used its revisions (I35). */
  async #restore(): Promise<void> {
    const { checker, target, first } = this.#backups;
    // No backup may know of the clusters that were restored earlier.
    const earlier = [...this.#replaced.keys()];
    if (this.#dice.chance(0.5))
      target.lose(target.names.filter((name) => earlier.some((id) => name.startsWith(id))));
    const histories = await this.#completed(readHistories(checker.host.store));
    const history = this.#dice.pick(histories);
    const range = history?.ranges().at(-1);
    if (history === undefined || range === undefined) return;
    const revision = checker.drawRevision(range.from.revision, range.to.revision);
    const highest = Math.max(...histories.map(({ newest }) => newest?.revision ?? 0));
    const start = startRevision(highest, checker.host.wallTime());
    const used = Math.max(...[first, ...this.#clusters].map(({ record }) => record.newestRevision));
    ensure(
      start > used,
      "I35",
      () => `a restored cluster starts at revision ${start}, but ${used} was used`,
    );
    const cluster = await this.#completed(
      this.#restoreTo(history, revision, start).catch(ensureRejection),
    );
    if (cluster === undefined) return;
    cluster.start();
    await this.#run.run(HEALS_MS, () => leaderOf([cluster.machine]) !== undefined);
    this.#replaced.set(hexId(statusOf(cluster.machine)?.clusterId ?? 0), history.id);
    this.#run.marks.hit("cluster restored");
  }

  async #restoreTo(history: History, revision: number, start: number): Promise<SingleNodeCluster> {
    const cluster = this.#add();
    let applied = 0;
    const [record] = await this.#backups.checker.restore(history, { revision }, async (state) => {
      const rows: Row[] = [];
      const head = await decodeSnapshotFile(
        "the state",
        snapshotFileOf(state, history),
        async (read) => void rows.push(...read),
      );
      const bump = { bumpRevision: start - revision };
      await cluster.fill(
        rows.flatMap((row) => restoredRow(row, rowLayout(FIRST_GROUP), bump) ?? []),
        head,
      );
      applied = head.appliedIndex;
    });
    cluster.record = new StateRecord(record, { revision, applied });
    cluster.restoredFrom = history.id;
    return cluster;
  }

  /**
   * Writes to all clusters for some seconds. Sometimes the target is unreachable, and nodes
   * restart.
   */
  async #work(): Promise<void> {
    const dice = this.#dice;
    const { target, clocks } = this.#backups;
    if (dice.chance(0.3)) target.startOutage("everything", dice.logarithmic(1_000, 20_000));
    for (let left = dice.between(3, 30); left > 0; left--) {
      await this.#run.run(dice.logarithmic(20, 2_000));
      for (const cluster of this.#running) {
        clocks.disturb([cluster.machine], 0.05);
        cluster.write();
        if (!dice.chance(0.05)) continue;
        cluster.stop();
        cluster.start();
      }
    }
  }

  async #check(clusters: readonly Running[]): Promise<void> {
    const dice = this.#dice;
    const { target, checker } = this.#backups;
    target.heal();
    if (dice.chance(0.3)) target.startOutage("snapshots", Number.POSITIVE_INFINITY);
    if (dice.chance(0.2)) target.lose(target.names.filter(() => dice.chance(0.5)));
    await this.#run.run(QUIET_MS);
    const unhealthy = clusters.filter((cluster) => !isHealthy(cluster));
    for (const cluster of clusters)
      if (!unhealthy.includes(cluster)) await this.#requireRestorable(cluster);
    target.heal();
    if (unhealthy.length > 1) {
      // Copies of a cluster may share an empty history. Each notices the first snapshot of another
      // one only at its next check.
      await this.#run.run(HEALS_MS, () => unhealthy.every(isHealthy));
      await this.#run.run(QUIET_MS);
    }
    for (const cluster of unhealthy) {
      this.#run.marks.hit("backup unhealthy");
      await this.#run.run(HEALS_MS, () => isHealthy(cluster));
      ensure(isHealthy(cluster), "liveness", () => "a backup stays unhealthy without faults");
      await this.#requireRestorable(cluster);
    }
    for (let left = RESTORES; left > 0; left--) await this.#completed(checker.restoreAny());
    this.#checkChoice(await this.#completed(readHistories(checker.host.store)));
  }

  async #requireRestorable({ machines, record }: Running): Promise<void> {
    const replica = leaderOf(machines)?.process?.replica;
    if (replica === undefined) return;
    await this.#completed(
      this.#backups.checker.requireRestorable(replica, record, replica.status().revision),
    );
  }

  /** A restore chooses a history by itself only if that was restored from all others (I34). */
  #checkChoice(histories: readonly History[]): void {
    if (histories.length < 2) return;
    const line: string[] = [];
    try {
      line.push(chooseHistory(histories).id);
    } catch (error) {
      if (codeOf(error) !== "CLUSTER_NOT_CHOSEN") throw error;
      return this.#run.marks.hit("restore asked for the cluster");
    }
    for (const id of line) {
      const parent =
        histories.find((each) => each.id === id)?.origin?.follows ??
        this.#replaced.get(id.split(".")[0] ?? "");
      if (parent !== undefined) line.push(parent);
    }
    const other = histories.find(({ id }) => !line.includes(id));
    ensure(
      other === undefined,
      "I34",
      () => `a restore takes ${line[0]}, although the target also has ${other?.id}`,
    );
  }

  #completed<Value>(command: Promise<Value>): Promise<Value> {
    return this.#run.runUntilResolved(command, COMMAND_MS);
  }
}

function isHealthy({ machines }: Running): boolean {
  return hasHealthyBackup(leaderOf(machines)?.process?.node?.replicas.default);
}

export function hasHealthyBackup(leader: OpenReplica | undefined): boolean {
  const lag = leader?.backup?.health().lagSeconds ?? 0;
  // A new leader reports 0 until it has applied an entry.
  return lag > 0 && lag < LAG_SECONDS_MAX;
}
