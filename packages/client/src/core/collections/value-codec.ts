import type { StandardSchemaV1 } from "@standard-schema/spec";
import { BYTE_ORDER_MARK, type Entry, exactText } from "../calls/entry.ts";
import { InvalidValueError } from "./invalid-value-error.ts";
import {
  copyOf,
  isExactly,
  isJson,
  isObject,
  isSame,
  type Members,
  type Path,
  stringify,
  Unstorable,
  valueAt,
} from "./json-value.ts";
import { storedJson, unstablePart } from "./stored-json.ts";
import { StoredValue } from "./stored-value.ts";
import { type Patch, UpdatePlan } from "./update-plan.ts";

/** Returns the new value of a key. `current` is `undefined` if the key is missing. */
export type Update<Input, Output> = (current: Output | undefined) => Input | Promise<Input>;

const NO_RESULT = "the function must return the new value; use delete to remove the key";
const CONFLICTING_FIELDS =
  "the stored fields that the schema does not return conflict with the new value; use a loose schema, such as z.looseObject, or replace the value with put";

/** Also true for none. */
export function isSchema(schema: StandardSchemaV1 | undefined): boolean {
  return schema === undefined || typeof schema?.["~standard"]?.validate === "function";
}

/** Translates between the values of a collection and stored JSON. Keys include the prefix. */
export class ValueCodec<Input, Output> {
  readonly #schema: StandardSchemaV1<Input, Output> | undefined;

  constructor(schema: StandardSchemaV1<Input, Output> | undefined) {
    this.#schema = schema;
  }

  /** @throws InvalidValueError including when a read would fail, or return a different value */
  async encode(key: string, value: Input): Promise<string> {
    const json = isJson(value) ? JSON.stringify(value) : undefined;
    if (json !== undefined && this.#schema === undefined) return json;
    // The caller may change the value while the schema runs.
    return naming(key, "the value", this.#encode(key, copyOf(value), "output", json));
  }

  /**
   * Like {@link encode} for the result of `update`, but keeps what the function has not changed,
   * including the stored fields that the schema does not know.
   *
   * @throws InvalidValueError if something cannot be kept
   */
  async encodeUpdate(
    key: string,
    entry: Entry | undefined,
    update: Update<Input, Output>,
  ): Promise<string> {
    const decoded = entry && (await this.decode(entry));
    // The schema may have frozen its output, or share a default in it with other values.
    const current = this.#schema === undefined ? decoded : copyOf(decoded);
    // Tracking is slow, and needless if the function gets exactly what is stored.
    const isTracked = entry !== undefined && !isExactly(current, entry.text());
    const stored = isTracked ? new StoredValue(entry.text(), current) : undefined;
    const updated = await update(current);
    // A schema with a default would accept this, and reset the value.
    if (updated === undefined)
      throw new InvalidValueError(key, "the update", [{ message: NO_RESULT }]);
    if (entry === undefined || stored === undefined) return this.encode(key, updated);
    if (stored.isUnchanged(updated, stored.root)) return entry.text();
    return naming(key, "the update", this.#encodeChange(key, stored, updated));
  }

  /** @throws InvalidValueError */
  async decode(entry: Pick<Entry, "key" | "value">): Promise<Output> {
    const text = exactText(entry.value);
    if (text !== undefined) return valid(entry.key, "the stored value", await this.#parse(text));
    const message = "it is not UTF-8, as JSON must be";
    throw new InvalidValueError(entry.key, "the stored value", [{ message }]);
  }

  /** @param given the value's text, if it is nothing but JSON */
  async #encode(
    key: string,
    value: unknown,
    form: "output" | "input",
    given?: string,
  ): Promise<string> {
    const output = valid(key, "the value", await this.#validate(value));
    // A read would give the schema the same input.
    if (given !== undefined && isExactly(output, given)) return given;
    const json = await storedJson(value, output, (text) => this.#read(text), form);
    if (json !== undefined) return json;
    const again = valid(key, "the value as JSON", await this.#parse(stringify(value)));
    throw unstablePart(output, again);
  }

  async #encodeChange(key: string, stored: StoredValue, updated: Input): Promise<string> {
    const plan = new UpdatePlan(stored, updated);
    await this.#dropTransformed(plan.input, plan.defaults);
    const patches = [...plan.unchanged, ...plan.unknown];
    // The schema's output may have another order or structure, which the patches would not fit.
    const hasIndex = patches.some(([path]) => path.some((name) => typeof name === "number"));
    const form = hasIndex || stored.root.isAltered ? "input" : "output";
    const json = await this.#encode(key, plan.input, form);
    plan.checkEncoded(JSON.parse(json));
    if (plan.moved.length > 0) plan.checkRead((await this.#read(json))?.value);
    if (plan.unknown.length > 0) {
      const [wanted, found] = [await this.#read(json), await this.#read(patch(json, plan.unknown))];
      if (!isSame(found, wanted)) throw new Unstorable([], CONFLICTING_FIELDS);
    }
    return patch(json, patches);
  }

  /** A default is the schema's output. As input, it must not be transformed a second time. */
  async #dropTransformed(input: unknown, defaults: readonly Path[]): Promise<void> {
    if (defaults.length === 0) return;
    const result = await this.#validate(input).catch(() => undefined);
    const output = result?.issues === undefined ? result?.value : undefined;
    for (const path of defaults)
      if (!isSame(valueAt(output, path), valueAt(input, path)))
        delete (valueAt(input, path.slice(0, -1)) as Members)[path.at(-1) as string];
  }

  async #validate(value: unknown): Promise<StandardSchemaV1.Result<Output>> {
    return this.#schema?.["~standard"].validate(value) ?? { value: value as Output };
  }

  async #read(json: string): Promise<{ readonly value: Output } | undefined> {
    const result = await this.#parse(json);
    return result.issues === undefined ? { value: result.value } : undefined;
  }

  async #parse(json: string): Promise<StandardSchemaV1.Result<Output>> {
    let value: unknown;
    try {
      value = JSON.parse(json.replace(BYTE_ORDER_MARK, ""));
    } catch {
      // The parser's message would echo the value, which may be a secret.
      return { issues: [{ message: "it is not valid JSON" }] };
    }
    return this.#validate(value);
  }
}

function patch(json: string, patches: readonly Patch[]): string {
  if (patches.length === 0) return json;
  const top = { root: JSON.parse(json) as unknown };
  for (const [path, value] of patches) {
    const parent = valueAt(top, ["root", ...path].slice(0, -1));
    if (!isObject(parent)) throw new Unstorable(path, CONFLICTING_FIELDS);
    // An assignment would take the name `__proto__` for the prototype.
    Object.defineProperty(parent, path.at(-1) ?? "root", { value, enumerable: true });
  }
  return stringify(top.root);
}

function naming(key: string, what: string, encoding: Promise<string>): Promise<string> {
  return encoding.catch((error: unknown) => {
    if (!(error instanceof Unstorable)) throw error;
    throw new InvalidValueError(key, what, [{ path: error.path, message: error.message }]);
  });
}

function valid<Output>(key: string, what: string, result: StandardSchemaV1.Result<Output>): Output {
  if (result.issues === undefined) return result.value;
  throw new InvalidValueError(key, what, result.issues);
}
