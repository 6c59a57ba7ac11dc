import { messageOf } from "@holdfast/base";
import { escapeControls } from "@holdfast/base/node";
import { epochMsOf } from "../epoch-ms.ts";
import { asText } from "../output/printable.ts";

/** One line of a key export: docs/reference/formats/key-export.md. */
export interface KeyRecord {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** Counts from the import. */
  readonly ttlSeconds?: number | undefined;
  /** In ms since 1970. */
  readonly expiresAt?: number | undefined;
  /** Only from other tools: the key had a lease, whose TTL they do not report. */
  readonly isLeased?: boolean;
  /** Only from Consul: the key had flags, which have no equivalent. */
  readonly hadFlags?: boolean;
}

export class MalformedRecordError extends Error {}

/** etcd's maximum lease TTL. */
const TTL_SECONDS_MAX = 9_000_000_000;
const FIELDS = ["key", "value", "ttlSeconds", "expiresAt"];
/** RFC 3339. Temporal also accepts other forms of ISO 8601. */
const TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$/;

/** Returns one line of JSON, including its newline. */
export function formatRecord({ key, value, ttlSeconds, expiresAt }: KeyRecord): string {
  const fields = {
    key: formatBytes(key),
    value: formatBytes(value),
    ttlSeconds,
    expiresAt: expiresAt === undefined ? undefined : new Date(expiresAt),
  };
  const json = JSON.stringify(fields);
  // The search for control characters is slow, and most lines are plain ASCII.
  return `${/[^ -~]/.test(json) ? escapeControls(json) : json}\n`;
}

/**
 * Returns `undefined` for a blank line. Accepts the BOM and CRLF that Windows editors add.
 *
 * @throws MalformedRecordError
 */
export function parseRecord(line: Uint8Array): KeyRecord | undefined {
  const text = asText(line)?.trim();
  if (text === undefined) throw new MalformedRecordError("not UTF-8");
  if (text === "") return undefined;
  if (/\}\r+\{/.test(text)) throw new MalformedRecordError("lines end with CR; convert them to LF");
  return parseFields(parseObject(text));
}

/** @throws MalformedRecordError */
export function parseFields(fields: Readonly<Record<string, unknown>>): KeyRecord {
  rejectUnknown(fields, FIELDS);
  if ("ttlSeconds" in fields && "expiresAt" in fields)
    throw new MalformedRecordError('specify either "ttlSeconds" or "expiresAt"');
  return {
    key: parseBytes("key", fields["key"]),
    value: parseBytes("value", fields["value"]),
    ttlSeconds: parseTtl(fields["ttlSeconds"]),
    expiresAt: parseTime(fields["expiresAt"]),
  };
}

function formatBytes(bytes: Uint8Array): string | { readonly base64: string } {
  return asText(bytes) ?? { base64: Buffer.from(bytes).toString("base64") };
}

export function rejectUnknown(fields: object, known: readonly string[]): void {
  const unknown = Object.keys(fields).find((name) => !known.includes(name));
  if (unknown === undefined) return;
  throw new MalformedRecordError(
    `unknown field ${JSON.stringify(unknown.slice(0, 40))}; expected ${known.join(", ")}`,
  );
}

export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new MalformedRecordError(`invalid JSON: ${messageOf(error)}`);
  }
}

function parseObject(text: string): Readonly<Record<string, unknown>> {
  const parsed = parseJson(text);
  if (isObject(parsed)) return parsed;
  throw new MalformedRecordError('expected an object such as {"key":"a","value":"1"}');
}

export function parseBytes(name: string, field: unknown): Uint8Array {
  if (typeof field === "string") {
    // The encoder would silently replace it.
    if (/\p{Surrogate}/u.test(field))
      throw new MalformedRecordError(
        `"${name}" contains an unpaired surrogate; use {"base64":"…"}`,
      );
    return Buffer.from(field);
  }
  const base64 = isObject(field) && Object.keys(field).length === 1 ? field["base64"] : undefined;
  if (typeof base64 !== "string")
    throw new MalformedRecordError(`"${name}" must be a string or {"base64":"…"}`);
  return parseBase64(name, base64);
}

export function parseBase64(name: string, base64: unknown): Uint8Array {
  const bytes = Buffer.from(typeof base64 === "string" ? base64 : "", "base64");
  // The decoder skips invalid characters.
  if (bytes.toString("base64") === base64) return bytes;
  throw new MalformedRecordError(`"${name}" is not padded base64`);
}

function parseTtl(field: unknown): number | undefined {
  if (field === undefined) return undefined;
  if (
    typeof field === "number" &&
    Number.isInteger(field) &&
    field >= 1 &&
    field <= TTL_SECONDS_MAX
  )
    return field;
  throw new MalformedRecordError(`"ttlSeconds" must be an integer from 1 to ${TTL_SECONDS_MAX}`);
}

function parseTime(field: unknown): number | undefined {
  if (field === undefined) return undefined;
  const time = typeof field === "string" && TIME.test(field) ? epochMsOf(field) : undefined;
  if (time === undefined || time < 0)
    throw new MalformedRecordError('"expiresAt" must be a time such as 2026-12-24T15:00:00Z');
  if (time <= Date.now() + TTL_SECONDS_MAX * 1000) return time;
  throw new MalformedRecordError(`"expiresAt" must be within ${TTL_SECONDS_MAX} s from now`);
}

export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
