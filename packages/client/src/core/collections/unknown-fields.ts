import { isRecord } from "../fields.ts";
import { fingerprint, TRIED_FIELDS_MAX } from "./stored-json.ts";

type Fields = Record<string, unknown>;
type Path = readonly (string | number)[];
/** Validates JSON, and returns a fingerprint of the schema's output. */
type Read = (json: unknown) => Promise<string | undefined>;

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
  /** Each unknown field's name and value. */
  readonly #all = new Set<string>();
  /** The objects that the update function has got with all their fields. */
  readonly #complete = new WeakSet<object>();

  private constructor(root: Part) {
    this.#root = root;
    for (const { stored, unknown } of partsOf(root))
      for (const name of unknown) this.#all.add(identify(name, stored[name]));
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
   * @returns the paths of rebuilt array elements, which may or may not succeed a stored one
   */
  restore(updated: unknown, json: unknown): Path[] {
    return this.#restore(updated, json, this.#root, []);
  }

  #copy({ stored, output, unknown, children }: Part): unknown {
    // A copy would break an instance of a class.
    if (!Array.isArray(output) && !isPlain(output)) return output;
    const copy = (Array.isArray(output) ? [...output] : { ...output }) as Fields;
    for (const [name, child] of children) setField(copy, name, this.#copy(child));
    for (const name of unknown) setField(copy, name, JSON.parse(JSON.stringify(stored[name])));
    this.#complete.add(copy);
    return copy;
  }

  #restore(updated: unknown, json: unknown, part: Part | undefined, path: Path): Path[] {
    if (Array.isArray(updated) && Array.isArray(json))
      return this.#restoreElements(updated, json, part, path);
    if (!isRecord(updated) || !isRecord(json)) return [];
    const ambiguous = Object.keys(json).flatMap((name) =>
      this.#restore(updated[name], json[name], part?.children.get(name), [...path, name]),
    );
    for (const [name, value] of Object.entries(updated))
      if (!Object.hasOwn(json, name) && this.#all.has(identify(name, value)))
        setField(json, name, value);
    for (const name of this.#missing(updated, part)) setField(json, name, part?.stored[name]);
    return ambiguous;
  }

  #restoreElements(
    updated: unknown[],
    json: unknown[],
    part: Part | undefined,
    path: Path,
  ): Path[] {
    const before = Array.isArray(part?.output) ? part.output : [];
    const sources = counterparts(before, updated);
    const kept = new Set(
      sources.filter(
        (source, at) => this.#missing(updated[at], part?.children.get(`${source}`)).length === 0,
      ),
    );
    return updated.flatMap((element, at) => {
      const source = part?.children.get(`${sources[at]}`);
      if (this.#missing(element, source).length === 0)
        return this.#restore(element, json[at], source, [...path, at]);
      // If another element has the fields, this one is new.
      const inside = this.#restore(element, json[at], undefined, [...path, at]);
      return kept.has(sources[at]) ? inside : [[...path, at]];
    });
  }

  /** The unknown fields of a stored object that its rebuilt form lacks. */
  #missing(updated: unknown, part: Part | undefined): readonly string[] {
    if (!isRecord(updated) || this.#complete.has(updated)) return [];
    return part?.unknown.filter((name) => !Object.hasOwn(updated, name)) ?? [];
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
    return found !== wanted;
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
 * the most values that no other has, such as an id. Without any, it keeps its index, if that is
 * free.
 */
function counterparts(
  earlier: readonly unknown[],
  later: readonly unknown[],
): (number | undefined)[] {
  const owners = new Map<string, number | undefined>();
  for (const [at, element] of earlier.entries())
    for (const mark of marksOf(element)) owners.set(mark, owners.has(mark) ? undefined : at);
  const found = later.map((element) => {
    const votes = marksOf(element).flatMap((mark) => owners.get(mark) ?? []);
    const count = (at: number): number => votes.filter((vote) => vote === at).length;
    return votes.toSorted((a, b) => count(b) - count(a))[0];
  });
  const taken = new Set(found);
  return found.map((source, at) => source ?? (taken.has(at) ? undefined : at));
}

/** The values of an element by which it can be recognized, with their paths. */
function marksOf(value: unknown, path = ""): string[] {
  if (isRecord(value) || Array.isArray(value))
    return Object.entries(value).flatMap(([name, inner]) => marksOf(inner, `${path}/${name}`));
  return [identify(path, value)];
}

function identify(name: string, value: unknown): string {
  return `${JSON.stringify(name)}:${fingerprint(value)}`;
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
