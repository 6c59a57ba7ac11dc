import { below, HoldfastError, type LogIndex, type Revision } from "@holdfast/base";
import type { HashKv } from "@holdfast/protocol/commands";
import type { ReplayedState } from "@holdfast/replica";
import { type ArchiveObject, hex32, nameOf, WHOLE_LOG } from "./archive/archive-objects.ts";
import { decodeRecord, writeRecord } from "./archive/archive-records.ts";
import { checkObjects } from "./archive/check-objects.ts";
import { type History, NotRestorableError, type RestorableRange } from "./archive/history.ts";
import { readHistory } from "./archive/read-histories.ts";
import type { BackupHost } from "./backup-host.ts";
import { SkippedRevisionError, type StateRequest, withRestoredState } from "./restored-state.ts";
import { type BackupStore, unlessRemoved } from "./store/backup-store.ts";

type ClusterHash = Pick<HashKv, "hash" | "compactRevision">;

export interface DrillRequest {
  readonly history: History;
  readonly signal?: AbortSignal | undefined;
  /** The cluster's current revision. The backup must reach it. */
  readonly revision: Revision;
  /** The same for the last applied entry, because jobs have no revisions. */
  readonly index: LogIndex;
  /**
   * Returns the hash of the cluster's keys at a revision; `undefined` if it does not have the
   * revision any more, or not yet.
   */
  hashAt(revision: Revision): Promise<ClusterHash | undefined>;
}

/** A restore that was tested. */
export interface PassedDrill {
  /** The newest revision of the backup. */
  readonly revision: Revision;
  /**
   * A revision inside the log that was compared too; `undefined` if the cluster and the backup
   * share no other one.
   */
  readonly earlierRevision: Revision | undefined;
  readonly objects: number;
  /** The size of all objects. */
  readonly bytes: number;
  readonly seconds: number;
}

/** The restored data differ from those of the cluster. */
export class DrillFailedError extends HoldfastError {
  readonly code = "DRILL_FAILED";
  readonly outcome = "not-applied";
}

/** How often a drill looks for a current revision that both the backup and the cluster have. */
const COMPARISONS_MAX = 30;
const COMPARE_AGAIN_MS = 1_000;

/**
 * Tests a backup, and records there that it passed. The drill reads every byte, and compares three
 * restored states:
 *
 * - the newest one and a random earlier one, with the cluster's hashes of all keys and their
 *   history;
 * - the one whose hash the leader has recorded, which also covers leases, sessions, users,
 *   roles and queues.
 *
 * @throws SnapshotFileCorruptError with the name of the object, DrillFailedError,
 * NotRestorableError, BackupTargetError
 */
export async function runDrill(host: BackupHost, request: DrillRequest): Promise<PassedDrill> {
  const { store, clock } = host;
  const { signal } = request;
  const startedAt = clock.now();
  const bytes = await checkObjects(request.history, store, signal);
  // The cluster hashes first, because it may compact these revisions during a long restore.
  const { history, newest, expected } = await hashNewest(host, request);
  const { revision } = newest;
  const earlierRevision = drawRevision(host, history, expected.compactRevision);
  const earlier = earlierRevision === undefined ? undefined : await request.hashAt(earlierRevision);
  const checkpoint = await recordedHash(history, store);
  await withRestoredState(host, { history, point: {}, signal, checkpoint }, async ({ state }) => {
    // The node that hashed may not have applied the newest compaction yet.
    const isBehind = expected.compactRevision < state.point.compactRevision;
    await compareKeys(state, (isBehind && (await request.hashAt(revision))) || expected);
    await checkJobs(state);
  });
  const isCompared =
    earlier !== undefined &&
    (await compareEarlier(
      host,
      { history, point: { revision: earlierRevision }, signal },
      earlier,
    ));
  const seconds = (clock.now() - startedAt) / 1000;
  const objects = request.history.objects.length;
  const passed = {
    revision,
    earlierRevision: isCompared ? earlierRevision : undefined,
    objects,
    bytes,
    seconds,
  };
  await writeRecord(
    store,
    nameOf({ ...newest, ...WHOLE_LOG, kind: "drills", time: host.wallTime() }),
    passed,
  );
  for (const older of history.all("drills")) await store.remove(nameOf(older));
  return passed;
}

/**
 * The part of a drill that needs no running cluster. Returns the newest revision.
 *
 * @throws like {@link runDrill}
 */
