// The short forms of reads of single keys and of their results. They join many small values in one
// byte string, because the SDK loses a fifth of its gets if msgpackr encodes each field of a pair.
import { fromByteString, type Revision, toByteString } from "@holdfast/base";
import type { KeyValue, PointQuery, RangeResult } from "../query.ts";
import {
  encodeMessage,
  MalformedCommandError,
  type MessageField,
  wholeNumber,
} from "./message-codec.ts";
import { bytesAt, countAt, type Fields, fieldsOf } from "./message-fields.ts";

// The positions in the record of one result. The value follows the key. A record with the key
// length 0 ends there.
const VALUE_LENGTH = 4;
const CREATE_REVISION = 8;
const MOD_REVISION = 16;
const VERSION = 24;
const LEASE = 32;
const KEY = 40;

/**
 * The records of the last message. Larger results than 1 MiB do not get the short form, which
 * limits its size.
 */
let scratch = new Uint8Array(0);

/** A pair whose key is still the text of its query. */
export type PointPair = Omit<KeyValue, "key"> & { readonly key: PointQuery };

/** Whether a decoded message has a short form. All elements of the other forms are arrays. */
export function hasPointForm(fields: Fields): boolean {
  return fields[0] instanceof Uint8Array;
}

/**
 * The joined keys, and the length of each key but the last. So there is one field for each query,
 * as in the long form.
 */
export function pointQueryFields(keys: readonly PointQuery[]): MessageField[] {
  return [fromByteString(keys.join("")), ...keys.slice(0, -1).map((key) => key.length)];
}

export function readPointQueries(fields: Fields): PointQuery[] {
  const joined = toByteString(bytesAt(fields, 0, "keys"));
  const keys: PointQuery[] = [];
  for (let at = 1, start = 0; at <= fields.length; at++) {
    const end = at < fields.length ? start + countAt(fields, at, "key length") : joined.length;
    if (end === start || end > joined.length) {
      throw new MalformedCommandError(`query ${at - 1}: the key is empty or incomplete`);
    }
    keys.push(joined.slice(start, end));
    start = end;
  }
  return keys;
}

/** @param pairs one for each query; `undefined` if the key does not exist */
export function encodePointResults(
  revision: Revision,
  pairs: readonly (PointPair | undefined)[],
): Uint8Array {
  let size = 0;
  for (const pair of pairs)
    size += pair === undefined ? VALUE_LENGTH : KEY + pair.key.length + pair.value.length;
  if (size > scratch.length) scratch = new Uint8Array(2 * size);
  const records = scratch.subarray(0, size);
  const view = new DataView(records.buffer);
  let at = 0;
  for (const pair of pairs) {
    view.setUint32(at, pair?.key.length ?? 0);
    if (pair === undefined) {
      at += VALUE_LENGTH;
      continue;
    }
    const { key, value, lease } = pair;
    view.setUint32(at + VALUE_LENGTH, value.length);
    view.setFloat64(at + CREATE_REVISION, pair.createRevision);
    view.setFloat64(at + MOD_REVISION, pair.modRevision);
    view.setFloat64(at + VERSION, pair.version);
    view.setBigInt64(at + LEASE, lease);
    at += KEY;
    for (let unit = 0; unit < key.length; unit++) records[at++] = key.charCodeAt(unit);
    records.set(value, at);
    at += value.length;
  }
  return encodeMessage([records, wholeNumber(revision)]);
}

/** Keys and values are views of the message. */
export function readPointResults(message: Fields): RangeResult[] {
  fieldsOf(message, "results of keys", 2);
  const { buffer, byteOffset, length } = bytesAt(message, 0, "records");
  const revision = countAt(message, 1, "revision");
  const view = new DataView(buffer, byteOffset, length);
  const results: RangeResult[] = [];
  for (let at = 0; at < length;) {
    requireBytes(at + VALUE_LENGTH, length);
    const keyLength = view.getUint32(at);
    if (keyLength === 0) {
      results.push({ revision, count: 0, more: false, kvs: [] });
      at += VALUE_LENGTH;
      continue;
    }
    const valueAt = at + KEY + keyLength;
    requireBytes(valueAt, length);
    const valueLength = view.getUint32(at + VALUE_LENGTH);
    requireBytes(valueAt + valueLength, length);
    const pair = {
      key: new Uint8Array(buffer, byteOffset + at + KEY, keyLength),
      value: new Uint8Array(buffer, byteOffset + valueAt, valueLength),
      createRevision: readCount(view, at + CREATE_REVISION),
      modRevision: readCount(view, at + MOD_REVISION),
      version: readCount(view, at + VERSION),
      lease: view.getBigInt64(at + LEASE),
    };
    results.push({ revision, count: 1, more: false, kvs: [pair] });
    at = valueAt + valueLength;
  }
  return results;
}

function requireBytes(needed: number, length: number): void {
  if (needed > length) throw new MalformedCommandError("the last record is incomplete");
}

function readCount(view: DataView, at: number): number {
  const count = view.getFloat64(at);
  if (Number.isSafeInteger(count) && view.getInt8(at) >= 0) return count;
  throw new MalformedCommandError(`a revision or version is ${count}`);
}
