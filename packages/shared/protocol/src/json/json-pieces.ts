import { type DescField, type DescMessage, ScalarType } from "@bufbuild/protobuf";
import { BinaryReader, WireType } from "@bufbuild/protobuf/wire";
import { assert } from "@holdfast/base";

/** The approximate length of a piece. It takes much less than a millisecond. */
const PIECE_LENGTH = 64 * 1024;
/**
 * Bytes that are converted to base64 in one step. A multiple of three, so that the pieces fit
 * together.
 */
const BASE64_BYTES = 48 * 1024;
/**
 * `google.protobuf.FeatureSet.FieldPresence.IMPLICIT`: the field is omitted if it has its default
 * value.
 */
const IMPLICIT = 2;

/**
 * Yields the JSON text of a message in pieces, so that the caller can pause while it converts a
 * large message. Fields have their names from the `.proto` file, and default values are omitted.
 *
 * @param bytes the encoded message; elements of a repeated field must be consecutive, as encoders
 * write them
 */
export function* jsonPieces(message: DescMessage, bytes: Uint8Array): Generator<string, void> {
  const text = new Text();
  yield* writeMessage(message, new BinaryReader(bytes), bytes.length, text);
  yield text.take();
}

/** Collects the text of a piece. */
class Text {
  #text = "";

  get isFull(): boolean {
    return this.#text.length >= PIECE_LENGTH;
  }

  add(text: string): void {
    this.#text += text;
  }

  take(): string {
    const text = this.#text;
    this.#text = "";
    return text;
  }
}

function* writeMessage(
  message: DescMessage,
  reader: BinaryReader,
  end: number,
  text: Text,
): Generator<string, void> {
  const fields = fieldsOf(message);
  let last: DescField | undefined;
  text.add("{");
  while (reader.pos < end) {
    const [number, wireType] = reader.tag();
    const field = fields.get(number);
    if (field === undefined) reader.skip(wireType, number);
    if (field === undefined || skipDefault(field, reader)) continue;
    text.add(last === field ? "," : `${endOf(last)}${last ? "," : ""}${beginOf(field)}`);
    last = field;
    yield* writeField(field, wireType, reader, text);
    if (text.isFull) yield text.take();
  }
  text.add(`${endOf(last)}}`);
}

function beginOf({ name, fieldKind }: DescField): string {
  return `"${name}":${fieldKind === "list" ? "[" : ""}`;
}

function endOf(field: DescField | undefined): string {
  return field?.fieldKind === "list" ? "]" : "";
}

function* writeField(
  field: DescField,
  wireType: WireType,
  reader: BinaryReader,
  text: Text,
): Generator<string, void> {
  if (field.message !== undefined) {
    const length = reader.uint32();
    return yield* writeMessage(field.message, reader, reader.pos + length, text);
  }
  if (field.scalar === ScalarType.BYTES) return yield* writeBytes(reader.bytes(), text);
  const isPacked = wireType === WireType.LengthDelimited && field.scalar !== ScalarType.STRING;
  if (!isPacked) return text.add(scalarText(field, reader));
  const length = reader.uint32();
  const end = reader.pos + length;
  for (let separator = ""; reader.pos < end; separator = ",") {
    text.add(separator + scalarText(field, reader));
  }
}

function* writeBytes(bytes: Uint8Array, text: Text): Generator<string, void> {
  const { buffer, byteOffset, length } = bytes;
  const whole = Buffer.from(buffer, byteOffset, length);
  text.add('"');
  for (let at = 0; at < length; at += BASE64_BYTES) {
    text.add(whole.toString("base64", at, Math.min(at + BASE64_BYTES, length)));
    if (text.isFull) yield text.take();
  }
  text.add('"');
}

/** Skips the next field if it has its default value, which JSON omits. Returns whether it did. */
function skipDefault(field: DescField, reader: BinaryReader): boolean {
  const canBeOmitted = field.fieldKind === "scalar" || field.fieldKind === "enum";
  if (!canBeOmitted || field.presence !== IMPLICIT) return false;
  if (field.scalar === ScalarType.DOUBLE || field.scalar === ScalarType.FLOAT) return false;
  // Zero, false, the first enum value and an empty text are all encoded as one zero byte.
  const { pos } = reader;
  if (reader.uint32() === 0 && reader.pos === pos + 1) return true;
  reader.pos = pos;
  return false;
}

function scalarText(field: DescField, reader: BinaryReader): string {
  if (field.enum !== undefined) {
    const value = reader.int32();
    const name = field.enum.value[value]?.name;
    return name === undefined ? String(value) : `"${name}"`;
  }
  const { scalar } = field;
  assert(scalar !== undefined, "a field that is not a message, enum or map is a scalar");
  switch (scalar) {
    case ScalarType.STRING:
      return JSON.stringify(reader.string());
    case ScalarType.BOOL:
      return String(reader.bool());
    case ScalarType.INT32:
      return String(reader.int32());
    case ScalarType.UINT32:
      return String(reader.uint32());
    case ScalarType.INT64:
      return `"${reader.int64()}"`;
    case ScalarType.UINT64:
      return `"${reader.uint64()}"`;
    case ScalarType.DOUBLE:
      return JSON.stringify(reader.double());
    default:
      throw new Error(`${field.parent.typeName}.${field.name} has an unsupported type`);
  }
}

const FIELDS = new WeakMap<DescMessage, ReadonlyMap<number, DescField>>();

function fieldsOf(message: DescMessage): ReadonlyMap<number, DescField> {
  const known = FIELDS.get(message);
  if (known !== undefined) return known;
  const fields = new Map(message.fields.map((field) => [field.number, field]));
  FIELDS.set(message, fields);
  return fields;
}
