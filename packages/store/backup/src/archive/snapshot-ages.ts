import type { Clock, LogIndex, Millis } from "@holdfast/base";
import type { BackupHost } from "../backup-host.ts";
import { SnapshotFileCorruptError } from "../snapshot-file/snapshot-format.ts";
import { type BackupStore, unlessRemoved } from "../store/backup-store.ts";
import { type ArchiveObject, directoryOf, hex32 } from "./archive-objects.ts";
import { decodeRecord, writeRecord } from "./archive-records.ts";
import type { History } from "./history.ts";

/** The maximum size of the record with the ages, in bytes. It holds 100,000 snapshots. */
const AGES_BYTES_MAX = 4 * 1024 * 1024;
const NAME = /\/ages\/(\d+)-/;

/** At `time`, by the clock of the mark `number`, a leader had applied no entry after `last`. */
export interface CaughtUp {
  readonly number: number;
  readonly last: LogIndex;
  readonly time: number;
}

/**
 * The leader uptime since each snapshot of a history, by their monotonic clocks
 * (decision 43). An age is never more than the real one, so a lost or old record only keeps a
 * snapshot longer.
 */
export class SnapshotAges {
  /** What the former leader has recorded last. */
  former: CaughtUp | undefined;
  readonly #host: BackupHost;
  readonly #clock: Clock;
  readonly #prefix: string;
  /** When the age of each snapshot was 0, on this node's monotonic clock. */
  #born = new Map<string, Millis>();
  #number = 0;

  private constructor(host: BackupHost, history: string) {
    this.#host = host;
    this.#clock = host.clock;
    this.#prefix = prefixOf(history);
  }

  /** @throws BackupTargetError */
  static async read(host: BackupHost, { id, newest }: History): Promise<SnapshotAges> {
    const ages = new SnapshotAges(host, id);
    if (newest !== undefined) await ages.#read();
    return ages;
  }

  /** Whether a leader has found this snapshot complete. */
  has(snapshot: ArchiveObject): boolean {
    return this.#born.has(keyOf(snapshot));
  }

  /** In ms; 0 for an unknown snapshot. */
  of(snapshot: ArchiveObject): Millis {
    const now = this.#clock.now();
    return now - (this.#born.get(keyOf(snapshot)) ?? now);
  }

  /** The age of the last intact snapshot, in ms; `undefined` if there is none. */
  ofNewest(history: History): Millis | undefined {
    const snapshots = history.intact.all("snapshots");
    const newest = snapshots.filter(({ last }) => last === snapshots.at(-1)?.last);
    return newest.length === 0 ? undefined : Math.min(...newest.map((each) => this.of(each)));
  }

  /** Begins to count for the new snapshots of a history. */
  add(history: History): void {
    for (const snapshot of history.all("snapshots"))
      if (!this.has(snapshot)) this.#born.set(keyOf(snapshot), this.#clock.now());
  }

  /** Replaces the record in the target. @throws BackupTargetError */
  async save(history: History, caughtUp: CaughtUp | undefined): Promise<void> {
    const { store, random } = this.#host;
    const now = this.#clock.now();
    const keys = new Set(history.all("snapshots").map(keyOf));
    this.#born = new Map([...this.#born].filter(([key]) => keys.has(key)));
    const ages = Object.fromEntries(
      [...this.#born].map(([key, at]) => [key, Math.floor(now - at)]),
    );
    // Two leaders may use the same number.
    const name = `${this.#prefix}${String(++this.#number).padStart(16, "0")}-${hex32(random.uint32())}.v1`;
    await writeRecord(store, name, { ages, caughtUp });
    const names = await store.list(this.#prefix);
    if (!names.includes(name)) return;
    for (const older of names) if (older !== name) await store.remove(older);
  }

  async #read(): Promise<void> {
    const { name, record } = await readLatest(this.#host.store, this.#prefix);
    this.#number = agesNumberOf([name]);
    for (const [key, age] of Object.entries(record?.["ages"] ?? {}))
      if (typeof age === "number") this.#born.set(key, this.#clock.now() - age);
    const { number, last, time }: Partial<CaughtUp> = record?.["caughtUp"] ?? {};
    if (typeof number === "number" && typeof last === "number" && typeof time === "number")
      this.former = { number, last, time };
  }
}

/** Returns the highest number of an ages record among the names of one history, or 0. */
export function agesNumberOf(names: readonly string[]): number {
  return names.reduce((highest, name) => Math.max(highest, Number(NAME.exec(name)?.[1] ?? 0)), 0);
}

/** Returns the {@link CaughtUp.time} that a history has recorded last, or 0. */
export async function readLastRun(store: BackupStore, history: string): Promise<number> {
  const { record } = await readLatest(store, prefixOf(history));
  const { time }: Partial<CaughtUp> = record?.["caughtUp"] ?? {};
  return typeof time === "number" ? time : 0;
}

async function readLatest(store: BackupStore, prefix: string) {
  const name = (await store.list(prefix)).toSorted().at(-1);
  if (name === undefined) return { name: prefix, record: undefined };
  const record = await unlessRemoved(decodeRecord(name, store.read(name), AGES_BYTES_MAX)).catch(
    (failure: unknown) =>
      failure instanceof SnapshotFileCorruptError ? undefined : Promise.reject(failure),
  );
  return { name, record };
}

function prefixOf(history: string): string {
  return `${directoryOf(history)}ages/`;
}

function keyOf({ last, time }: ArchiveObject): string {
  return `${last}-${time}`;
}
