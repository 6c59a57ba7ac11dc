import {
  type ByteString,
  compareBytes,
  emptyBytes,
  fromByteString,
  toByteString,
} from "@holdfast/protocol/runtime";
import {
  BYTES,
  checkFields,
  type Fields,
  isBytes,
  isRecord,
  type Rule,
  rule,
} from "../base/fields.ts";
import { invalidArgument } from "../base/request-error.ts";

/**
 * Strings are encoded as UTF-8, and must be well formed. The client copies bytes, so the caller may
 * reuse them as soon as a method returns.
 */
export type BytesLike = string | Uint8Array;

/**
 * One key, all keys with a prefix (`""`: all keys), or the keys from `from` up to but not including
 * `to` (absent: no upper limit).
 */
export type KeySelector =
  | BytesLike
  | { readonly prefix: BytesLike; readonly from?: never; readonly to?: never }
  | { readonly from: BytesLike; readonly to?: BytesLike; readonly prefix?: never };

/**
 * The keys of a deletion. Outside a namespace, only `{ all: true }` may select all keys, because an
 * empty prefix may come from an unset variable.
 */
export type DeleteSelector = KeySelector | { readonly all: true };

type RangeSelector = Exclude<KeySelector, BytesLike>;
const SELECTOR_FIELDS: Fields<RangeSelector> = { prefix: BYTES, from: BYTES, to: BYTES };
export const RANGE_NAMES = ["prefix", "from", "to"] as const;

export const SELECTOR: Rule = rule(
  "a key or a key range",
  (value) => BYTES.accepts(value) || isRecord(value),
);

/** A selector in etcd's form. */
export interface KeyRange {
  readonly key: Uint8Array;
  /** Empty: one key. One zero byte: no upper limit. */
  readonly rangeEnd: Uint8Array;
}

const encoder = new TextEncoder();
/**
 * Short keys and values share a buffer, because an allocation for each would cost more than filling
 * it.
 */
const SLAB_BYTES = 32 * 1024;
const SLAB_ITEM_MAX = 1024;
const UTF8_BYTES_MAX = 3;
let slab: Uint8Array = new Uint8Array(0);
let slabUsed = 0;
const ZERO_BYTE: Uint8Array = new Uint8Array(1);

/**
 * Returns bytes that share no memory with `given`.
 *
 * @throws RequestError `INVALID_ARGUMENT` for anything else, such as a number.
 */
export function toBytes(given: BytesLike): Uint8Array {
  if (typeof given === "string") return encode(given);
  if (isBytes(given)) return copy(given);
  throw invalidArgument(`keys and values must be strings or Uint8Arrays, got ${typeof given}`);
}

function encode(text: string): Uint8Array {
  // UTF-8 would turn each unpaired surrogate into U+FFFD, so different keys would become one.
  if (!text.isWellFormed())
    throw invalidArgument(
      "a key or value contains an unpaired surrogate, which UTF-8 cannot encode; do not cut a string inside a character such as an emoji, or pass bytes, such as an error's `keyBytes`",
    );
  if (text.length > SLAB_ITEM_MAX) return encoder.encode(text);
  const start = reserve(text.length * UTF8_BYTES_MAX);
  slabUsed += encoder.encodeInto(text, slab.subarray(start)).written;
  return slab.subarray(start, slabUsed);
}

function copy(bytes: Uint8Array): Uint8Array {
  // Not `slice`, which shares the memory of a `Buffer`.
  if (bytes.length > SLAB_ITEM_MAX) return new Uint8Array(bytes);
  const start = reserve(bytes.length);
  slab.set(bytes, start);
  slabUsed += bytes.length;
  return slab.subarray(start, slabUsed);
}

/** Returns the position in the slab from which this many bytes are free. */
function reserve(bytes: number): number {
  if (slabUsed + bytes > slab.length) {
    slab = new Uint8Array(SLAB_BYTES);
    slabUsed = 0;
  }
  return slabUsed;
}

/** @throws RequestError `INVALID_ARGUMENT` for an empty key. */
export function toKey(given: BytesLike): Uint8Array {
  const key = toBytes(given);
  if (key.length === 0) throw invalidArgument("a key must not be empty");
  return key;
}

/**
 * @throws RequestError `INVALID_ARGUMENT` for an empty key, an empty range, and unknown, undefined
 * or conflicting fields.
 */
export function toKeyRange(selector: KeySelector): KeyRange {
  if (!isRange(selector)) return { key: toKey(selector), rangeEnd: emptyBytes() };
  checkFields("a key range", selector, SELECTOR_FIELDS);
  // An unset variable must not extend a selection to other keys.
  const unset = RANGE_NAMES.find((name) => name in selector && selector[name] === undefined);
  if (unset !== undefined)
    throw invalidArgument(
      `\`${unset}\` in a key range is undefined; pass a key, or omit the field${unset === "to" ? " for no upper bound" : ""}`,
    );
  const { prefix, from, to } = selector;
  if (prefix !== undefined) {
    if (from === undefined && to === undefined) return prefixRange(toBytes(prefix));
    throw invalidArgument(
      "`prefix` cannot be combined with `from` or `to`; to select part of a prefix, use only `from` and `to`",
    );
  }
  if (from === undefined) throw invalidArgument("a key range requires `prefix` or `from`");
  const key = firstKey(toBytes(from));
  if (to === undefined) return { key, rangeEnd: ZERO_BYTE };
  const rangeEnd = toBytes(to);
  if (compareBytes(rangeEnd, key) <= 0)
    throw invalidArgument("a range's `to` must be greater than its `from`");
  return { key, rangeEnd };
}

