import { assert, type GroupId, InvariantViolation, type LogIndex } from "@holdfast/base";
import type { EntryIndex } from "./entry-index.ts";
import { readEntries } from "./entry-reader.ts";
import { frameBytes } from "./frame.ts";
import { FrameBuilder, type PlannedFrame, planFrames } from "./frame-builder.ts";
import { GroupState, uninitializedHead } from "./group-state.ts";
import { indexWrite, type RecoveredLog, recoverLog } from "./recover-log.ts";
import { SECTOR_BYTES } from "./sectors.ts";
import { SEGMENT_BYTES_MIN, type Segment, SegmentFiles } from "./segment-files.ts";
import type { FrameExpected } from "./segment-scan.ts";
import {
  encodedSegmentRecordSize,
  encodedWriteSize,
  encodeSegmentRecord,
  encodeWrite,
  type SegmentRecord,
} from "./wal-codec.ts";
import { LogCompactedError, LogFailedError } from "./wal-errors.ts";
import {
  type ResolvedWalOptions,
  WAL_DEFAULTS,
  type WalStats,
  type WriteAheadLogOptions,
} from "./wal-options.ts";
import type {
  WalCompaction,
  WalEntry,
  WalGroupHead,
  WalRecovered,
  WalWrite,
} from "./wal-records.ts";

const PLACES_PER_READ = 1024;
/** After a failure to recycle a segment, skip this many calls before retrying. */
const RETIRE_PAUSE_CALLS = 256;

/**
 * The write-ahead log of all groups of a store (decision 14).
 *
 * Invariants: (1) only one frame is in flight; (2) `head`, `lastIndex` and `read` return only
 * durable data; (3) after a failed write there is no further write; (4) each segment begins with
 * the head of every group; the oldest one is removed only when none of its entries is needed and
 * the next segment has begun.
 */
export class WriteAheadLog {
  readonly #files: SegmentFiles;
  readonly #options: ResolvedWalOptions;
  readonly #segments: Segment[];
  readonly #groups: Map<GroupId, GroupState>;
  readonly #index: EntryIndex;
  readonly #builder = new FrameBuilder();
  #expected: FrameExpected;
  #appending = false;
  #closed = false;
  #retiring = false;
  #retireCallsToSkip = 0;
  #failure: unknown;
  #frames = 0;
  #announced: WalCompaction | undefined;
  /** The last compaction that was written ahead of its append. */
  #overtaking: WalCompaction | undefined;

  private constructor(files: SegmentFiles, options: ResolvedWalOptions, recovered: RecoveredLog) {
    this.#files = files;
    this.#options = options;
    this.#segments = [...recovered.segments];
    this.#groups = recovered.groups;
    this.#index = recovered.index;
    this.#expected = recovered.expected;
  }

  /**
   * Recovers the WAL. In an empty directory the first append writes the first file.
   *
   * @throws {LogCorruptError} on corruption that no crash explains.
   * @throws {LogVersionError} on a frame of a newer format.
   */
  static async open(given: WriteAheadLogOptions): Promise<{
    readonly log: WriteAheadLog;
    readonly recovered: ReadonlyMap<GroupId, WalRecovered>;
  }> {
    const options = { ...WAL_DEFAULTS, ...given };
    assert(
      options.segmentBytes % SECTOR_BYTES === 0 && options.segmentBytes >= SEGMENT_BYTES_MIN,
      "segmentBytes must be a multiple of the sector size, and at least four sectors",
    );
    const files = new SegmentFiles(options);
    const found = await recoverLog(files, options.logger);
    const log = new WriteAheadLog(files, options, found);
    const recovered = new Map<GroupId, WalRecovered>();
    for (const group of found.groups.keys())
      recovered.set(group, { ...log.outline(group), torn: found.torn });
    log.#prepareSpare();
    log.#retire();
    return { log, recovered };
  }

  /** Describes the durable entries of a group, as the next start would find them. */
  outline(group: GroupId): Omit<WalRecovered, "torn"> {
    const { lastIndex = 0, termRuns = [], memberships = [] } = this.#groups.get(group) ?? {};
    return {
      head: this.head(group),
      lastIndex,
      termRuns: [...termRuns],
      memberships: [...memberships],
    };
  }

