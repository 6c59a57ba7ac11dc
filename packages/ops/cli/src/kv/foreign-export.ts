// The output of `consul kv export`, `etcdctl get -w json` and `holdfast get -o json`, and arrays of
// the objects in a key export.
import {
  isObject,
  type KeyRecord,
  MalformedRecordError,
  parseBase64,
  parseBytes,
  parseFields,
  parseJson,
  rejectUnknown,
} from "./key-record.ts";

type Fields = Readonly<Record<string, unknown>>;

/** Whether a file that starts like this is one JSON document, and not JSON Lines. */
export function isForeignExport(start: string): boolean {
  return /^\s*(\[\s*(\{|\]\s*$)|\{\s*"(header|kvs|count|more)"\s*:)/.test(start);
}

/**
 * Returns a function for each entry, which parses it.
 *
 * @throws MalformedRecordError, as do these functions
 */
export function parseForeignExport(text: string): readonly (() => KeyRecord)[] {
  const document = parseJson(text);
  if (Array.isArray(document)) return parseArray(document);
  rejectUnknown(fieldsOf(document), ["header", "kvs", "more", "count"]);
  const { header, kvs = [], more, count = 0 } = fieldsOf(document);
  if (!isObject(header) || !Array.isArray(kvs))
    throw new MalformedRecordError('expected the fields "header" and "kvs" of a get');
  if (more === true || Number(count) > kvs.length)
    throw new MalformedRecordError(
      "the get has omitted keys; repeat it without --limit or --count-only",
    );
  if (
    kvs.length > 0 &&
    kvs.every((entry) => isObject(entry) && !entry["value"] && !entry["value_base64"])
  )
    throw new MalformedRecordError(
      "all values are empty; repeat the get without --keys-only, or use holdfast kv export",
    );
  // Only etcd's form has a cluster ID, and only it encodes all keys and values.
  const parse = "cluster_id" in header ? fromEtcd : fromGet;
  return kvs.map((entry) => () => parse(fieldsOf(entry)));
}

/**
 * Text such as `true` is also valid base64, so the values do not show their encoding. Consul writes
 * `flags` in every entry, even if they are 0.
 */
function parseArray(entries: readonly unknown[]): readonly (() => KeyRecord)[] {
  const hasFlags = entries.map((entry) => isObject(entry) && "flags" in entry);
  const [ofConsul, plain] = [hasFlags.indexOf(true), hasFlags.indexOf(false)];
  if (ofConsul >= 0 && plain >= 0)
    throw new MalformedRecordError(
      `entry ${ofConsul + 1} has Consul's "flags" and entry ${plain + 1} does not, so the values may be base64 or text; give "flags" to all entries for base64, or to none for text`,
    );
  const parse = ofConsul >= 0 ? fromConsul : parseFields;
  return entries.map((entry) => () => parse(fieldsOf(entry)));
}

function fromConsul(entry: Fields): KeyRecord {
  // The keys of different Consul namespaces would overwrite each other.
  rejectUnknown(entry, ["key", "flags", "value"]);
  const value = parseBase64("value", entry["value"] ?? "");
  return { key: parseBytes("key", entry["key"]), value, hadFlags: Boolean(entry["flags"]) };
}

/** etcd omits an empty value. */
function fromEtcd({ key, value = "", lease }: Fields): KeyRecord {
  return {
    key: parseBase64("key", key),
    value: parseBase64("value", value),
    isLeased: isSet(lease),
  };
}

function fromGet(entry: Fields): KeyRecord {
  const bytes = (name: string): Uint8Array =>
    name in entry
      ? parseBytes(name, entry[name])
      : parseBase64(`${name}_base64`, entry[`${name}_base64`]);
  return { key: bytes("key"), value: bytes("value"), isLeased: isSet(entry["lease"]) };
}

function isSet(lease: unknown): boolean {
  return lease !== undefined && lease !== 0 && lease !== "0";
}

function fieldsOf(entry: unknown): Fields {
  if (isObject(entry)) return entry;
  throw new MalformedRecordError("expected an object");
}