export async function drillWithoutCluster(host: BackupHost, history: History): Promise<Revision> {
  await checkObjects(history, host.store);
  const checkpoint = await recordedHash(history, host.store);
  return withRestoredState(host, { history, point: {}, checkpoint }, async ({ state }) => {
    await checkJobs(state);
    return state.point.revision;
  });
}

/**
 * Waits until the backup has the cluster's current revision, and asks the cluster for the hash of
 * the backup's newest one.
 */
async function hashNewest(
  { store, clock }: BackupHost,
  request: DrillRequest,
): Promise<{
  readonly history: History;
  readonly newest: ArchiveObject;
  readonly expected: ClusterHash;
}> {
  const current = request.revision;
  for (let comparison = 1; ; comparison++) {
    request.signal?.throwIfAborted();
    const history = await readHistory(store, request.history.id);
    const newest = history.endOf(history.snapshotsFor({})[0] as ArchiveObject);
    const isBehind = newest.revision < current || newest.last < request.index;
    const expected = isBehind ? undefined : await request.hashAt(newest.revision);
    if (expected !== undefined) return { history, newest, expected };
    if (comparison === COMPARISONS_MAX) {
      const [unit, end, wanted] =
        isBehind && newest.revision >= current
          ? ["log entry", newest.last, request.index]
          : ["revision", newest.revision, current];
      throw new NotRestorableError(
        `the backup is lagging behind the cluster: it ends at ${unit} ${end}, but the cluster was at ${unit} ${wanted}`,
      );
    }
    await new Promise<void>((resume) => clock.timer(COMPARE_AGAIN_MS, resume));
  }
}

/** Draws a revision inside the newest range of a history that the cluster has not compacted. */
function drawRevision(
  { random }: BackupHost,
  history: History,
  compactRevision: Revision,
): Revision | undefined {
  const { from, to } = history.ranges().at(-1) as RestorableRange;
  const first = Math.max(from.revision, compactRevision) + 1;
  const count = Math.min(to.revision - first, 2 ** 31);
  return count > 0 ? first + below(random, count) : undefined;
}

/** Returns false if the cluster never had the revision, or if it has expired meanwhile. */
async function compareEarlier(
  host: BackupHost,
  request: StateRequest,
  expected: ClusterHash,
): Promise<boolean> {
  try {
    await withRestoredState(host, request, ({ state }) => compareKeys(state, expected));
    return true;
  } catch (error) {
    if (error instanceof SkippedRevisionError) return false;
    if (error instanceof DrillFailedError) throw error;
    const [oldest] = (await readHistory(host.store, request.history.id)).all("snapshots");
    if (oldest !== undefined && oldest.revision >= (request.point.revision ?? 0)) return false;
    throw error;
  }
}

async function compareKeys(state: ReplayedState, expected: ClusterHash): Promise<void> {
  const { hash, revision } = await state.hashKv(expected.compactRevision);
  if (hash === expected.hash) return;
  throw new DrillFailedError(
    `hash mismatch at revision ${revision}: the restored keys have ${hex32(hash)}, the cluster has ${hex32(expected.hash)}`,
  );
}

async function checkJobs(state: ReplayedState): Promise<void> {
  if ((await state.queueDrift()) === 0) return;
  throw new DrillFailedError(
    `hash mismatch at revision ${state.point.revision}: the restored jobs do not match their checksum`,
  );
}

/** Returns the comparison with the hash that the leader has recorded last. */
async function recordedHash(
  history: History,
  store: BackupStore,
): Promise<StateRequest["checkpoint"]> {
  const object = history.all("hashes").at(-1);
  if (object === undefined) return undefined;
  const name = nameOf(object);
  const { stateHash } = (await unlessRemoved(decodeRecord(name, store.read(name)))) ?? {};
  if (typeof stateHash !== "number") return undefined;
  const reached = async (state: ReplayedState): Promise<void> => {
    // A snapshot may have a part of the next entry (decision 10), and a copy of the cluster may
    // have written the hash.
    if (state.point.revision > object.revision || state.rollingHash !== object.hash) return;
    const hash = await state.hashState();
    if (hash === stateHash) return;
    throw new DrillFailedError(
      `hash mismatch at revision ${object.revision}: the restored keys, leases, users and queues have ${hex32(hash)}, but the leader recorded ${hex32(stateHash)}`,
    );
  };
  return { index: object.last, reached };
}
