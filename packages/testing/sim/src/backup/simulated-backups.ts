import { appendOnlyStore, type BackupHost, KeyspaceBackups, keyspaceStore } from "@holdfast/backup";
import { hexId, silentLogger } from "@holdfast/base";
import type { Keyspace } from "@holdfast/keyspaces";
import type { OpenReplica } from "@holdfast/replica-host";
import { MemoryEngine } from "@holdfast/storage";
import type { Dice } from "../dice.ts";
import { BackupChecker, wallTimeAt } from "../invariants/backup-checker.ts";
import { restoredKey } from "../keyspaces/restored-store.ts";
import type { Machine } from "../machine/machine.ts";
import { ProcessTime } from "../machine/process-time.ts";
import type { Marks } from "../marks.ts";
import type { BackupPlan } from "../plan/backup-plan.ts";
import type { Timeline } from "../timeline.ts";
import { SimulatedTarget } from "./simulated-target.ts";
import { StateRecord } from "./state-record.ts";
import { WallClocks } from "./wall-clocks.ts";

/** The run in which backups take place. */
interface Run {
  readonly plan: { readonly backup: BackupPlan; readonly clockDrift: number };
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

interface BackedUpKeyspace {
  readonly record: StateRecord;
  readonly checker: BackupChecker;
}

/** Connects the backup code of all processes of a run with one target and its checker. */
export class SimulatedBackups {
  readonly target: SimulatedTarget;
  readonly checker: BackupChecker;
  readonly clocks: WallClocks;
  /** The cluster on which the run's clients work. */
  readonly first: BackedUpCluster = { record: new StateRecord() };
  readonly #run: Run;
  readonly #checkers = new Map<string, BackupChecker>();
  /** By the ids of the keyspaces, in hexadecimal digits. */
  readonly #named = new Map<string, BackedUpKeyspace>();

  constructor(run: Run) {
    const { plan, timeline, marks } = run;
    this.#run = run;
    this.target = new SimulatedTarget(timeline, run.stream("backup target"), plan.backup);
    this.clocks = new WallClocks(run);
    const operator = this.#host(new ProcessTime(timeline), undefined);
    this.checker = new BackupChecker(operator, marks, plan, this.clocks);
  }

  /** Creates the backups of a process. */
  create(cluster: BackedUpCluster, machine: Machine, time: ProcessTime): KeyspaceBackups {
    const settings = {
      ...this.#run.plan.backup,
      clusterName: "simulated",
      target: "file:///backups",
      restoredFrom: cluster.restoredFrom,
    };
    const host = this.#host(time, cluster);
    const wallTime = (): number => host.wallTime() + this.clocks.offsetOf(machine);
    return new KeyspaceBackups({ ...host, wallTime }, () => settings);
  }

  /** Records the states of a replica. */
  record(
    cluster: BackedUpCluster,
    { replica, services: { keyspace } }: OpenReplica,
    time: ProcessTime,
  ): void {
    const owner = keyspace === undefined ? cluster : this.of(keyspace());
    replica.onRevisions((revisions) => {
      if (!time.hasEnded) owner.record.published(replica, revisions, this.#run.timeline.now);
    });
  }

  of({ id, name, isRestoring }: Keyspace): BackedUpKeyspace {
    const known = this.#named.get(hexId(id));
    if (known !== undefined) return known;
    const { host } = this.checker;
    const { marks, plan } = this.#run;
    // Keyspaces of one name share their part of the target.
    const checker =
      this.#checkers.get(name) ??
      new BackupChecker(
        { ...host, store: keyspaceStore(host.store, name) },
        marks,
        plan,
        this.clocks,
      );
    this.#checkers.set(name, checker);
    const record = new StateRecord();
    if (isRestoring) record.imported(restoredKey(id));
    this.#named.set(hexId(id), { record, checker });
    return { record, checker };
  }

  #host(time: ProcessTime, writer: BackedUpCluster | undefined): BackupHost {
    const run = this.#run;
    const ownerOf = (path: string) => {
      const [, name = path, id = ""] = /^keyspaces\/\w+\/((\w+).*)/.exec(path) ?? [];
      return { name, checker: this.checker, record: writer?.record, ...this.#named.get(id) };
    };
    const store = this.target.storeOf(time, {
      stored: (path) => {
        const { name, checker, record } = ownerOf(path);
        checker.stored(name, record);
      },
      torn: (path) => {
        const { name, checker } = ownerOf(path);
        checker.torn(name);
      },
      removes: (path) => {
        const { name, checker } = ownerOf(path);
        const violation = checker.removalProblem(name);
        if (violation !== undefined) run.fail(violation);
      },
    });
    const write: typeof store.write = (path, content) => {
      const { name, checker } = ownerOf(path);
      checker.sent(name);
      return store.write(path, content);
    };
    return {
      store: run.plan.backup.isAppendOnly
        ? appendOnlyStore({ ...store, write })
        : { ...store, write },
      logger: silentLogger,
      clock: time,
      eventLoop: time,
      random: run.stream("backup").random,
      wallTime: () => wallTimeAt(run.timeline.now),
      withEngine: (use) => use(new MemoryEngine()),
    };
  }
}
