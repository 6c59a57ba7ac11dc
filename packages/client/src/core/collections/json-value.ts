import { isRecord } from "../base/fields.ts";

export type Members = Record<string, unknown>;
/** A number is an index in an array. */
export type Path = readonly (string | number)[];

/** Deeper values may be circular, which only the slower functions detect. */
const QUICK_DEPTH_MAX = 64;

/** The part of a value that cannot be stored, and why. */
export class Unstorable extends Error {
  readonly path: Path;

  constructor(path: Path, message: string) {
    super(message);
    this.path = path;
  }
}

/** JSON that {@link stringify} writes as it is. */
export class RawJson {
  readonly text: string;
  /** By name or index. The last of several members with one name counts, as in `JSON.parse`. */
  readonly members: ReadonlyMap<string, RawJson>;
  readonly repeatsName: boolean;

  constructor(text: string, members: readonly (readonly [string, RawJson])[] = []) {
    this.text = text;
    this.members = new Map(members);
    this.repeatsName = this.members.size < members.length;
  }

  /** Splits valid JSON. `JSON.parse` reveals the text of scalars only. */
  static split(json: string): RawJson {
    const tokens = /"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{}]|[^\s,:[\]{}]+/g;
    const next = () => tokens.exec(json) as RegExpExecArray;
    const read = ({ 0: first, index }: RegExpExecArray): RawJson => {
      if (first !== "[" && first !== "{") return new RawJson(first);
      const members: [string, RawJson][] = [];
      for (let token = next(); token[0] !== "]" && token[0] !== "}"; token = next())
        members.push(
          first === "[" ? [`${members.length}`, read(token)] : [JSON.parse(token[0]), read(next())],
        );
      return new RawJson(json.slice(index, tokens.lastIndex), members);
    };
    return read(next());
  }
}

/**
 * Like `JSON.stringify`, but rejects what that would drop or replace, except for fields that are
 * `undefined`. It accepts an instance with fields or `toJSON`, because a schema may restore it.
 *
 * @throws Unstorable
 */
export function stringify(root: unknown): string {
  if (isJson(root)) return JSON.stringify(root);
  const [path, parents]: [(string | number)[], unknown[]] = [[], []];
  const write = (given: unknown): string => {
    if (given instanceof RawJson) return given.text;
    const value = hasToJson(given) ? given.toJSON() : given;
    if (isScalar(value)) return textOf(value);
    if (parents.includes(given)) throw new Unstorable(path, "JSON cannot hold a circular value");
    if (!(isPlain(value) || isRecord(value)) || isOpaque(value)) throw notJson(path, value);
    const isArray = Array.isArray(value);
    parents.push(given);
    const texts = namesOf(value).map((name) => {
      path.push(name);
      const text = write(value[name]);
      path.pop();
      return isArray ? text : `${JSON.stringify(name)}:${text}`;
    });
    parents.pop();
    return isArray ? `[${texts.join()}]` : `{${texts.join()}}`;
  };
  return write(root);
}

/** Whether the value is nothing but JSON, and is written as exactly this text. */
export function isExactly(value: unknown, json: string): boolean {
  return isJson(value) && JSON.stringify(value) === json;
}

/** Whether `JSON.stringify` writes the value faithfully. `false` may also mean that it is deep. */
export function isJson(value: unknown, depth = 0): boolean {
  if (!isObject(value)) return isScalar(value) && !Object.is(value, -0);
  if (depth > QUICK_DEPTH_MAX || !isPlain(value) || hasToJson(value)) return false;
  for (const member of Array.isArray(value) ? value : Object.values(value))
    if (!isJson(member, depth + 1)) return false;
  return true;
}

/** Like comparing the fingerprints, but quick for plain data. */
export function isSame(one: unknown, other: unknown, depth = 0): boolean {
  if (Object.is(one, other)) return true;
  if (depth > QUICK_DEPTH_MAX || !isPlain(one) || !isPlain(other))
    return fingerprint(one) === fingerprint(other);
  if (Array.isArray(one) !== Array.isArray(other)) return false;
  const names = namesOf(one);
  const isSameAt = (name: string | number) =>
    Object.hasOwn(other, name) && isSame(one[name], other[name], depth + 1);
  return names.length === namesOf(other).length && names.every(isSameAt);
}

function textOf(scalar: unknown): string {
  return Object.is(scalar, -0) ? "-0" : JSON.stringify(scalar);
}

