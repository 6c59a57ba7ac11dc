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
import { exactInteger } from "./json-numbers.ts";

const FROM_JSON = { ignoreUnknownFields: true };
/** Their messages reject unknown fields and enum names: a misspelt bound must not be dropped. */
const STRICT_FILES: ReadonlySet<string> = new Set(["holdfast/v1/kv", "holdfast/v1/queue"]);

/** The work of one step, about half a millisecond. A character of a string counts as 1. */
const STEP_COST = 128 * 1024;
const MESSAGE_COST = 4 * 1024;
/** The number of scalars of a list that are converted together. */
const LIST_PART_ITEMS = 256;
/** The number of characters that are searched for line ends together. */
const TEXT_PART_LENGTH = 32 * 1024;
/** The library converts bytes of up to this many characters, and an error shows as many. */
const SHORT_TEXT_LENGTH_MAX = 100;
/** The standard and the URL-safe alphabet. A text must not mix them. */
const BASE64 = /^(?:[A-Za-z0-9+/]*|[\w-]*)={0,2}$/;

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
    if (STRICT_FILES.has(message.file.name)) checkFields(message, json);
    const own: JsonObject = {};
    const nested: [DescField, JsonValue][] = [];
    // Not the keys of the JSON, which may have very many unknown ones.
    for (const [name, field] of namesOf(message)) {
      const given = json[name];
      if (isUnset(field, given)) continue;
      const value = isBytes(field, given)
        ? yield* this.#checkedBase64(field, given)
        : checkedNumber(field, given);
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

  /** The library would decode the URL-safe alphabet in JavaScript, too slowly for one step. */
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
   * Removes line ends, which the command `base64` writes, and which Go's decoder in etcd skips too.
   * The library would also skip spaces and inner padding, and so decode plain text to wrong bytes.
   */
  *#checkedBase64(field: DescField, text: string): Generator<void, string> {
    let plain = "";
    for (let at = 0; at < text.length; at += TEXT_PART_LENGTH) {
      const part = text.slice(at, at + TEXT_PART_LENGTH);
      plain += part.replace(/[\n\r]+/g, "");
      if (this.#isDue(part.length)) yield;
    }
    const rest = plain.length % 4;
    if ((plain.endsWith("=") ? rest === 0 : rest !== 1) && BASE64.test(plain)) return plain;
    throw new Error(`cannot decode ${field} from JSON: expected base64`);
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

/** Null leaves a field unset ("ProtoJSON Format"), but the library would count it in a oneof. */
function isUnset({ oneof }: DescField, value: JsonValue | undefined): value is undefined {
  return value === undefined || (value === null && oneof !== undefined);
}

function isBytes({ scalar }: DescField, value: JsonValue): value is string {
  return scalar === ScalarType.BYTES && typeof value === "string";
}

function checkFields(message: DescMessage, json: JsonObject): void {
  const names = namesOf(message);
  for (const name in json) {
    const field = names.get(name);
    // An unset variable and NaN both become null, which the library takes for a missing field.
    // A comparison without an operand is rejected anyway.
    if (
      field?.scalar === ScalarType.INT64 &&
      json[name] === null &&
      field.oneof?.name !== "operand"
    )
      throw new Error(`${field} is null: give a number, or omit the field`);
    if (field !== undefined) continue;
    const known = message.fields.map((one) => one.name).join(", ");
    throw new Error(
      `${message} has no field ${JSON.stringify(name.slice(0, SHORT_TEXT_LENGTH_MAX))}, only ${known}`,
    );
  }
}

/** The library would accept hexadecimal and blank text as a 64-bit number, but no exponent. */
function checkedNumber(field: DescField, value: JsonValue): JsonValue {
  const isWide = field.scalar === ScalarType.INT64 || field.scalar === ScalarType.UINT64;
  if (!isWide || typeof value !== "string") return value;
  const exact = exactInteger(value);
  if (exact === undefined)
    throw new Error(`cannot decode ${field} from JSON: expected a decimal integer`);
  return String(exact);
}

/** Returns an empty value if this one is a list, a message or long bytes, as the field requires. */
function emptyFormOf({ fieldKind, scalar }: DescField, value: JsonValue): JsonValue | undefined {
  const isLong = typeof value === "string" && value.length > SHORT_TEXT_LENGTH_MAX;
  if (fieldKind === "scalar" && scalar === ScalarType.BYTES && isLong) return "";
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
  return STRICT_FILES.has(message.file.name) ? {} : FROM_JSON;
}
