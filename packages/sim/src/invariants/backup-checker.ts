import {
  type ArchiveObject,
  type BackupHost,
  BackupTargetError,
  History,
  historyOf,
  objectOf,
  type RestorePoint,
  readHistories,
  runDrill,
  SkippedRevisionError,
  TIME_ERROR_MS_MAX,
  withRestoredState,
} from "@holdfast/backup";
import {
  below,
  codeOf,
  FIRST_GROUP,
  hexId,
  type Millis,
  messageOf,
  type Revision,
} from "@holdfast/base";
import type { ReplayedState, Replica } from "@holdfast/replica";
import { hashKvSteps, rowLayout } from "@holdfast/state-machine";
import type { StateRecord } from "../backup/state-record.ts";
import type { Marks } from "../marks.ts";
import type { BackupPlan } from "../plan/backup-plan.ts";
import { ensure, Violation } from "../violation.ts";

/**
 * The codes with which a restore may be refused. The simulated target changes no bytes, so only the
 * remains of uploads may count as damaged.
 */
const REFUSALS: readonly string[] = [
  "NOT_RESTORABLE",
  "BACKUP_TARGET_UNUSABLE",
  "BACKUP_OBJECT_MISSING",
];
/** The time of day at which each run begins: the first moment of 2027. */
const START = 1_798_761_600_000;

function isRefusal(failure: unknown): boolean {
  return REFUSALS.includes(codeOf(failure));
}

/** A restore may be refused, but it may not fail in another way (I31). */
export function ensureRefusal(failure: unknown): undefined {
  if (failure instanceof Violation) throw failure;
  ensure(isRefusal(failure), "I31", () => `a restore failed: ${messageOf(failure)}`);
}

/** Returns the time of day at a simulated time, in ms since 1970. */
export function wallTimeAt(simulated: Millis): number {
  return START + Math.floor(simulated);
}

/**
 * Restores backups as an operator does, and compares the results with what the clusters really had
 * (I31 to I33).
 */
export class BackupChecker {
  /** The machine of the operator. */
  readonly host: BackupHost;
  readonly #marks: Marks;
  readonly #plan: BackupPlan;
  /**
   * The clusters that have written to each history. A cluster that went back in time counts as
   * another one.
   */
  readonly #writers = new Map<string | undefined, Set<StateRecord>>();
  /** All objects that the target has ever had. */
  readonly #stored: ArchiveObject[] = [];
  /** The names of all failed uploads, and whether the target still has only their remains. */
  readonly #torn = new Map<string, boolean>();

  constructor(host: BackupHost, marks: Marks, plan: BackupPlan) {
    this.host = host;
    this.#marks = marks;
    this.#plan = plan;
  }

  torn(name: string): void {
    this.#torn.set(name, true);
  }