function isScalar(value: unknown): boolean {
  const type = typeof value;
  return type === "string" || type === "boolean" || value === null || Number.isFinite(value);
}

/** The message has the type and not the value, which may be a secret. */
export function notJson(path: Path, value: unknown): Unstorable {
  const name = isObject(value) ? value.constructor?.name : typeof value;
  if (name === "Promise") return new Unstorable(path, "JSON cannot hold a promise; await it");
  let what = isObject(value) ? `an instance of ${name}` : `a ${name}`;
  if (value === undefined || typeof value === "number") what = String(value);
  if (name === "Array") what = "an array with holes or named fields";
  if (name === "Object") what = "an object with inherited fields, symbol keys or toJSON";
  const remedy = "use plain objects, arrays, strings, finite numbers, booleans and null";
  return new Unstorable(path, `JSON cannot hold ${what}; ${remedy}`);
}

/**
 * A deep copy of the plain objects and arrays. Anything else is shared.
 *
 * @param finish is called with each object and array of the copy
 */
export function copyOf<Value>(root: Value, finish?: (copy: object) => void): Value {
  const parents: unknown[] = [];
  const visit = (value: unknown): unknown => {
    if (!isPlain(value) || parents.includes(value)) return value;
    parents.push(value);
    const copy = Array.isArray(value) ? value.map(visit) : visitFields({ ...value });
    parents.pop();
    if (Object.getPrototypeOf(value) === null) Object.setPrototypeOf(copy, null);
    finish?.(copy);
    return copy;
  };
  const visitFields = (fields: Members): Members => {
    for (const name of Object.keys(fields)) fields[name] = visit(fields[name]);
    return fields;
  };
  return visit(root) as Value;
}

/** Equal for equal values, including those that a schema makes and that JSON cannot hold. */
export function fingerprint(value: unknown, parents: readonly unknown[] = []): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value === "function" || parents.includes(value)) return typeof value;
  if (!isObject(value)) return Object.is(value, -0) ? "-0" : `${typeof value} ${String(value)}`;
  const inside = [...parents, value];
  if (!isPlain(value)) return `${value.constructor?.name}(${fingerprint(stateOf(value), inside)})`;
  if (Array.isArray(value)) return `[${value.map((item) => fingerprint(item, inside)).join()}]`;
  const field = (name: string | number) =>
    `${JSON.stringify(name)}:${fingerprint(value[name], inside)}`;
  return `{${namesOf(value).sort().map(field).join()}}`;
}

function stateOf(instance: object): unknown {
  if (hasToJson(instance)) return instance.toJSON();
  if (Symbol.iterator in instance) return [...(instance as Iterable<unknown>)];
  return Object.entries(instance);
}

/** An object or array literal, also of another realm, as in `vm` contexts and some test runners. */
export function isPlain(value: unknown): value is Members {
  if (!isObject(value)) return false;
  const prototype: object | null = Object.getPrototypeOf(value);
  const isLiteral = Array.isArray(value)
    ? Array.isArray(prototype) && Object.values(value).length === value.length
    : isRecord(value) && isRootPrototype(prototype);
  const isData = (key: symbol) => Object.prototype.propertyIsEnumerable.call(value, key);
  return isLiteral && !Object.getOwnPropertySymbols(value).some(isData);
}

/** An instance whose state is all private. */
export function isOpaque(value: unknown): boolean {
  return isRecord(value) && !isPlain(value) && !hasToJson(value) && namesOf(value).length === 0;
}

function isRootPrototype(prototype: object | null): boolean {
  if (prototype === Object.prototype || prototype === null) return true;
  return Object.getPrototypeOf(prototype) === null && Object.keys(prototype).length === 0;
}

export function isObject(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}

export function hasToJson(value: unknown): value is { toJSON(): unknown } {
  return isObject(value) && "toJSON" in value && typeof value.toJSON === "function";
}

/** The indexes of an array, or the fields of an object that are not `undefined`. */
export function namesOf(value: object): (string | number)[] {
  if (Array.isArray(value)) return [...value.keys()];
  return Object.keys(value).filter((name) => (value as Members)[name] !== undefined);
}

/** Follows only own fields, so that `__proto__` is an ordinary name. */
export function valueAt(root: unknown, path: Path): unknown {
  return path.reduce<unknown>(
    (value, name) =>
      isObject(value) && Object.hasOwn(value, name) ? (value as Members)[name] : undefined,
    root,
  );
}
