import { type ByteString, type GroupId, type Revision, toByteString } from "@holdfast/base";
import { SESSION_ID_BYTES } from "@holdfast/protocol/commands";
import { CorruptRowError } from "./row-decoder.ts";

/**
 * The key prefixes of one group's rows, each `group (2) kind (1)`; see
 * docs/reference/formats/state.md.
 */
export interface RowLayout {
  /** The single row with the progress of the state. */
  readonly metaKey: ByteString;
  readonly sessionPrefix: ByteString;
  readonly sessionEnd: ByteString;
  readonly answersPrefix: ByteString;
  readonly answersEnd: ByteString;
  /** The single row with the progress of the garbage collection. */
  readonly collectionKey: ByteString;
  readonly leasePrefix: ByteString;
  readonly leaseEnd: ByteString;
  /** The keys attached to leases. */
  readonly attachmentPrefix: ByteString;
  readonly attachmentEnd: ByteString;
  readonly alarmPrefix: ByteString;
  readonly alarmEnd: ByteString;
  /** Users, roles, and one row for whether authentication is on. */
  readonly authPrefix: ByteString;
  readonly authEnd: ByteString;
  /** The single row with the replicated limits. */
  readonly limitsKey: ByteString;
  /** The single row with the TTL clock. */
  readonly ttlClockKey: ByteString;
  /** The single row with the last number and the checksum of all queues. Their rows follow it. */
  readonly queuesKey: ByteString;
  readonly queuePrefix: ByteString;
  readonly queueEnd: ByteString;
  readonly workerPrefix: ByteString;
  readonly workerEnd: ByteString;
  readonly jobPrefix: ByteString;
  readonly jobEnd: ByteString;
  /** The counts of the key index. */
  readonly pagePrefix: ByteString;
  readonly pageEnd: ByteString;
  readonly currentPrefix: ByteString;
  readonly currentEnd: ByteString;
  readonly historyPrefix: ByteString;
  readonly historyEnd: ByteString;
  readonly garbagePrefix: ByteString;
  readonly garbageEnd: ByteString;
  readonly blockPrefix: ByteString;
  readonly blockEnd: ByteString;
  /** The large payloads of jobs. They share the prefix of blocks, and so their value files. */
  readonly payloadPrefix: ByteString;
  readonly payloadEnd: ByteString;
}

/** User keys `[from, to)`; `to` is `undefined` for an open end. */
export interface KeyRange {
  readonly from: ByteString;
  readonly to: ByteString | undefined;
}

/** A block is named by its first event: the event's revision, and its position in that revision. */
export interface BlockId {
  readonly blockRevision: Revision;
  readonly blockSub: number;
}

/** The position of an event. */
export interface EventReference extends BlockId {
  readonly ordinal: number;
}

/** A scan of rows with keys of users ends at this size. One key may be as large as a request. */
export const KEY_SCAN_BYTES: number = 512 * 1024;

const META = 0x01;
const SESSION = 0x02;
const ANSWERS = 0x03;
const COLLECTION = 0x04;
const LEASE = 0x05;
const ATTACHMENT = 0x06;
const ALARM = 0x07;
const AUTH = 0x08;
const LIMITS = 0x09;
const TTL_CLOCK = 0x0a;
const QUEUES = 0x0b;
const QUEUE = 0x0c;
const WORKER = 0x0d;
const JOB = 0x0e;
const PAGE = 0x0f;
const CURRENT = 0x10;
const HISTORY = 0x20;
const GARBAGE = 0x21;
const BLOCK = 0x30;

const GROUP_MAX = 0xffff;
const REVISION_BYTES = 8;
const TERMINATOR = "\u0000\u0001";
const ESCAPED_ZERO = "\u0000\u00ff";

