import { type ByteString, fromByteString, toByteString } from "@holdfast/protocol/runtime";
import { BOOLEAN, checkFields, type Fields, POSITIVE, rule } from "../base/fields.ts";
import { invalidArgument } from "../base/request-error.ts";
import { CALL_FIELDS, type CallOptions, type ListOptions } from "../calls/call-options.ts";
import type { Entry } from "../calls/entry.ts";
import {
  contains,
  divide,
  type KeySelector,
  type KeySpan,
  rangeOf,
  selectorOf,
  spanOf,
  toListedRange,
} from "../calls/key-selector.ts";

export interface PageOptions extends CallOptions {
  /**
   * The number of entries, from 1 to 10,000. A page ends early when its keys and values reach
   * 64 MiB.
   *
   * @default 100
   */
  readonly limit?: number | undefined;
  /** The previous page's cursor. With `undefined`, `null` or `""`: the first page. */
  readonly cursor?: string | null | undefined;
  /**
   * Starts from the highest key.
   *
   * @default the direction of the cursor, or false
   */
  readonly reverse?: boolean | undefined;
}

export interface Page<Item> {
  readonly entries: readonly Item[];
  /** Points to the next page; `undefined` on the last one. It needs no escaping in a URL. */
  readonly cursor: string | undefined;
}

const PAGE_ENTRIES = 100;
const PAGE_ENTRIES_MAX = 10_000;
const PAGE_BYTES_MAX: number = 64 * 1024 * 1024;

export const PAGE_FIELDS: Fields<PageOptions> = {
  limit: rule(
    `an integer from 1 to ${PAGE_ENTRIES_MAX}`,
    (value) => POSITIVE.accepts(value) && (value as number) <= PAGE_ENTRIES_MAX,
  ),
  cursor: rule("text", (value) => value === null || typeof value === "string"),
  reverse: BOOLEAN,
  ...CALL_FIELDS,
};

/** @param itemOf returns `undefined` for a key that does not count */
export async function readPage<Item>(
  store: { list(keys: KeySelector, options: ListOptions): AsyncIterable<Entry> },
  keys: KeySelector,
  options: PageOptions,
  itemOf: (entry: Entry) => Item | Promise<Item | undefined>,
): Promise<Page<Item>> {
  checkFields("the page options", options, PAGE_FIELDS);
  const { limit = PAGE_ENTRIES, cursor, reverse: given, ...call } = options;
  const span = spanOf(toListedRange(keys));
  const entries: Item[] = [];
  const { key, reverse = false } = positionIn(span, cursor, given);
  let last = key;
  let bytes = 0;
  const isFull = (): boolean => entries.length === limit || bytes >= PAGE_BYTES_MAX;
  let isComplete = false;
  while (!isComplete) {
    const rest = last === undefined ? span : divide(span, last, reverse).rest;
    if (rest.from >= rest.to) break;
    // One more key shows whether another page follows.
    let left = limit + 1;
    for await (const entry of store.list(selectorOf(rangeOf(rest)), {
      ...call,
      reverse,
      limit: left,
    })) {
      if (isFull()) return { entries, cursor: cursorAfter(last as ByteString, reverse) };
      last = toByteString(entry.keyBytes);
      left--;
      const item = await itemOf(entry);
      if (item === undefined) continue;
      entries.push(item);
      bytes += entry.keyBytes.length + entry.value.length;
    }
    isComplete = left > 0;
  }
  return { entries, cursor: undefined };
}

function cursorAfter(key: ByteString, reverse: boolean): string {
  return `${reverse ? "r" : "f"}.${cursorOf(key)}`;
}

const BASE64URL = { alphabet: "base64url" } as const;

/** Encodes a key in base64url. */
export function cursorOf(key: ByteString): string {
  return fromByteString(key).toBase64({ ...BASE64URL, omitPadding: true });
}

/**
 * A cursor is a direction and a key. It names no revision, so it survives compactions. The cursors
 * of 0.5.0 never expire, and have no direction.
 */
function positionIn(
  span: KeySpan,
  cursor: PageOptions["cursor"],
  given: boolean | undefined,
): { readonly key?: ByteString; readonly reverse: boolean | undefined } {
  if (!cursor) return { reverse: given };
  const [, direction, text = ""] = /^(?:([fr])\.)?([\w-]+)$/.exec(cursor) ?? [];
  const key = text.length % 4 === 1 ? "" : toByteString(Uint8Array.fromBase64(text, BASE64URL));
  if (!contains(span, key))
    throw invalidArgument("the cursor does not belong to this key range; restart without a cursor");
  const reverse = direction === undefined ? given : direction === "r";
  if (given === undefined || given === reverse) return { key, reverse };
  throw invalidArgument(
    "the cursor continues in the other direction; omit `reverse`, or restart without a cursor",
  );
}
