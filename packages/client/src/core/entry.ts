import type { KeyValue } from "@holdfast/protocol/commands";
import type { Millis, Revision } from "@holdfast/protocol/runtime";

/** Keeps a byte order mark, so that text can be written back unchanged. */
const decoder = new TextDecoder("utf-8", { ignoreBOM: true });
/** `JSON.parse` refuses a byte order mark. */
const jsonDecoder = new TextDecoder();

/** Replaces invalid UTF-8 by U+FFFD. */
export function textOf(bytes: Uint8Array): string {
  return decoder.decode(bytes);
}

/** A key with its value at one revision. Text is decoded on demand. */
export class Entry {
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
  /** See {@link import("./operation-answer.ts").RangeAnswer.stateAgeMs}. */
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

  /** The key as UTF-8 text. Use {@link keyBytes} for binary keys. */
  get key(): string {
    return textOf(this.keyBytes);
  }

  /** The value as UTF-8 text. */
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
}
