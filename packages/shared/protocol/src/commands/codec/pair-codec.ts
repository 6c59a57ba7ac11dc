import type { KeyValue, RangeResult } from "../query.ts";
import { encodeMessage, type MessageField, wholeBigint, wholeNumber } from "./message-codec.ts";
import {
  bigintAt,
  booleanAt,
  bytesAt,
  countAt,
  fieldsOf,
  listOf,
  optional,
} from "./message-fields.ts";

const PAIR_OVERHEAD_BYTES = 32;

export function keyValueFields(kv: KeyValue): MessageField[] {
  const fields: MessageField[] = [
    kv.key,
    kv.value,
    wholeNumber(kv.createRevision),
    wholeNumber(kv.modRevision),
    wholeNumber(kv.version),
  ];
  if (kv.lease !== 0n) fields.push(wholeBigint(kv.lease));
  return fields;
}

/** The head of an array, two heads of byte strings, and four integers. */
const PAIR_FIELDS_BYTES_MAX: number = 1 + 2 * 5 + 4 * 9;

/**
 * The MessagePack of each pair's {@link keyValueFields}, joined. msgpackr would be the largest cost
 * of a list from memory, because it searches for the type of each byte string.
 */
export function encodePairs(pairs: readonly KeyValue[]): Uint8Array {
  let bytesMax = 0;
  for (const { key, value } of pairs) bytesMax += PAIR_FIELDS_BYTES_MAX + key.length + value.length;
  const bytes = new Uint8Array(bytesMax);
  const view = new DataView(bytes.buffer);
  let at = 0;
  /** The three tokens from `first` on announce 1, 2 and 4 bytes. */
  const sized = (first: number, value: number): void => {
    const size = value < 0x100 ? 1 : value < 0x1_0000 ? 2 : 4;
    bytes[at++] = first + (size >> 1);
    for (let shift = 8 * (size - 1); shift >= 0; shift -= 8) bytes[at++] = value >>> shift;
  };
  const binary = (value: Uint8Array): void => {
    sized(0xc4, value.length);
    bytes.set(value, at);
    at += value.length;
  };
  const count = (value: number): void => {
    if (value < 0x80) bytes[at++] = value;
    else if (value <= 0xffff_ffff) sized(0xcc, value);
    else integer(BigInt(value));
  };
  const integer = (value: bigint): void => {
    if (typeof wholeBigint(value) === "number") {
      // Such lease IDs are rare, and a negative one has four more forms.
      const small = encodeMessage([Number(value)]).subarray(2);
      bytes.set(small, at);
      at += small.length;
      return;
    }
    bytes[at] = 0xd3;
    view.setBigInt64(at + 1, value);
    at += 9;
  };
  for (const { key, value, createRevision, modRevision, version, lease } of pairs) {
    bytes[at++] = lease === 0n ? 0x95 : 0x96;
    binary(key);
    binary(value);
    count(createRevision);
    count(modRevision);
    count(version);
    if (lease !== 0n) integer(lease);
  }
  return bytes.subarray(0, at);
}

export function readKeyValue(value: unknown): KeyValue {
  const fields = fieldsOf(value, "pair", 5, 6);
  return {
    key: bytesAt(fields, 0, "key"),
    value: bytesAt(fields, 1, "value"),
    createRevision: countAt(fields, 2, "create revision"),
    modRevision: countAt(fields, 3, "mod revision"),
    version: countAt(fields, 4, "version"),
    lease: optional(bigintAt, fields, 5, "lease", 0n),
  };
}

export function rangeFields(range: RangeResult): MessageField[] {
  const { revision, count, more, kvs } = range;
  return [wholeNumber(revision), wholeNumber(count), more, kvs.map(keyValueFields)];
}

export function readRange(value: unknown): RangeResult {
  const fields = fieldsOf(value, "range", 4);
  return {
    revision: countAt(fields, 0, "revision"),
    count: countAt(fields, 1, "count"),
    more: booleanAt(fields, 2, "more"),
    kvs: listOf(fields[3], "pairs").map(readKeyValue),
  };
}

export function pairsBytes(pairs: readonly KeyValue[]): number {
  return pairs.reduce((bytes, pair) => bytes + pairBytes(pair), 0);
}

export function pairBytes(pair: KeyValue): number {
  return PAIR_OVERHEAD_BYTES + pair.key.length + pair.value.length;
}
