import {
  assert,
  type ByteString,
  commitPart,
  type LogIndex,
  needRows,
  pause,
  type Revision,
  type RowWriter,
  type Steps,
  type Term,
} from "@holdfast/base";
import {
  type ApplyFailure,
  isPlainPut,
  type KeyspaceLimits,
  type Operation,
  type OperationResult,
  timeOfEntry,
} from "@holdfast/protocol/commands";
import { AlarmTable } from "./alarms/alarm-table.ts";
import {
  type AppliedEntry,
  commandsOf,
  keysToFetch,
  type PreparedBatch,
  prepareBatch,
} from "./applied-entry.ts";
import { applyImport, type ImportedPart } from "./apply/apply-import.ts";
import { expireBefore } from "./apply/expiry.ts";
import { Publication } from "./apply/publication.ts";
import { RevisionWriter } from "./apply/revision-writer.ts";
import { type Auth, AuthTable } from "./auth/auth-table.ts";
import { type CollectionPart, GarbageCollection } from "./collect/collection.ts";
import { nextRollingHash, RecentHashes } from "./hash/rolling-hash.ts";
import { KeyIndex } from "./key-index/key-index.ts";
import { KEY_INDEX_LIMITS } from "./key-index/key-index-limits.ts";
import type { DeadlineIndex } from "./leases/deadline-index.ts";
import { DueKeys } from "./leases/due-keys.ts";
import { LeaseTable } from "./leases/lease-table.ts";
import { LimitsTable } from "./limits/limits-table.ts";
import type { ApplyContext } from "./operation-rules.ts";
import { rulesOf } from "./operation-table.ts";
import { endRestoredWorkers } from "./queues/claims.ts";
import { jobRowKeys } from "./queues/job-row-keys.ts";
import { QueueTable } from "./queues/queue-table.ts";
import type { StatePoint } from "./read/state-point.ts";
import { decodeMeta, encodeMeta, FRESH_STATE, type StateMeta } from "./rows/meta-row.ts";
import { RowEncoder } from "./rows/row-encoder.ts";
import { currentKey, type RowLayout, rowLayout } from "./rows/row-layout.ts";
import { EntryResults, STORED_RESULT_BYTES_MAX } from "./sessions/entry-results.ts";
import { SessionBatch } from "./sessions/session-batch.ts";
import { type IdleSession, SessionTable } from "./sessions/session-table.ts";
import type { StateMachineOptions } from "./state-machine-options.ts";
import type { StoreCounts } from "./store-counts.ts";

/** Maximum number of sessions that one call of {@link StateMachine.sessionsIdleSince} returns. */
const IDLE_SESSIONS_MAX = 1000;

/**
 * The replicated key-value store. It turns committed entries into rows and results. Equal logs give
 * equal results, reads and hashes on every member.
 *
 * Call {@link open} first, then {@link apply} for each entry in order. Run each call to its end
 * before the next one. If a step throws or is abandoned, discard the machine with its unpublished
 * writes and create a new one from the rows.
 */
export class StateMachine {
  readonly layout: RowLayout;
  readonly keyIndex: KeyIndex;
  readonly #rows: RowWriter;
  readonly #encoder = new RowEncoder();
  readonly #publication: Publication;
  readonly #options: StateMachineOptions;
  readonly #limits: LimitsTable;
  #meta: StateMeta = FRESH_STATE;
  #entry: ApplyContext["entry"] = { index: 0, term: 0 };
  #leases: LeaseTable;
  #queues: QueueTable;
  #alarms: AlarmTable;
  #auth: AuthTable;
  #revision: RevisionWriter;
  #sessions: SessionTable;
  #collection: GarbageCollection;
  #hashes: RecentHashes = new RecentHashes(0, 0);
  /** Begins with the first entry, because an opened state may have a part of one. */
  #queueSums: RecentHashes | undefined;
  #state: "closed" | "ready" | "busy" = "closed";
  #lastRevision: Revision | undefined;
  #isCut = false;
  #mayEndPart = false;
  #imported: ImportedPart | undefined;

