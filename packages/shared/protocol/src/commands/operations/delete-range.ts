import { emptyBytes, type Revision } from "@holdfast/base";
import { wholeNumber } from "../codec/message-codec.ts";
import { bytesAt, countAt, fieldsOf, flagsAt, listOf, optional } from "../codec/message-fields.ts";
import { keyValueFields, pairsBytes, readKeyValue } from "../codec/pair-codec.ts";
import type { OperationFormat } from "../operation-format.ts";
import type { KeyValue } from "../query.ts";

export interface DeleteRangeOperation {
  readonly kind: "delete-range";
  readonly key: Uint8Array;
  /** Empty: only `key`. One zero byte: all keys from `key` on. Otherwise the exclusive end. */
  readonly rangeEnd: Uint8Array;
  readonly prevKv: boolean;
}

export interface DeleteRangeResult {
  readonly kind: "delete-range";
  readonly revision: Revision;
  readonly deleted: number;
  readonly prevKvs: readonly KeyValue[];
}

const DELETE_PREV_KV = 1;
const NO_BYTES: Uint8Array = emptyBytes();

export const DELETE_RANGE: OperationFormat<DeleteRangeOperation, DeleteRangeResult> = {
  level: 1,
  tag: 1,
  encode(tag, { key, rangeEnd, prevKv }) {
    if (prevKv) return [tag, key, rangeEnd, DELETE_PREV_KV];
    return rangeEnd.length === 0 ? [tag, key] : [tag, key, rangeEnd];
  },
  decode(fields) {
    fieldsOf(fields, "delete-range", 2, 4);
    return {
      kind: "delete-range",
      key: bytesAt(fields, 1, "key"),
      rangeEnd: optional(bytesAt, fields, 2, "range end", NO_BYTES),
      prevKv: flagsAt(fields, 3, "flags", DELETE_PREV_KV) !== 0,
    };
  },
  validate: ({ key }) => (key.length === 0 ? "key-not-provided" : undefined),
  bytes: ({ key, rangeEnd }) => key.length + rangeEnd.length,
  result: {
    tag: 1,
    encode(tag, { revision, deleted, prevKvs }) {
      const fields = [tag, wholeNumber(revision), wholeNumber(deleted)];
      return prevKvs.length === 0 ? fields : [...fields, prevKvs.map(keyValueFields)];
    },
    decode: (fields) => ({
      kind: "delete-range",
      revision: countAt(fields, 1, "revision"),
      deleted: countAt(fields, 2, "deleted"),
      prevKvs: fields.length > 3 ? listOf(fields[3], "previous").map(readKeyValue) : [],
    }),
    bytes: ({ prevKvs }) => pairsBytes(prevKvs),
  },
  namespace: {
    addPrefix: (operation, prefix) => prefix.range(operation),
    removePrefix: (result, prefix) => ({
      ...result,
      prevKvs: result.prevKvs.map((kv) => prefix.pair(kv)),
    }),
  },
};
