import { isClaimKey } from "@holdfast/protocol/runtime";
import type { StandardSchemaV1 } from "@standard-schema/spec";
import { isData } from "../claims/claim-key.ts";
import { checkFields, type Fields, FUNCTION, TEXT } from "../fields.ts";
import { type Entry, readable } from "../keys/entry.ts";
import { type KeySelector, toKeyRange, toPrefix } from "../keys/key-selector.ts";
import { invalidArgument } from "../request-error.ts";
import { InvalidValueError } from "./invalid-value-error.ts";
import { type Update, ValueCodec } from "./value-codec.ts";

export interface CollectionOptions {
  /**
   * Makes `list`, `page`, `watch` and `mirror` skip invalid values, and is called for each. `get`
   * and `update` still fail, so that such a key is not mistaken for a free one.
   */
  readonly onInvalid?: ((error: InvalidValueError) => void) | undefined;
}

/** A collection value, and its key without the prefix. */
export interface CollectionEntry<Value> {
  readonly key: string;
  readonly value: Value;
}

/**
 * A part of a collection: the keys with a prefix, or those from `from` up to but not including
 * `to`. All are relative to the collection's prefix. Default: all keys.
 */
export type CollectionRange =
  | { readonly prefix?: string | undefined; readonly from?: never; readonly to?: never }
  | {
      readonly from?: string | undefined;
      readonly to?: string | undefined;
      readonly prefix?: never;
    };

export const COLLECTION_RANGE_FIELDS: Fields<CollectionRange> = {
  prefix: TEXT,
  from: TEXT,
  to: TEXT,
};

/** Translates between the keys and values of a collection and those of the store. */
export class RecordFormat<Input, Output> {
  readonly prefix: string;
  readonly schema: StandardSchemaV1<Input, Output> | undefined;
  readonly #values: ValueCodec<Input, Output>;
  readonly #prefixBytes: number;
  readonly #onInvalid: CollectionOptions["onInvalid"];

  constructor(
    prefix: string,
    schema: StandardSchemaV1<Input, Output> | undefined,
    options: CollectionOptions = {},
  ) {
    const isSchema = schema === undefined || typeof schema?.["~standard"]?.validate === "function";
    if (typeof prefix !== "string" || !isSchema)
      throw invalidArgument(
        "a collection requires a string prefix and an optional Standard Schema, such as a zod or valibot schema",
      );
    checkFields("the collection options", options, { onInvalid: FUNCTION });
    this.prefix = prefix;
    this.#prefixBytes = toPrefix(prefix).length;
    this.schema = schema;
    this.#values = new ValueCodec(schema);
    this.#onInvalid = options.onInvalid;
  }

  /**
   * Separates the range from the other options of a call.
   *
   * @throws RequestError `INVALID_ARGUMENT`
   */
  select<Options extends object>(
    options: Options & CollectionRange,
  ): { readonly keys: KeySelector; readonly others: Options } {
    const { prefix, from, to, ...rest } = options;
    const others = rest as Options;
    if (from === undefined && to === undefined)
      return { keys: { prefix: this.prefix + (prefix ?? "") }, others };
    if (prefix !== undefined)
      throw invalidArgument("`prefix` cannot be combined with `from` or `to`");
    const start = this.prefix + (from ?? "");
    if (to !== undefined) return { keys: { from: start, to: this.prefix + to }, others };
    // Without a prefix, the collection has no upper limit.
    const { rangeEnd } = toKeyRange({ prefix: this.prefix });
    return { keys: this.prefix === "" ? { from: start } : { from: start, to: rangeEnd }, others };
  }

  keyOf(key: string): string {
    if (typeof key === "string" && key !== "") return this.prefix + key;
    throw invalidArgument("a collection key must be a non-empty string");
  }

  /** @throws InvalidValueError */
  encode(key: string, value: Input): Promise<string> {
    return this.#values.encode(this.keyOf(key), value);
  }

  /** @throws InvalidValueError */
  encodeUpdate(
    key: string,
    entry: Entry | undefined,
    update: Update<Input, Output>,
  ): Promise<string> {
    return this.#values.encodeUpdate(this.keyOf(key), entry, update);
  }

  /** @throws InvalidValueError */
  decode(entry: Entry): Promise<Output> {
    return this.#values.decode(entry);
  }

  /** Returns a key without the prefix; `undefined` if it is not UTF-8. */
  ownKey(keyBytes: Uint8Array): string | undefined {
    const key = readable(keyBytes);
    return typeof key === "string" ? key.slice(this.prefix.length) : undefined;
  }

  /** Whether a key below the prefix belongs to a lock or an election, or is the prefix itself. */
  isForeign({ keyBytes: key, value, lease }: Entry): boolean {
    if (key.length === this.#prefixBytes || !isData({ key, lease })) return true;
    // The locks of etcd's clients have no mark, but no record is empty.
    return value.length === 0 && isClaimKey(key, lease);
  }

  /** Returns `undefined` for a key that lists skip. */
  async record(entry: Entry): Promise<CollectionEntry<Output> | undefined> {
    if (this.isForeign(entry)) return undefined;
    try {
      const key = this.ownKey(entry.keyBytes);
      if (key === undefined)
        throw new InvalidValueError(entry.key, "the key", [{ message: "it is not UTF-8" }]);
      return { key, value: await this.decode(entry) };
    } catch (error) {
      if (this.#onInvalid === undefined || !(error instanceof InvalidValueError)) throw error;
      this.#onInvalid(error);
      return undefined;
    }
  }

  /** Skipped keys do not count towards the limit. 0: no limit. */
  async *records(
    entries: AsyncIterable<Entry>,
    limit = 0,
  ): AsyncGenerator<CollectionEntry<Output>, void> {
    let count = 0;
    for await (const entry of entries) {
      const record = await this.record(entry);
      if (record === undefined) continue;
      yield record;
      if (++count === limit) return;
    }
  }
}
