/**
 * Lets `instanceof` accept instances from another copy of a class. The package `holdfast` contains
 * a copy of the SDK, and an application may use it alongside `@holdfast/client`.
 */
export function recognizeCopies(type: { readonly prototype: object }, name: string): void {
  const mark = Symbol.for(`holdfast.${name}`);
  Object.defineProperty(type.prototype, mark, { value: true });
  Object.defineProperty(type, Symbol.hasInstance, {
    value(this: unknown, value: unknown): boolean {
      // Subclasses inherit this method.
      if (this !== type) return Function.prototype[Symbol.hasInstance].call(this, value);
      return typeof value === "object" && value !== null && mark in value;
    },
  });
}
