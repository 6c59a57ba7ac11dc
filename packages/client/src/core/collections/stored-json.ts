import { isRecord } from "../base/fields.ts";
import {
  isObject,
  isPlain,
  isSame,
  type Members,
  namesOf,
  notJson,
  type Path,
  stringify,
  Unstorable,
  valueAt,
} from "./json-value.ts";

/** If a schema needs some of the fields that it removes, this many are tried one by one. */
const TRIED_FIELDS_MAX = 64;

/** Returns the result of reading a JSON string; `undefined` if the schema rejects it. */
type Read = (json: string) => Promise<{ readonly value: unknown } | undefined>;

/**
 * Finds the JSON that a read turns into `output` again; `undefined` if there is none. That is the
 * output itself, unless the schema transforms it. Then it is the input, with the schema's defaults
 * and without the fields that the schema removes.
 *
 * @param form `input` always keeps the structure of the input.
 * @throws Unstorable
 */
export async function storedJson(
  input: unknown,
  output: unknown,
  read: Read,
  form: "output" | "input",
): Promise<string | undefined> {
  const stableJson = async (value: unknown): Promise<string | undefined> => {
    try {
      const json = stringify(value);
      const again = await read(json);
      return again !== undefined && isSame(again.value, output) ? json : undefined;
    } catch {
      // A transformation may return what JSON cannot hold, or throw when it gets its own output.
      return undefined;
    }
  };
  const json = form === "output" ? await stableJson(output) : undefined;
  if (json !== undefined) return json;
  const given = stringify(input);
  for (const value of [withDefaults(JSON.parse(given), output), JSON.parse(given)]) {
    if ((await stableJson(value)) === undefined) continue;
    await removeSurplus(value, output, stableJson);
    return stringify(value);
  }
  return undefined;
}

/** Explains where and why a read returns `again` instead of `output`. */
export function unstablePart(output: unknown, again: unknown, path: Path = []): Unstorable {
  for (const name of isPlain(output) && isPlain(again) ? namesOf(output) : []) {
    const [one, other] = [valueAt(output, [name]), valueAt(again, [name])];
    if (!isSame(one, other)) return unstablePart(one, other, [...path, name]);
  }
  const isRestored = isObject(again) && !isPlain(again);
  if ((isObject(output) || typeof output === "function") && !isRestored)
    return notJson(path, output);
  return new Unstorable(
    path,
    "each read would return a different value; provide the fields that the schema fills with random values or the time",
  );
}

function withDefaults(value: unknown, output: unknown): unknown {
  for (const [stored, read] of pairsOf(value, output)) {
    for (const name of Object.keys(read)) if (!(name in stored)) stored[name] = read[name];
  }
  return value;
}

async function removeSurplus(
  value: unknown,
  output: unknown,
  stableJson: (value: unknown) => Promise<string | undefined>,
): Promise<void> {
  const surplus = pairsOf(value, output).flatMap(([stored, read]) =>
    Object.entries(stored)
      .filter(([name]) => !Object.hasOwn(read, name))
      .map(([name, field]) => ({ stored, name, field })),
  );
  for (const fields of [surplus, ...surplus.slice(0, TRIED_FIELDS_MAX).map((one) => [one])]) {
    for (const { stored, name } of fields) stored[name] = undefined;
    if ((await stableJson(value)) === undefined)
      for (const { stored, name, field } of fields) stored[name] = field;
    else if (fields === surplus) return;
  }
}

/** Pairs the objects that are at the same place in both values. */
function pairsOf(stored: unknown, read: unknown): (readonly [Members, Members])[] {
  if (Array.isArray(stored) && Array.isArray(read))
    return stored.flatMap((item, at) => pairsOf(item, read[at]));
  if (!isRecord(stored) || !isRecord(read) || stored === read) return [];
  return [
    [stored, read],
    ...Object.keys(stored).flatMap((name) => pairsOf(stored[name], read[name])),
  ];
}
