/**
 * Learns from examples which types occur where in a decoded value. A round trip alone does not
 * prove enough: a decoder that confuses a text with a number would encode it the same way again.
 *
 * Positions are identified by their path. All elements of an array share one path. An object with a
 * `kind` has the same paths wherever it occurs, because it may be nested in objects of its kind.
 */
export class ValueShape {
  readonly #types = new Map<string, Set<string>>();

  constructor(examples: readonly unknown[]) {
    for (const example of examples) {
      visit(example, "", (path, type) => {
        const types = this.#types.get(path) ?? new Set();
        this.#types.set(path, types.add(type));
      });
    }
  }

  /** @throws Error if a position has a type that no example has there. */
  check(value: unknown): void {
    visit(value, "", (path, type) => {
      if (this.#types.get(path)?.has(type) === true) return;
      const known = [...(this.#types.get(path) ?? ["no value"])].join(" or ");
      throw new Error(`${path || "the value"}: expected ${known}, found ${type}`);
    });
  }
}

function visit(value: unknown, path: string, onType: (path: string, type: string) => void): void {
  const type = typeOf(value);
  onType(path, type);
  if (type === "list") {
    for (const item of value as readonly unknown[]) visit(item, `${path}[]`, onType);
    return;
  }
  if (type !== "record") return;
  const { kind } = value as { readonly kind?: unknown };
  if (typeof kind === "string") onType(path, `a ${kind}`);
  const within = typeof kind === "string" ? `<${kind}>` : path;
  for (const [name, field] of Object.entries(value as object))
    visit(field, `${within}.${name}`, onType);
}

/** Numbers that are not safe integers count as another type. */
function typeOf(value: unknown): string {
  if (value === null) return "null";
  if (value instanceof Uint8Array) return "bytes";
  if (Array.isArray(value)) return "list";
  if (typeof value === "object") return "record";
  if (typeof value !== "number") return typeof value;
  return Number.isSafeInteger(value) ? "integer" : `number like ${value}`;
}
