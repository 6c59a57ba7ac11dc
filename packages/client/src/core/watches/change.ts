import { type ByteString, type Revision, toByteString } from "@holdfast/protocol/runtime";
import { Entry, keyText, logAsJson, readable } from "../calls/entry.ts";
import { cursorAt } from "./watch-cursor.ts";
import type { ReportedChange } from "./watch-transport.ts";

/** What puts and deletions have in common. */
export interface ChangeFields {
  readonly keyBytes: Uint8Array;
  /** The key as a string. For a binary key it throws `NOT_UTF8`; use `keyBytes`. */
  readonly key: string;
  /** The revision of the change. All changes in one transaction share it. */
  readonly revision: Revision;
  /**
   * Pass it as `after` to continue with the next change, even inside a transaction. It needs no
   * escaping in a URL or a header, and may reveal the change's key.
   */
  readonly cursor: string;
  /** The entry before the change, if it was requested, existed and is not compacted. */
  readonly previous: Entry | undefined;
  /** The change for logs and `JSON.stringify`. */
  toJSON(): Record<string, unknown>;
}

/** A put, with the new entry, or a deletion of one key. */
export type Change = ChangeFields &
  (
    | { readonly kind: "put"; readonly entry: Entry }
    | { readonly kind: "delete"; readonly entry: undefined }
  );

class AnyChange implements ChangeFields {
  static {
    logAsJson(AnyChange);
  }

  readonly kind: Change["kind"];
  readonly keyBytes: Uint8Array;
  readonly revision: Revision;
  readonly entry: Entry | undefined;
  readonly previous: Entry | undefined;
  readonly #clusterId: number;
  readonly #completes: Revision | undefined;
  readonly #count: number;

  /**
   * @param completes The revision up to which nothing follows this change, if there is one.
   * @param count See `WatchPosition.count`.
   */
  constructor(
    { kind, kv, previous }: ReportedChange,
    clusterId: number,
    completes: Revision | undefined,
    count = 1,
  ) {
    this.kind = kind;
    this.keyBytes = kv.key;
    this.revision = kv.modRevision;
    this.entry = kind === "put" ? new Entry(kv) : undefined;
    this.previous = previous === undefined ? undefined : new Entry(previous);
    this.#clusterId = clusterId;
    this.#completes = completes;
    this.#count = count;
  }

  get key(): string {
    return keyText(this.keyBytes);
  }

  get cursor(): string {
    if (this.#completes !== undefined) return cursorAt(this.#clusterId, this.#completes);
    return cursorAt(this.#clusterId, this.revision, this.keyBytes, this.#count);
  }

  toJSON(): Record<string, unknown> {
    const { kind, revision, cursor, entry, previous } = this;
    return { kind, key: readable(this.keyBytes), revision, cursor, entry, previous };
  }
}

/** The class of all changes, for `instanceof`. */
export const Change: abstract new (...never: never[]) => Change = AnyChange as never;

/** Converts the changes of whole revisions, in order. */
export function toChanges(reported: readonly ReportedChange[], clusterId: number): Change[] {
  let counts: Map<ByteString, number> | undefined;
  return reported.map((change, at) => {
    const { modRevision } = change.kv;
    if (reported[at + 1]?.kv.modRevision !== modRevision) {
      counts = undefined;
      return new AnyChange(change, clusterId, modRevision) as Change;
    }
    const key = toByteString(change.kv.key);
    counts ??= new Map();
    const count = (counts.get(key) ?? 0) + 1;
    counts.set(key, count);
    return new AnyChange(change, clusterId, undefined, count) as Change;
  });
}

/** Converts the differences between two reads. They have no order, so all share one cursor. */
export function toDifferences(
  reported: readonly ReportedChange[],
  clusterId: number,
  revision: Revision,
): Change[] {
  return reported.map((change) => new AnyChange(change, clusterId, revision) as Change);
}
