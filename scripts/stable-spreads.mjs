import { parseSync, Visitor } from "rolldown/utils";

/**
 * Rewrites each `{ ...a, b }` of a script as `{ ...null, ...a, b }`, which has the same value
 * (decision 44).
 *
 * Node 20 clones the first object of such a literal, and gives the clone a new hidden class each
 * time that it adds a property. That takes a microsecond, and every function that reads the object
 * misses its inline caches.
 */
export function withStableSpreads(code) {
  const starts = [];
  const { program, errors } = parseSync("bundle.js", code, { sourceType: "commonjs" });
  if (errors.length > 0) throw new Error(`the bundle cannot be parsed: ${errors[0].message}`);
  new Visitor({
    ObjectExpression({ properties: [first, second] }) {
      if (first?.type === "SpreadElement" && second !== undefined) starts.push(first.start);
    },
  }).visit(program);
  starts.sort((a, b) => a - b);
  return [0, ...starts].map((from, at) => code.slice(from, starts[at])).join("...null, ");
}
