import {
  assert,
  type ByteString,
  fromByteString,
  needMemory,
  pauseIfDue,
  type Revision,
  type RowWriter,
  type Steps,
} from "@holdfast/base";
import {
  type ApplyFailure,
  type Compare,
  type FailedResult,
  type KeyValue,
  PART_COPIED_BYTES,
  PART_DELETIONS,
  type PutOperation,
  REVISION_DELETIONS_MAX,
} from "@holdfast/protocol/commands";
import type { KeyIndex } from "../key-index/key-index.ts";
import type { LeaseTable } from "../leases/lease-table.ts";
import type { LimitsTable } from "../limits/limits-table.ts";
import { deletionBytes, VALUE_COPIES } from "../limits/revision-memory.ts";
import type { QueueTable } from "../queues/queue-table.ts";
import { type CompareOutcome, compareSteps } from "../read/compare-steps.ts";
import { type FetchedRecords, fetchedRecord, fetchRecords } from "../read/current-rows.ts";
import { loadPair } from "../read/load-events.ts";
import { ResultBudget } from "../read/response-budget.ts";
import type { RowSource } from "../read/state-point.ts";
import { eventBytesMax, OpenBlock, rowBytesOf, tombstone } from "../rows/block.ts";
import {
  type CurrentRecord,
  decodeCurrent,
  encodeCurrent,
  INLINE_VALUE_BYTES,
} from "../rows/current-row.ts";
import { RowEncoder } from "../rows/row-encoder.ts";
import { blockKey, currentKey, type EventReference, type RowLayout } from "../rows/row-layout.ts";
import type { StateMachineOptions } from "../state-machine-options.ts";
import type { WriteCounts } from "../store-counts.ts";
import { HistoryWriter } from "./history-writer.ts";
import { type AppliedEvent, UnpublishedChanges } from "./publication.ts";
import { WorkMeter } from "./work-meter.ts";

type RevisionLimits = Pick<
  StateMachineOptions,
  "resultBytesMax" | "inlineBytesMax" | "earlierBytesMax" | "revisionDeletionsMax" | "partDeletions"
>;

/**
 * After events of this size, in bytes, the state machine publishes their revisions before the entry
 * ends.
 */
const UNPUBLISHED_BYTES_TARGET = 256 * 1024;

export interface NewVersion {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** Replaces the key's lease; 0n: no lease. */
  readonly lease: bigint | "keep";
  /**
   * The bytes of `value` that come from stored values. No limit of a request counts them, so an
   * operation that copies must check {@link RevisionWriter.mayCopy} first.
   */
  readonly copiedBytes: number;
}

/**
 * Writes the rows and blocks of the applied entries, and keeps the prefetched records up to date.
 *
 * Each operation that changes something gets one revision. Its changes are numbered by `sub`.
 */
export class RevisionWriter implements RowSource {
  readonly layout: RowLayout;
  readonly leases: LeaseTable;
  readonly queues: QueueTable;
  readonly keyIndex: KeyIndex;
  readonly openBlock: OpenBlock = new OpenBlock();
  readonly work: WorkMeter = new WorkMeter();
  readonly changes: UnpublishedChanges = new UnpublishedChanges();
  readonly counts: WriteCounts = { puts: 0, deletes: 0, txns: 0 };
  /** Size budget for the result of the running operation. */
  readonly budget: ResultBudget;
  /** Keys that one revision may delete. Callers check this limit before they write. */
  readonly deletionsMax: number;
  readonly limits: LimitsTable;
  readonly #partDeletions: number;
  readonly #rows: RowWriter;
  readonly #history: HistoryWriter;
  readonly #encoder = new RowEncoder();
  readonly #inlineBytesMax: number;
  #keys: readonly ByteString[] = [];
  #records: Map<ByteString, CurrentRecord | undefined> | undefined;
  #lastRevision: Revision;
  #sub = 0;
  #unpublishedBytes = 0;
  /** Keys deleted since the last part became durable. */
  #deletions = 0;
  /** The size of the stored values that puts have copied in this part of the entry. */
  #copiedBytes = 0;
  /** The memory of the keys that this part of the entry has deleted. */
  #deletedBytes = 0;
  /** The compacted revision as the running operation sees it. */
  compactRevision: Revision;
  /** The approximate size of all rows written so far, see {@link rowBytesOf}. */
  writtenBytes = 0;

  constructor(
    rows: RowWriter,
    start: RevisionLimits & {
      readonly layout: RowLayout;
      readonly leases: LeaseTable;
      readonly queues: QueueTable;
      readonly limits: LimitsTable;
      readonly keyIndex: KeyIndex;
      readonly revision: Revision;
      readonly compactRevision: Revision;
    },
  ) {
    this.#rows = rows;
    this.#history = new HistoryWriter(rows, start.layout, start.earlierBytesMax);
    this.leases = start.leases;
    this.queues = start.queues;
    this.keyIndex = start.keyIndex;
    this.budget = new ResultBudget(
      start.resultBytesMax,
      () => this.limits.revisionBytes / VALUE_COPIES,
    );
    this.deletionsMax = start.revisionDeletionsMax ?? REVISION_DELETIONS_MAX;
    this.limits = start.limits;
    this.#partDeletions = start.partDeletions ?? PART_DELETIONS;
    this.#inlineBytesMax = start.inlineBytesMax ?? INLINE_VALUE_BYTES;
    this.layout = start.layout;
    this.#lastRevision = start.revision;
    this.compactRevision = start.compactRevision;
  }

