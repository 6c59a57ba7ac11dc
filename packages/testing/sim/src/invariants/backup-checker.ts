import {
  type ArchiveObject,
  type BackupHost,
  BackupTargetError,
  History,
  historyOf,
  marksOf,
  objectOf,
  type RestorePoint,
  readHistories,
  readHistory,
  runDrill,
  SkippedRevisionError,
  SnapshotFileCorruptError,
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
import type { WallClocks } from "../backup/wall-clocks.ts";
import type { Marks } from "../marks.ts";
import type { BackupPlan } from "../plan/backup-plan.ts";
import { ensure, Violation } from "../violation.ts";

/**
 * The codes with which a restore may be rejected. The simulated target changes no bytes, so only
 * the remains of uploads may count as corrupted.
 */
const REJECTIONS: readonly string[] = [
  "NOT_RESTORABLE",
  "BACKUP_TARGET_UNUSABLE",
  "BACKUP_OBJECT_MISSING",
];
/** The time of day at which each run begins: the first moment of 2027. */
const START = 1_798_761_600_000;

function isRejection(failure: unknown): boolean {
  return REJECTIONS.includes(codeOf(failure));
}

/** A restore may be rejected, but it may not fail in another way (I31). */
export function ensureRejection(failure: unknown): undefined {
  if (failure instanceof Violation) throw failure;
  ensure(isRejection(failure), "I31", () => `a restore failed: ${messageOf(failure)}`);
}

/** Returns the time of day at a simulated time, in ms since 1970. */
export function wallTimeAt(simulated: Millis): number {
  return START + Math.floor(simulated);
}

interface CheckedPlan {
  readonly backup: BackupPlan;
  readonly clockDrift: number;
}

/**
 * Restores backups as an operator does, and compares the results with what the clusters really had
 * (I31 to I33, I57).
 */
export class BackupChecker {
  /** The machine of the operator. */
  readonly host: BackupHost;
  readonly #marks: Marks;
  readonly #plan: CheckedPlan;
  readonly #clocks: WallClocks;
  /** The names of all clock marks that a leader has sent, and none has removed. */
  readonly #clockMarks = new Set<string>();
  /**
   * The clusters that have written to each history. A cluster that went back in time counts as
   * another one.
   */
  readonly #writers = new Map<string | undefined, Set<StateRecord>>();
  /** All objects that the target has ever had, and the true time of their arrival. */
  readonly #stored: (ArchiveObject & { readonly storedAt: number })[] = [];
  /** The names of all failed uploads, and whether the target still has only their remains. */
  readonly #torn = new Map<string, boolean>();

  constructor(host: BackupHost, marks: Marks, plan: CheckedPlan, clocks: WallClocks) {
    this.#clocks = clocks;
    this.host = host;
    this.#marks = marks;
    this.#plan = plan;
  }

  sent(name: string): void {
    if (marksOf([name]).length > 0) this.#clockMarks.add(name);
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
    if (object !== undefined) this.#stored.push({ ...object, storedAt: this.host.wallTime() });
  }

  /**
   * A node may remove an object only after a merged object has its entries, or after it has expired
   * (I33).
   */
  removalProblem(name: string): Violation | undefined {
    this.#clockMarks.delete(name);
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
    const { backup, clockDrift } = this.#plan;
    const since = this.host.wallTime() + 1 - backup.retentionMs / (1 + clockDrift);
    const isExpired = later.some(
      ({ kind, last, time, storedAt }) =>
        kind === "snapshots" &&
        storedAt <= since &&
        (object.kind !== kind || last > object.last || time !== object.time),
    );
    if (!isMerged && !isExpired)
      return new Violation("I33", `a node removes ${name}, which is still needed`);
    this.#marks.hit(isMerged ? "backup objects merged" : "backup objects expired");
    return undefined;
  }

  /** Restores a random revision or time of a random history. The restore may be rejected. */
  async restoreAny(): Promise<void> {
    const { store, random, wallTime } = this.host;
    try {
      const history = this.#drawHistory(await readHistories(store));
      if (history === undefined) return;
      const revision = this.drawRevision(
        history.objects[0]?.revision ?? 1,
        (history.newest?.revision ?? 1) + 1,
      );
      const now = wallTime();
      const first = this.#stored.find((each) => each.history === history.id)?.storedAt ?? now;
      const time = first + below(random, now - first + 1);
      await this.restore(
        history,
        [{ revision }, { revision }, { time, now }, { time, now }, {}][below(random, 5)] ?? {},
      );
    } catch (error) {
      ensureRejection(error);
      this.#marks.hit("restore rejected");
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
      for (const writer of writers) problems.push(await writer.differenceOf(state));
      const equal = writers.filter((_, at) => problems[at] === undefined);
      ensure(equal.length > 0, "I31", () => `${what}, but ${problems.join("; or ")}`);
      if (point.time !== undefined && this.#canKnowTimes(history)) {
        const wanted = { time: point.time, errorMs: this.#clocks.smallErrorMs };
        const late = equal.map((writer) => timeProblem(writer, history, revision, wanted));
        ensure(late.includes(undefined), "I57", () => `${what}, but ${late.join("; or ")}`);
        if (this.#clocks.hasJumped) this.#marks.hit("time restored after a jump");
      }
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
      if (failure instanceof SnapshotFileCorruptError && this.#torn.has(failure.file ?? ""))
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

  /** False if the target has lost the mark of a jump, or if every date is behind. */
  #canKnowTimes(history: History): boolean {
    if (!this.#clocks.hasJumped) return true;
    const sent = marksOf([...this.#clockMarks].filter((name) => historyOf(name) === history.id));
    const listed = new Set(history.marks.map((mark) => JSON.stringify(mark)));
    const dates = [...history.marks, ...history.all("log", "recent")];
    return (
      sent.every((mark) => listed.has(JSON.stringify(mark))) &&
      dates.some(({ time }) => time >= START)
    );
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
    const objects = [...history.all("log", "recent"), ...other.all("snapshots")];
    return new History(history.id, objects, undefined, history.marks);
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
    for (const listed of histories.toReversed()) {
      try {
        // The drill of another history can take longer than the retention.
        const history =
          problems.length === 0 ? listed : await readHistory(this.host.store, listed.id);
        if ((await this.restore(history, {})).includes(record))
          return await this.#drill(history, replica, revision);
        problems.push(`${history.id} has the data of another cluster`);
      } catch (error) {
        if (error instanceof Violation) throw error;
        problems.push(messageOf(error));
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
    await runDrill(this.host, { history, revision, index: 0, hashAt });
    this.#marks.hit("drill passed");
  }
}

/**
 * A restore to a time has no later change, and lacks no archived change that is much older. The
 * time is the true one, whatever the clocks of the nodes have shown (I57).
 */
function timeProblem(
  record: StateRecord,
  history: History,
  revision: Revision,
  { time, errorMs }: { readonly time: number; readonly errorMs: Millis },
): string | undefined {
  const createdAt = wallTimeAt(record.at(revision)?.firstAt ?? 0);
  if (createdAt > time + errorMs) return `it was created ${createdAt - time} ms later`;
  const next = revision < (history.newest?.revision ?? 0) ? record.at(revision + 1) : undefined;
  const lateMs = next === undefined ? 0 : time - wallTimeAt(next.lastAt);
  return lateMs > TIME_ERROR_MS_MAX + errorMs
    ? `the next one was created ${lateMs} ms earlier`
    : undefined;
}
