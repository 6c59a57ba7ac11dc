import type { KeyValue, RangeResult } from "../query.ts";
import { type MessageField, wholeBigint, wholeNumber } from "./message-codec.ts";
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
