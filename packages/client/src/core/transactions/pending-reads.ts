import {
  type Compare,
  type KeyValue,
  pointQuery,
  type TxnBranchOperation,
  type TxnResult,
} from "@holdfast/protocol/commands";
import {
  type ByteString,
  emptyBytes,
  fromByteString,
  toByteString,
} from "@holdfast/protocol/runtime";
import { RequestError, rejected } from "../base/request-error.ts";
import type { Entry } from "../calls/entry.ts";
import { type KeySpan, spanOfKey, toBytes } from "../calls/key-selector.ts";
import { unchangedKey } from "../functions/outer-reads.ts";
import type { PendingView } from "./pending-writes.ts";

/** The fields that the cluster sets when it applies a write. */
export const APPLIED_FIELDS = ["createRevision", "modRevision", "version", "lease"] as const;

/**
 * What one run of a function has read from uncommitted writes. Their values are known, and the
 * commit compares them. A function that needs anything else is interrupted, and runs again on
 * committed data.
 */
export class PendingReads {
  /** Set if the run was interrupted. */
  interruption: RequestError | undefined;
  readonly #view: PendingView;
  /** `undefined` for a deleted key. */
  readonly #values = new Map<ByteString, Uint8Array | undefined>();
  readonly #applied = new Map<ByteString, KeyValue>();
  /** Set if the commit has succeeded, but has not returned what it has read. */
  #lostResult: RequestError | undefined;

  constructor(view: PendingView) {
    this.#view = view;
  }

  get keys(): Iterable<ByteString> {
    return this.#values.keys();
  }

  get isEmpty(): boolean {
    return this.#values.size === 0;
  }

  /** The size of the values that the commit compares. */
  get bytes(): number {
    let bytes = 0;
    for (const value of this.#values.values()) bytes += value?.length ?? 0;
    return bytes;
  }

  /** Returns `undefined` if the key has no uncommitted write. */
  get(key: ByteString): { readonly kv: KeyValue | undefined } | undefined {
    const found = this.#view.writes.find(key, this.#view.position);
    if (found === undefined) return undefined;
    const { value } = found;
    if (value === "unknown") throw this.#interrupt();
    this.#values.set(key, value);
    if (value === undefined) return { kv: undefined };
    return {
      kv: {
        key: fromByteString(key),
        value: toBytes(value),
        createRevision: 0,
        modRevision: 0,
        version: 0,
        lease: 0n,
      },
    };
  }

  /** Call this before the function lists a range. */
  checkRange(span: KeySpan): void {
    if (this.#view.position > 0 && this.#view.writes.touches(span)) throw this.#interrupt();
  }

  /** Makes some fields of an entry wait for the commit, which reads them. */
  defer(entry: Entry, key: ByteString, fields: readonly (typeof APPLIED_FIELDS)[number][]): void {
    for (const field of fields) {
      const get = () => {
        const kv = this.#applied.get(key);
        if (kv === undefined) throw this.#lostResult ?? this.#interrupt();
        return kv[field];
      };
      Object.defineProperty(entry, field, { get });
    }
  }

  compares(): Compare[] {
    return [...this.#values].map(([text, operand]) => {
      if (operand === undefined) return unchangedKey(spanOfKey(text), 0);
      const key = fromByteString(text);
      return { key, rangeEnd: emptyBytes(), target: "value", result: "equal", operand };
    });
  }

  /** The first operations of the commit. Pass their results to {@link committed}. */
  operations(): TxnBranchOperation[] {
    return [...this.#values.keys()].map((key) => ({
      kind: "range",
      query: { ...pointQuery(fromByteString(key)), keysOnly: true },
    }));
  }

  committed(responses: TxnResult["responses"]): void {
    for (const response of responses.slice(0, this.#values.size)) {
      const kv = response.kind === "range" ? response.range.kvs[0] : undefined;
      if (kv !== undefined) this.#applied.set(toByteString(kv.key), kv);
    }
  }

  /**
   * Reads again what the operations of a successful commit have read.
   *
   * @param lostResult what a field throws if its read fails too
   */
  async reread(
    read: (key: ByteString) => Promise<KeyValue | undefined>,
    lostResult: RequestError,
  ): Promise<void> {
    this.#lostResult = lostResult;
    await Promise.allSettled(
      Array.from(this.#values, async ([key, value]) => {
        const kv = value && (await read(key));
        if (kv !== undefined) this.#applied.set(key, kv);
      }),
    );
  }

  #interrupt(): RequestError {
    this.interruption ??= new RequestError(
      rejected(
        "CONFLICT",
        "this read depends on a write that was not committed yet; inside a transaction function, let this error pass, and the function will run again; outside it, read the key again",
      ),
    );
    return this.interruption;
  }
}
