import { invalidArgument } from "./request-error.ts";

/** The values that a field may have. */
export interface Rule {
  /** Completes "must be ...". */
  readonly expected: string;
  accepts(value: unknown): boolean;
}

/** A rule for each field of `Shape`. The compiler rejects a missing or an additional one. */
export type Fields<Shape> = Readonly<Record<keyof Shape, Rule>>;

/**
 * Rejects unknown fields and invalid values. A known field that is `undefined` counts as absent.
 * Errors name the object by `what`. They never echo a value, because it may be a secret.
 *
 * @throws RequestError `INVALID_ARGUMENT`
 */
export function checkFields(
  what: string,
  given: unknown,
  fields: Readonly<Record<string, Rule>>,
): void {
  if (!isRecord(given)) throw invalidArgument(`${what} must be an object, got ${typeOf(given)}`);
  for (const name in given) {
    const rule = Object.hasOwn(fields, name) ? fields[name] : undefined;
    if (rule === undefined) {
      const known = Object.keys(fields).join(", ");
      throw invalidArgument(`unknown field ${JSON.stringify(name)} in ${what}; expected ${known}`);
    }
    const value = given[name];
    if (value !== undefined && !rule.accepts(value))
      throw invalidArgument(`${name} in ${what} must be ${rule.expected}`);
  }
}

/** The fields of each member of a union, by its `kind`. */
export type FieldsByKind<Union extends { readonly kind: string }> = {
  readonly [Kind in Union["kind"]]: Fields<Extract<Union, { readonly kind: Kind }>>;
};

/** Like {@link checkFields}, for a member of a union. */
export function checkKind(
  what: string,
  given: unknown,
  kinds: Readonly<Record<string, Readonly<Record<string, Rule>>>>,
): void {
  const kind = isRecord(given) ? given["kind"] : undefined;
  const fields = typeof kind === "string" && Object.hasOwn(kinds, kind) ? kinds[kind] : undefined;
  if (fields === undefined)
    throw invalidArgument(`the kind of ${what} must be ${oneOf(...Object.keys(kinds)).expected}`);
  checkFields(what, given, fields);
}

/** False for arrays, promises, signals and other built-in objects. */
export function isRecord(given: unknown): given is Readonly<Record<string, unknown>> {
  return Object.prototype.toString.call(given) === "[object Object]";
}

/** Also accepts a `Uint8Array` of another realm, as in `vm` contexts and some test runners. */
export function isBytes(given: unknown): given is Uint8Array {
  return given instanceof Uint8Array || typeOf(given) === "Uint8Array";
}

/** Such as `Number`, `Null` or `Promise`. */
function typeOf(given: unknown): string {
  return Object.prototype.toString.call(given).slice("[object ".length, -1);
}

export function rule(expected: string, accepts: Rule["accepts"]): Rule {
  return { expected, accepts };
}

export function oneOf(...values: readonly string[]): Rule {
  const quoted = values.map((value) => `"${value}"`).join(", ");
  return rule(`one of ${quoted}`, (value) => values.includes(value as string));
}

export const BOOLEAN: Rule = rule("true or false", (value) => typeof value === "boolean");
export const TEXT: Rule = rule("text", (value) => typeof value === "string");
export const BYTES: Rule = rule(
  "a string or a Uint8Array",
  (value) => typeof value === "string" || isBytes(value),
);
export const INTEGER: Rule = rule("an integer", Number.isSafeInteger);
export const COUNT: Rule = rule(
  "an integer of at least 0",
  (value) => Number.isSafeInteger(value) && (value as number) >= 0,
);
export const POSITIVE: Rule = rule(
  "an integer of at least 1",
  (value) => COUNT.accepts(value) && value !== 0,
);
export const BIGINT: Rule = rule("a bigint", (value) => typeof value === "bigint");
export const ARRAY: Rule = rule("an array", Array.isArray);
export const RECORD: Rule = rule("an object", isRecord);
export const SIGNAL: Rule = rule(
  "an AbortSignal",
  (value) =>
    typeof value === "object" &&
    value !== null &&
    "aborted" in value &&
    "addEventListener" in value,
);
export const FUNCTION: Rule = rule("a function", (value) => typeof value === "function");
