import type { StoreFile } from "../files.ts";
import {
  FRAME_VERSION,
  type FrameHeader,
  frameBytes,
  frameCrc,
  hasAllMarkers,
  readFrameHeader,
} from "./frame.ts";
import { markerOf, SECTOR_BYTES } from "./sectors.ts";
import { LogCorruptError, LogVersionError } from "./wal-errors.ts";

/**
 * Reads a segment through a window, so that small frames do not need a system call each. Holds only
 * one window or one frame in memory.
 */
export class SegmentReader {
  readonly #file: StoreFile;
  readonly #windowBytes: number;
  #window: Uint8Array = new Uint8Array(0);
  #windowAt = 0;

  constructor(file: StoreFile, windowBytes: number) {
    this.#file = file;
    this.#windowBytes = windowBytes;
  }

  /**
   * Returns `length` bytes at `offset`; fewer only at the end of the file. Valid until the next
   * call.
   */
  async bytes(offset: number, length: number): Promise<Uint8Array> {
    return this.held(offset, length) ?? this.#fetch(offset, length);
  }

  /** Like {@link bytes}, but synchronous; `undefined` if the bytes are not in the window. */
  held(offset: number, length: number): Uint8Array | undefined {
    const from = offset - this.#windowAt;
    if (from < 0 || from + length > this.#window.length) return undefined;
    return this.#window.subarray(from, from + length);
  }

  async #fetch(offset: number, length: number): Promise<Uint8Array> {
    this.#window = await this.#file.readAt(offset, Math.max(length, this.#windowBytes));
    this.#windowAt = offset;
    return this.#window.subarray(0, length);
  }

  /** Returns the header at `offset`; `undefined` if it is not intact. */
  async header(offset: number): Promise<FrameHeader | undefined> {
    return readFrameHeader(await this.bytes(offset, SECTOR_BYTES));
  }

  /** Returns the whole frame at `offset`; less only at the end of the file. */
  frame(offset: number, header: FrameHeader): Promise<Uint8Array> {
    return this.bytes(offset, frameBytes(header.payloadBytes));
  }
}

/** The required header fields of the next frame. */
export interface FrameExpected {
  readonly sequence: number;
  readonly previousCrc: number;
}

export interface SegmentScan {
  /** The file's path, for messages. */
  readonly file: string;
  readonly size: number;
  readonly segmentNumber: number;
  /** `undefined` for the oldest segment, because the one before it is gone. */
  readonly expected: FrameExpected | undefined;
  /** Whether there is a later segment, so that every write to this one was complete. */
  readonly sealed: boolean;
}

export interface ScannedFrame {
  readonly header: FrameHeader;
  readonly bytes: Uint8Array;
  readonly offset: number;
}

export interface SegmentEnd {
  /** The end of the last valid frame. */
  readonly offset: number;
  readonly expected: FrameExpected | undefined;
  /** Sectors after the end that belong to an incomplete write, as `[from, to)`. */
  readonly torn: readonly (readonly [number, number])[];
}

/** The step size for reading the rest of a segment. */
const STEP_BYTES = 1024 * 1024;

/**
 * Reads the frames of a segment and finds its end. A missing sector marker in the last frame means
 * a torn write; a wrong checksum with all markers means corruption (decision 14).
 *
 * @throws {LogCorruptError} on corruption that no crash explains.
 * @throws {LogVersionError} on a frame of a newer format.
 */
export async function scanSegment(
  reader: SegmentReader,
  scan: SegmentScan,
  onFrame: (frame: ScannedFrame) => void,
): Promise<SegmentEnd> {
  let offset = 0;
  let expected = scan.expected;
  while (offset + SECTOR_BYTES <= scan.size) {
    const frame = await readFrame(reader, scan, { offset, expected });
    if (frame === undefined) break;
    onFrame(frame);
    offset += frame.bytes.length;
    expected = { sequence: frame.header.sequence + 1, previousCrc: frame.header.crc };
  }
  const torn = await scanRest(reader, scan, { offset, expected });
  return { offset, expected, torn };
}

/**
 * Reads the frame at `offset`; `undefined` at the end of the WAL, also if an incomplete write
 * follows.
 */