  /**
   * The store's revision as the running operation sees it. It includes the operation's own revision
   * after the first change.
   */
  get revision(): Revision {
    return this.#sub > 0 ? this.#lastRevision + 1 : this.#lastRevision;
  }

  /** The latest versions of the prefetched keys, including all changes so far. */
  get #fetched(): FetchedRecords {
    assert(this.#records !== undefined, "the keys of an operation are fetched before it runs");
    return this.#records;
  }

  /** False if a full part has not ended, because this entry cannot have parts (decision 10). */
  get mayCopy(): boolean {
    return this.#copiedBytes < PART_COPIED_BYTES;
  }

  isLoaded(key: ByteString): boolean {
    return this.#fetched.has(key);
  }

  /** Loads a key that a scan has shown to be missing. */
  loadMissing(key: ByteString): void {
    this.#records?.set(key, undefined);
  }

  /** The latest version of a loaded key. Records may lack the value, so use {@link read}. */
  find(key: ByteString): Omit<CurrentRecord, "value"> | undefined {
    return fetchedRecord(this.#fetched, key);
  }

  /** A loaded key with its value; `undefined` only if the key does not exist. */
  *read(key: ByteString): Steps<KeyValue | undefined> {
    const record = fetchedRecord(this.#fetched, key);
    return record && (yield* loadPair(fromByteString(key), record, this));
  }

  /** Whether all comparisons hold. Their single keys must be loaded. */
  compare(compares: readonly Compare[]): Steps<CompareOutcome> {
    return compareSteps(compares, this.#fetched, this);
  }

  /** The result of an operation that does nothing. */
  failed(failure: ApplyFailure): FailedResult {
    assert(this.#sub === 0, "an operation fails only before it changes a key");
    return { kind: "failed", revision: this.revision, failure };
  }

  get isFetched(): boolean {
    return this.#records !== undefined;
  }

  /** Starts an entry, or a part of an entry of puts, that looks up these keys. */
  *begin(keys: readonly ByteString[]): Steps<void> {
    this.#keys = keys;
    this.#records = undefined;
    this.#deletions = 0;
    yield* pauseIfDue();
  }

  /** Reads the records. Plain puts need none while the key index knows their keys. */
  *fetch(): Steps<void> {
    this.#records = yield* fetchRecords(this.#keys, this);
  }

  /** Writes a new version of a loaded key. */
  put(key: ByteString, next: NewVersion): void {
    this.#copiedBytes += next.copiedBytes;
    this.#put(key, fetchedRecord(this.#fetched, key), next);
  }

  /** Writes a plain put. Returns false instead if its key must be fetched or expired first. */
  putPlain(key: ByteString, put: PutOperation): boolean {
    const { deadlines } = this.leases;
    const { ttlSeconds } = put;
    if (ttlSeconds !== undefined && !deadlines.isEntryDated) return false;
    let previous: CurrentRecord | undefined;
    if (this.#records === undefined) {
      const row = this.keyIndex.get(key, this.revision);
      if (row === undefined) return false;
      previous = row === null ? undefined : decodeCurrent(row);
    } else previous = fetchedRecord(this.#records, key);
    if (previous !== undefined && deadlines.mayHaveDueKeys && deadlines.isDue(previous.lease))
      return false;
    const lease = ttlSeconds === undefined ? 0n : deadlines.idFor(ttlSeconds);
    this.#put(key, previous, { key: put.key, value: put.value, lease });
    return true;
  }

  /** Writes a version from another store, which keeps its numbers. */
  putImported(key: ByteString, version: KeyValue): void {
    this.#put(key, fetchedRecord(this.#fetched, key), version, version);
  }

  #put(
    key: ByteString,
    previous: CurrentRecord | undefined,
    next: Omit<NewVersion, "copiedBytes">,
    imported?: Pick<CurrentRecord, "createRevision" | "version">,
  ): void {
    this.counts.puts++;
    const modRevision = this.#lastRevision + 1;
    const createRevision = (imported ?? previous)?.createRevision ?? modRevision;
    const version = imported?.version ?? (previous?.version ?? 0) + 1;
    const { value } = next;
    const lease = typeof next.lease === "bigint" ? next.lease : (previous?.lease ?? 0n);
    const sub = this.#sub++;
    const event: AppliedEvent = {
      kind: "put",
      key: next.key,
      value,
      createRevision,
      modRevision,
      sub,
      version,
      lease,
      before: previous,
    };
    this.changes.add(event);
    const block = this.#addToBlock(event);
    const { blockRevision, blockSub, ordinal } = block;
    const change = { key, revision: modRevision, previous, block, mayRetryCall: true };
    // The end of a lease deletes keys without reading their rows, so these rows must not list
    // versions.
    const isListed = lease === 0n || this.leases.deadlines.isFine(lease);
    const earlier = isListed ? this.#history.addListed(change) : undefined;
    if (earlier === undefined) {
      this.#history.addWithRow(change, { tombstone: false, blockRevision, blockSub, ordinal });
    }
    const record: CurrentRecord = {
      createRevision,
      modRevision,
      version,
      lease,
      value: value.length <= this.#inlineBytesMax ? value : undefined,
      earlier,
      blockRevision,
      blockSub,
      ordinal,
    };
    this.#records?.set(key, record);
    const row = encodeCurrent(this.#encoder, record);
    this.#rows.put(currentKey(this.layout, key), row);
    this.keyIndex.set(key, row, modRevision, previous !== undefined);
    this.leases.moveKey(key, previous?.lease ?? 0n, lease);
  }

  /** Deletes a loaded key, if it exists. */
  remove(key: ByteString): void {
    const previous = fetchedRecord(this.#fetched, key);
    if (previous !== undefined) this.#remove(key, previous, previous.lease);
  }

  /** Deletes a key that a scan has found; `previous` is its latest version. */
  removeScanned(key: ByteString, previous: CurrentRecord): void {
    this.#remove(key, previous, previous.lease);
  }

  /** Deletes a key that is attached to a lease. `previous` is needed if its row lists versions. */
  removeAttached(key: ByteString, lease: bigint, previous?: CurrentRecord): void {
    this.counts.deletes++;
    // The second key makes the revision a write with several operations.
    if (this.#sub === 1) this.counts.txns++;
    this.#remove(key, previous, lease);
  }

  /** Counts rows that an operation has moved or deleted, so that the part ends in time. */
  countCopied(bytes: number): void {
    this.#copiedBytes += bytes;
  }

  /** Skips the revisions up to `revision`. The running operation must change nothing else. */
  raiseTo(revision: Revision): void {
    this.#lastRevision = Math.max(this.#lastRevision, revision);
  }

  /**
   * Ends the running operation and its revision. Returns true if the revisions so far should be
   * published.
   */
  endOperation(): boolean {
    this.#lastRevision = this.revision;
    this.#sub = 0;
    this.#history.endRevision();
    this.budget.reset();
    this.leases.endOperation();
    return this.#unpublishedBytes >= UNPUBLISHED_BYTES_TARGET;
  }

  /** Waits until the node has this many bytes for the running operation. */
  reserve(bytes: number): Steps<void> {
    return needMemory(this.#partBytes + bytes);
  }

  get #partBytes(): number {
    return this.#deletedBytes + VALUE_COPIES * this.#copiedBytes;
  }

  /** Returns true once when the changes so far should become durable before the next operation. */
  takePartEnd(): boolean {
    const isFull =
      this.#deletions >= this.#partDeletions ||
      !this.mayCopy ||
      this.#partBytes > this.limits.revisionBytes / 4;
    if (isFull) this.beginPart();
    return isFull;
  }

  /** Call this at the start of each entry. */
  beginPart(): void {
    this.#copiedBytes = 0;
    this.#deletedBytes = 0;
    this.#deletions = 0;
  }

  /** Writes the open block. Call it before its revisions are published. */
  writeBlock(): void {
    this.#unpublishedBytes = 0;
    this.#endBlock();
  }

  #endBlock(): void {
    if (this.openBlock.isEmpty) return;
    const { id, block } = this.openBlock.take(this.#encoder);
    this.#rows.put(blockKey(this.layout, id), block);
  }

  #addToBlock(event: AppliedEvent): EventReference {
    this.writtenBytes += rowBytesOf(event);
    this.#unpublishedBytes += eventBytesMax(event);
    if (!this.openBlock.hasRoomFor(event)) this.#endBlock();
    return this.openBlock.add(event);
  }

  #remove(key: ByteString, previous: CurrentRecord | undefined, lease: bigint): void {
    this.#deletions++;
    this.#deletedBytes += deletionBytes(key);
    const revision = this.#lastRevision + 1;
    const at = { key: fromByteString(key), modRevision: revision, sub: this.#sub++ };
    const event: AppliedEvent = { ...tombstone(at), before: this.#fetched.get(key) };
    this.changes.add(event);
    const reference = this.#addToBlock(event);
    // Only prefetched keys can be put.
    const mayRetryCall = this.#fetched.has(key);
    if (mayRetryCall) this.#records?.set(key, undefined);
    this.#rows.delete(currentKey(this.layout, key));
    this.keyIndex.set(key, undefined, revision, true);
    this.leases.moveKey(key, lease, 0n);
    const change = { key, revision, previous, block: reference, mayRetryCall };
    this.#history.addWithRow(change, { tombstone: true, ...reference });
  }
}
