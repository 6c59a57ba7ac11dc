import { isRecord } from "../fields.ts";
import { fingerprint, TRIED_FIELDS_MAX } from "./stored-json.ts";

type Fields = Record<string, unknown>;
type Path = readonly (string | number)[];
type Issue = { readonly path: Path; readonly message: string };
/** Validates JSON, and returns a fingerprint of the schema's output. */
type Read = (json: unknown) => Promise<string | undefined>;

const CHANGED_FIELD =
  "the schema does not know this stored field, so it cannot be changed; add it to the schema";
const REBUILT_ELEMENT =
  "it resembles a stored element that has fields unknown to the schema, but lacks them; change an element with { ...element }, or remove it in a separate update";

/** An object or an array of the stored JSON, and what the schema has made of it. */
interface Part {
  readonly stored: Fields;
  readonly output: Fields;
  /** The fields that the schema has removed. */
  unknown: readonly string[];
  /** By their name or index in `output`. */
  readonly children: ReadonlyMap<string, Part>;
}

/**
 * The fields of a stored value that a schema does not know, at any depth. An update function gets
 * them as ordinary fields, so they follow each copy and move of their object.
 */
export class UnknownFields {
  readonly #root: Part;
  /** The name of each unknown field, and its name together with its value. */
  readonly #names = new Set<string>();
  readonly #marks = new Set<string>();
  /** The objects that the update function has got. */
  readonly #origins = new WeakMap<object, Part>();
  readonly #issues: Issue[] = [];

  private constructor(root: Part) {
    this.#root = root;
    for (const { unknown } of partsOf(root)) for (const name of unknown) this.#names.add(name);
    for (const mark of unknownMarksOf(root)) this.#marks.add(mark);
  }

  /** Returns `undefined` if there are none. */
  static async of(
    stored: unknown,
    output: unknown,
    read: Read,
  ): Promise<UnknownFields | undefined> {
    const root = pair(stored, output);
    const parts = partsOf(root).filter(({ unknown }) => unknown.length > 0);
    if (root === undefined || parts.length === 0) return undefined;
    await dropKnown(parts, () => read(stored));
    return parts.some(({ unknown }) => unknown.length > 0) ? new UnknownFields(root) : undefined;
  }

  /** A copy of the schema's output with the unknown fields. */
  get current(): unknown {
    return this.#copy(this.#root);
  }

  /**
   * Adds the unknown fields to `json`, which is `updated` without them. An object that the function
   * has rebuilt gets those of the stored object at the same path.
   *
   * @returns why the result would lose a field; empty if it does not
   */
  restore(updated: unknown, json: unknown): readonly Issue[] {
    this.#restore(updated, json, this.#root, []);
    return this.#issues;
  }

  #copy(part: Part): unknown {
    const { stored, output, unknown, children } = part;
    // A copy would break an instance of a class.
    if (!Array.isArray(output) && !isPlain(output)) return output;
    const copy = (Array.isArray(output) ? [...output] : { ...output }) as Fields;
    for (const [name, child] of children) setField(copy, name, this.#copy(child));
    for (const name of unknown) setField(copy, name, JSON.parse(JSON.stringify(stored[name])));
    this.#origins.set(copy, part);
    return copy;
  }

