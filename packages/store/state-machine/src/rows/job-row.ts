import { type ByteString, emptyBytes, toByteString } from "@holdfast/base";
import { RowDecoder } from "./row-decoder.ts";
import type { RowEncoder } from "./row-encoder.ts";
import { type RowLayout, uint64Key } from "./row-layout.ts";

/** A job is one row, which moves between the sections of its queue. */
export interface JobRecord {
  readonly id: Uint8Array;
  /** See `JobAddOperation`. */
  readonly idTtlSeconds: number;
  readonly group: Uint8Array;
  /** Whether it is this job's turn in its group. It keeps the turn during a backoff. */
  readonly hasTurn: boolean;
  readonly trace: Uint8Array;
  /** The attempts that had ended when the row was written. */
  readonly attempts: number;
  /** In ms since 1970. */
  readonly addedAtMs: number;
  /** When the job became ready, on the TTL clock. For a dead job, when it died, since 1970. */
  readonly sinceMs: number;
  /** Empty unless the job is dead. */
  readonly error: Uint8Array;
  readonly payload: Uint8Array | PayloadRow;
}

/** A payload in a row of its own, so that a member can move or end the job without reading it. */
export interface PayloadRow {
  readonly number: number;
  readonly bytes: number;
  /** The row's part of the checksum of all queues. */
  readonly sum: number;
}

/** Larger payloads get their own row. From this size on, values are stored outside LevelDB. */
export const INLINE_PAYLOAD_BYTES_MAX = 1023;

/** The kinds of rows of one queue; see docs/reference/formats/state.md. */
export const SECTIONS = {
  /** By position: the ready jobs, and before them the running and returned ones. */
  line: "\x01",
  /** By position: the tickets of jobs that have lost their claim. */
  returned: "\x02",
  /** By due time and number. */
  delayed: "\x03",
  /** By group: the bounds of its waiting jobs. The row exists while a job has the turn. */
  group: "\x04",
  /** By group and position. */
  grouped: "\x05",
  /** By id and number. */
  dead: "\x06",
  /** By id: until when it suppresses duplicates, or 0 while its job exists. */
  id: "\x07",
  /** By that time and id. */
  forget: "\x08",
} as const;

export type Section = keyof typeof SECTIONS;

const VERSION = 1;
const HAS_TURN = 1;
const HAS_PAYLOAD_ROW = 2;
const FIXED_BYTES_MAX = 2 + 4 * 2 + 6 * 8 + 4;
const NO_BYTES: Uint8Array = emptyBytes();

/** The prefix of all sections of the queue with this number. */
export function queueRowsPrefix(layout: RowLayout, queueNumber: number): ByteString {
  return layout.jobPrefix + uint64Key(queueNumber);
}

export function lineKey(prefix: ByteString, position: number): ByteString {
  return prefix + SECTIONS.line + uint64Key(position);
}

export function sectionEnd(prefix: ByteString, section: Section): ByteString {
  return prefix + String.fromCharCode(SECTIONS[section].charCodeAt(0) + 1);
}

/** An id or a group in a key. With its length first, it is no prefix of another. */
export function fieldKey(field: Uint8Array): ByteString {
  return String.fromCharCode(field.length) + toByteString(field);
}

/**
 * The keys of the dead jobs with an id, or of all if it is empty. A cursor is a key after `start`.
 */
export function deadBounds(
  prefix: ByteString,
  id: Uint8Array,
  cursor: Uint8Array,
): Readonly<Record<"start" | "from" | "to", ByteString>> {
  const start = prefix + SECTIONS.dead;
  const first = id.length === 0 ? start : start + fieldKey(id);
  const after = `${start}${toByteString(cursor)}\0`;
  // The first byte of the number that follows an id is 0.
  const to = id.length === 0 ? sectionEnd(prefix, "dead") : `${first}\x01`;
  return { start, from: after > first ? after : first, to };
}

export function payloadKey(layout: RowLayout, number: number): ByteString {
  return layout.payloadPrefix + uint64Key(number);
}

export function encodeJob(encoder: RowEncoder, job: JobRecord): Uint8Array {
  const { id, group, trace, error, payload } = job;
  const isInline = payload instanceof Uint8Array;
  const fieldBytes = id.length + group.length + trace.length + error.length;
  encoder
    .begin(FIXED_BYTES_MAX + fieldBytes + (isInline ? payload.length : 0))
    .byte(VERSION)
    .byte((job.hasTurn ? HAS_TURN : 0) | (isInline ? 0 : HAS_PAYLOAD_ROW))
    .varint(job.idTtlSeconds)
    .varint(job.attempts)
    .varint(job.addedAtMs)
    .varint(job.sinceMs);
  for (const field of [id, group, trace, error]) {
    encoder.varint(field.length);
    if (field.length > 0) encoder.raw(field);
  }
  if (isInline) encoder.raw(payload);
  else encoder.varint(payload.number).varint(payload.bytes).uint32(payload.sum);
  return encoder.finish();
}

/** @throws CorruptRowError */
export function decodeJob(row: Uint8Array): JobRecord {
  const decoder = new RowDecoder(row, "job").version(VERSION);
  const flags = decoder.byte();
  return {
    hasTurn: (flags & HAS_TURN) !== 0,
    idTtlSeconds: decoder.varint(),
    attempts: decoder.varint(),
    addedAtMs: decoder.varint(),
    sinceMs: decoder.varint(),
    id: readField(decoder),
    group: readField(decoder),
    trace: readField(decoder),
    error: readField(decoder),
    payload:
      (flags & HAS_PAYLOAD_ROW) === 0
        ? decoder.rest()
        : { number: decoder.varint(), bytes: decoder.varint(), sum: decoder.uint32() },
  };
}

function readField(decoder: RowDecoder): Uint8Array {
  const length = decoder.varint();
  return length === 0 ? NO_BYTES : decoder.raw(length);
}
