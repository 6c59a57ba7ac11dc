/** The syntax of the bundles. Not every bundler that applications use can parse `using`. */
export const TARGET = "es2025";

/**
 * Returns the banner for the entry points of a package. In an ES module from esbuild, each
 * `require` of a module of Node fails, with a message that names no remedy.
 */
export function bundlerCheck(name) {
  const message = `${name} consists of CommonJS modules, which this bundle cannot load; bundle with --format=cjs, or mark ${name} as external`;
  const check = `try { require("node:os"); } catch (cause) { throw new Error("${message}", { cause }); }`;
  return ({ isEntry }) => (isEntry ? check : "");
}