  /** Returns the marks of the fields that have come along with `updated`. */
  #restore(updated: unknown, json: unknown, atPath: Part | undefined, path: Path): string[] {
    if (Array.isArray(updated) && Array.isArray(json))
      return this.#restoreElements(updated, json, atPath, path);
    if (!isRecord(updated) || !isRecord(json)) return [];
    const part = this.#origins.get(updated) ?? atPath;
    const carried = Object.keys(json).flatMap((name) =>
      this.#restore(updated[name], json[name], part?.children.get(name), [...path, name]),
    );
    for (const [name, value] of Object.entries(updated)) {
      if (Object.hasOwn(json, name) || !this.#names.has(name) || value === undefined) continue;
      const mark = identify(name, value);
      if (!this.#marks.has(mark))
        this.#issues.push({ path: [...path, name], message: CHANGED_FIELD });
      setField(json, name, value);
      carried.push(mark);
    }
    for (const name of part?.unknown ?? [])
      if (!Object.hasOwn(json, name)) setField(json, name, part?.stored[name]);
    return carried;
  }

  /** An index does not identify an element, so this only checks that none has lost its fields. */
  #restoreElements(
    updated: unknown[],
    json: unknown[],
    part: Part | undefined,
    path: Path,
  ): string[] {
    const carried = updated.map((one, at) =>
      this.#restore(one, json[at], undefined, [...path, at]),
    );
    const origins = updated.map((one) => this.#origins.get(one as object));
    const kept = new Set(origins.filter((origin) => origin !== undefined));
    const isKept = (source: number | string) => kept.has(part?.children.get(`${source}`) as Part);
    const shared = sharedValues(Array.isArray(part?.output) ? part.output : [], updated);
    // An element that resembles no missing one and brings no field along may replace the one at its
    // index.
    const successors = invert(
      shared.map((sources, at) => {
        if (origins[at] !== undefined || !isContainer(updated[at])) return [];
        const gone = [...sources.keys()].filter((source) => !isKept(source));
        return gone.length === 0 && carried[at]?.length === 0 ? [at] : gone;
      }),
    );
    for (const [source, element] of part?.children ?? []) {
      const candidates = isKept(source) ? [] : (successors.get(Number(source)) ?? []);
      const marks = unknownMarksOf(element);
      const isWhole = (at: number) => marks.every((mark) => carried[at]?.includes(mark));
      if (candidates[0] !== undefined && !candidates.some(isWhole))
        this.#issues.push({ path: [...path, candidates[0]], message: REBUILT_ELEMENT });
    }
    return carried.flat();
  }
}

function pair(stored: unknown, output: unknown): Part | undefined {
  const isArray = Array.isArray(stored) && Array.isArray(output);
  if (!isArray && !(isRecord(stored) && isRecord(output))) return undefined;
  const [from, to] = [stored as Fields, output as Fields];
  // A schema may sort or filter an array.
  const sources = isArray ? counterparts(stored, output) : undefined;
  const children = Object.keys(to).flatMap((name, at): [string, Part][] => {
    const source = sources === undefined ? name : `${sources[at]}`;
    const child = Object.hasOwn(from, source) ? pair(from[source], to[name]) : undefined;
    return child === undefined ? [] : [[name, child]];
  });
  const unknown = isArray ? [] : Object.keys(from).filter((name) => !Object.hasOwn(to, name));
  return { stored: from, output: to, unknown, children: new Map(children) };
}

function partsOf(part: Part | undefined): Part[] {
  return part === undefined ? [] : [part, ...[...part.children.values()].flatMap(partsOf)];
}

function unknownMarksOf(part: Part): string[] {
  return partsOf(part).flatMap(({ stored, unknown }) =>
    unknown.map((name) => identify(name, stored[name])),
  );
}

/** A schema may read a field and return it under another name. */
async function dropKnown(parts: readonly Part[], read: () => Promise<unknown>): Promise<void> {
  const wanted = await read();
  const fields = parts.flatMap((part) =>
    part.unknown.map((name) => ({ part, name, value: part.stored[name] })),
  );
  const matters = async (some: typeof fields): Promise<boolean> => {
    for (const { part, name } of some) setField(part.stored, name, undefined);
    const found = await read();
    for (const { part, name, value } of some) setField(part.stored, name, value);
    // A default may be random, or the time.
    return found !== wanted && (await read()) === wanted;
  };
  if (!(await matters(fields))) return;
  // By name, because all elements of a long array have the same fields.
  for (const name of [...new Set(fields.map((field) => field.name))].slice(0, TRIED_FIELDS_MAX)) {
    const named = fields.filter((field) => field.name === name);
    if (await matters(named))
      for (const { part } of named) part.unknown = part.unknown.filter((other) => other !== name);
  }
}

/**
 * Returns, for each of `later`, its index in `earlier`: that of the element with which it shares
 * the most values. Without any, it keeps its index, if that is free.
 */
function counterparts(
  earlier: readonly unknown[],
  later: readonly unknown[],
): (number | undefined)[] {
  const found = sharedValues(earlier, later).map(
    (counts) => [...counts].sort((a, b) => b[1] - a[1])[0]?.[0],
  );
  const taken = new Set(found);
  return found.map((source, at) => source ?? (taken.has(at) ? undefined : at));
}

/**
 * Counts, for each of `later` and by index in `earlier`, the values that it shares with only that
 * element, such as an id.
 */
function sharedValues(
  earlier: readonly unknown[],
  later: readonly unknown[],
): Map<number, number>[] {
  const owners = new Map<string, number | undefined>();
  for (const [at, element] of earlier.entries())
    for (const mark of marksOf(element)) owners.set(mark, owners.has(mark) ? undefined : at);
  return later.map((element) => {
    const counts = new Map<number, number>();
    for (const owner of marksOf(element).map((mark) => owners.get(mark)))
      if (owner !== undefined) counts.set(owner, (counts.get(owner) ?? 0) + 1);
    return counts;
  });
}

/** The values of an element by which it can be recognized, with their paths. */
function marksOf(value: unknown, path = ""): string[] {
  if (isContainer(value))
    return Object.entries(value).flatMap(([name, inner]) => marksOf(inner, `${path}/${name}`));
  return [identify(path, value)];
}

function identify(name: string, value: unknown): string {
  return `${JSON.stringify(name)}:${fingerprint(value)}`;
}

/** Maps each number to the indexes of the lists that contain it. */
function invert(lists: readonly (readonly number[])[]): Map<number, number[]> {
  const inverted = new Map<number, number[]>();
  for (const [at, list] of lists.entries())
    for (const item of list) inverted.set(item, [...(inverted.get(item) ?? []), at]);
  return inverted;
}

function isContainer(value: unknown): value is object {
  return isRecord(value) || Array.isArray(value);
}

function isPlain(value: object): boolean {
  return Object.getPrototypeOf(Object.getPrototypeOf(value) ?? {}) === null;
}

/** An assignment would take the name `__proto__` for the prototype. */
function setField(object: object, name: string, value: unknown): void {
  Object.defineProperty(object, name, {
    value,
    enumerable: true,
    writable: true,
    configurable: true,
  });
}
