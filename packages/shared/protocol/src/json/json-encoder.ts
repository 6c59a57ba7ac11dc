import {
  clearField,
  type DescField,
  type DescMessage,
  fromJson,
  type JsonObject,
  type JsonValue,
  ScalarType,
  toBinary,
} from "@bufbuild/protobuf";
import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { NESTED_MESSAGES_MAX } from "../method-definition.ts";

const FROM_JSON = { ignoreUnknownFields: true };
/** Its messages reject unknown fields and enum names: a misspelt bound must not be dropped. */
const STRICT_FILE = "holdfast/v1/kv";

/** The work of one step, about half a millisecond. A character of a string counts as 1. */
const STEP_COST = 128 * 1024;
const MESSAGE_COST = 4 * 1024;
/** The number of scalars of a list that are converted together. */
const LIST_PART_ITEMS = 256;
/** The number of characters that are searched for white space together. */
const TEXT_PART_LENGTH = 32 * 1024;
/** No 64-bit number is that long without leading zeros, not even in binary notation. */
const NUMBER_LENGTH_MAX = 100;

/** The JSON has more messages than the caller allows. */
export class TooManyMessagesError extends Error {}

/**
 * Encodes JSON as a protobuf message in steps. The library converts each message without the
 * messages, lists and long bytes inside it, and this class appends those.
 */
export class JsonEncoder {
  readonly #parts: Uint8Array[] = [];
  #bytes = 0;
  #messagesLeft: number;
  #cost = 0;

  constructor(messagesMax: number) {
    this.#messagesLeft = messagesMax;
  }

  *encode(message: DescMessage, json: JsonValue): Generator<void, Buffer> {
    yield* this.#message(message, json, 1);
    if (this.#isDue(this.#bytes)) yield;
    return Buffer.concat(this.#parts, this.#bytes);
  }

  *#message(message: DescMessage, json: JsonValue, depth: number): Generator<void, void> {
    if (depth > NESTED_MESSAGES_MAX) {
      throw new Error(
        `cannot decode ${message} from JSON: maximum recursion depth of ${NESTED_MESSAGES_MAX} reached`,
      );
    }
    // The library throws the error for other values.
    if (!isObject(json)) return void fromJson(message, json, FROM_JSON);
    if (message.file.name === STRICT_FILE) checkFields(message, json);
    const own: JsonObject = {};
    const nested: [DescField, JsonValue][] = [];
    // Not the keys of the JSON, which may have very many unknown ones.
    for (const [name, field] of namesOf(message)) {
      const given = json[name];
      if (given === undefined) continue;
      const value =
        typeof given === "string" && isLong(given) ? yield* this.#simplified(field, given) : given;
      const empty = emptyFormOf(field, value);
      if (empty !== undefined) nested.push([field, value]);
      // With the empty form, the library still finds a field or a oneof that is set twice.
      own[name] = empty ?? value;
    }
    const converted = fromJson(message, own, optionsFor(message));
    for (const [field] of nested) clearField(converted, field);
    const bytes = toBinary(message, converted);
    this.#add(bytes);
    if (this.#isDue(MESSAGE_COST + bytes.length)) yield;
    for (const [field, value] of nested) yield* this.#field(field, value, depth);
  }

  *#field(field: DescField, value: JsonValue, depth: number): Generator<void, void> {
    if (typeof value === "string") return this.#base64(field, value);
    const items = Array.isArray(value) ? value : [value];
    if (field.message === undefined) return yield* this.#scalars(field, items);
    this.#messagesLeft -= items.length;
    if (this.#messagesLeft < 0) throw new TooManyMessagesError();
    for (const item of items) {
      // The library throws the error for an item that is null.
      if (item === null) fromJson(field.parent, { [field.name]: [item] }, FROM_JSON);
      // The tag and the length come first, but the length is known last.
      const at = this.#parts.push(NO_BYTES) - 1;
      const before = this.#bytes;
      yield* this.#message(field.message, item, depth + 1);
      const writer = new BinaryWriter().tag(field.number, WireType.LengthDelimited);
      const head = writer.uint32(this.#bytes - before).finish();
      this.#parts[at] = head;
      this.#bytes += head.length;
    }
  }

  /** Before Node.js 25, the library decodes each character in JavaScript. */
  #base64({ number }: DescField, text: string): void {
    const bytes = Buffer.from(text, "base64");
    this.#add(
      new BinaryWriter().tag(number, WireType.LengthDelimited).uint32(bytes.length).finish(),
    );
    this.#add(bytes);
  }

  *#scalars({ parent, name }: DescField, items: JsonValue[]): Generator<void, void> {
    for (let at = 0; at < items.length; at += LIST_PART_ITEMS) {
      if (at > 0) yield;
      const part = { [name]: items.slice(at, at + LIST_PART_ITEMS) };
      this.#add(toBinary(parent, fromJson(parent, part, FROM_JSON)));
    }
  }

