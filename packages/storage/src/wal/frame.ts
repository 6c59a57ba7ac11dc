import { crc32c } from "@holdfast/base";
import { markerOf, SECTOR_BYTES, SECTOR_PAYLOAD_BYTES } from "./sectors.ts";

/** The frame and payload format version. */
export const FRAME_VERSION = 1;
/** The offset of the payload in a frame's first sector. */
export const FRAME_HEADER_BYTES = 40;

const MAGIC = 0x4c574648; // "HFWL"
const FIRST_ROOM = SECTOR_BYTES - FRAME_HEADER_BYTES;
/** Sectors without their markers. One checksum of many sectors is much faster than one of each. */
const UNMARKED = new Uint8Array(64 * SECTOR_BYTES);
const LOW = 0x1_0000_0000;
const AT = {
  version: 1,
  kind: 2,
  magic: 4,
  segmentNumber: 8,
  sequence: 16,
  payloadBytes: 24,
  previousCrc: 28,
  crc: 32,
  headerCrc: 36,
} as const;

export type FrameKind = "segment" | "writes";
const KINDS: readonly FrameKind[] = ["segment", "writes"];

/** A frame header; see docs/reference/formats/write-ahead-log.md. */
export interface FrameHeader {
  readonly version: number;
  readonly kind: FrameKind;
  readonly segmentNumber: number;
  /** Counts the frames of all segments. */
  readonly sequence: number;
  readonly payloadBytes: number;
  readonly previousCrc: number;
  /** Covers the whole frame except the markers and the two checksums. */
  readonly crc: number;
}

/** The size of a frame on disk: whole sectors. */
export function frameBytes(payloadBytes: number): number {
  const more = Math.max(0, payloadBytes - FIRST_ROOM);
  return SECTOR_BYTES * (1 + Math.ceil(more / SECTOR_PAYLOAD_BYTES));
}

/**
 * Adds the header and both checksums to a frame, and inserts the markers. Returns the CRC.
 *
 * @param frame Has its payload in one piece after the header, and then zeros.
 */
export function sealFrame(frame: Uint8Array, header: Omit<FrameHeader, "crc" | "version">): number {
  const view = new DataView(frame.buffer, frame.byteOffset, frame.byteLength);
  frame[AT.version] = FRAME_VERSION;
  frame[AT.kind] = KINDS.indexOf(header.kind) + 1;
  frame[3] = 0;
  view.setUint32(AT.magic, MAGIC, true);
  setUint53(view, AT.segmentNumber, header.segmentNumber);
  setUint53(view, AT.sequence, header.sequence);
  view.setUint32(AT.payloadBytes, header.payloadBytes, true);
  view.setUint32(AT.previousCrc, header.previousCrc, true);
  const sectors = frame.length / SECTOR_BYTES;
  const ofHeader = crc32c(frame, AT.version, AT.crc);
  const crc = crc32c(frame, FRAME_HEADER_BYTES, 1 + sectors * SECTOR_PAYLOAD_BYTES, ofHeader);
  const marker = markerOf(header.segmentNumber);
  for (let sector = sectors - 1; sector > 0; sector--) {
    const from = 1 + sector * SECTOR_PAYLOAD_BYTES;
    frame.copyWithin(from + sector, from, from + SECTOR_PAYLOAD_BYTES);
    frame[sector * SECTOR_BYTES] = marker;
  }
  frame[0] = marker;
  view.setUint32(AT.crc, crc, true);
  view.setUint32(AT.headerCrc, crc32c(frame, AT.version, AT.headerCrc), true);
  return crc;
}

/** Reads the header in `sector`; `undefined` if it is not intact. */
export function readFrameHeader(sector: Uint8Array): FrameHeader | undefined {
  if (sector.length < SECTOR_BYTES) return undefined;
  const view = new DataView(sector.buffer, sector.byteOffset, sector.byteLength);
  if (view.getUint32(AT.magic, true) !== MAGIC) return undefined;
  if (view.getUint32(AT.headerCrc, true) !== crc32c(sector, AT.version, AT.headerCrc)) {
    return undefined;
  }
  const kind = KINDS[(sector[AT.kind] ?? 0) - 1];
  if (kind === undefined) return undefined;
  return {
    version: sector[AT.version] ?? 0,
    kind,
    segmentNumber: getUint53(view, AT.segmentNumber),
    sequence: getUint53(view, AT.sequence),
    payloadBytes: view.getUint32(AT.payloadBytes, true),
    previousCrc: view.getUint32(AT.previousCrc, true),
    crc: view.getUint32(AT.crc, true),
  };
}

/**
 * The CRC-32C of a frame without its markers: if all other bytes are correct, the markers prove
 * nothing more.
 */
export function frameCrc(frame: Uint8Array): number {
  let crc = crc32c(frame, AT.version, AT.crc);
  crc = crc32c(frame, FRAME_HEADER_BYTES, SECTOR_BYTES, crc);
  for (let from = SECTOR_BYTES; from < frame.length; from += UNMARKED.length) {
    const part = frame.subarray(from, from + UNMARKED.length);
    UNMARKED.set(part);
    let end = 0;
    for (let at = 0; at < part.length; at += SECTOR_BYTES, end += SECTOR_PAYLOAD_BYTES)
      UNMARKED.copyWithin(end, at + 1, at + SECTOR_BYTES);
    crc = crc32c(UNMARKED, 0, end, crc);
  }
  return crc;
}

/** Whether all sectors of a frame were written. */
export function hasAllMarkers(frame: Uint8Array, segmentNumber: number): boolean {
  const marker = markerOf(segmentNumber);
  for (let at = 0; at < frame.length; at += SECTOR_BYTES) {
    if (frame[at] !== marker) return false;
  }
  return true;
}

function setUint53(view: DataView, at: number, value: number): void {
  view.setUint32(at, (value % LOW) >>> 0, true);
  view.setUint32(at + 4, Math.floor(value / LOW), true);
}

function getUint53(view: DataView, at: number): number {
  return view.getUint32(at + 4, true) * LOW + view.getUint32(at, true);
}
