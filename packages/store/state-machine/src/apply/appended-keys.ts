import { type ByteString, fromByteString, type Steps, toByteString } from "@holdfast/base";
import {
  APPEND_DIGITS,
  type ApplyFailure,
  appendSpan,
  type PutOperation,
} from "@holdfast/protocol/commands";
import { scanCurrent } from "../read/current-rows.ts";
import type { RevisionWriter } from "./revision-writer.ts";

/** More than the operations that a request can have. */
const APPENDS_PER_REVISION = 10_000n;
const LAST_KEY = { limit: 1, reverse: true, withValues: false };

/** Chooses the keys for the appends of one operation, before it writes (decision 61). */
export class AppendedKeys {
  readonly #writer: RevisionWriter;
  /** The next number of each stem. */
  readonly #next = new Map<ByteString, bigint>();

  constructor(writer: RevisionWriter) {
    this.#writer = writer;
  }

  /** Returns the put with its new key. */
  *place(append: PutOperation): Steps<PutOperation | ApplyFailure> {
    const stem = toByteString(append.key);
    const number = this.#next.get(stem) ?? (yield* this.#first(append, stem));
    this.#next.set(stem, number + 1n);
    const key = keyOf(stem, number);
    if (key.length > stem.length + APPEND_DIGITS) return { reason: "no-later-key" };
    this.#writer.loadMissing(key);
    return { ...append, key: fromByteString(key) };
  }

  *#first(append: PutOperation, stem: ByteString): Steps<bigint> {
    const number = BigInt(this.#writer.revision + 1) * APPENDS_PER_REVISION;
    // Keys that were imported from another store may be ahead of this store's revision.
    const later = { from: keyOf(stem, number), to: appendSpan(append.key).to };
    const [last] = (yield* scanCurrent(this.#writer, later, LAST_KEY)).rows;
    if (last === undefined) return number;
    const digits = last.key.slice(stem.length, stem.length + APPEND_DIGITS).replace(/\D.*/s, "");
    return BigInt(digits.padEnd(APPEND_DIGITS, "9")) + 1n;
  }
}

function keyOf(stem: ByteString, number: bigint): ByteString {
  return stem + String(number).padStart(APPEND_DIGITS, "0");
}