  /**
   * Returns a text that has the same meaning for the library, or is invalid too, and that it
   * converts quickly.
   */
  *#simplified({ scalar }: DescField, text: string): Generator<void, string> {
    if (scalar === ScalarType.INT64 || scalar === ScalarType.UINT64) {
      // BigInt takes 400 ms for two million digits.
      const digits = text.trim().replace(/^([+-]?(?:0[box])?00)0+/i, "$1");
      return isLong(digits) ? `${digits.slice(0, NUMBER_LENGTH_MAX)}…` : digits || "0";
    }
    if (scalar !== ScalarType.BYTES) return text;
    // The command `base64` writes lines by default.
    let plain = "";
    for (let at = 0; at < text.length; at += TEXT_PART_LENGTH) {
      const part = text.slice(at, at + TEXT_PART_LENGTH);
      plain += part.replace(/[\n\r\t ]+/g, "");
      if (this.#isDue(part.length)) yield;
    }
    return plain;
  }

  #add(bytes: Uint8Array): void {
    this.#parts.push(bytes);
    this.#bytes += bytes.length;
  }

  /** Counts work, and returns whether the step is over. */
  #isDue(cost: number): boolean {
    this.#cost += cost;
    if (this.#cost < STEP_COST) return false;
    this.#cost = 0;
    return true;
  }
}

const NO_BYTES = new Uint8Array(0);

function isObject(json: JsonValue): json is JsonObject {
  return typeof json === "object" && json !== null && !Array.isArray(json);
}

function checkFields(message: DescMessage, json: JsonObject): void {
  const names = namesOf(message);
  for (const name in json) {
    const field = names.get(name);
    // An unset variable and NaN both become null, which the library takes for a missing field.
    if (field?.scalar === ScalarType.INT64 && json[name] === null)
      throw new Error(`${field} is null: give a number, or omit the field`);
    if (field !== undefined) continue;
    const known = message.fields.map((one) => one.name).join(", ");
    throw new Error(
      `${message} has no field ${JSON.stringify(name.slice(0, NUMBER_LENGTH_MAX))}, only ${known}`,
    );
  }
}

function isLong(text: string): boolean {
  return text.length > NUMBER_LENGTH_MAX;
}

/** A Buffer would ignore other characters, and a single leftover one at the end. */
function isLongBase64(value: JsonValue): boolean {
  if (typeof value !== "string" || !isLong(value)) return false;
  const rest = value.length % 4;
  return (value.endsWith("=") ? rest === 0 : rest !== 1) && /^[\w+/-]*={0,2}$/.test(value);
}

/** Returns an empty value if this one is a list, a message or long bytes, as the field requires. */
function emptyFormOf({ fieldKind, scalar }: DescField, value: JsonValue): JsonValue | undefined {
  if (fieldKind === "scalar" && scalar === ScalarType.BYTES && isLongBase64(value)) return "";
  if (fieldKind === "list" && Array.isArray(value)) return [];
  return fieldKind === "message" && isObject(value) ? {} : undefined;
}

const NAMES = new WeakMap<DescMessage, ReadonlyMap<string, DescField>>();

/** The fields of a message, by both of their names. */
function namesOf(message: DescMessage): ReadonlyMap<string, DescField> {
  const known = NAMES.get(message);
  if (known !== undefined) return known;
  const names = new Map<string, DescField>();
  for (const field of message.fields) names.set(field.name, field).set(field.jsonName, field);
  NAMES.set(message, names);
  return names;
}

function optionsFor(message: DescMessage): Partial<typeof FROM_JSON> {
  return message.file.name === STRICT_FILE ? {} : FROM_JSON;
}
