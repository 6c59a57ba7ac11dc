import { cachedScript } from "./code-cache.mjs";

// An `import` would also load the parts of these modules that Node loads on demand.
const { closeSync, fstatSync, openSync, readdirSync, readFileSync } =
  process.getBuiltinModule("node:fs");
const { createRequire } = process.getBuiltinModule("node:module");
const { basename, dirname, sep } = process.getBuiltinModule("node:path");
const { setFlagsFromString } = process.getBuiltinModule("node:v8");
const { constants, Script } = process.getBuiltinModule("node:vm");

const HEAD = Buffer.from("(function (exports, require, module, __filename, __dirname) {\n");
const TAIL = Buffer.from("\n})");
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
  const directory = dirname(main);
  const names = readdirSync(directory).filter((name) => name.endsWith(".js"));
  const opened = new Map(names.map((name) => [name, openFile(directory + sep + name)]));
  const loaded = new Map();
  const nodeRequire = createRequire(main);
  const require = (id) => (id.startsWith("./") ? load(id.slice("./".length)) : nodeRequire(id));
  Object.assign(require, nodeRequire);
  const load = (name) => {
    const known = loaded.get(name);
    if (known !== undefined) return known.exports;
    // scripts/build/bundle-command.mjs adds the code that reads `isCommand`.
    const module = { exports: {}, isCommand: true };
    loaded.set(name, module);
    const file = directory + sep + name;
    const run = compile(file, opened.get(name)()).runInThisContext();
    opened.delete(name);
    run.call(module.exports, module.exports, require, module, file, directory);
    return module.exports;
  };
  return load(basename(main));
}

/** Returns a function that returns the file's bytes. Call it at most once. */
function openFile(path) {
  const descriptor = openSync(path);
  if (fstatSync(descriptor).size >= KEPT_OPEN_BYTES_MIN) return () => readOnce(descriptor);
  const bytes = readOnce(descriptor);
  return () => bytes;
}

function readOnce(opened) {
  const bytes = readFileSync(opened);
  closeSync(opened);
  return bytes;
}

/** The files are in ASCII, which Node decodes fastest as latin1. */
function compile(file, bytes) {
  const source = Buffer.concat([HEAD, bytes, TAIL]);
  const options = {
    filename: file,
    lineOffset: -1,
    importModuleDynamically: constants.USE_MAIN_CONTEXT_DEFAULT_LOADER,
  };
  const start = bytes.toString("latin1", 0, COMPILE_AT_LOAD.length);
  // Bun has no V8.
  if (start !== COMPILE_AT_LOAD || "bun" in process.versions) return cachedScript(source, options);
  // A cache might lack some of this file's functions.
  setFlagsFromString("--no-lazy");
  try {
    return new Script(source.toString("latin1"), options);
  } finally {
    // With other flags, Node cannot use the code cache of its own modules.
    setFlagsFromString("--lazy");
  }
}
