import { type BackupHost, ContinuousBackup } from "@holdfast/backup";
import { type Logger, silentLogger } from "@holdfast/base";
import type { Replica } from "@holdfast/replica";
import { MemoryEngine } from "@holdfast/storage";
import type { Dice } from "../dice.ts";
import { BackupChecker, wallTimeAt } from "../invariants/backup-checker.ts";
import { ProcessTime } from "../machine/process-time.ts";
import type { Marks } from "../marks.ts";
import type { BackupPlan } from "../plan/backup-plan.ts";
import type { Timeline } from "../timeline.ts";
import { SimulatedTarget } from "./simulated-target.ts";
import { StateRecord } from "./state-record.ts";

/** The run in which backups take place. */
interface Run {
  readonly plan: { readonly backup: BackupPlan };
  readonly timeline: Timeline;
  readonly marks: Marks;
  stream(name: string): Dice;
  fail(failure: unknown): void;
}

/** A cluster that writes to the target. */
export interface BackedUpCluster {
  readonly record: StateRecord;
  /** The id of the history from which it was restored. */
  readonly restoredFrom?: string | undefined;
}

/** Connects the backup code of all processes of a run with one target and its checker. */
export class SimulatedBackups {
  readonly target: SimulatedTarget;
  readonly checker: BackupChecker;
  /** The cluster on which the run's clients work. */
  readonly first: BackedUpCluster = { record: new StateRecord() };
  readonly #run: Run;

  constructor(run: Run) {
    const { plan, timeline, marks } = run;
    this.#run = run;
    this.target = new SimulatedTarget(timeline, run.stream("backup target"), plan.backup);
    const operator = this.#host(new ProcessTime(timeline), silentLogger, undefined);
    this.checker = new BackupChecker(operator, marks, plan.backup);
  }

  /** Creates the backup of a process, and records the states of its replica. */
  attach(
    cluster: BackedUpCluster,
    replica: Replica,
    time: ProcessTime,
    logger: Logger,
  ): ContinuousBackup {
    const { plan, timeline } = this.#run;
    replica.onRevisions((revisions) => {
      if (!time.hasEnded) cluster.record.published(replica, revisions, timeline.now);
    });
    const settings = {
      ...plan.backup,
      clusterName: "simulated",
      restoredFrom: cluster.restoredFrom,
    };
    return new ContinuousBackup(replica, this.#host(time, logger, cluster), () => settings);
  }

  #host(time: ProcessTime, logger: Logger, writer: BackedUpCluster | undefined): BackupHost {
    const run = this.#run;
    const store = this.target.storeOf(time, {
      stored: (name) => this.checker.stored(name, writer?.record),
      removes: (name) => {
        const violation = this.checker.removalProblem(name);
        if (violation !== undefined) run.fail(violation);
      },
    });
    return {
      store,
      logger,
      clock: time,
      eventLoop: time,
      random: run.stream("backup").random,
      wallTime: () => wallTimeAt(run.timeline.now),
      withEngine: (use) => use(new MemoryEngine()),
    };
  }
}