/**
 * Like {@link toKeyRange}, for calls that seldom take one key.
 *
 * @throws RequestError `INVALID_ARGUMENT` also for a string that looks like a prefix or a pattern
 */
export function toListedRange(selector: KeySelector): KeyRange {
  if (typeof selector !== "string" || !/[/:.|#*]$/.test(selector)) return toKeyRange(selector);
  const [key, prefix] = [JSON.stringify(selector), JSON.stringify(selector.replace(/\*$/, ""))];
  throw invalidArgument(
    `the string ${key} selects only that key; write { prefix: ${prefix} } for all keys that begin with it, or Buffer.from(${key}) for the one key`,
  );
}

/** @throws RequestError `INVALID_ARGUMENT`, also for a range that would empty the whole store */
export function toDeletedRange(selector: DeleteSelector, prefix: ByteString): KeyRange {
  if (isRecord(selector) && "all" in selector) {
    if (selector.all === true && Object.keys(selector).length === 1)
      return prefixRange(emptyBytes());
    throw invalidArgument("`all` must be true, and cannot be combined with other fields");
  }
  const range = toKeyRange(selector as KeySelector);
  const isAll = [range.key, range.rangeEnd].every((end) => compareBytes(end, ZERO_BYTE) === 0);
  if (!isAll || prefix !== "") return range;
  throw invalidArgument(
    "this would delete every key in the store; check the prefix, or write { all: true } if you mean that",
  );
}

/** @throws RequestError `INVALID_ARGUMENT` for a string that would match longer names too */
export function toPrefix(prefix: BytesLike): Uint8Array {
  const bytes = toBytes(prefix);
  // With the flag `u`, V8 14.6 would miss a last letter that is a surrogate pair.
  if (typeof prefix !== "string" || !/[\p{L}\p{M}\p{N}]$/v.test(prefix)) return bytes;
  const [given, longer, ended] = ["", "0", "/"].map((end) => JSON.stringify(prefix + end));
  throw invalidArgument(
    `the prefix ${given} would also include the keys of ${longer}; end it with a separator, as in ${ended}, or use namespace(Buffer.from(${given})) for existing keys without one`,
  );
}

/** @throws RequestError `INVALID_ARGUMENT` */
export function toNamespacePrefix(prefix: BytesLike): Uint8Array {
  const bytes = toPrefix(prefix);
  if (bytes.length === 0) throw invalidArgument("a namespace prefix must not be empty");
  return bytes;
}

/** The inverse of {@link toKeyRange}. */
export function selectorOf({ key, rangeEnd }: KeyRange): KeySelector {
  if (rangeEnd.length === 0) return key;
  return compareBytes(rangeEnd, ZERO_BYTE) === 0 ? { from: key } : { from: key, to: rangeEnd };
}

function isRange(selector: KeySelector): selector is RangeSelector {
  return isRecord(selector);
}

export function prefixRange(prefix: Uint8Array): KeyRange {
  for (let last = prefix.length - 1; last >= 0; last--) {
    const byte = prefix[last] ?? 0;
    if (byte === 0xff) continue;
    const rangeEnd = prefix.slice(0, last + 1);
    rangeEnd[last] = byte + 1;
    return { key: prefix, rangeEnd };
  }
  return { key: firstKey(prefix), rangeEnd: ZERO_BYTE };
}

/** In etcd's form the lowest possible key means "from the beginning". */
function firstKey(key: Uint8Array): Uint8Array {
  return key.length === 0 ? ZERO_BYTE : key;
}

/** The keys from `from` up to but not including `to`, in a form that is easy to compare. */
export interface KeySpan {
  readonly from: ByteString;
  readonly to: ByteString;
}

/** Above all keys, because it is not a byte. */
const NO_END = "\u0100";

export function spanOf({ key, rangeEnd }: KeyRange): KeySpan {
  const [from, to] = [toByteString(key), toByteString(rangeEnd)];
  if (to === "") return { from, to: `${from}\0` };
  return { from, to: to === "\0" ? NO_END : to };
}

export function spanOfKey(key: ByteString): KeySpan {
  return { from: key, to: `${key}\0` };
}

export function isKey({ from, to }: KeySpan): boolean {
  return to.length === from.length + 1 && to === `${from}\0`;
}

/** The span must not be empty. */
export function rangeOf({ from, to }: KeySpan): KeyRange {
  const key = fromByteString(from);
  if (to === `${from}\0`) return { key, rangeEnd: emptyBytes() };
  return { key, rangeEnd: to === NO_END ? ZERO_BYTE : fromByteString(to) };
}

export function contains({ from, to }: KeySpan, key: ByteString): boolean {
  return from <= key && key < to;
}

/** Divides a span into the part that a list has passed when it yields `key`, and the rest. */
export function divide(
  { from, to }: KeySpan,
  key: ByteString,
  reverse: boolean,
): { readonly passed: KeySpan; readonly rest: KeySpan } {
  if (reverse) return { passed: { from: key, to }, rest: { from, to: key } };
  return { passed: { from, to: `${key}\0` }, rest: { from: `${key}\0`, to } };
}
