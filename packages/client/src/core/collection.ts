import type { StandardSchemaV1 } from "@standard-schema/spec";
import type { CallOptions, ListSettings } from "./call-options.ts";
import type { Entry } from "./entry.ts";
import type { KeySelector } from "./key-selector.ts";
import type { Lifetime } from "./operations.ts";
import { recognizeCopies } from "./recognize-copies.ts";
import { invalidArgument, RequestError, refused } from "./request-error.ts";

/** A namespace or a transaction. */
interface CollectionStore {
  get(key: string, options?: CallOptions): Promise<Entry | undefined>;
  list(keys: KeySelector, options?: ListSettings): AsyncIterable<Entry>;
  put(key: string, value: string, options?: Lifetime): unknown;
  delete(key: string, options?: CallOptions): unknown;
}

/**
 * A value is not JSON, or does not match the schema of its collection. The code is `INVALID_VALUE`.
 */
export class InvalidValueError extends RequestError {
  static {
    recognizeCopies(InvalidValueError, "InvalidValueError");
  }

  /** With the prefix of the collection. */
  readonly key: string;
  readonly issues: readonly StandardSchemaV1.Issue[];

  constructor(key: string, what: string, issues: readonly StandardSchemaV1.Issue[]) {
    const texts = issues.map(({ path = [], message }) => {
      const names = path.map((step) => String(typeof step === "object" ? step.key : step));
      return names.length === 0 ? message : `${names.join(".")}: ${message}`;
    });
    super(
      refused("INVALID_VALUE", `${JSON.stringify(key)}: ${what} is invalid: ${texts.join("; ")}`),
    );
    this.key = key;
    this.issues = issues;
  }
}

/**
 * JSON values of one type below a prefix. Keys are given and returned without the prefix. In a
 * transaction, the calls have the timeout, signal and priority of the transaction.
 */
export class Collection<Input, Output = Input> {
  readonly #store: CollectionStore;
  readonly #prefix: string;
  readonly #schema: StandardSchemaV1.Props<Input, Output>;

  constructor(store: CollectionStore, prefix: string, schema: StandardSchemaV1<Input, Output>) {
    if (typeof prefix !== "string" || typeof schema?.["~standard"]?.validate !== "function")
      throw invalidArgument(
        "a collection needs a prefix as text and a Standard Schema, such as one of zod or valibot",
      );
    this.#store = store;
    this.#prefix = prefix;
    this.#schema = schema["~standard"];
  }

  /**
   * Reads one value; `undefined` if the key is missing.
   *
   * @throws InvalidValueError
   */
  async get(key: string, options?: CallOptions): Promise<Output | undefined> {
    const entry = await this.#store.get(this.#keyOf(key), options);
    return entry && this.#valueOf(entry);
  }

  /**
   * Reads all values at one revision, in the order of their keys.
   *
   * @throws InvalidValueError
   */
  async *list(
    options?: ListSettings & CallOptions,
  ): AsyncGenerator<{ readonly key: string; readonly value: Output }, void> {
    for await (const entry of this.#store.list({ prefix: this.#prefix }, options)) {
      const key = entry.key.slice(this.#prefix.length);
      if (key !== "") yield { key, value: await this.#valueOf(entry) };
    }
  }

  /**
   * Writes one value, with the defaults of the schema. If the schema transforms it, this writes it
   * as it was given, and each read transforms it.
   *
   * @throws InvalidValueError also if {@link get} could not read the value, as with a `Date` that
   * JSON turns into text.
   */
  async put(key: string, value: Input, options?: Lifetime & CallOptions): Promise<void> {
    const whole = this.#keyOf(key);
    const output = valid(whole, "the value", await this.#schema.validate(value));
    let json = await this.#stableJson(output);
    if (json === undefined) {
      json = jsonOf(value) ?? "";
      valid(whole, "the value as JSON", await this.#parse(json));
    }
    await this.#store.put(whole, json, options);
  }

  /** Deletes one key, if it exists. */
  async delete(key: string, options?: CallOptions): Promise<void> {
    await this.#store.delete(this.#keyOf(key), options);
  }

  #keyOf(key: string): string {
    if (typeof key === "string" && key !== "") return this.#prefix + key;
    throw invalidArgument("a key of a collection must be text, and not empty");
  }

  async #valueOf(entry: Entry): Promise<Output> {
    return valid(entry.key, "the stored value", await this.#parse(entry.text()));
  }

  /** The JSON of an output, if a read would return that output again. */
  async #stableJson(output: Output): Promise<string | undefined> {
    const json = jsonOf(output);
    if (json === undefined) return undefined;
    // A transformation may throw when it gets its own output.
    const read = await this.#parse(json).catch(() => ({ issues: [] }));
    return read.issues === undefined && jsonOf(read.value) === json ? json : undefined;
  }

  async #parse(json: string): Promise<StandardSchemaV1.Result<Output>> {
    let value: unknown;
    try {
      value = JSON.parse(json);
    } catch {
      // The parser's message would repeat the value, which may be a secret.
      return { issues: [{ message: "it is not JSON" }] };
    }
    return this.#schema.validate(value);
  }
}

function valid<Output>(key: string, what: string, result: StandardSchemaV1.Result<Output>): Output {
  if (result.issues === undefined) return result.value;
  throw new InvalidValueError(key, what, result.issues);
}

/**
 * `undefined` if JSON cannot hold the value, as with a bigint or a cycle. It would write a map or a
 * set as `{}`.
 */
function jsonOf(value: unknown): string | undefined {
  let isLossy = false;
  try {
    const json = JSON.stringify(value, (_, inner: unknown) => {
      isLossy ||= inner instanceof Map || inner instanceof Set;
      return inner;
    });
    return isLossy ? undefined : json;
  } catch {
    return undefined;
  }
}
