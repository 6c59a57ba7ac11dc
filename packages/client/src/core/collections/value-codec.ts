import type { StandardSchemaV1 } from "@standard-schema/spec";
import type { Entry } from "../keys/entry.ts";
import { InvalidValueError } from "./invalid-value-error.ts";
import { fingerprint, jsonOf, storedJson } from "./stored-json.ts";
import { UnknownFields } from "./unknown-fields.ts";

/** Returns the new value of a key. `current` is `undefined` if the key is missing. */
export type Update<Input, Output> = (current: Output | undefined) => Input | Promise<Input>;

const REJECTED_FIELDS =
  "the schema does not allow the stored value's unknown fields in the new value; use put to replace the whole value";

/** Translates between the values of a collection and stored JSON. Keys include the prefix. */
export class ValueCodec<Input, Output> {
  readonly #schema: StandardSchemaV1<Input, Output> | undefined;

  constructor(schema: StandardSchemaV1<Input, Output> | undefined) {
    this.#schema = schema;
  }

  /** @throws InvalidValueError including when a read would fail, or return a different value */
  async encode(key: string, value: Input, form?: "input"): Promise<string> {
    const output = valid(key, "the value", await this.#validate(value));
    const stored = await storedJson(value, output, (json) => this.#tryParse(json), form);
    if (stored !== undefined) return stored;
    valid(key, "the value as JSON", await this.#parse(jsonOf(value) ?? ""));
    const message =
      "each read would return a different value; store dates and bytes as strings, and provide the fields that the schema fills with random values or the time";
    throw new InvalidValueError(key, "the value", [{ message }]);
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
    const isComplete = this.#schema === undefined || jsonOf(output) === stored;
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

  async #validate(value: unknown): Promise<StandardSchemaV1.Result<Output>> {
    return this.#schema?.["~standard"].validate(value) ?? { value: value as Output };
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
