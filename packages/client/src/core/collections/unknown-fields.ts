import { isRecord } from "../fields.ts";
import { fingerprint } from "./stored-json.ts";

type Fields = Record<string, unknown>;

/** A part of the stored JSON, and what the schema has made of it. */
interface Origin {
  readonly stored: unknown;
  readonly output: unknown;
}

/** A stored field that the schema has removed, and the object that should get it back. */
export interface UnknownField {
  readonly name: string;
  readonly source: Fields;
  readonly target: Fields;
}

/** Object spread copies symbol keys, so an updated copy of an object still names its origin. */
const ORIGIN = Symbol("holdfast.origin");

/** Thrown with the path of an array whose new elements cannot be matched to the stored ones. */
export class AmbiguousArray extends Error {
  readonly path: readonly (string | number)[];

  constructor(path: readonly (string | number)[]) {
    super("an element with unknown fields was replaced");
    this.path = path;
  }
}

/** Whether the schema has removed a field, at any depth. */
export function hasUnknownFields(origin: Origin): boolean {
  return unknownNames(origin).length > 0 || childrenOf(origin).some(hasUnknownFields);
}

/** Copies the output for an update function. Each plain object remembers where it came from. */
export function withOrigins(origin: Origin): unknown {
  const { output } = origin;
  if (Array.isArray(output)) return output.map((_, at) => withOrigins(childOf(origin, at)));
  if (!isPlain(output)) return output;
  const fields = Object.keys(output).map((name) => [name, withOrigins(childOf(origin, name))]);
  return Object.fromEntries([...fields, [ORIGIN, origin]]);
}

/** Copies a value without the marks of {@link withOrigins}, which a schema may reject. */
export function withoutOrigins(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutOrigins);
  if (!isPlain(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, field]) => [name, withoutOrigins(field)]),
  );
}

/**
 * Finds the unknown fields of all objects that an update has kept. An object without a mark
 * succeeds the one at the same path or, in an array, an equal one.
 *
 * @param updated The result of the update function.
 * @param target Its JSON.
 * @throws AmbiguousArray
 */
export function findUnknownFields(
  updated: unknown,
  target: unknown,
  atSamePath: Origin,
  path: readonly (string | number)[] = [],
): UnknownField[] {
  if (Array.isArray(updated) && Array.isArray(target)) {
    const origins = matchElements(updated, atSamePath, path);
    return origins.flatMap((one, at) =>
      findUnknownFields(updated[at], target[at], one, [...path, at]),
    );
  }
  if (!isRecord(updated) || !isRecord(target)) return [];
  const origin = markOf(updated) ?? atSamePath;
  const own = unknownNames(origin)
    .filter((name) => !Object.hasOwn(target, name))
    .map((name) => ({ name, source: origin.stored as Fields, target }));
  const inner = Object.keys(target).flatMap((name) =>
    findUnknownFields(updated[name], target[name], childOf(origin, name), [...path, name]),
  );
  return [...own, ...inner];
}

const NEW: Origin = { stored: undefined, output: undefined };

function matchElements(
  updated: readonly unknown[],
  array: Origin,
  path: readonly (string | number)[],
): Origin[] {
  const marked = new Set(updated.map((element) => markOf(element)?.stored));
  const unmatched = childrenOf(array).filter(({ stored }) => !marked.has(stored));
  const prints = unmatched.map(({ output }) => fingerprint(output));
  const origins = updated.map((element) => {
    if (markOf(element) !== undefined) return markOf(element) as Origin;
    const at = prints.indexOf(fingerprint(element));
    if (at < 0) return NEW;
    prints.splice(at, 1);
    return unmatched.splice(at, 1)[0] as Origin;
  });
  // A new object may be the changed form of a missing one, or may have nothing to do with it.
  const hasNew = updated.some((element, at) => isContainer(element) && origins[at] === NEW);
  if (hasNew && unmatched.some(hasUnknownFields)) throw new AmbiguousArray(path);
  return origins;
}

function unknownNames({ stored, output }: Origin): string[] {
  if (!isRecord(stored) || !isRecord(output)) return [];
  return Object.keys(stored).filter((name) => !Object.hasOwn(output, name));
}

function childrenOf(origin: Origin): Origin[] {
  const { stored, output } = origin;
  if (!isContainer(stored) || !isContainer(output) || stored === output) return [];
  return Object.keys(output).map((name) => childOf(origin, name));
}

function childOf({ stored, output }: Origin, name: string | number): Origin {
  const inside = (value: unknown): unknown =>
    isContainer(value) && Object.hasOwn(value, name) ? value[name] : undefined;
  return { stored: inside(stored), output: inside(output) };
}

function markOf(value: unknown): Origin | undefined {
  return isRecord(value) ? (value as { [ORIGIN]?: Origin })[ORIGIN] : undefined;
}

function isContainer(value: unknown): value is Fields {
  return Array.isArray(value) || isRecord(value);
}

/** False for instances of classes, which a copy would break. */
function isPlain(value: unknown): value is Fields {
  return isRecord(value) && Object.getPrototypeOf(Object.getPrototypeOf(value) ?? {}) === null;
}
