import { Unpackr } from "msgpackr/unpack";
import { textOf } from "./bytes.ts";

export type ValueFormat = "JSON" | "text" | "MessagePack" | "bytes";

/** A value as text, in one of the formats that fit it. */
export interface ReadableValue {
  readonly format: ValueFormat;
  readonly text: string;
}

const MESSAGE_PACK = new Unpackr({ useRecords: false, int64AsType: "bigint" });
const BYTES_PER_LINE = 16;
/** A string, an empty object or array, a punctuation mark, or a number or word. */
const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[[{]\s*[\]}]|[[\]{},:]|[^\s[\]{},:]+/g;
/** Deeper levels of JSON get no more indentation. */
const INDENTS_MAX = 32;

/** Returns the value in all formats that fit it, the most readable first. */
export function readableValues(value: Uint8Array): readonly ReadableValue[] {
  const text = textOf(value);
  const found: ReadableValue[] = [];
  if (text !== undefined) {
    const json = jsonOf(text);
    if (json !== undefined) found.push({ format: "JSON", text: json });
    found.push({ format: "text", text });
  } else {
    const unpacked = unpackedOf(value);
    if (unpacked !== undefined) found.push({ format: "MessagePack", text: unpacked });
  }
  return [...found, { format: "bytes", text: hexDump(value) }];
}

/** Only objects and arrays: a plain number or word is more readable as text. */
function jsonOf(text: string): string | undefined {
  if (!/^\s*[[{]/.test(text)) return undefined;
  try {
    JSON.parse(text);
    return indented(text);
  } catch {
    return undefined;
  }
}

/**
 * Changes only the white space of valid JSON. Parsing it would round numbers and reorder members.
 */
function indented(json: string): string {
  let depth = 0;
  const line = (change: number): string => {
    depth += change;
    return `\n${"  ".repeat(Math.min(depth, INDENTS_MAX))}`;
  };
  const spaced = (token: string): string => {
    if (token === "{" || token === "[") return token + line(1);
    if (token === "}" || token === "]") return line(-1) + token;
    if (token === ",") return token + line(0);
    if (token === ":") return ": ";
    return token.startsWith('"') ? token : token.replace(/\s+/, "");
  };
  return (json.match(JSON_TOKEN) ?? []).map(spaced).join("");
}

/** Only maps and arrays: nearly every first byte begins some MessagePack value. */
function unpackedOf(value: Uint8Array): string | undefined {
  try {
    const unpacked: unknown = MESSAGE_PACK.unpack(value);
    if (typeof unpacked !== "object" || unpacked === null) return undefined;
    return JSON.stringify(unpacked, readableMember, 2);
  } catch {
    return undefined;
  }
}

function readableMember(_name: string, member: unknown): unknown {
  if (typeof member === "bigint")
    return Number.isSafeInteger(Number(member)) ? Number(member) : String(member);
  return member instanceof Uint8Array ? `bytes ${hexOf(member)}` : member;
}

function hexDump(value: Uint8Array): string {
  const lines: string[] = [];
  for (let at = 0; at < value.length; at += BYTES_PER_LINE) {
    const line = value.subarray(at, at + BYTES_PER_LINE);
    const characters = Array.from(line, (byte) =>
      byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : "·",
    );
    const hex = hexOf(line).padEnd(3 * BYTES_PER_LINE - 1);
    lines.push(`${at.toString(16).padStart(6, "0")}  ${hex}  ${characters.join("")}`);
  }
  return lines.join("\n");
}

function hexOf(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join(" ");
}
