import type { StandardSchemaV1 } from "@standard-schema/spec";
import { isClaimKey } from "../claims/claim-key.ts";
import { checkFields, type Fields, FUNCTION, TEXT } from "../fields.ts";
import type { Entry } from "../keys/entry.ts";
import { type KeySelector, toKeyRange } from "../keys/key-selector.ts";
import { recognizeCopies } from "../recognize-copies.ts";
import { invalidArgument, RequestError, rejected } from "../request-error.ts";
import { fingerprint, jsonOf, storedJson } from "./stored-json.ts";
import { UnknownFields } from "./unknown-fields.ts";

/**
 * A value is not JSON, or does not match the schema of its collection. The code is `INVALID_VALUE`.
 */
export class InvalidValueError extends RequestError {
  static {
    recognizeCopies(InvalidValueError, "InvalidValueError");
  }

  /** Includes the collection's prefix. */
  readonly key: string;
  readonly issues: readonly StandardSchemaV1.Issue[];

  constructor(key: string, what: string, issues: readonly StandardSchemaV1.Issue[]) {
    const texts = issues.map(({ path = [], message }) => {
      const names = path.map((step) => String(typeof step === "object" ? step.key : step));
      return names.length === 0 ? message : `${names.join(".")}: ${message}`;
    });
    super(
      rejected("INVALID_VALUE", `${JSON.stringify(key)}: ${what} is invalid: ${texts.join("; ")}`),
    );
    this.key = key;
    this.issues = issues;
  }
}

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

/** Returns the new value of a key. `current` is `undefined` if the key is missing. */
export type Update<Input, Output> = (current: Output | undefined) => Input | Promise<Input>;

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

const REJECTED_FIELDS =
  "the schema does not allow the stored value's unknown fields in the new value; use put to replace the whole value";

/** Translates between the keys and values of a collection and those of the store. */
export class RecordFormat<Input, Output> {
  readonly prefix: string;
  readonly schema: StandardSchemaV1<Input, Output> | undefined;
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
    this.schema = schema;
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

  /** @throws InvalidValueError including when a read would fail, or return a different value */
  async encode(key: string, value: Input, form?: "input"): Promise<string> {
    const whole = this.keyOf(key);
    const output = valid(whole, "the value", await this.#validate(value));
    const stored = await storedJson(value, output, (json) => this.#tryParse(json), form);
    if (stored !== undefined) return stored;
    valid(whole, "the value as JSON", await this.#parse(jsonOf(value) ?? ""));
    const message =
      "each read would return a different value; store dates and bytes as strings, and provide the fields that the schema fills with random values or the time";
    throw new InvalidValueError(whole, "the value", [{ message }]);
  }

  /**
   * Like {@link encode} for the result of `update`, but keeps the stored fields that the schema
   * does not know. A newer version of the application may have written them.
   *
   * @throws InvalidValueError if one of them cannot be kept
   */
  async encodeUpdate(
    key: string,
    entry: Entry | undefined,
    update: Update<Input, Output>,
  ): Promise<string> {
    if (entry === undefined) return this.encode(key, await update(undefined));
    const output = await this.decode(entry);
    const read = async (json: unknown) => fingerprint(await this.#tryParse(JSON.stringify(json)));
    const stored = entry.text();
    const isComplete = this.schema === undefined || jsonOf(output) === stored;
    const unknown = isComplete
      ? undefined
      : await UnknownFields.of(JSON.parse(stored), output, read);
    if (unknown === undefined) return this.encode(key, await update(output));
    const updated = await update(unknown.current as Output);
    const json: unknown = JSON.parse(await this.encode(key, updated, "input"));
    const wanted = await read(json);
    const issues = [...unknown.restore(updated, json)];
    if ((await read(json)) !== wanted) issues.push({ path: [], message: REJECTED_FIELDS });
    if (issues.length > 0) throw new InvalidValueError(entry.key, "the update", issues);
    return JSON.stringify(json);
  }

  /** @throws InvalidValueError */
  async decode(entry: Entry): Promise<Output> {
    return valid(entry.key, "the stored value", await this.#parse(entry.text()));
  }

  /** Whether a key below the prefix belongs to a lock or an election, or is the prefix itself. */
  async isForeign(entry: Entry): Promise<boolean> {
    if (entry.key === this.prefix) return true;
    // Service registries also name their records after leases.
    return (
      isClaimKey(entry.keyBytes, entry.lease) &&
      (await this.#parse(entry.text())).issues !== undefined
    );
  }

  /** Returns `undefined` for a key that lists skip. */
  async record(entry: Entry): Promise<CollectionEntry<Output> | undefined> {
    if (await this.isForeign(entry)) return undefined;
    try {
      return { key: entry.key.slice(this.prefix.length), value: await this.decode(entry) };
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

  async #validate(value: unknown): Promise<StandardSchemaV1.Result<Output>> {
    return this.schema?.["~standard"].validate(value) ?? { value: value as Output };
  }

  /** A transformation may throw when it gets its own output. */
  #tryParse(json: string): Promise<{ readonly value: Output } | undefined> {
    return this.#parse(json).then(
      (read) => (read.issues === undefined ? { value: read.value } : undefined),
      () => undefined,
    );
  }

  async #parse(json: string): Promise<StandardSchemaV1.Result<Output>> {
    let value: unknown;
    try {
      value = JSON.parse(json);
    } catch {
      // The parser's message would echo the value, which may be a secret.
      return { issues: [{ message: "it is not valid JSON" }] };
    }
    return this.#validate(value);
  }
}

function valid<Output>(key: string, what: string, result: StandardSchemaV1.Result<Output>): Output {
  if (result.issues === undefined) return result.value;
  throw new InvalidValueError(key, what, result.issues);
}
