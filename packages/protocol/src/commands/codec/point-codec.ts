// The short forms of reads of single keys and of their results. msgpackr needs longer for one byte string than for ten
// numbers, so these forms join all keys in one byte string, and all values in another.
import { fromByteString, type Revision, toByteString } from "@holdfast/base";
import type { KeyValue, PointQuery, RangeResult } from "../query.ts";
import {
  MalformedCommandError,
  type MessageField,
  wholeBigint,
  wholeNumber,
} from "./message-codec.ts";
import {
  bigintAt,
  bytesAt,
  countAt,
  type Fields,
  fieldsOf,
  listOf,
  optional,
  readEach,
} from "./message-fields.ts";

/** A pair whose key is still the text of its query. */
export type PointPair = Omit<KeyValue, "key"> & { readonly key: PointQuery };

/** Whether a decoded message has a short form. All elements of the other forms are arrays. */
export function hasPointForm(fields: Fields): boolean {
  return fields[0] instanceof Uint8Array;
}

/** The joined keys, and the length of each key but the last. So there is one field for each query, as in the long form. */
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
export function pointResultFields(
  revision: Revision,
  pairs: readonly (PointPair | undefined)[],
): MessageField[] {
  const values = new Uint8Array(pairs.reduce((sum, pair) => sum + (pair?.value.length ?? 0), 0));
  let keys = "";
  let at = 0;
  const results = pairs.map((pair) => {
    if (pair === undefined) return [];
    keys += pair.key;
    values.set(pair.value, at);
    at += pair.value.length;
    const fields = [
      pair.key.length,
      pair.value.length,
      wholeNumber(pair.createRevision),
      wholeNumber(pair.modRevision),
      wholeNumber(pair.version),
    ];
    return pair.lease === 0n ? fields : [...fields, wholeBigint(pair.lease)];
  });
  return [fromByteString(keys), values, wholeNumber(revision), results];
}

export function readPointResults(message: Fields): RangeResult[] {
  fieldsOf(message, "results of keys", 4);
  const keys = new JoinedBytes(bytesAt(message, 0, "keys"));
  const values = new JoinedBytes(bytesAt(message, 1, "values"));
  const revision = countAt(message, 2, "revision");
  const results = readEach(listOf(message[3], "results"), "range result", (result) => {
    const fields = fieldsOf(result, "pair", 0, 6);
    if (fields.length === 0) return { revision, count: 0, more: false, kvs: [] };
    const pair = {
      key: keys.take(countAt(fields, 0, "key length")),
      value: values.take(countAt(fields, 1, "value length")),
      createRevision: countAt(fields, 2, "create revision"),
      modRevision: countAt(fields, 3, "mod revision"),
      version: countAt(fields, 4, "version"),
      lease: optional(bigintAt, fields, 5, "lease", 0n),
    };
    return { revision, count: 1, more: false, kvs: [pair] };
  });
  if (keys.left + values.left > 0) throw new MalformedCommandError("some bytes belong to no pair");
  return results;
}

class JoinedBytes {
  left: number;
  readonly #buffer: ArrayBufferLike;
  readonly #end: number;

  constructor({ buffer, byteOffset, length }: Uint8Array) {
    this.left = length;
    this.#buffer = buffer;
    this.#end = byteOffset + length;
  }

  /** Returns a view of the next bytes. */
  take(length: number): Uint8Array {
    if (length > this.left) throw new MalformedCommandError("the key or the value is incomplete");
    const view = new Uint8Array(this.#buffer, this.#end - this.left, length);
    this.left -= length;
    return view;
  }
}
