import type { PackageDefinition } from "@grpc/proto-loader";
import { NESTED_MESSAGES_MAX } from "../method-definition.ts";

/** Protobuf's wire types. etcd's messages have no groups, which are types 3 and 4. */
const VARINT = 0;
const FIXED_64 = 1;
const BYTES = 2;
const FIXED_32 = 5;

const INT_32_BYTES = 5;
const INT_64_BYTES = 10;

/** Whether a request has few parts or too many, or cannot be scanned. */
export type PartsVerdict = "few" | "too-many" | "unreadable";

export interface PartsLimits {
  /** Messages inside the request, at any depth. */
  readonly messagesMax: number;
  /** Fields of all messages. Each occurrence counts, and each number of a packed field. */
  readonly fieldsMax: number;
}

/**
 * Checks the number of parts of an encoded request before it is decoded.
 *
 * A part takes one or two bytes but up to a few microseconds to decode, so a request of the allowed
 * size could block the event loop for many seconds. This function only scans the bytes. It reads
 * known fields exactly as the decoder does and skips unknown ones. It rejects groups and fields
 * with a wrong type, because they could hide parts.
 */
export function checkParts(
  bytes: Uint8Array,
  fields: MessageFields,
  limits: PartsLimits,
): PartsVerdict {
  const walk = new Walk(bytes, limits);
  try {
    walk.message(fields, bytes.length, 1);
  } catch (error) {
    if (error instanceof UnreadableError) return "unreadable";
    throw error;
  }
  return walk.isWithinLimits ? "few" : "too-many";
}

/** The scan cannot continue. Not thrown outside this file. */
class UnreadableError extends Error {}

class Walk {
  readonly #bytes: Uint8Array;
  #messagesLeft: number;
  #fieldsLeft: number;
  #at = 0;

  constructor(bytes: Uint8Array, { messagesMax, fieldsMax }: PartsLimits) {
    this.#bytes = bytes;
    this.#messagesLeft = messagesMax;
    this.#fieldsLeft = fieldsMax;
  }

  get isWithinLimits(): boolean {
    return this.#messagesLeft >= 0 && this.#fieldsLeft >= 0;
  }

  message(fields: MessageFields, end: number, depth: number): void {
    if (depth > NESTED_MESSAGES_MAX) this.#messagesLeft = -1;
    while (this.#at < end && this.isWithinLimits) {
      this.#fieldsLeft -= 1;
      const tag = this.#varint(end, INT_32_BYTES);
      const kind = fields.get(Math.floor(tag / 8));
      const wire = tag % 8;
      if (kind !== undefined && !mayHave(kind, wire)) {
        throw new UnreadableError("a field has the wrong wire type");
      }
      switch (wire) {
        case VARINT:
          this.#varint(end, kind === "int32" ? INT_32_BYTES : INT_64_BYTES);
          break;
        case FIXED_64:
          this.#skip(8, end);
          break;
        case FIXED_32:
          this.#skip(4, end);
          break;
        case BYTES:
          this.#field(kind, end, depth);
          break;
        default:
          throw new UnreadableError(`unsupported wire type ${wire}`);
      }
    }
  }

  /** A field with a length. */
  #field(kind: FieldKind | undefined, end: number, depth: number): void {
    const length = this.#varint(end, INT_32_BYTES);
    // An upper bound: each number has at least one byte.
    if (kind === "numbers") this.#fieldsLeft -= length;
    if (kind === undefined || typeof kind === "string") {
      this.#skip(length, end);
      return;
    }
    const fieldEnd = this.#at + length;
    if (fieldEnd > end) throw new UnreadableError("a field overruns its message");
    this.#messagesLeft -= 1;
    this.message(kind, fieldEnd, depth + 1);
  }

  #skip(length: number, end: number): void {
    this.#at += length;
    if (this.#at > end) throw new UnreadableError("a field overruns its message");
  }

  /** A 32-bit number has up to five bytes, or ten if it is negative. */
  #varint(end: number, bytesMax: number): number {
    const start = this.#at;
    let value = 0;
    for (let scale = 1; this.#at < end; scale *= 128) {
      const byte = this.#bytes[this.#at++] ?? 0;
      value += (byte & 0x7f) * scale;
      if (byte >= 0x80) continue;
      const length = this.#at - start;
      if (length > bytesMax && length !== INT_64_BYTES) break;
      return value;
    }
    throw new UnreadableError("a number is too long");
  }
}

function mayHave(kind: FieldKind, wire: number): boolean {
  if (kind === "numbers") return wire === VARINT || wire === BYTES;
  return wire === (kind === "int32" || kind === "int64" ? VARINT : BYTES);
}

/** The type of a field: a number, bytes, packed numbers, or a message with its own fields. */
export type FieldKind = "int64" | "int32" | "bytes" | "numbers" | MessageFields;
export type MessageFields = ReadonlyMap<number, FieldKind>;

/** The field types of our messages, by their name in a descriptor. */
const SCALARS: ReadonlyMap<string, "int64" | "int32" | "bytes"> = new Map([
  ["TYPE_BOOL", "int32"],
  ["TYPE_ENUM", "int32"],
  ["TYPE_INT32", "int32"],
  ["TYPE_UINT32", "int32"],
  ["TYPE_INT64", "int64"],
  ["TYPE_UINT64", "int64"],
  ["TYPE_STRING", "bytes"],
  ["TYPE_BYTES", "bytes"],
]);

/** The used part of a field's descriptor. */
interface FieldDescriptor {
  readonly name: string;
  readonly number: number;
  readonly label: string;
  readonly type: string;
  readonly typeName: string;
}

/** Looks up the fields of messages in a definition. */
export class MessageForms {
  readonly #definition: PackageDefinition;
  readonly #known = new Map<string, Map<number, FieldKind>>();

  constructor(definition: PackageDefinition) {
    this.#definition = definition;
  }

  /**
   * Finds the fields of a message.
   *
   * @param scope the package in which the lookup starts, such as `etcdserverpb`
   * @throws Error if the message does not exist or has an unsupported field type
   */
  fieldsOf(name: string, scope: string): MessageFields {
    const path = this.#resolve(name, scope);
    const known = this.#known.get(path);
    if (known !== undefined) return known;
    const fields = new Map<number, FieldKind>();
    // Set before the fields are added, because a transaction may contain a transaction.
    this.#known.set(path, fields);
    const { field } = (this.#definition[path] as unknown as MessageDescriptor).type;
    const within = path.slice(0, path.lastIndexOf("."));
    for (const one of field) fields.set(one.number, this.#kindOf(one, within));
    return fields;
  }

  #kindOf({ name, label, type, typeName }: FieldDescriptor, scope: string): FieldKind {
    if (type === "TYPE_MESSAGE") return this.fieldsOf(typeName, scope);
    const scalar = SCALARS.get(type);
    if (scalar === undefined) throw new Error(`field ${name} has unsupported type ${type}`);
    return label === "LABEL_REPEATED" && scalar !== "bytes" ? "numbers" : scalar;
  }

  /** Follows the rules of Protocol Buffers: the innermost package first. */
  #resolve(name: string, scope: string): string {
    for (let within = scope; ; within = within.slice(0, Math.max(0, within.lastIndexOf(".")))) {
      const path = within === "" ? name : `${within}.${name}`;
      if (path in this.#definition) return path;
      if (within === "") throw new Error(`cannot resolve message ${name} from ${scope}`);
    }
  }
}

interface MessageDescriptor {
  readonly type: { readonly field: readonly FieldDescriptor[] };
}