  /** The durable head of a group; for an unknown group, the head of an uninitialized one. */
  head(group: GroupId): WalGroupHead {
    return this.#groups.get(group)?.head ?? uninitializedHead(group);
  }

  /** The index of the last durable entry; the compacted index if there are none. */
  lastIndex(group: GroupId): LogIndex {
    return this.#groups.get(group)?.lastIndex ?? 0;
  }

  sizeBytes(): number {
    let bytes = this.#files.spares * this.segmentBytes;
    for (const segment of this.#segments) bytes += segment.size;
    return bytes;
  }

  /**
   * Why callers should stop appending; `undefined` if they may continue. The WAL knows this before
   * an append fails: when half of a segment is used, either the next one exists or there was no
   * disk space for it.
   */
  get diskFullReason(): string | undefined {
    const current = this.#segments.at(-1);
    const hasTime = current !== undefined && current.tail <= current.size / 2;
    return hasTime || this.#files.spareReady ? undefined : this.#files.diskFullReason;
  }

  /** Tries again to create the next segment, because there may be disk space now. */
  prepareAgain(): void {
    if (this.#segments.length > 0 && !this.#closed) this.#files.prepareAgain();
  }

  /** Appends no longer wait for disk space but fail if there is too little. */
  stopWaiting(): void {
    this.#files.stopWaiting();
  }

  stats(): WalStats {
    return {
      frames: this.#frames,
      segments: this.#segments.length,
      spareReady: this.#files.spareReady,
      places: this.#index.size,
      failed: this.#failure !== undefined,
    };
  }

  /** The usual size of a segment. A single write should fit into it. */
  get segmentBytes(): number {
    return this.#files.usualBytes;
  }

  /**
   * Resolves when all writes are durable. Calls do not overlap.
   *
   * Writes that fit together into `frameBytesMax` are atomic. More writes take several frames, in
   * order. The payloads must not change until the call has settled.
   *
   * If the next segment does not fit on the disk, the append waits for disk space ({@link
   * WriteAheadLogOptions.clock}).
   *
   * @throws {LogWriteTooLargeError} before anything is written.
   * @throws {LogFailedError} if a write failed, now or before: the WAL accepts no further writes.
   */
  async append(writes: readonly WalWrite[]): Promise<void> {
    this.#checkUsable();
    assert(!this.#appending, "appends to the log do not overlap");
    if (writes.length === 0) return;
    const { segmentBytes, frameBytesMax } = this.#options;
    const roomInSegment = segmentBytes - this.#segmentFrameBytes();
    const frames = planFrames(writes, { frameBytesMax, roomInSegment });
    this.#appending = true;
    try {
      for (const frame of frames) await this.#appendFrame(frame);
    } catch (error) {
      this.#failure = error;
      if (error instanceof InvariantViolation) throw error;
      throw new LogFailedError({ cause: error });
    } finally {
      this.#appending = false;
    }
    this.#prepareSpare();
    this.#retire();
  }

  /**
   * Announces a compaction of durable entries that the current or a later append contains. If an
   * append waits for disk space meanwhile, the compaction is written first, so that its segments
   * can be recycled. Otherwise a WAL that fills its own disk could never shrink (decision 16).
   */
  announceCompaction(compaction: WalCompaction): void {
    this.#announced = compaction;
  }

  /**
   * Reads the entries from `from` to `to` inclusive: at least one, then as many as fit into
   * `bytesMax`. It may return fewer.
   *
   * @throws {LogCompactedError} if `from` was removed.
   * @throws {LogCorruptError} if a frame was corrupted after it was written.
   */
  async read(
    group: GroupId,
    from: LogIndex,
    to: LogIndex,
    bytesMax: number,
  ): Promise<readonly WalEntry[]> {
    this.#checkUsable();
    const { compacted } = this.head(group);
    if (from <= compacted.index) throw new LogCompactedError({ from, compacted: compacted.index });
    assert(from <= to && to <= this.lastIndex(group), "a read of the log is within its entries");
    const { rewrites } = this.#index;
    const { places, end } = this.#index.find(group, { from, to, limit: PLACES_PER_READ });
    const pinned = places.map((place) => ({ place, segment: this.#segment(place.segment) }));
    for (const { segment } of pinned) segment.pins++;
    try {
      const found = await readEntries({ group, from, end, bytesMax, places: pinned });
      const isUnchanged = this.#index.rewrites === rewrites;
      if (found.end !== undefined && isUnchanged) this.#index.wasRead(group, found.end);
      return found.entries;
    } finally {
      for (const { segment } of pinned) segment.pins--;
      this.#retire();
    }
  }

  /** Fails a waiting append, waits for background work and closes the files. Idempotent. */
  async close(): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    this.stopWaiting();
    await this.#files.idle();
    for (const segment of this.#segments) await segment.file.close();
  }

  #checkUsable(): void {
    if (this.#failure !== undefined) throw new LogFailedError({ cause: this.#failure });
    assert(!this.#closed, "the log must be open");
  }

  /** The size of a segment's first frame, with room for a larger membership in the same append. */
  #segmentFrameBytes(): number {
    return (
      frameBytes(encodedSegmentRecordSize(this.#segmentRecord(this.#options.segmentBytes))) +
      SECTOR_BYTES
    );
  }

  async #appendFrame(frame: PlannedFrame): Promise<void> {
    const size = frameBytes(frame.bytes);
    let segment = this.#segments.at(-1);
    if (segment === undefined || segment.tail + size + this.#reservedBytes() > segment.size)
      segment = await this.#beginSegment(size);
    assert(segment.tail + size <= segment.size, "a frame fits into its segment");
    await this.#commitFrame(segment, this.#withoutOvertaken(frame));
  }

  /** The space at the end of the current segment that is kept for an announced compaction. */
  #reservedBytes(): number {
    const mayHaveToWait = this.#options.clock !== undefined && !this.#files.spareReady;
    return mayHaveToWait ? this.#segmentFrameBytes() : 0;
  }

  /** Writes the announced compaction if it frees a segment: there may be room for only one. */
  async #compactEarly(): Promise<void> {
    const write = this.#announced;
    const current = this.#segments.at(-1);
    if (write === undefined || current === undefined) return;
    const { group, compact } = write;
    const last = this.lastIndex(group);
    if (compact.index <= this.head(group).compacted.index || compact.index > last) return;
    const from = compact.index + 1;
    const [needed] =
      from > last ? [] : this.#index.find(group, { from, to: from, limit: 1 }).places;
    const freedBytes = this.#segments
      .filter(({ number }) => number < (needed?.segment ?? current.number))
      .reduce((sum, { size }) => sum + size, 0);
    const bytes = encodedWriteSize(write);
    if (freedBytes < this.segmentBytes || current.tail + frameBytes(bytes) > current.size) return;
    await this.#commitFrame(current, { writes: [write], bytes });
    this.#overtaking = write;
    this.#retire();
  }

  /** Drops the compactions that {@link #compactEarly} has superseded. */
  #withoutOvertaken(frame: PlannedFrame): PlannedFrame {
    if (this.#overtaking === undefined) return frame;
    const { group, compact } = this.#overtaking;
    const writes = frame.writes.map((write) =>
      write.group === group && (write.compact?.index ?? Infinity) < compact.index
        ? { ...write, compact: undefined }
        : write,
    );
    return { writes, bytes: writes.reduce((sum, write) => sum + encodedWriteSize(write), 0) };
  }

  async #commitFrame(segment: Segment, frame: PlannedFrame): Promise<void> {
    const staged = this.#stage(frame.writes);
    const offset = segment.tail;
    await this.#writeFrame(segment, "writes", frame.bytes, (out) => {
      for (const write of frame.writes) encodeWrite(out, write);
    });
    for (const [group, state] of staged.groups) this.#groups.set(group, state);
    for (const { write, lastBefore, state } of staged.steps) {
      indexWrite(this.#index, { write, lastBefore, state, segment: segment.number, offset });
    }
  }

  /** Computes the groups' states after the writes, without changing the current ones. */
  #stage(writes: readonly WalWrite[]): StagedWrites {
    const groups = new Map<GroupId, GroupState>();
    const steps: StagedWrites["steps"][number][] = [];
    for (const write of writes) {
      let state = groups.get(write.group);
      if (state === undefined) {
        state = this.#groups.get(write.group)?.clone() ?? GroupState.uninitialized(write.group);
        groups.set(write.group, state);
      }
      const lastBefore = state.lastIndex;
      const broken = state.apply(write);
      assert(broken === undefined, `a write to the log must be valid: ${broken}`);
      steps.push({ write, lastBefore, state });
    }
    return { groups, steps };
  }

  async #beginSegment(frameSize: number): Promise<Segment> {
    const number = (this.#segments.at(-1)?.number ?? 0) + 1;
    const bytesMin = this.#segmentFrameBytes() + frameSize;
    const segment = await this.#files.take(number, bytesMin, () => this.#compactEarly());
    const record = this.#segmentRecord(segment.size);
    await this.#writeFrame(segment, "segment", encodedSegmentRecordSize(record), (out) => {
      encodeSegmentRecord(out, record);
    });
    this.#segments.push(segment);
    return segment;
  }

  #segmentRecord(segmentBytes: number): SegmentRecord {
    const groups = [...this.#groups.values()].map((state) => state.segmentGroup());
    return { segmentBytes, groups };
  }

  async #writeFrame(
    segment: Segment,
    kind: "segment" | "writes",
    payloadBytes: number,
    fill: Parameters<FrameBuilder["build"]>[1],
  ): Promise<void> {
    const { sequence, previousCrc } = this.#expected;
    const header = { kind, segmentNumber: segment.number, sequence, payloadBytes, previousCrc };
    const { bytes, crc } = this.#builder.build(header, fill);
    // The segment is open with `durableWrites`, so no sync follows.
    await segment.file.writeAt(segment.tail, bytes);
    segment.tail += bytes.length;
    this.#expected = { sequence: sequence + 1, previousCrc: crc };
    this.#frames++;
  }