  stored(name: string, writer: StateRecord | undefined): void {
    if (this.#torn.has(name)) this.#torn.set(name, false);
    const history = historyOf(name);
    if (writer !== undefined)
      this.#writers.set(history, (this.#writers.get(history) ?? new Set()).add(writer));
    const object = objectOf(name);
    if (object !== undefined) this.#stored.push(object);
  }

  /**
   * A node may remove an object only after a merged object has its entries, or after it has expired
   * (I33).
   */
  removalProblem(name: string): Violation | undefined {
    if (this.#torn.get(name)) return undefined;
    const object = objectOf(name);
    if (object === undefined || object.kind === "hashes" || object.kind === "drills")
      return undefined;
    const later = this.#stored.filter(
      ({ history, last }) => history === object.history && last >= object.last,
    );
    const isMerged =
      object.kind === "recent" &&
      later.some(({ kind, first }) => kind === "log" && first <= object.first);
    const since = this.host.wallTime() - this.#plan.retentionMs;
    const isExpired = later.some(
      ({ kind, last, time }) =>
        kind === "snapshots" &&
        time <= since &&
        (object.kind !== kind || last > object.last || time > object.time),
    );
    if (!isMerged && !isExpired)
      return new Violation("I33", `a node removes ${name}, which is still needed`);
    this.#marks.hit(isMerged ? "backup objects merged" : "backup objects expired");
    return undefined;
  }

  /** Restores a random revision or time of a random history. The restore may be refused. */
  async restoreAny(): Promise<void> {
    const { store, random, wallTime } = this.host;
    try {
      const history = this.#drawHistory(await readHistories(store));
      if (history === undefined) return;
      const revision = this.drawRevision(
        history.objects[0]?.revision ?? 1,
        (history.newest?.revision ?? 1) + 1,
      );
      const time = history.beganAt + below(random, wallTime() - history.beganAt + 1);
      await this.restore(
        history,
        [{ revision }, { revision }, { time }, { time }, {}][below(random, 5)] ?? {},
      );
    } catch (failure) {
      ensureRefusal(failure);
      this.#marks.hit("restore refused");
    }
  }

  drawRevision(first: Revision, last: Revision): Revision {
    return first + below(this.host.random, Math.max(1, last - first + 1));
  }

  /** Restores a state, and returns the clusters that had it (I31). Calls `use` with it. */
  restore(
    history: History,
    point: RestorePoint,
    use?: (state: ReplayedState) => Promise<void>,
  ): Promise<readonly StateRecord[]> {
    return withRestoredState(this.host, { history, point }, async ({ state }) => {
      const { revision } = state.point;
      const what = `a restore of ${JSON.stringify(point)} from ${history.id} gave revision ${revision}`;
      const wanted =
        point.revision ?? (point.time === undefined ? history.newest?.revision : revision);
      const writers = this.#writersOf(history);
      const problems: (string | undefined)[] = [];
      for (const writer of writers) {
        problems.push(
          (await writer.differenceOf(state)) ?? timeProblem(writer, history, revision, point),
        );
      }
      const equal = writers.filter((_, at) => problems[at] === undefined);
      ensure(equal.length > 0, "I31", () => `${what}, but ${problems.join("; or ")}`);
      // Two copies of a cluster may each have a newest state in one history, until one of them
      // notices the other.
      ensure(
        revision === wanted || (writers.length > 1 && !point.revision),
        "I31",
        () => `${what}, not ${wanted}`,
      );
      this.#marks.hit(state.isCut ? "restore inside an entry" : "backup restored");
      await use?.(state);
      return equal;
    }).catch((failure: unknown) => {
      if ([...this.#torn.keys()].some((name) => messageOf(failure).includes(name)))
        throw new BackupTargetError(messageOf(failure));
      const existed = this.#writersOf(history).every((writer) => writer.at(point.revision ?? 0));
      ensure(
        !(failure instanceof SkippedRevisionError && existed),
        "I31",
        () => `wrong: ${messageOf(failure)}`,
      );
      throw failure;
    });
  }

  #writersOf({ objects }: History): readonly StateRecord[] {
    return [...new Set(objects.flatMap(({ history }) => [...(this.#writers.get(history) ?? [])]))];
  }

  /**
   * Sometimes gives a history the snapshots of another one, as if somebody had copied both to one
   * directory.
   */
  #drawHistory(histories: readonly History[]): History | undefined {
    const draw = (from: readonly History[]) => from[below(this.host.random, from.length || 1)];
    const history = draw(histories);
    const other = draw(histories.filter(({ cluster }) => cluster === history?.cluster));
    if (history === undefined || other === undefined || other === history) return history;
    return new History(history.id, [...history.all("log", "recent"), ...other.all("snapshots")]);
  }

  /**
   * A backup that its leader calls healthy must restore the leader's `revision`, and pass a drill
   * (I32).
   */
  async requireRestorable(
    replica: Replica,
    record: StateRecord,
    revision: Revision,
  ): Promise<void> {
    const histories = await readHistories(this.host.store, hexId(replica.status().clusterId ?? 0));
    const problems: string[] = [];
    for (const history of histories.toReversed()) {
      try {
        if ((await this.restore(history, {})).includes(record))
          return await this.#drill(history, replica, revision);
        problems.push(`${history.id} has the data of another cluster`);
      } catch (failure) {
        if (failure instanceof Violation) throw failure;
        problems.push(messageOf(failure));
      }
    }
    throw new Violation(
      "I32",
      `the leader reports a healthy backup, but ${problems.join("; and ") || "there is none"}`,
    );
  }

  async #drill(history: History, replica: Replica, revision: Revision): Promise<void> {
    const call = { linearizable: false, request: undefined, deadline: Number.POSITIVE_INFINITY };
    const hashAt = async (at: Revision) => {
      const hash = await replica.read(
        (point) => hashKvSteps(at, point, rowLayout(FIRST_GROUP)),
        call,
      );
      return "hash" in hash ? hash : undefined;
    };
    await runDrill(this.host, { history, revision, hashAt });
    this.#marks.hit("drill passed");
  }
}

/** A restore to a time has no later change, and lacks no archived change that is much older. */
function timeProblem(
  record: StateRecord,
  history: History,
  revision: Revision,
  { time }: RestorePoint,
): string | undefined {
  if (time === undefined) return undefined;
  const createdAt = wallTimeAt(record.at(revision)?.firstAt ?? 0);
  if (createdAt > time) return `it was created ${createdAt - time} ms later`;
  const next = revision < (history.newest?.revision ?? 0) ? record.at(revision + 1) : undefined;
  const lateMs = next === undefined ? 0 : time - wallTimeAt(next.lastAt);
  return lateMs > TIME_ERROR_MS_MAX ? `the next one was created ${lateMs} ms earlier` : undefined;
}
