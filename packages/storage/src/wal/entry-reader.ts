import type { GroupId, LogIndex } from "@holdfast/base";
import type { EntryPosition } from "./entry-index.ts";
import { FRAME_HEADER_BYTES, frameBytes, frameCrc, readFrameHeader } from "./frame.ts";
import { InvalidPayloadError, SECTOR_BYTES, SectorReader } from "./sectors.ts";
import type { Segment } from "./segment-files.ts";
import { SegmentReader } from "./segment-scan.ts";
import { decodeWrite } from "./wal-codec.ts";
import { LogCorruptError } from "./wal-errors.ts";
import type { WalEntry } from "./wal-records.ts";

/** Selects the entries in `[from, end)`: at least one, then as many as fit into `bytesMax`. */
export interface EntryRead {
  readonly group: GroupId;
  readonly from: LogIndex;
  readonly end: LogIndex;
  readonly bytesMax: number;
  readonly places: readonly { readonly place: EntryPosition; readonly segment: Segment }[];
}

const WINDOW_BYTES_MIN = 64 * 1024;
const WINDOW_BYTES_MAX = 1024 * 1024;

/** The entries, and the frame that contains the last of them, for the next read. */
export interface EntriesRead {
  readonly entries: readonly WalEntry[];
  readonly end: EntryPosition | undefined;
}

/**
 * Reads entries from disk and verifies each frame again.
 *
 * @throws {LogCorruptError} if a frame was corrupted after it was written.
 */
export async function readEntries(read: EntryRead): Promise<EntriesRead> {
  let reader: SegmentReader | undefined;
  let end: EntryPosition | undefined;
  const found: WalEntry[] = [];
  let room = read.bytesMax;
  for (const [at, { place, segment }] of read.places.entries()) {
    const sameFile = read.places[at - 1]?.segment === segment;
    if (reader === undefined || !sameFile) reader = readerOf(segment, place, read.bytesMax);
    const next = read.places[at + 1]?.place.first ?? read.end;
    const piece = new PieceReader(read.group, Math.max(read.from, place.first), next);
    await piece.read(reader, { segment, offset: place.offset, bytesMax: Math.max(1, room) });
    end = piece.end ?? end;
    room = takeWhileFits(found, piece.entries, room);
    if (room <= 0 || !piece.complete) break;
  }
  return { entries: found, end };
}

/** Creates a reader whose window does not exceed the segment's tail: nothing follows it. */
function readerOf(segment: Segment, { offset }: EntryPosition, bytesMax: number): SegmentReader {
  const wantedBytes = Math.min(WINDOW_BYTES_MAX, Math.max(WINDOW_BYTES_MIN, bytesMax));
  return new SegmentReader(segment.file, Math.min(wantedBytes, segment.tail - offset));
}

/** Moves entries to `found` while there is room, but at least one. Returns the remaining room. */
function takeWhileFits(found: WalEntry[], more: readonly WalEntry[], roomBefore: number): number {
  let room = roomBefore;
  for (const entry of more) {
    room -= entry.payload.length;
    if (room < 0 && found.length > 0) return 0;
    found.push(entry);
  }
  return room;
}

/** Reads the entries `[from, end)` that begin at one place. */
class PieceReader {
  readonly entries: WalEntry[] = [];
  /** The last frame with entries of this range. */
  end: EntryPosition | undefined;
  readonly #group: GroupId;
  readonly #from: LogIndex;
  readonly #end: LogIndex;
  /** The size of the payloads in `entries`. Superseded entries do not count. */
  #bytes = 0;

  constructor(group: GroupId, from: LogIndex, end: LogIndex) {
    this.#group = group;
    this.#from = from;
    this.#end = end;
  }

  get complete(): boolean {
    return this.#next === this.#end;
  }

  get #next(): LogIndex {
    return this.#from + this.entries.length;
  }

  async read(
    reader: SegmentReader,
    start: { readonly segment: Segment; readonly offset: number; readonly bytesMax: number },
  ): Promise<void> {
    const { segment } = start;
    let { offset } = start;
    while (!this.complete && this.#bytes < start.bytesMax) {
      // Most frames are in the window, where an `await` would take longer than decoding the frame.
      const sector =
        reader.held(offset, SECTOR_BYTES) ?? (await reader.bytes(offset, SECTOR_BYTES));
      const header = readFrameHeader(sector);
      const bytes = frameBytes(header?.payloadBytes ?? 0);
      const frame = reader.held(offset, bytes) ?? (await reader.bytes(offset, bytes));
      if (
        header === undefined ||
        header.segmentNumber !== segment.number ||
        frame.length < bytes ||
        frameCrc(frame) !== header.crc
      ) {
        const found = `the frame with entry ${this.#next} was corrupted after it was written`;
        throw new LogCorruptError({ file: segment.file.name, offset, found });
      }
      const first = this.#next;
      if (header.kind === "writes") this.#takeFrame(frame, header.payloadBytes, start);
      if (this.#next > first) this.end = { first, segment: segment.number, offset };
      offset += frame.length;
    }
  }

  /**
   * Decodes the whole frame, because a later write in it may supersede entries of an earlier one.
   */
  #takeFrame(
    frame: Uint8Array,
    payloadBytes: number,
    at: { readonly segment: Segment; readonly offset: number },
  ): void {
    const input = new SectorReader(frame, FRAME_HEADER_BYTES, payloadBytes);
    try {
      while (input.left > 0) {
        const write = decodeWrite(input, (entry) => this.#wants(entry));
        if (write.group !== this.#group) continue;
        for (const entry of write.entries ?? []) this.#take(entry);
      }
    } catch (error) {
      if (!(error instanceof InvalidPayloadError)) throw error;
      throw new LogCorruptError({
        file: at.segment.file.name,
        offset: at.offset,
        found: error.message,
      });
    }
  }

  #wants(entry: WalEntry): boolean {
    return entry.index >= this.#from && entry.index < this.#end;
  }

  #take(entry: WalEntry): void {
    // With a higher index, a later write in this frame supersedes the entry. With a lower index,
    // the entry supersedes entries that were read.
    if (entry.index > this.#next) return;
    if (entry.index < this.#next) {
      const superseded = this.entries.splice(Math.max(0, entry.index - this.#from));
      for (const { payload } of superseded) this.#bytes -= payload.length;
    }
    if (!this.#wants(entry)) return;
    this.entries.push(entry);
    this.#bytes += entry.payload.length;
  }
}
