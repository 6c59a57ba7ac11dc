import { closeSync, openSync, readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { setFlagsFromString } from "node:v8";
import { compileFunction, constants } from "node:vm";

const PARAMETERS = ["exports", "require", "module", "__filename", "__dirname"];

/**
 * V8 compiles all functions of a file that starts with this line at once, instead of at their first
 * calls (decision 44).
 */
export const COMPILE_AT_LOAD = "// The loader compiles all functions of this file at once.\n";

/**
 * Runs a file of the bundle, and the files beside it when it requires them. Unlike `require`, it
 * opens all files first: a node loads some of them only when a request needs them, and an upgrade
 * may have deleted them by then.
 */
export function loadBundle(main) {
  const opened = openFiles(dirname(main));
  const loaded = new Map();
  const load = (file) => {
    const known = loaded.get(file);
    if (known !== undefined) return known.exports;
    const module = { exports: {} };
    loaded.set(file, module);
    const run = compile(file, readOnce(opened.get(file)));
    run.call(module.exports, module.exports, requireFor(file, load), module, file, dirname(file));
    return module.exports;
  };
  return load(main);
}

function openFiles(directory) {
  const paths = readdirSync(directory)
    .filter((name) => name.endsWith(".js"))
    .map((name) => join(directory, name));
  return new Map(paths.map((path) => [path, openSync(path)]));
}

function readOnce(opened) {
  // The files are in ASCII, which Node reads fastest as latin1.
  const text = readFileSync(opened, "latin1");
  closeSync(opened);
  return text;
}

function compile(file, text) {
  const isEager = text.startsWith(COMPILE_AT_LOAD);
  if (isEager) setFlagsFromString("--no-lazy");
  try {
    return compileFunction(text, PARAMETERS, {
      filename: file,
      importModuleDynamically: constants.USE_MAIN_CONTEXT_DEFAULT_LOADER,
    });
  } finally {
    // With other flags, Node cannot use the code cache of its own modules.
    if (isEager) setFlagsFromString("--lazy");
  }
}

function requireFor(file, load) {
  const nodeRequire = createRequire(file);
  const require = (id) => (id.startsWith("./") ? load(join(dirname(file), id)) : nodeRequire(id));
  return Object.assign(require, nodeRequire);
}