  constructor(options: StateMachineOptions) {
    this.#rows = options.writer;
    assert(
      (options.resultBytesMax ?? STORED_RESULT_BYTES_MAX) >= STORED_RESULT_BYTES_MAX,
      `resultBytesMax must be at least ${STORED_RESULT_BYTES_MAX}, because sessions retain results up to that size`,
    );
    this.#options = options;
    this.#publication = new Publication(this.#rows, options.published);
    this.layout = rowLayout(options.group);
    const limits = { ...KEY_INDEX_LIMITS, ...options.keyIndexLimits };
    this.keyIndex = new KeyIndex(this.#rows, this.layout, limits);
    this.#limits = new LimitsTable(this.#rows, this.layout, options.heldBytesMax);
    this.#leases = new LeaseTable(this.#rows, this.layout, this.#limits);
    this.#queues = this.#queueTable();
    this.#alarms = new AlarmTable(this.#rows, this.layout);
    this.#auth = new AuthTable(this.#rows, this.layout, this.#leases, this.#queues);
    this.#revision = this.#revisionWriter();
    this.#sessions = new SessionTable(this.#rows, this.layout, this.#auth, this.#limits);
    this.#collection = new GarbageCollection(this.#rows, this.layout);
  }

  /** The latest revision that readers can see. */
  get revision(): Revision {
    return this.#meta.revision;
  }

  /** The compacted revision, which is the oldest readable one; -1 before the first compaction. */
  get compactRevision(): Revision {
    return this.#meta.compactRevision;
  }

  /** What a read that starts now sees. */
  get point(): StatePoint {
    const { revision, compactRevision } = this.#meta;
    return { revision, compactRevision, keyIndex: this.keyIndex, queueRows: this.#queues.rows };
  }

  /** The last entry that was applied completely. */
  get applied(): { readonly index: LogIndex; readonly term: Term } {
    return { index: this.#meta.appliedIndex, term: this.#meta.appliedTerm };
  }

  /**
   * CRC-32C over all applied entries. Members with equal {@link applied} have equal hashes
   * (decision 17).
   */
  get rollingHash(): number {
    return this.#meta.rollingHash;
  }

  /**
   * The {@link rollingHash} after entry `index`. Known for the last 10,000 entries that this
   * machine applied itself; otherwise `undefined`.
   */
  rollingHashAt(index: LogIndex): number | undefined {
    return this.#hashes.at(index);
  }

  /** Like {@link rollingHashAt}, for the checksum of all queues (decision 91). */
  queueSumAt(index: LogIndex): number | undefined {
    return this.#queueSums?.at(index);
  }

  /** All garbage of compactions up to this revision is removed; -1 before the first collection. */
  get collected(): Revision {
    return this.#collection.collected;
  }

  /**
   * By how many bytes the live rows have grown since {@link open}, approximately. Negative if they
   * have shrunk.
   */
  get grownBytes(): number {
    return (
      this.#revision.writtenBytes + this.#queues.rows.grownBytes - this.#collection.removedBytes
    );
  }

  counts(): StoreCounts {
    const compactedVersions = this.#collection.removedEvents;
    return { ...this.#revision.counts, keys: this.keyIndex.keyCount, compactedVersions };
  }

  /** Whether the machine is open and idle, so that {@link writeCollection} may be called. */
  get isReady(): boolean {
    return this.#state === "ready";
  }

  /** Includes the changes that the current entry has made so far. */
  get leases(): Pick<
    LeaseTable,
    "count" | "counts" | "find" | "countMax" | "all" | "observe" | "sharedCount" | "topOwner"
  > {
    return this.#leases;
  }

  get deadlines(): Pick<DeadlineIndex, "clock" | "nextMs" | "deadlineMs"> {
    return this.#leases.deadlines;
  }

  get queues(): Pick<
    QueueTable,
    | "all"
    | "totalsOffset"
    | "count"
    | "items"
    | "itemsMax"
    | "nextMs"
    | "isUsed"
    | "checksum"
    | "removedBytes"
  > {
    return this.#queues;
  }

  /** No key, delay or claim is due before this time on the TTL clock; infinite if none waits. */
  get nextDueMs(): number {
    return Math.min(this.#leases.deadlines.nextMs, this.#queues.nextMs);
  }

  get alarms(): Pick<AlarmTable, "all" | "automatic" | "count" | "rejection"> {
    return this.#alarms;
  }

  get auth(): Auth {
    return this.#auth;
  }

  get sessionCount(): number {
    return this.#sessions.count;
  }

  get sessionsMax(): number {
    return this.#sessions.countMax;
  }

  /** `undefined` before the first `set-limits`. */
  get limits(): KeyspaceLimits | undefined {
    return this.#limits.current;
  }

  /** @throws TooLittleMemoryError if the leases and sessions exceed `heldBytesMax` */
  checkMemory(): void {
    this.#limits.checkItems(this.#leases.count + this.#sessions.count);
  }

  hasSession(id: ByteString): boolean {
    return this.#sessions.has(id);
  }

  /**
   * Sessions without a batch after `index`, longest idle first. The leader proposes to expire them.
   */
  sessionsIdleSince(index: LogIndex, limit: number = IDLE_SESSIONS_MAX): readonly IdleSession[] {
    return this.#sessions.idleSince(index, limit);
  }

  /**
   * Loads everything that the machine keeps in memory, such as sessions, leases, alarms, users and
   * roles, but no keys.
   *
   * @throws CorruptRowError, or NewerStateError if a newer build wrote the state
   * @throws TooLittleMemoryError see {@link checkMemory}
   */
  *open(): Steps<void> {
    this.#state = "closed";
    const [row] = yield* needRows([this.layout.metaKey]);
    this.#meta = row === undefined ? FRESH_STATE : decodeMeta(row);
    yield* this.keyIndex.open(this.#meta.revision);
    yield* this.#limits.load();
    this.#leases = new LeaseTable(this.#rows, this.layout, this.#limits);
    const grown = (): void => this.checkMemory();
    yield* this.#leases.load(grown);
    this.#queues = this.#queueTable();
    yield* this.#queues.load();
    this.#alarms = new AlarmTable(this.#rows, this.layout);
    yield* this.#alarms.load();
    this.#auth = new AuthTable(this.#rows, this.layout, this.#leases, this.#queues);
    yield* this.#auth.load();
    this.#revision = this.#revisionWriter();
    this.#sessions = new SessionTable(this.#rows, this.layout, this.#auth, this.#limits);
    yield* this.#sessions.load(this.#meta.sessionsEndedUpTo, grown);
    this.#collection = new GarbageCollection(this.#rows, this.layout);
    yield* this.#collection.load();
    this.#hashes = new RecentHashes(this.#meta.appliedIndex, this.#meta.rollingHash);
    this.#queueSums = undefined;
    this.#publication.begin(this.#meta);
    this.#state = "ready";
  }

  /**
   * Plans the next part of the garbage collection after compactions; `undefined` if nothing is
   * left. Planning only reads, so it can run while entries are applied. Pass the part to {@link
   * writeCollection} before you plan the next one.
   */
  planCollection(): Steps<CollectionPart | undefined> {
    return this.#collection.plan(this.#meta.compactRevision);
  }

  /**
   * Writes and publishes a planned part, between two entries. It changes neither what can be read
   * nor any hash.
   */
  writeCollection(part: CollectionPart): void {
    assert(this.isReady, `the state machine is ${this.#state}, so it cannot write a collection`);
    this.#collection.write(part);
    this.#rows.publish();
  }

  /** Whether the machine has left out operations because of {@link endAt}. */
  get isCut(): boolean {
    return this.#isCut;
  }

  /**
   * For a restore: the machine leaves out all operations after the one that reaches this revision.
   */
  endAt(revision: Revision): void {
    this.#lastRevision = revision;
  }

  /** For a restore: the next entry also writes these data of another store. */
  importNext(part: ImportedPart): void {
    this.#imported = part;
  }

  /** Decodes a payload before it is applied, so that the caller can prefetch the rows. */
  prepare(payload: Uint8Array): PreparedBatch | undefined {
    return prepareBatch(payload);
  }

  /** The rows that a batch reads first. */
  rowKeysOf({ keys, batch }: PreparedBatch): readonly ByteString[] {
    return keys
      .filter((key) => !this.keyIndex.isLoaded(key))
      .map((key) => currentKey(this.layout, key))
      .concat(batch.operations.flatMap((operation) => jobRowKeys(operation, this.#queues)));
  }

  /**
   * Applies the next entry and returns the result of each operation, in order. The data and {@link
   * applied} are written together, and the caller must make them durable together.
   *
   * A payload that is not a valid batch gives one failed result, the same on every member. A batch
   * of an unknown version throws instead, because a newer build may be able to apply it.
   *
   * @throws MalformedCommandError on a batch of an unknown version
   * @throws CorruptRowError
   * @throws TooLittleMemoryError see {@link StateMachineOptions.heldBytesMax}
   */
  *apply(entry: AppliedEntry): Steps<readonly OperationResult[]> {
    assert(
      this.#state === "ready",
      `the state machine is ${this.#state}, so it cannot apply an entry`,
    );
    assert(
      entry.index === this.#meta.appliedIndex + 1,
      `entry ${entry.index} does not follow entry ${this.#meta.appliedIndex}`,
    );
    this.#state = "busy";
    // Without the payload, which an idle keyspace would keep in memory.
    this.#entry = { index: entry.index, term: entry.term };
    this.#revision.beginPart();
    if (this.#imported !== undefined) yield* this.#import(this.#imported);
    this.#leases.beginEntry(entry.index);
    this.#leases.deadlines.beginEntry(entry.payload && timeOfEntry(entry.payload));
    if (this.#queues.isRestored && this.#leases.deadlines.isEntryDated)
      yield* endRestoredWorkers(this.#revision);
    const results = entry.payload === undefined ? [] : yield* this.#applyCommands(entry);
    yield* this.#leases.write(this.#revision.work);
    this.#revision.writeBlock();
    this.#meta = {
      appliedIndex: entry.index,
      appliedTerm: entry.term,
      revision: this.#revision.revision,
      compactRevision: this.#revision.compactRevision,
      sessionsEndedUpTo: this.#sessions.endedUpTo,
      rollingHash: nextRollingHash(this.#meta.rollingHash, entry),
    };
    this.#writeMeta();
    this.#publish();
    this.#leases.deadlines.endEntry();
    this.#hashes.add(this.#meta.rollingHash);
    this.#queueSums?.add(this.#queues.checksum);
    this.#queueSums ??= new RecentHashes(entry.index, this.#queues.checksum);
    this.#state = "ready";
    return results;
  }

  *#import(part: ImportedPart): Steps<void> {
    this.#imported = undefined;
    for (const change of part.auth ?? []) {
      assert(this.#auth.apply(change) === undefined, "imported users and roles are valid");
    }
    yield* applyImport(part, this.#revision, this.#entry.index);
    if (part.compactRevision !== undefined) this.#revision.compactRevision = part.compactRevision;
  }

  *#applyCommands(entry: AppliedEntry): Steps<readonly OperationResult[]> {
    const commands = commandsOf(entry);
    if (commands === undefined) return [this.#revision.failed({ reason: "malformed" })];
    const reason = this.#sessions.rejection(commands.batch);
    if (reason !== undefined)
      return commands.batch.operations.map(() => this.#revision.failed({ reason }));
    return yield* this.#applyBatch(commands, entry.index);
  }

  *#applyBatch(prepared: PreparedBatch, index: LogIndex): Steps<readonly OperationResult[]> {
    const { batch, putKeys } = prepared;
    let sessionBatch = this.#sessionBatchOf(this.#sessions.enter(batch, index), prepared);
    this.#mayEndPart = hasSessionFromStart(prepared, sessionBatch);
    const responses = new EntryResults(this.#options.entryResultsBytesMax);
    let sequence = batch.firstSequence - 1;
    for (const operation of this.#operationsOf(prepared)) {
      sequence++;
      const keys = keysToFetch(prepared, sequence - batch.firstSequence);
      if (keys) yield* this.#revision.begin(keys);
      if (operation.kind === "session-open" && sessionBatch === undefined) {
        const opened = this.#sessions.open(batch, operation, index);
        if (typeof opened === "string") {
          responses.add(this.#revision.failed({ reason: opened }));
          continue;
        }
        sessionBatch = this.#sessionBatchOf(opened, prepared);
      }
      responses.add(
        this.#respondToPlainPut(
          operation,
          putKeys[sequence - batch.firstSequence],
          sequence,
          sessionBatch,
        ) ?? (yield* this.#respond(operation, sequence, sessionBatch)),
      );
      if (sessionBatch !== undefined && this.#takePartEnd()) yield* this.#endPart(sessionBatch);
      if (this.#revision.work.spend()) yield* pause();
    }
    this.#writeSession(sessionBatch);
    return responses.all;
  }

  #operationsOf({ batch: { operations } }: PreparedBatch): Iterable<Operation> {
    const last = this.#lastRevision;
    return last === undefined ? operations : this.#untilRevision(operations, last);
  }

  *#untilRevision(operations: readonly Operation[], last: Revision): Iterable<Operation> {
    for (const operation of operations) {
      this.#isCut = this.#revision.revision >= last;
      if (!this.#isCut) yield operation;
    }
  }

  #writeSession(sessionBatch: SessionBatch | undefined): void {
    if (sessionBatch === undefined) return;
    sessionBatch.writeResponses();
    this.#sessions.writeHead(sessionBatch.session);
  }

  #takePartEnd(): boolean {
    return this.#mayEndPart && this.#revision.takePartEnd();
  }

  /**
   * Makes the changes of the entry so far durable, so that a large deletion does not have to fit in
   * memory (decision 10). If the member restarts now, it applies the entry again: the session knows
   * which operations are finished, and their results.
   */
  *#endPart(sessionBatch: SessionBatch): Steps<void> {
    this.#writeSession(sessionBatch);
    yield* this.#leases.write(this.#revision.work);
    this.#endRevisions();
    this.#writeMeta();
    this.#publish();
    yield* commitPart(this.#meta.appliedIndex);
  }

  /**
   * Like {@link #answer} for a new plain put, which most operations are; `undefined` for
   * all others. The generators of the general case cost as much as such a put.
   */
  #respondToPlainPut(
    operation: Operation,
    key: ByteString | undefined,
    sequence: number,
    sessionBatch: SessionBatch | undefined,
  ): OperationResult | undefined {
    if (key === undefined || operation.kind !== "put" || !isPlainPut(operation)) return undefined;
    if (this.#auth.isEnabled || this.#alarms.rejection(operation) !== undefined) return undefined;
    if (sessionBatch?.statusOf(sequence) !== "new") return undefined;
    if (!this.#revision.putPlain(key, operation)) return undefined;
    const result = { kind: "put", revision: this.#revision.revision, prevKv: undefined } as const;
    return this.#endOperation(result, sequence, sessionBatch);
  }

  /** Applies an operation unless its session shows that it was applied before (decision 29). */
  *#respond(
    operation: Operation,
    sequence: number,
    sessionBatch: SessionBatch | undefined,
  ): Steps<OperationResult> {
    if (sessionBatch === undefined) return this.#revision.failed({ reason: "session-expired" });
    if (operation.kind === "session-open")
      return yield* this.#applyOperation(operation, sessionBatch);
    if (!this.#revision.isFetched) yield* this.#revision.fetch();
    switch (sessionBatch.statusOf(sequence)) {
      case "forgotten":
        return this.#revision.failed({ reason: "sequence-forgotten" });
      case "beyond-window":
        return this.#revision.failed({ reason: "sequence-beyond-window" });
      case "answered":
        return yield* sessionBatch.recall(sequence);
      case "new":
        return yield* this.#applyNew(operation, sequence, sessionBatch);
    }
  }

  *#applyNew(operation: Operation, sequence: number, batch: SessionBatch): Steps<OperationResult> {
    this.#leases.beginOperation(this.#auth.isEnabled ? operation.user : undefined);
    const rejection =
      (this.#auth.isEnabled ? yield* this.#auth.rejection(operation) : undefined) ??
      this.#alarmRejection(operation);
    if (rejection !== undefined)
      return this.#endOperation(this.#revision.failed(rejection), sequence, batch);
    if (this.#leases.deadlines.mayHaveDueKeys) yield* this.#expireBefore(operation, batch);
    if (this.#isCut) return { kind: "answer-gone", revision: this.#revision.revision };
    const result = yield* this.#applyOperation(operation, batch);
    return this.#endOperation(this.#answerTo(result), sequence, batch);
  }

  /** Deletes the due keys that an operation would see, in revisions of their own (decision 60). */
  *#expireBefore(operation: Operation, sessionBatch: SessionBatch): Steps<void> {
    const seen = new DueKeys(operation);
    while (!this.#isCut && (yield* expireBefore(seen, this.#revision))) {
      if (this.#revision.endOperation()) this.#publishRevisions();
      if (this.#takePartEnd()) yield* this.#endPart(sessionBatch);
      this.#isCut = this.#revision.revision >= (this.#lastRevision ?? Number.POSITIVE_INFINITY);
    }
  }

  #alarmRejection(operation: Operation): ApplyFailure | undefined {
    const rejection = this.#alarms.rejection(operation);
    return rejection?.reason === "no-space" && this.#leases.isReserved(operation)
      ? undefined
      : rejection;
  }

  #endOperation(
    result: OperationResult,
    sequence: number,
    sessionBatch: SessionBatch,
  ): OperationResult {
    sessionBatch.record(sequence, result);
    if (this.#revision.endOperation()) this.#publishRevisions();
    return result;
  }

  *#applyOperation(operation: Operation, { session }: SessionBatch): Steps<OperationResult> {
    const outcome = rulesOf(operation).apply(operation, {
      writer: this.#revision,
      entry: this.#entry,
      session: session.id,
      sessions: this.#sessions,
      alarms: this.#alarms,
      auth: this.#auth,
    });
    return "kind" in outcome ? outcome : yield* outcome;
  }

  /** Replaces a result that is too large. The operation stays applied. */
  #answerTo(result: OperationResult): OperationResult {
    if (!this.#revision.budget.isExceeded) return result;
    return { kind: "answer-gone", revision: result.revision };
  }

  /**
   * Publishes the revisions so far before the entry ends, because they are large. Readers find a
   * revision through its block, so both must be published together.
   */
  #publishRevisions(): void {
    this.#endRevisions();
    this.#publish();
  }

  #publish(): void {
    const workers = this.#queues.write();
    this.#queues.rows.publish();
    this.#publication.publish(
      this.#meta,
      this.#revision.changes,
      this.#auth.takeChanged(),
      workers,
    );
  }

  #endRevisions(): void {
    this.#revision.writeBlock();
    const { revision } = this.#revision;
    this.#meta = { ...this.#meta, revision, compactRevision: this.#revision.compactRevision };
  }

  /** Precedes each commit point. */
  #writeMeta(): void {
    this.keyIndex.write();
    const meta = this.#queues.isUsed ? ({ ...this.#meta, hasQueues: true } as const) : this.#meta;
    this.#rows.put(this.layout.metaKey, encodeMeta(this.#encoder, meta));
  }

  #sessionBatchOf(
    session: SessionBatch["session"] | undefined,
    { batch }: PreparedBatch,
  ): SessionBatch | undefined {
    if (session === undefined) return undefined;
    return new SessionBatch(session, batch.nonce, this.#rows, this.layout);
  }

  #queueTable(): QueueTable {
    return new QueueTable(this.#rows, this.layout, this.#limits, this.#leases.deadlines);
  }

  #revisionWriter(): RevisionWriter {
    const { revision, compactRevision } = this.#meta;
    const start = { layout: this.layout, leases: this.#leases, keyIndex: this.keyIndex, revision };
    return new RevisionWriter(this.#rows, {
      ...this.#options,
      ...start,
      queues: this.#queues,
      limits: this.#limits,
      compactRevision,
    });
  }
}

/**
 * Only such an entry can be made durable in parts: the session tells a replay which operations are
 * finished.
 */
function hasSessionFromStart({ batch }: PreparedBatch, entered: SessionBatch | undefined): boolean {
  return entered !== undefined || batch.operations[0]?.kind === "session-open";
}
