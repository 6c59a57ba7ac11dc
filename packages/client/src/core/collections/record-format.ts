import { isClaimKey, toByteString } from "@holdfast/protocol/runtime";
import type { StandardSchemaV1 } from "@standard-schema/spec";
import { checkFields, type Fields, FUNCTION, TEXT } from "../base/fields.ts";
import { invalidArgument } from "../base/request-error.ts";
import { type Entry, exactText } from "../calls/entry.ts";
import { KeyPrefix } from "../calls/key-prefix.ts";
import {
  type KeySelector,
  RANGE_NAMES,
  selectorOf,
  toKeyRange,
  toPrefix,
} from "../calls/key-selector.ts";
import { isData } from "../keys/claim-key.ts";
import { InvalidValueError } from "./invalid-value-error.ts";
import { isSchema, type Update, ValueCodec } from "./value-codec.ts";

export interface CollectionOptions {
  /**
   * Makes `list`, `page`, `watch` and `mirror` skip invalid values and keys that are not UTF-8, and
   * is called for each. `get` and `update` still fail, so that such a key is not mistaken for a
   * free one.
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
 * `to`. All are relative to the collection's prefix. Default: all keys. A field that is present
 * must not be `undefined`.
 */
export type CollectionRange =
  | { readonly prefix?: string; readonly from?: never; readonly to?: never }
  | { readonly from?: string; readonly to?: string; readonly prefix?: never };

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
  readonly #keyPrefix: KeyPrefix;
  readonly #onInvalid: CollectionOptions["onInvalid"];

  constructor(
    prefix: string,
    schema: StandardSchemaV1<Input, Output> | undefined,
    options: CollectionOptions = {},
  ) {
    if (typeof prefix !== "string" || !isSchema(schema))
      throw invalidArgument(
        "a collection requires a string prefix and an optional Standard Schema, such as a zod or valibot schema",
      );
    checkFields("the collection options", options, { onInvalid: FUNCTION });
    this.prefix = prefix;
    this.#keyPrefix = new KeyPrefix(toByteString(toPrefix(prefix)));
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
    const { prefix: _prefix, from: _from, to: _to, ...others } = options;
    const given = RANGE_NAMES.filter((name) => name in options);
    const range = Object.fromEntries(given.map((name) => [name, options[name]]));
    // Unlike a selector, a collection's range may omit its start.
    const selector = ("prefix" in range ? range : { from: "", ...range }) as KeySelector;
    return {
      keys: selectorOf(this.#keyPrefix.range(toKeyRange(selector))),
      others: others as Options,
    };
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
    return exactText(keyBytes)?.slice(this.prefix.length);
  }

  /** Whether a key below the prefix belongs to a lock or an election, or is the prefix itself. */
  isForeign({ keyBytes: key, value, lease }: Entry): boolean {
    if (key.length === this.#keyPrefix.text.length || !isData({ key, lease })) return true;
    // The locks of etcd's clients have no mark, but no record is empty.
    return value.length === 0 && isClaimKey(key, lease);
  }

  /** Returns `undefined` for a key that lists skip. */
  async record(entry: Entry): Promise<CollectionEntry<Output> | undefined> {
    if (this.isForeign(entry)) return undefined;
    try {
      const key = this.ownKey(entry.keyBytes);
      if (key === undefined)
        throw new InvalidValueError(entry.keyBytes, "the key", [{ message: "it is not UTF-8" }]);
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
