import { isRecord } from "../fields.ts";
import {
  fingerprint,
  isPlain,
  namesOf,
  type Path,
  type RawJson,
  stringify,
  Unstorable,
  valueAt,
} from "./json-value.ts";
import { type Part, partsOf, placeOf, type StoredValue } from "./stored-value.ts";

const UNKNOWN =
  "this would lose or change a stored field that the schema does not know; copy objects with { ...object }, or use a loose schema, such as z.looseObject";
const ALTERED =
  "this would replace the stored value with what the schema has made of it; use a loose schema without transformations, or replace the whole value with put";
const MOVED =
  "the schema would read this part differently in its new place; build it there from scratch";
const ROUNDED =
  "this may be a stored number that JavaScript has rounded; leave it in place, or store it as a string";
const REPEATED = "the stored value has an object with a duplicate key; replace the value with put";

/** Stored JSON, and its path in the new value. */
export type Patch = readonly [Path, RawJson];

/**
 * Divides the result of an update function into new parts, which the schema encodes, and stored
 * parts, which keep their text. An object only gets stored fields from its own origin.
 */
export class UpdatePlan {
  /** The result as input for the schema: unchanged parts are the stored ones. */
  readonly input: unknown;
  /** Unchanged parts that would otherwise be written differently. */
  readonly unchanged: Patch[] = [];
  /** The unknown fields of changed objects. */
  readonly unknown: Patch[] = [];
  /** The paths of unchanged parts that the schema has added. */
  readonly defaults: Path[] = [];
  /** Unchanged parts that the schema has altered, and that now have another place. */
  readonly moved: (readonly [Path, Part])[] = [];
  readonly #stored: StoredValue;
  /** The parts that the new value keeps whole, or takes the unknown fields from. */
  readonly #used = new Set<Part>();
  /** Each new part, and the place of the stored parts that it may replace. */
  readonly #written: { path: Path; value: unknown; place: string | undefined }[] = [];
  /** The unknown fields that would be lost unless the schema writes them. */
  readonly #required: Path[] = [];

  /** @throws Unstorable */
  constructor(stored: StoredValue, updated: unknown) {
    const parts = partsOf(stored.root);
    if (parts.some(({ json }) => json?.repeatsName)) throw new Unstorable([], REPEATED);
    this.#stored = stored;
    this.input = this.#divide(updated, stored.root, "", [], []);
    const rounded = new Set(parts.filter(isRounded).map(({ output }) => output));
    for (const { path, value } of this.#written)
      if (rounded.has(value)) throw new Unstorable(path, ROUNDED);
    this.#compareWith(parts.filter((part) => !this.#used.has(part)));
  }

  /** @throws Unstorable if this encoding of {@link input} would lose a stored field */
  checkEncoded(encoded: unknown): void {
    const lost = this.#required.find((path) => valueAt(encoded, path) === undefined);
    if (lost !== undefined) throw new Unstorable(lost, UNKNOWN);
  }

  /** @throws Unstorable if the schema reads a moved part differently in its new place */
  checkRead(output: unknown): void {
    for (const [path, { seen }] of this.moved)
      if (fingerprint(valueAt(output, path)) !== seen) throw new Unstorable(path, MOVED);
  }

  /** @param named the part that has this name in the origin of the parent */
  #divide(
    value: unknown,
    named: Part | undefined,
    newPlace: string,
    path: Path,
    parents: readonly unknown[],
  ): unknown {
    const origin = this.#stored.originOf(value) ?? (path.length === 0 ? named : undefined);
    const kept = [named, origin].find((part) => part && this.#stored.isUnchanged(value, part));
    if (kept !== undefined && !leavesDefaults(kept, path)) return this.#keep(kept, path);
    const isArray = Array.isArray(value);
    const place = this.#stored.partOf(value)?.place ?? newPlace;
    // An object that merges two others has only the last as its origin.
    this.#written.push({ path, value, place: origin && !isArray ? named?.place : place });
    if (!(isRecord(value) || isPlain(value)) || parents.includes(value)) return value;
    if (!isArray && isRecord(origin?.output)) this.#keepUnknown(origin, path, value);
    const members = namesOf(value).map((name) => {
      // An index identifies no element in an array that has changed.
      const child = isArray ? undefined : origin?.children.get(`${name}`);
      const [at, inside] = [placeOf(place, name), [...parents, value]];
      return [name, this.#divide(value[name], child, at, [...path, name], inside)] as const;
    });
    // The schema, or else the encoding, decides about an instance.
    if (!isPlain(value)) return value;
    if (isArray) return members.map(([, item]) => item);
    return Object.fromEntries([...Object.entries(value), ...members]);
  }

  #keep(part: Part, path: Path): unknown {
    for (const inner of partsOf(part)) this.#used.add(inner);
    if (part.json === undefined) {
      this.defaults.push(path);
      return part.output;
    }
    if (part.isAltered && hasMoved(part, path)) this.moved.push([path, part]);
    // The encoding rejects infinity. The patch restores a stored `1e400`.
    const stored: unknown = JSON.parse(part.json.text, (_, inner: unknown) =>
      typeof inner === "number" && !Number.isFinite(inner)
        ? Math.sign(inner) * Number.MAX_VALUE
        : inner,
    );
    if (fingerprint(stored) !== part.seen || stringify(stored) !== part.json.text)
      this.unchanged.push([path, part.json]);
    return stored;
  }

  #keepUnknown(origin: Part, path: Path, value: object): void {
    this.#used.add(origin);
    for (const [name, json] of origin.unknown)
      if (valueAt(value, [name]) === undefined) this.unknown.push([[...path, name], json]);
      else this.#required.push([...path, name]);
  }

  /** A function may remove a part. But a new part in its place may be a copy that lacks data. */
  #compareWith(dropped: readonly Part[]): void {
    const unknownAt = new Map<string | undefined, Set<string>>();
    for (const { place, unknown } of dropped)
      for (const [name] of unknown)
        unknownAt.set(place, (unknownAt.get(place) ?? new Set()).add(name));
    const altered = new Set(
      dropped.filter((part) => part.isAltered).map(({ place, seen }) => `${place} ${seen}`),
    );
    for (const { path, value, place } of this.#written) {
      const unknown = [...(unknownAt.get(place) ?? [])];
      const losesElements = Array.isArray(value) && value.length > 0 && unknown.length > 0;
      if (losesElements || altered.has(`${place} ${fingerprint(value)}`))
        throw new Unstorable(path, ALTERED);
      if (isRecord(value)) for (const name of unknown) this.#required.push([...path, name]);
    }
  }
}

function hasMoved(part: Part, path: Path): boolean {
  return part.place !== path.reduce(placeOf, "");
}

/** Another place may have other defaults, so those that the function has seen must be written. */
function leavesDefaults(part: Part, path: Path): boolean {
  const hasDefaults = () => partsOf(part).some(({ json }) => json === undefined);
  return part.json !== undefined && hasMoved(part, path) && hasDefaults();
}

function isRounded({ json, output, isAltered }: Part): boolean {
  const digitsOf = (text: string) => /[1-9](\d*[1-9])?/.exec(text.replace(/e.*|\./gi, ""))?.[0];
  if (typeof output !== "number" || json === undefined || isAltered) return false;
  return digitsOf(json.text) !== digitsOf(`${output}`);
}
