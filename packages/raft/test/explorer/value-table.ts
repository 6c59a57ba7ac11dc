import { TupleSet } from "./tuple-set.ts";

/**
 * Numbers trees of objects, so that equal trees have the same number, and copies them back. It sees
 * only public fields. Two references to one mutable object would become two objects.
 */
export class ValueTable {
  /** Each is a prototype followed by the elements, or by the keys and values. */
  readonly #objects = new TupleSet();
  /** Primitives, functions, frozen objects and prototypes. Their numbers are negative. */
  readonly #constants: unknown[] = [];
  readonly #constantNumbers = new Map<unknown, number>();

  add(value: unknown): number {
    if (typeof value !== "object" || value === null || Object.isFrozen(value)) {
      return this.#addConstant(value);
    }
    const tuple = [this.#addConstant(Object.getPrototypeOf(value))];
    if (Array.isArray(value) || value instanceof Uint8Array || value instanceof Map) {
      for (const element of value) tuple.push(this.add(element));
    } else if (Symbol.iterator in value) {
      throw new Error(`the explorer cannot copy a ${value.constructor.name}`);
    } else {
      for (const key in value) tuple.push(this.#addConstant(key), this.add(value[key as never]));
    }
    return this.#objects.add(tuple);
  }

  copy(number: number): unknown {
    if (number < 0) return this.#constants[-number - 1];
    const tuple = this.#objects.at(number);
    const prototype = this.copy(tuple[0] as number) as object;
    const parts: unknown[] = [];
    for (let at = 1; at < tuple.length; at++) parts.push(this.copy(tuple[at] as number));
    if (prototype === Array.prototype) return parts;
    if (prototype === Uint8Array.prototype) return new Uint8Array(parts as number[]);
    if (prototype === Map.prototype) return new Map(parts as [unknown, unknown][]);
    const object = Object.create(prototype);
    for (let at = 0; at < parts.length; at += 2) object[parts[at] as string] = parts[at + 1];
    return object;
  }

  #addConstant(value: unknown): number {
    let number = this.#constantNumbers.get(value);
    if (number === undefined) {
      number = -this.#constants.push(value);
      this.#constantNumbers.set(value, number);
    }
    return number;
  }
}