async function readFrame(
  reader: SegmentReader,
  scan: SegmentScan,
  place: { readonly offset: number; readonly expected: FrameExpected | undefined },
): Promise<ScannedFrame | undefined> {
  const { offset, expected } = place;
  const sector = await reader.bytes(offset, SECTOR_BYTES);
  const header = readFrameHeader(sector);
  if (header === undefined) {
    if (sector[0] === markerOf(scan.segmentNumber))
      throw corruptionError(scan, offset, "corrupted frame header");
    return undefined;
  }
  if (header.segmentNumber !== scan.segmentNumber) return undefined;
  if (header.version !== FRAME_VERSION) throw new LogVersionError(scan.file, header.version);
  checkExpected(scan, offset, { header, expected });
  const bytes = await reader.frame(offset, header);
  if (bytes.length < frameBytes(header.payloadBytes)) {
    throw corruptionError(scan, offset, "a frame extends past the end of the file");
  }
  if (frameCrc(bytes) === header.crc) return { header, bytes, offset };
  if (scan.sealed || hasAllMarkers(bytes, scan.segmentNumber)) {
    throw corruptionError(scan, offset, "checksum mismatch in a complete frame");
  }
  return undefined;
}

function checkExpected(
  scan: SegmentScan,
  offset: number,
  frame: { readonly header: FrameHeader; readonly expected: FrameExpected | undefined },
): void {
  const { header, expected } = frame;
  if (expected === undefined) return;
  if (header.sequence !== expected.sequence) {
    throw corruptionError(
      scan,
      offset,
      `found frame ${header.sequence} instead of frame ${expected.sequence}`,
    );
  }
  if (header.previousCrc !== expected.previousCrc) {
    throw corruptionError(
      scan,
      offset,
      `frame ${header.sequence} does not follow the frame before it`,
    );
  }
}

/**
 * Searches for sectors of this segment after its last valid frame. Only one frame is in flight at a
 * time, so these sectors belong to one incomplete frame. A later frame among them proves that the
 * frame at `end` was once complete and is now corrupted.
 */
async function scanRest(
  reader: SegmentReader,
  scan: SegmentScan,
  end: { readonly offset: number; readonly expected: FrameExpected | undefined },
): Promise<readonly (readonly [number, number])[]> {
  const torn: [number, number][] = [];
  const payloadEnd = await tornPayloadEnd(reader, scan, end.offset);
  const marker = markerOf(scan.segmentNumber);
  for (let at = end.offset; at < scan.size; at += STEP_BYTES) {
    const step = await reader.bytes(at, Math.min(STEP_BYTES, scan.size - at));
    for (let from = 0; from < step.length; from += SECTOR_BYTES) {
      const offset = at + from;
      if (offset >= payloadEnd && isLaterFrame(step, from, scan, { offset, end })) {
        throw corruptionError(
          scan,
          end.offset,
          `there is no valid frame here, but one follows at ${offset}`,
        );
      }
      if (step[from] === marker) addSector(torn, offset);
    }
  }
  if (scan.sealed && torn.length > 0) {
    throw corruptionError(scan, end.offset, "incomplete frame in a non-final segment");
  }
  return torn;
}

/**
 * Where an incomplete frame with an intact header would end. Anything before that end is user data,
 * even if it looks like a frame.
 */
async function tornPayloadEnd(
  reader: SegmentReader,
  scan: SegmentScan,
  offset: number,
): Promise<number> {
  const header = await reader.header(offset);
  if (header === undefined || header.segmentNumber !== scan.segmentNumber) return offset;
  return offset + frameBytes(header.payloadBytes);
}

function isLaterFrame(
  step: Uint8Array,
  from: number,
  scan: SegmentScan,
  place: {
    readonly offset: number;
    readonly end: { readonly offset: number; readonly expected: FrameExpected | undefined };
  },
): boolean {
  if (step[from + 1] !== FRAME_VERSION) return false;
  const header = readFrameHeader(step.subarray(from, from + SECTOR_BYTES));
  if (header === undefined || header.segmentNumber !== scan.segmentNumber) return false;
  const { offset, end } = place;
  if (end.expected === undefined) return true;
  // Each frame has at least one sector, so a higher sequence is user data that looks like a header.
  return header.sequence - end.expected.sequence <= (offset - end.offset) / SECTOR_BYTES;
}

function addSector(ranges: [number, number][], offset: number): void {
  const last = ranges.at(-1);
  if (last !== undefined && last[1] === offset) last[1] = offset + SECTOR_BYTES;
  else ranges.push([offset, offset + SECTOR_BYTES]);
}

function corruptionError(scan: SegmentScan, offset: number, found: string): LogCorruptError {
  return new LogCorruptError({ file: scan.file, offset, found });
}
