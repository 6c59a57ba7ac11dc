import { MalformedCommandError } from "./message-codec.ts";

/** The fields of one value, by position. */
export type Fields = readonly unknown[];

const INT64_MAX = 0x7fff_ffff_ffff_ffffn;

/** Checks that `value` is an array of `min` to `max` fields. */
export function fieldsOf(value: unknown, what: string, min: number, max: number = min): Fields {
  const fields = listOf(value, what);
  if (fields.length < min || fields.length > max) {
    const expected = min === max ? `${min}` : `${min}-${max}`;
    throw new MalformedCommandError(`${what}: expected ${expected} fields, found ${fields.length}`);
  }
  return fields;
}

export function listOf(value: unknown, what: string): readonly unknown[] {
  if (!Array.isArray(value)) throw unexpected(value, what, "an array");
  return value;
}

/** Reads a field, or returns `fallback` if the field is missing. */
export function optional<Value>(
  read: (fields: Fields, at: number, what: string) => Value,
  fields: Fields,
  at: number,
  what: string,
  fallback: Value,
): Value {
  return fields[at] === undefined ? fallback : read(fields, at, what);
}

export function bytesAt(fields: Fields, at: number, what: string): Uint8Array {
  const value = fields[at];
  if (!(value instanceof Uint8Array)) throw unexpected(value, what, "bytes");
  return value;
}

/** An integer from 0 to 2^53 - 1. */
export function countAt(fields: Fields, at: number, what: string): number {
  const value = integerAt(fields, at, what);
  if (value < 0) throw unexpected(value, what, "a number of at least 0");
  return value;
}

/** An integer between -(2^53 - 1) and 2^53 - 1. */
export function integerAt(fields: Fields, at: number, what: string): number {
  const value = fields[at];
  if (typeof value === "number") return value;
  if (typeof value !== "bigint") throw unexpected(value, what, "an integer");
  const number = Number(value);
  if (!Number.isSafeInteger(number)) throw unexpected(value, what, "a number below 2^53");
  return number;
}

export function bigintAt(fields: Fields, at: number, what: string): bigint {
  const value = fields[at];
  if (typeof value === "number") return BigInt(value);
  if (typeof value !== "bigint") throw unexpected(value, what, "an integer");
  if (value > INT64_MAX) throw unexpected(value, what, "a number below 2^63");
  return value;
}

/** Rejects 0, which means "no lease" in a key. */
export function leaseIdAt(fields: Fields, at: number): bigint {
  const id = bigintAt(fields, at, "lease");
  if (id === 0n) throw new MalformedCommandError("lease: 0 is not a valid id");
  return id;
}

export function booleanAt(fields: Fields, at: number, what: string): boolean {
  const value = fields[at];
  if (typeof value !== "boolean") throw unexpected(value, what, "true or false");
  return value;
}

/** A bit set in which only the bits of `mask` may be set. A missing field is 0. */
export function flagsAt(fields: Fields, at: number, what: string, mask: number): number {
  const value = optional(countAt, fields, at, what, 0);
  if (value > mask || (value & ~mask) !== 0) throw unexpected(value, what, "known flags");
  return value;
}

/** The element of `choices` with the field's number. A missing field selects the first choice. */
export function choiceAt<Choice>(
  fields: Fields,
  at: number,
  what: string,
  choices: readonly Choice[],
): Choice {
  const choice = choices[optional(countAt, fields, at, what, 0)];
  if (choice === undefined) throw unexpected(fields[at], what, `0 to ${choices.length - 1}`);
  return choice;
}

/**
 * Decodes each item of a list; errors name the item's position. A closure for each item would make
 * large lists ten times slower.
 */
export function readEach<Item>(
  items: readonly unknown[],
  what: string,
  read: (value: unknown) => Item,
): Item[] {
  const found: Item[] = [];
  try {
    for (const item of items) found.push(read(item));
  } catch (error) {
    if (error instanceof MalformedCommandError) throw error.within(`${what} ${found.length}`);
    throw error;
  }
  return found;
}

function unexpected(value: unknown, what: string, expected: string): MalformedCommandError {
  return new MalformedCommandError(`${what}: expected ${expected}, found ${describe(value)}`);
}

function describe(value: unknown): string {
  if (value === undefined || value === null) return "nothing";
  if (value instanceof Uint8Array) return `${value.length} bytes`;
  if (Array.isArray(value)) return `an array of ${value.length}`;
  return String(value);
}