/** The row layout of a group, from 0 to 65,535. */
export function rowLayout(group: GroupId): RowLayout {
  if (!Number.isInteger(group) || group < 0 || group > GROUP_MAX) {
    throw new RangeError(`a group must be an integer from 0 to ${GROUP_MAX}, got ${group}`);
  }
  const prefix = (kind: number): ByteString => String.fromCharCode(group >>> 8, group & 0xff, kind);
  return Object.freeze({
    metaKey: prefix(META),
    sessionPrefix: prefix(SESSION),
    sessionEnd: prefix(SESSION + 1),
    answersPrefix: prefix(ANSWERS),
    answersEnd: prefix(ANSWERS + 1),
    collectionKey: prefix(COLLECTION),
    leasePrefix: prefix(LEASE),
    leaseEnd: prefix(LEASE + 1),
    attachmentPrefix: prefix(ATTACHMENT),
    attachmentEnd: prefix(ATTACHMENT + 1),
    alarmPrefix: prefix(ALARM),
    alarmEnd: prefix(ALARM + 1),
    authPrefix: prefix(AUTH),
    authEnd: prefix(AUTH + 1),
    limitsKey: prefix(LIMITS),
    ttlClockKey: prefix(TTL_CLOCK),
    queuesKey: prefix(QUEUES),
    queuePrefix: prefix(QUEUE),
    queueEnd: prefix(QUEUE + 1),
    workerPrefix: prefix(WORKER),
    workerEnd: prefix(WORKER + 1),
    jobPrefix: prefix(JOB),
    jobEnd: prefix(JOB + 1),
    pagePrefix: prefix(PAGE),
    pageEnd: prefix(PAGE + 1),
    currentPrefix: prefix(CURRENT),
    currentEnd: prefix(CURRENT + 1),
    historyPrefix: prefix(HISTORY),
    historyEnd: prefix(HISTORY + 1),
    garbagePrefix: prefix(GARBAGE),
    garbageEnd: prefix(GARBAGE + 1),
    blockPrefix: prefix(BLOCK),
    // The first byte of a revision is 0.
    blockEnd: `${prefix(BLOCK)}\x01`,
    payloadPrefix: `${prefix(BLOCK)}\x01`,
    payloadEnd: `${prefix(BLOCK)}\x02`,
  });
}

export function currentKey(layout: RowLayout, key: ByteString): ByteString {
  return layout.currentPrefix + key;
}

/** The user's key in a `current` row. */
export function keyOfCurrent(layout: RowLayout, rowKey: ByteString): ByteString {
  return rowKey.slice(layout.currentPrefix.length);
}

/** The bounds of the `current` rows of a range. */
export function currentBounds(
  layout: RowLayout,
  range: KeyRange,
): { readonly from: ByteString; readonly to: ByteString } {
  const from = layout.currentPrefix + range.from;
  return { from, to: range.to === undefined ? layout.currentEnd : layout.currentPrefix + range.to };
}

export function historyKey(layout: RowLayout, key: ByteString, revision: Revision): ByteString {
  return layout.historyPrefix + escapeKey(key) + TERMINATOR + uint64Key(revision);
}

/** The user's key and the revision in a `history` row. */
export function partsOfHistory(
  layout: RowLayout,
  rowKey: ByteString,
): { readonly key: ByteString; readonly revision: Revision } {
  const end = rowKey.length - REVISION_BYTES - TERMINATOR.length;
  if (end < layout.historyPrefix.length || !rowKey.startsWith(TERMINATOR, end)) {
    throw new CorruptRowError("a history row is missing its key");
  }
  return {
    key: unescapeKey(rowKey.slice(layout.historyPrefix.length, end)),
    revision: uint64At(rowKey, end + TERMINATOR.length),
  };
}

/** The bounds of the `history` rows of a range, for all revisions. */
export function historyBounds(
  layout: RowLayout,
  range: KeyRange,
): { readonly from: ByteString; readonly to: ByteString } {
  return {
    from: layout.historyPrefix + escapeKey(range.from),
    to: range.to === undefined ? layout.historyEnd : layout.historyPrefix + escapeKey(range.to),
  };
}

export function blockKey(layout: RowLayout, id: BlockId): ByteString {
  return layout.blockPrefix + uint64Key(id.blockRevision) + uint32Key(id.blockSub);
}

export function isSameBlock(one: BlockId, other: BlockId | undefined): boolean {
  return one.blockRevision === other?.blockRevision && one.blockSub === other.blockSub;
}

export function blockOf(layout: RowLayout, rowKey: ByteString): BlockId {
  const at = layout.blockPrefix.length;
  return { blockRevision: uint64At(rowKey, at), blockSub: uint32At(rowKey, at + REVISION_BYTES) };
}

