import { isRecord } from "../fields.ts";

/** If a schema needs some of the fields that it removes, this many are tried one by one. */
export const TRIED_FIELDS_MAX = 64;

/** Returns the result of reading a JSON string; `undefined` if the schema rejects it. */
type Read = (json: string) => Promise<{ readonly value: unknown } | undefined>;
type Fields = Record<string, unknown>;

/**
 * Finds the JSON that a read turns into `output` again; `undefined` if there is none. That is the
 * output itself, unless the schema transforms it. Then it is the input, with the schema's defaults
 * and without the fields that the schema removes.
 *
 * @param form `input` always keeps the structure of the input.
 */
export async function storedJson(
  input: unknown,
  output: unknown,
  read: Read,
  form: "output" | "input" = "output",
): Promise<string | undefined> {
  const wanted = fingerprint(output);
  const isStable = async (value: unknown): Promise<boolean> => {
    const json = jsonOf(value);
    const again = json === undefined ? undefined : await read(json);
    return again !== undefined && fingerprint(again.value) === wanted;
  };
  if (form === "output" && (await isStable(output))) return jsonOf(output);
  const given = jsonOf(input);
  if (given === undefined) return undefined;
  for (const value of [withDefaults(JSON.parse(given), output), JSON.parse(given)]) {
    if (!(await isStable(value))) continue;
    await removeSurplus(value, output, isStable);
    return jsonOf(value);
  }
  return undefined;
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
  isStable: (value: unknown) => Promise<boolean>,
): Promise<void> {
  const surplus = pairsOf(value, output).flatMap(([stored, read]) =>
    Object.entries(stored)
      .filter(([name]) => !Object.hasOwn(read, name))
      .map(([name, field]) => ({ stored, name, field })),
  );
  for (const fields of [surplus, ...surplus.slice(0, TRIED_FIELDS_MAX).map((one) => [one])]) {
    for (const { stored, name } of fields) stored[name] = undefined;
    if (!(await isStable(value)))
      for (const { stored, name, field } of fields) stored[name] = field;
    else if (fields === surplus) return;
  }
}

/** Pairs the objects that are at the same place in both values. */
function pairsOf(stored: unknown, read: unknown): (readonly [Fields, Fields])[] {
  if (Array.isArray(stored) && Array.isArray(read))
    return stored.flatMap((item, at) => pairsOf(item, read[at]));
  if (!isRecord(stored) || !isRecord(read) || stored === read) return [];
  return [
    [stored, read],
    ...Object.keys(stored).flatMap((name) => pairsOf(stored[name], read[name])),
  ];
}

/** Like JSON, but it tells apart what JSON cannot hold. */
export function fingerprint(value: unknown): string | undefined {
  try {
    return JSON.stringify(value, function (this: Fields, name, inner: unknown) {
      // `inner` is the result of `toJSON`.
      const given = this[name];
      if (given instanceof Date || ArrayBuffer.isView(given))
        return `not JSON: ${JSON.stringify(inner)}`;
      if (inner instanceof Map || inner instanceof Set) return [...inner];
      return typeof inner === "bigint" ? `${inner}n` : inner;
    });
  } catch {
    return undefined;
  }
}

/**
 * `undefined` if JSON cannot hold the value, as with a bigint or a cycle. It would write a map or a
 * set as `{}`, and NaN as `null`.
 */
export function jsonOf(value: unknown): string | undefined {
  let isLossy = false;
  try {
    const json = JSON.stringify(value, (_, inner: unknown) => {
      isLossy ||=
        inner instanceof Map ||
        inner instanceof Set ||
        (typeof inner === "number" && !Number.isFinite(inner));
      return inner;
    });
    return isLossy ? undefined : json;
  } catch {
    return undefined;
  }
}
