import { isRecord } from "../base/fields.ts";
import {
  fingerprint,
  hasToJson,
  isObject,
  isOpaque,
  isPlain,
  namesOf,
  RawJson,
  valueAt,
} from "./json-value.ts";

/** A part of the schema's output, and the stored JSON at its path. */
export interface Part {
  /** `undefined` if the schema has added the part, as with a default. */
  readonly json: RawJson | undefined;
  readonly output: unknown;
  /** The fingerprint of `output` before the update function could change it. */
  readonly seen: string;
  /** The path without indexes, which all elements of an array share. */
  readonly place: string;
  readonly children: ReadonlyMap<string, Part>;
  /** The stored members that the output lacks. */
  readonly unknown: readonly (readonly [string, RawJson])[];
  /** The schema has replaced or reordered something in this part. */
  readonly isAltered: boolean;
}

/** Tells which stored object each object in the result of an update function is. */
export class StoredValue {
  readonly root: Part;
  /** `undefined` for an object that may come from other JSON than that at its path. */
  readonly #origins = new Map<unknown, Part | undefined>();
  /** The stored texts that have each fingerprint. */
  readonly #texts = new Map<string, Set<string | undefined>>();

  constructor(json: string, output: unknown) {
    this.root = pair(RawJson.split(json), output, "");
    for (const { seen, json } of partsOf(this.root))
      this.#texts.set(seen, (this.#texts.get(seen) ?? new Set()).add(json?.text));
    this.#track(this.root, true);
  }

  originOf(value: unknown): Part | undefined {
    return this.#origins.get(value);
  }

  isUnchanged(value: unknown, part: Part): boolean {
    return fingerprint(value) === part.seen && this.#isFrom(value, part);
  }

  #isFrom(value: unknown, part: Part): boolean {
    if (!isObject(value) || isOpaque(value)) return !isObject(value);
    const origin = value === part.output ? part : this.originOf(value);
    // A copy may be from another object that looks the same, and an instance may hide its state.
    const isEvident =
      (isPlain(value) || hasToJson(value)) && this.#texts.get(part.seen)?.size === 1;
    return (
      (origin === undefined ? isEvident : origin === part) &&
      [...part.children].every(([name, child]) => this.#isFrom(valueAt(value, [name]), child))
    );
  }

  #track(part: Part, isCertain: boolean): void {
    const { json, output, children, isAltered } = part;
    if (json === undefined || !isObject(output)) return;
    // A schema may return one instance in several places, as with a fallback.
    this.#origins.set(output, isCertain && !this.#origins.has(output) ? part : undefined);
    // The schema may have sorted or filtered such an array, so its indexes identify nothing.
    const isOrdered = !(isAltered && Array.isArray(output));
    for (const child of children.values()) this.#track(child, isCertain && isOrdered);
  }
}

export function placeOf(parent: string, name: string | number): string {
  return parent + (typeof name === "number" ? "[]" : JSON.stringify(name));
}

export function partsOf(part: Part): Part[] {
  const parts = [part];
  for (const { children } of parts) for (const child of children.values()) parts.push(child);
  return parts;
}

function pair(json: RawJson | undefined, output: unknown, place: string): Part {
  const seen = fingerprint(output);
  const shown = hasToJson(output) ? output.toJSON() : output;
  const isArray = json?.text[0] === "[" && Array.isArray(output);
  if (!isArray && !(json?.text[0] === "{" && isRecord(output) && shown === output)) {
    const isAltered = !!json && fingerprint(JSON.parse(json.text)) !== fingerprint(shown);
    return { json, output, seen, place, children: new Map(), unknown: [], isAltered };
  }
  const children = new Map<string, Part>();
  for (const name of namesOf(output as object)) {
    const child = pair(json.members.get(`${name}`), valueAt(output, [name]), placeOf(place, name));
    children.set(`${name}`, child);
  }
  const unknown = [...json.members].filter(([name]) => !children.has(name));
  const all = [...children.values()];
  const isRearranged = isArray && (all.length !== json.members.size || tradesFields(all));
  const isAltered = isRearranged || all.some((child) => child.isAltered);
  return { json, output, seen, place, children, unknown, isAltered };
}

/** Sorting elements with optional fields looks like removing a field here and adding it there. */
function tradesFields(elements: readonly Part[]): boolean {
  const parts = elements.flatMap(partsOf);
  const added = new Set(parts.filter(({ json }) => json === undefined).map(({ place }) => place));
  return parts.some(({ place, unknown }) =>
    unknown.some(([name]) => added.has(placeOf(place, name))),
  );
}
