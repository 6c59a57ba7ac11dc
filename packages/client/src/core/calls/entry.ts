import type { KeyValue } from "@holdfast/protocol/commands";
import { type Millis, type Outcome, type Revision, toByteString } from "@holdfast/protocol/runtime";
import { RequestError, rejected } from "../base/request-error.ts";

/** Both keep a byte order mark, so that text can be written back unchanged. */
const lossyDecoder = new TextDecoder("utf-8", { ignoreBOM: true });
const strictDecoder = new TextDecoder("utf-8", { ignoreBOM: true, fatal: true });
/** `JSON.parse` rejects it. */
export const BYTE_ORDER_MARK: RegExp = /^\ufeff/;
/** A key is cut to this length in a message, in characters. */
const KEY_SHOWN_MAX = 100;

/** Only for messages, because it replaces invalid UTF-8 by U+FFFD. */
export function textOf(bytes: Uint8Array): string {
  return lossyDecoder.decode(bytes);
}

/** Returns `undefined` if the bytes are not UTF-8. */
export function exactText(bytes: Uint8Array): string | undefined {
  try {
    return strictDecoder.decode(bytes);
  } catch {
    return undefined;
  }
}

export function readable(bytes: Uint8Array): string | { readonly base64: string } {
  return exactText(bytes) ?? { base64: bytes.toBase64() };
}

/** @throws RequestError `NOT_UTF8` */
export function keyText(key: Uint8Array, outcome: Outcome = "not-applied"): string {
  const text = exactText(key);
  if (text !== undefined) return text;
  const message = `the key ${quoted(key)} is not UTF-8, so no string can select it; use \`keyBytes\` instead of \`key\`, and iterate over a mirror with \`values()\``;
  throw new RequestError({ ...rejected("NOT_UTF8", message), outcome });
}

/**
 * Like {@link keyText}, for a field of an error, which must not throw when a handler logs it. In a
 * binary key, each byte above 0x7f becomes an unpaired surrogate, as in Python's `surrogateescape`.
 * So no two keys get the same string, and every call rejects it as a key.
 */
export function escapedKey(key: Uint8Array): string {
  const escapeByte = (byte: string): string => String.fromCharCode(0xdc00 + byte.charCodeAt(0));
  return exactText(key) ?? toByteString(key).replace(/[\x80-\xff]/g, escapeByte);
}

function quoted(key: Uint8Array): string {
  return JSON.stringify(escapedKey(key).slice(0, KEY_SHOWN_MAX));
}

/** Lets `console.log` show what `toJSON` returns. */
export function logAsJson({ prototype }: { readonly prototype: { toJSON(): unknown } }): void {
  Object.defineProperty(prototype, Symbol.for("nodejs.util.inspect.custom"), {
    value: prototype.toJSON,
  });
}

/** A key with its value at one revision. Text is decoded on demand. */
export class Entry {
  static {
    logAsJson(Entry);
  }

  readonly keyBytes: Uint8Array;
  readonly value: Uint8Array;
  /** The revision at which the key was created, or created again after a deletion. */
  readonly createRevision: Revision;
  /** The revision of this value. Compare it in a transaction to detect concurrent writes. */
  readonly modRevision: Revision;
  /** 1 at creation, plus 1 for each further put. */
  readonly version: number;
  /** 0n if there is none. */
  readonly lease: bigint;
  /** See `RangeResponse.stateAgeMs`. */
  readonly stateAgeMs: Millis | undefined;

  constructor(kv: KeyValue, stateAgeMs?: Millis) {
    this.keyBytes = kv.key;
    this.value = kv.value;
    this.createRevision = kv.createRevision;
    this.modRevision = kv.modRevision;
    this.version = kv.version;
    this.lease = kv.lease;
    this.stateAgeMs = stateAgeMs;
  }

  /**
   * The key as a string.
   *
   * @throws RequestError `NOT_UTF8` for a binary key; use {@link keyBytes}
   */
  get key(): string {
    return keyText(this.keyBytes);
  }

  /**
   * The value as a string.
   *
   * @throws RequestError `NOT_UTF8` for a binary value; use {@link value}
   */
  text(): string {
    const text = exactText(this.value);
    if (text !== undefined) return text;
    const message = `the value of ${quoted(this.keyBytes)} is not UTF-8, so a string would change it; use the bytes in \`value\``;
    throw new RequestError(rejected("NOT_UTF8", message));
  }

  /**
   * The value parsed as JSON. `T` is not checked.
   *
   * @throws SyntaxError if the value is not JSON, which must be UTF-8.
   */
  json<T = unknown>(): T {
    const text = exactText(this.value);
    if (text !== undefined) return JSON.parse(text.replace(BYTE_ORDER_MARK, "")) as T;
    throw new SyntaxError(
      `the value of ${quoted(this.keyBytes)} is not UTF-8, as JSON must be; use the bytes in \`value\``,
    );
  }

  /**
   * The entry for logs and `JSON.stringify`. The lease is a decimal string. A key or value that is
   * not UTF-8 becomes `{ base64 }`.
   */
  toJSON(): Record<string, unknown> {
    const { createRevision, modRevision, version } = this;
    const [key, value] = [readable(this.keyBytes), readable(this.value)];
    return { key, value, createRevision, modRevision, version, lease: String(this.lease) };
  }
}
