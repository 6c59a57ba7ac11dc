import type { KeyValue } from "@holdfast/protocol/commands";
import { type Millis, type Revision, toByteString } from "@holdfast/protocol/runtime";

/** Keeps a byte order mark, so that text can be written back unchanged. */
const decoder = new TextDecoder("utf-8", { ignoreBOM: true });
/** `JSON.parse` rejects a byte order mark. */
const jsonDecoder = new TextDecoder();
const strictDecoder = new TextDecoder("utf-8", { ignoreBOM: true, fatal: true });

/** Replaces invalid UTF-8 by U+FFFD. */
export function textOf(bytes: Uint8Array): string {
  return decoder.decode(bytes);
}

export function readable(bytes: Uint8Array): string | { readonly base64: string } {
  try {
    return strictDecoder.decode(bytes);
  } catch {
    return { base64: btoa(toByteString(bytes)) };
  }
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

  /** The key as a UTF-8 string. Use {@link keyBytes} for binary keys. */
  get key(): string {
    return textOf(this.keyBytes);
  }

  /** The value as a UTF-8 string. */
  text(): string {
    return textOf(this.value);
  }

  /**
   * The value parsed as JSON. `T` is not checked.
   *
   * @throws SyntaxError if the value is not JSON.
   */
  json<T = unknown>(): T {
    return JSON.parse(jsonDecoder.decode(this.value)) as T;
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
