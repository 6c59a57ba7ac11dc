import {
  formatOf,
  type Operation,
  type PointQuery,
  type QueueQuery,
  type RangeQuery,
} from "@holdfast/protocol/commands";
import { compareBytes, fromByteString } from "@holdfast/protocol/runtime";
import { RequestError, rejected } from "../base/request-error.ts";
import { textOf } from "./entry.ts";
import { type KeyRange, prefixRange } from "./key-selector.ts";

/** The number of a request's keys that a message shows, and the bytes that it shows of each. */
const KEYS_SHOWN_MAX = 3;
const KEY_BYTES_SHOWN_MAX = 100;

/**
 * Names the user and the keys of a denied request. Both come from the client: a node does not say
 * which key it has rejected.
 *
 * @param user `undefined` for the user of a token or a certificate
 */
export function permissionDenied(
  user: string | undefined,
  ranges: readonly KeyRange[] = [],
  cause?: unknown,
): RequestError {
  const who = user === undefined ? "the user of this token or certificate" : `user ${user}`;
  const keys = [...new Set(ranges.map(describe))];
  const more = keys.length > KEYS_SHOWN_MAX ? ` and ${keys.length - KEYS_SHOWN_MAX} more` : "";
  const shown = `${keys.length > 1 ? "at least one of " : ""}${keys.slice(0, KEYS_SHOWN_MAX).join(", ")}${more}`;
  const message =
    keys.length === 0
      ? `permission denied for ${who}`
      : `permission denied for ${who} on ${shown}; grant the user a role with this access, or connect as another user`;
  return new RequestError({ ...rejected("PERMISSION_DENIED", message), cause });
}

export function rangesOfQuery(query: PointQuery | RangeQuery | QueueQuery): readonly KeyRange[] {
  if (typeof query === "string") return [single(fromByteString(query))];
  return ["rangeEnd" in query ? query : single(query.key)];
}

export function rangesOfOperation(operation: Operation): readonly KeyRange[] {
  const ranges: KeyRange[] = [];
  // Each operation passes all its keys to the prefix of a namespace.
  formatOf(operation.kind).namespace?.addPrefix(operation, {
    key: (key) => {
      ranges.push(single(key));
      return key;
    },
    range: (range) => {
      ranges.push(range);
      return range;
    },
    inner: (key) => key,
    pair: (pair) => pair,
  });
  return ranges;
}

function single(key: Uint8Array): KeyRange {
  return { key, rangeEnd: new Uint8Array() };
}

function describe({ key, rangeEnd }: KeyRange): string {
  if (rangeEnd.length === 0) return `key ${quoted(key)}`;
  if (isZero(rangeEnd)) return isZero(key) ? "all keys" : `keys from ${quoted(key)}`;
  // The range of a whole namespace begins with its prefix and a zero byte.
  const prefix = Uint8Array.from(key.at(-1) === 0 ? key.subarray(0, -1) : key);
  if (compareBytes(prefixRange(prefix).rangeEnd, rangeEnd) === 0) return `prefix ${quoted(prefix)}`;
  return `keys from ${quoted(key)} to ${quoted(rangeEnd)}`;
}

function isZero(bytes: Uint8Array): boolean {
  return bytes.length === 1 && bytes[0] === 0;
}

function quoted(key: Uint8Array): string {
  const text = JSON.stringify(textOf(key.subarray(0, KEY_BYTES_SHOWN_MAX)));
  return key.length > KEY_BYTES_SHOWN_MAX ? `${text}...` : text;
}