  /**
   * Starts early, so that the next segment is ready, or known not to fit, when half of the current
   * one is used.
   */
  #prepareSpare(): void {
    const current = this.#segments.at(-1);
    if (current !== undefined && current.tail > current.size / 4) this.#files.prepare();
  }

  /**
   * Recycles the oldest segments in the background, in order, while none of their entries is
   * needed.
   */
  #retire(): void {
    if (this.#retiring || this.#closed || this.#retirable() === undefined) return;
    if (this.#retireCallsToSkip-- > 0) return;
    this.#retiring = true;
    this.#retireCallsToSkip = RETIRE_PAUSE_CALLS;
    this.#files.background(async () => {
      try {
        for (let oldest = this.#retirable(); oldest !== undefined; oldest = this.#retirable()) {
          await this.#files.retire(oldest);
          this.#segments.shift();
        }
        this.#retireCallsToSkip = 0;
      } finally {
        this.#retiring = false;
      }
    }, "failed to recycle a WAL segment");
  }

  #retirable(): Segment | undefined {
    const oldest = this.#segments[0];
    const current = this.#segments.at(-1);
    if (oldest === undefined || oldest === current || oldest.pins > 0) return undefined;
    const needed = this.#index.firstSegment();
    return needed === undefined || oldest.number < needed ? oldest : undefined;
  }

  #segment(number: number): Segment {
    const segment = this.#segments[number - (this.#segments[0]?.number ?? 0)];
    assert(segment !== undefined && segment.number === number, `segment ${number} must be open`);
    return segment;
  }
}

interface StagedWrites {
  readonly groups: ReadonlyMap<GroupId, GroupState>;
  readonly steps: readonly {
    readonly write: WalWrite;
    readonly lastBefore: number;
    readonly state: GroupState;
  }[];
}
