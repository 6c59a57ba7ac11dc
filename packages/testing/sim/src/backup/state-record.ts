import {
  FIRST_GROUP,
  type LogIndex,
  type Millis,
  type Revision,
  toByteString,
} from "@holdfast/base";
import {
  isDeadlineId,
  type KeyValue,
  pointQuery,
  type RangeResult,
} from "@holdfast/protocol/commands";
import type { ReplayedState, Replica } from "@holdfast/replica";
import { type Auth, type PublishedRevisions, rangeSteps, rowLayout } from "@holdfast/state-machine";
import { jobsDifference } from "../queues/restored-jobs.ts";

/** One revision, as a running node has published it. */
interface RecordedRevision {
  /** The entry that created it. */
  readonly index: LogIndex;
  /** The changed keys; `undefined` for a deletion. */
  readonly changes: Map<string, string | undefined>;
  /** When the first node applied it. */
  readonly firstAt: Millis;
  /** When a leader applied it last, or else the first node. */
  lastAt: Millis;
}

const ALL_KEYS = { ...pointQuery(Uint8Array.of(0)), rangeEnd: Uint8Array.of(0) };

/**
 * All states that one cluster really had. It follows the running nodes, and uses no code of the
 * backup.
 */
export class StateRecord {
  readonly #revisions: Map<Revision, RecordedRevision>;
  /** The leases, users and roles after each entry that changed keys or users. */
  readonly #tables: Map<LogIndex, string>;

  /** Begins empty, or with the states of another cluster up to a revision and an entry. */
  constructor(
    from?: StateRecord,
    upTo: { readonly revision: Revision; readonly applied: LogIndex } = { revision: 0, applied: 0 },
  ) {
    this.#revisions = new Map(
      [...(from ? from.#revisions : [])].filter(([revision]) => revision <= upTo.revision),
    );
    // A restore may have cut its last entry.
    this.#tables = new Map(
      [...(from ? from.#tables : [])].filter(([index]) => index < upTo.applied),
    );
  }

  get newestRevision(): Revision {
    return Math.max(1, ...this.#revisions.keys());
  }

  at(revision: Revision): RecordedRevision | undefined {
    return this.#revisions.get(revision);
  }

  /** Call it with a key that the cluster had before its first entry. */
  imported(kv: KeyValue): void {
    const changes = new Map([[toByteString(kv.key), describeKey(kv)]]);
    this.#revisions.set(kv.modRevision, { index: 0, changes, firstAt: 0, lastAt: 0 });
  }

  /** Call it while the replica publishes an entry. */
  published(replica: Replica, { events }: PublishedRevisions, now: Millis): void {
    if (events === undefined || replica.auth === undefined) return;
    const { applied, role } = replica.status();
    const index = applied + 1;
    for (const event of events) {
      const recorded = this.#revisions.get(event.modRevision) ?? {
        index,
        changes: new Map(),
        firstAt: now,
        lastAt: now,
      };
      recorded.changes.set(
        toByteString(event.key),
        event.kind === "put" ? describeKey(event) : undefined,
      );
      if (role === "leader") recorded.lastAt = now;
      this.#revisions.set(event.modRevision, recorded);
    }
    if (this.#tables.has(index) || role === "stopped") return;
    this.#tables.set(
      index,
      describeTables(
        replica.leases.all().map((id) => replica.leases.find(id)),
        replica.auth,
      ),
    );
  }

  /**
   * Says how a restored state differs from the state that this cluster had at its revision;
   * `undefined` if they are equal.
   */
  async differenceOf(state: ReplayedState): Promise<string | undefined> {
    const { applied, point, tables } = state;
    const expected = this.#keysAt(point.revision);
    const { kvs } = (await state.read((at) =>
      rangeSteps(ALL_KEYS, at, rowLayout(FIRST_GROUP)),
    )) as RangeResult;
    const found = new Map(kvs.map((kv) => [toByteString(kv.key), describeKey(kv)]));
    const key = [...expected.keys(), ...found.keys()].find(
      (each) => expected.get(each) !== found.get(each),
    );
    if (key !== undefined) return `the key ${key} is ${found.get(key)}, not ${expected.get(key)}`;
    const first = this.at(point.revision)?.index ?? 0;
    const last = this.at(point.revision + 1)?.index ?? Number.POSITIVE_INFINITY;
    if (applied < first || applied > last)
      return `its last entry is ${applied}, not from ${first} to ${last}`;
    const orphan = kvs.find(
      ({ lease }) =>
        lease !== 0n && !isDeadlineId(lease) && tables.leases.find(lease) === undefined,
    );
    if (orphan !== undefined) return `it lacks the lease ${orphan.lease} of a key`;
    const jobs = await jobsDifference(state, [...found.keys()]);
    if (jobs !== undefined) return jobs;
    const restored = describeTables([...tables.leases.all()], tables.auth);
    // Running nodes publish no state inside an entry.
    const recorded = state.isCut ? undefined : this.#tables.get(applied);
    return (recorded ?? restored) === restored ? undefined : `it has ${restored}, not ${recorded}`;
  }

  #keysAt(revision: Revision): ReadonlyMap<string, string | undefined> {
    const earlier = [...this.#revisions]
      .filter(([each]) => each <= revision)
      .sort(([a], [b]) => a - b);
    return new Map(earlier.flatMap(([, { changes }]) => [...changes]));
  }
}

function describeKey({ value, createRevision, modRevision, version, lease }: KeyValue): string {
  return `"${toByteString(value)}" (created ${createRevision}, changed ${modRevision}, version ${version}, lease ${lease})`;
}

function describeTables(leases: readonly unknown[], auth: Auth): string {
  const json = (value: unknown): string =>
    JSON.stringify(value, (_, field) => (typeof field === "bigint" ? `${field}` : field));
  const users = auth.users().map((name) => {
    const { password = [], since, roles } = auth.user(name) ?? {};
    return [name, [...password], since, roles];
  });
  const roles = auth
    .roles()
    .map((name) => [
      name,
      auth
        .permissions(name)
        ?.map(({ type, key, rangeEnd }) => [type, toByteString(key), toByteString(rangeEnd)]),
    ]);
  const sorted = leases.map((lease) => json(Object.entries(lease ?? {}).sort())).sort();
  return `leases ${sorted}, users ${json(users)}, roles ${json(roles)}, authentication ${auth.isEnabled}`;
}