/** Sorts like the blocks, then by the event's position in the block. */
export function garbageKey(layout: RowLayout, event: EventReference): ByteString {
  const { blockRevision, blockSub, ordinal } = event;
  return layout.garbagePrefix + uint64Key(blockRevision) + uint32Key(blockSub) + uint32Key(ordinal);
}

export function eventOfGarbage(layout: RowLayout, rowKey: ByteString): EventReference {
  const at = layout.garbagePrefix.length;
  return {
    blockRevision: uint64At(rowKey, at),
    blockSub: uint32At(rowKey, at + REVISION_BYTES),
    ordinal: uint32At(rowKey, at + REVISION_BYTES + 4),
  };
}

export function sessionKey(layout: RowLayout, session: ByteString): ByteString {
  return layout.sessionPrefix + session;
}

/** The sequence numbers of an `answers` row, and the nonce of their batch. */
interface SessionRun {
  readonly session: ByteString;
  readonly first: number;
  readonly count: number;
  readonly nonce?: number | undefined;
}

/** Contains the whole run, so that loading the sessions reads only the keys of these rows. */
export function resultsKey(layout: RowLayout, run: SessionRun): ByteString {
  const key = layout.answersPrefix + run.session + uint64Key(run.first) + uint32Key(run.count);
  return run.nonce === undefined ? key : key + uint32Key(run.nonce);
}

/** The session's id in a `session` row. */
export function sessionOf(layout: RowLayout, rowKey: ByteString): ByteString {
  return rowKey.slice(layout.sessionPrefix.length);
}

/** The run of results in an `answers` row. */
export function partsOfResponses(layout: RowLayout, rowKey: ByteString): SessionRun {
  const at = layout.answersPrefix.length + SESSION_ID_BYTES;
  const nonceAt = at + REVISION_BYTES + 4;
  return {
    session: rowKey.slice(layout.answersPrefix.length, at),
    first: uint64At(rowKey, at),
    count: uint32At(rowKey, at + REVISION_BYTES),
    nonce: rowKey.length > nonceAt ? uint32At(rowKey, nonceAt) : undefined,
  };
}

/**
 * Escapes zero bytes, so that the terminator sorts before the rest of a longer key. Then rows sort
 * by key first and by revision second.
 */
function escapeKey(key: ByteString): ByteString {
  return key.includes("\0") ? key.replaceAll("\0", ESCAPED_ZERO) : key;
}

function unescapeKey(escaped: ByteString): ByteString {
  return escaped.includes("\0") ? escaped.replaceAll(ESCAPED_ZERO, "\0") : escaped;
}

function uint32Key(value: number): ByteString {
  return String.fromCharCode(
    value >>> 24,
    (value >>> 16) & 0xff,
    (value >>> 8) & 0xff,
    value & 0xff,
  );
}

export function uint64Key(value: number): ByteString {
  const high = Math.floor(value / 0x1_0000_0000);
  return String.fromCharCode(
    high >>> 24,
    (high >>> 16) & 0xff,
    (high >>> 8) & 0xff,
    high & 0xff,
    value >>> 24,
    (value >>> 16) & 0xff,
    (value >>> 8) & 0xff,
    value & 0xff,
  );
}

function uint32At(key: ByteString, at: number): number {
  let value = 0;
  for (let offset = 0; offset < 4; offset++) value = value * 256 + key.charCodeAt(at + offset);
  return value;
}

export function uint64At(key: ByteString, at: number): number {
  return uint32At(key, at) * 0x1_0000_0000 + uint32At(key, at + 4);
}

/** The range that `key` and `rangeEnd` of a request select. It is empty if `from >= to`. */
export function keyRange(request: {
  readonly key: Uint8Array;
  readonly rangeEnd: Uint8Array;
}): KeyRange {
  const from = toByteString(request.key);
  const { rangeEnd } = request;
  if (rangeEnd.length === 0) return { from, to: `${from}\0` };
  if (isOpenEnd(rangeEnd)) return { from, to: undefined };
  return { from, to: toByteString(rangeEnd) };
}

export function isEmptyRange(range: KeyRange): boolean {
  return range.to !== undefined && range.from >= range.to;
}

function isOpenEnd(rangeEnd: Uint8Array): boolean {
  return rangeEnd.length === 1 && rangeEnd[0] === 0;
}
