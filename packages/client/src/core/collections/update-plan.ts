import { isRecord } from "../base/fields.ts";
import {
  fingerprint,
  isObject,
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
  "this would lose or change a stored field that the schema does not know; change the object in place, or use a loose schema, such as z.looseObject";
const ALTERED =
  "this would replace the stored value with what the schema has made of it; change objects in place, use a loose schema without transformations, or replace the whole value with put";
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
  /** What the schema has made, and must read the same at its new path, with the error if not. */
  readonly moved: { path: Path; seen: string; message: string }[] = [];
  readonly #stored: StoredValue;
  /** The parts that the new value keeps whole, or takes the unknown fields from. */
  readonly #used = new Set<Part>();
  /** The parts of the result that are no stored part, although they may be copies of one. */
  readonly #written: { path: Path; value: unknown; place: string }[] = [];
  /** The unknown fields that would be lost unless the schema writes them. */
  readonly #required: Path[] = [];
  #nestsRoot = false;

  /** @throws Unstorable */
  constructor(stored: StoredValue, updated: unknown) {
    const parts = partsOf(stored.root);
    if (parts.some(({ json }) => json?.repeatsName)) throw new Unstorable([], REPEATED);
    this.#stored = stored;
    this.input = this.#divide(updated, stored.root, [], []);
    const dropped = parts.filter((part) => !this.#used.has(part));
    this.#checkCopiedValues(parts, dropped);
    const fields = new Set(parts.map(({ place, seen }) => `${place} ${seen}`));
    this.#checkCopiedObjects(dropped, fields);
    if (isRecord(updated) && stored.originOf(updated) === undefined)
      this.#checkNewRoot(updated, dropped, fields);
  }

  /** @throws Unstorable if this encoding of {@link input} would lose a stored field */
  checkEncoded(encoded: unknown): void {
    const lost = this.#required.find((path) => valueAt(encoded, path) === undefined);
    if (lost !== undefined) throw new Unstorable(lost, UNKNOWN);
  }

  /** @throws Unstorable if the schema reads a moved part differently in its new place */
  checkRead(output: unknown): void {
    for (const { path, seen, message } of this.moved)
      if (fingerprint(valueAt(output, path)) !== seen) throw new Unstorable(path, message);
  }

  /** @param named the part that has this name in the origin of the parent */
  #divide(
    value: unknown,
    named: Part | undefined,
    path: Path,
    parents: readonly unknown[],
  ): unknown {
    const origin = this.#stored.originOf(value) ?? (path.length === 0 ? named : undefined);
    this.#nestsRoot ||= path.length > 0 && origin === this.#stored.root;
    const kept = [named, origin].find((part) => part && this.#stored.isUnchanged(value, part));
    if (kept !== undefined && !leavesDefaults(kept, path)) return this.#keep(kept, path);
    const isArray = Array.isArray(value);
    if (isArray || origin === undefined || origin.output !== value)
      this.#written.push({ path, value, place: origin?.place ?? path.reduce(placeOf, "") });
    if (!(isRecord(value) || isPlain(value)) || parents.includes(value)) return value;
    if (!isArray && isRecord(origin?.output)) this.#keepUnknown(origin, path, value);
    const members = namesOf(value).map((name) => {
      // An index identifies no element in an array that has changed.
      const child = isArray ? undefined : origin?.children.get(`${name}`);
      return [
        name,
        this.#divide(value[name], child, [...path, name], [...parents, value]),
      ] as const;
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
    if (part.isAltered && hasMoved(part, path))
      this.moved.push({ path, seen: part.seen, message: MOVED });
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

  /** A copy has only what the function has seen of a stored value. */
  #checkCopiedValues(parts: readonly Part[], dropped: readonly Part[]): void {
    const rounded = new Set(parts.filter(isRounded).map(({ output }) => output));
    const altered = new Set(dropped.filter(isAlteredItself).map(({ seen }) => seen));
    const filtered = new Set(dropped.filter(hasUnknown).map(({ place }) => place));
    const defaults = new Set<string>();
    for (const [name, { json, seen }] of dropped.flatMap(({ children }) => [...children]))
      if (json === undefined) defaults.add(`${name} ${seen}`);
    for (const { path, value, place } of this.#written) {
      if (rounded.has(value)) throw new Unstorable(path, ROUNDED);
      const seen = fingerprint(value);
      const losesElements = Array.isArray(value) && value.length > 0 && filtered.has(place);
      if (losesElements || altered.has(seen)) throw new Unstorable(path, ALTERED);
      if (defaults.has(`${path.at(-1)} ${seen}`)) this.moved.push({ path, seen, message: ALTERED });
    }
  }

  /**
   * A function may remove an object with unknown fields. But a new object in its place, or with a
   * field of the same name, may be a copy of it, and must then have those fields too.
   */
  #checkCopiedObjects(dropped: readonly Part[], stored: Set<string>): void {
    const resembling = indexOf(dropped.filter(hasUnknown));
    for (const { path, value, place } of this.#written) {
      if (!isRecord(value)) continue;
      const originals = resembling(value, place).filter((part) => {
        const isParent = part.place !== place && part.place.startsWith(place);
        return !isParent || takesOver(value, place, part, stored);
      });
      for (const [name] of originals.flatMap(({ unknown }) => unknown)) {
        if (valueAt(value, [name]) === undefined) throw new Unstorable([...path, name], UNKNOWN);
        this.#required.push([...path, name]);
      }
    }
  }

  /** A new top level gets the unknown fields, unless it seems to stand for another object. */
  #checkNewRoot(updated: object, dropped: readonly Part[], stored: Set<string>): void {
    const { root } = this.#stored;
    const [name] = root.unknown[0] ?? [];
    if (name === undefined) return;
    for (const { path, value } of this.#written)
      if (path.length > 0 && isRecord(value) && isCopyOf(value, root))
        throw new Unstorable([...path, name], UNKNOWN);
    if (this.#nestsRoot || dropped.some((part) => takesOver(updated, "", part, stored)))
      throw new Unstorable([name], UNKNOWN);
  }
}

/** Finds the parts at a place, those with a field name of the value, and those without fields. */
function indexOf(parts: readonly Part[]): (value: object, place: string) => Part[] {
  const index = new Map<string, Part[]>();
  const keysOf = (place: string, names: Path) => [place, ...names.map((name) => `.${name}`)];
  for (const part of parts.filter(({ output }) => !Array.isArray(output)))
    for (const key of keysOf(part.place, part.children.size > 0 ? [...part.children.keys()] : [""]))
      if (index.has(key)) index.get(key)?.push(part);
      else index.set(key, [part]);
  return (value, place) =>
    keysOf(place, ["", ...namesOf(value)]).flatMap((key) => index.get(key) ?? []);
}

function isAlteredItself({ isAltered, children }: Part): boolean {
  return isAltered && ![...children.values()].some((child) => child.isAltered);
}

function hasUnknown(part: Part): boolean {
  return part.unknown.length > 0;
}

function isCopyOf(value: object, { children, output }: Part): boolean {
  const hasField = ([name, { seen }]: [string, Part]) =>
    fingerprint(valueAt(value, [name])) === seen;
  return isRecord(output) && children.size > 0 && [...children].every(hasField);
}

/**
 * Functions copy the parents of what they remove. So a parent only counts as a copy of the removed
 * object if it has all its fields, and one of them has changed to that object's value.
 */
function takesOver(parent: object, place: string, removed: Part, stored: Set<string>): boolean {
  const fields = [...removed.children];
  const isTaken = ([name, { output, seen }]: [string, Part]) =>
    !isObject(output) &&
    valueAt(parent, [name]) === output &&
    !stored.has(`${placeOf(place, name)} ${seen}`);
  return fields.every(([name]) => Object.hasOwn(parent, name)) && fields.some(isTaken);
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
