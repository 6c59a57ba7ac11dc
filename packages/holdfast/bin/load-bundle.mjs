import { closeSync, fstatSync, openSync, readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { setFlagsFromString } from "node:v8";
import { compileFunction, constants } from "node:vm";

const PARAMETERS = ["exports", "require", "module", "__filename", "__dirname"];
/** Smaller files wait in memory. Kept open, they would take over 100 file descriptors. */
const KEPT_OPEN_BYTES_MIN = 32 * 1024;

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
    const run = compile(file, opened.get(file)());
    opened.delete(file);
    run.call(module.exports, module.exports, requireFor(file, load), module, file, dirname(file));
    return module.exports;
  };
  return load(main);
}

function openFiles(directory) {
  const paths = readdirSync(directory)
    .filter((name) => name.endsWith(".js"))
    .map((name) => join(directory, name));
  return new Map(paths.map((path) => [path, openFile(path)]));
}

/** Returns a function that returns the file's text. Call it at most once. */
function openFile(path) {
  const descriptor = openSync(path);
  if (fstatSync(descriptor).size >= KEPT_OPEN_BYTES_MIN) return () => readOnce(descriptor);
  const text = readOnce(descriptor);
  return () => text;
}

function readOnce(opened) {
  // The files are in ASCII, which Node reads fastest as latin1.
  const text = readFileSync(opened, "latin1");
  closeSync(opened);
  return text;
}

function compile(file, text) {
  // Bun has no V8.
  const isEager = text.startsWith(COMPILE_AT_LOAD) && !("bun" in process.versions);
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
