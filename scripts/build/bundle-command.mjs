// Bundles the command: a node starts faster if it loads a dozen files instead of a
// thousand (decision 12).
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { rolldown } from "rolldown";
import { COMPILE_AT_LOAD } from "../../packages/holdfast/bin/load-bundle.mjs";
import { dependencyDirectory, root, withSlashes } from "../source-files.mjs";
import { bundlerCheck, TARGET } from "./bundler-check.mjs";
import { findCommit } from "./find-commit.mjs";
import { CONSOLE_PACKAGES, licensesOf, packagesOf } from "./licenses-of.mjs";

const at = (path) => fileURLToPath(new URL(`../../packages/holdfast/${path}`, import.meta.url));
const DIRECTORY = at("bundle");
const FILES = join(DIRECTORY, "files");

/**
 * What bundled packages read from their own directories. Copies of it make the bundle independent
 * of the installed packages.
 */
const FILES_OF_PACKAGES = {
  "classic-level": ["package.json", "prebuilds"],
};
/** This package finds the binary for the platform beside its own installed directory. */
const INSTALLED_PACKAGES = ["msgpackr-extract"];

/** A `require` that the bundler of an application does not follow: it cannot bundle a binary. */
const HIDDEN_REQUIRE = 'require("node:module").createRequire(__filename)';

/** koffi finds the binary for the platform among its own dependencies, so it stays external. */
function withHiddenBinaries(code) {
  return code.replaceAll('require("koffi")', `${HIDDEN_REQUIRE}("koffi")`);
}

/** The source of each copy, by its path. */
const copies = new Map();
/** Lets bundled packages find these files. */
const filesOfPackages = {
  name: "files-of-packages",
  transform(code, nativeId) {
    const id = withSlashes(nativeId);
    if (id.endsWith("/auth/src/hash-thread.ts")) {
      return code.replace('"bcryptjs"', '"./files/bcryptjs/umd/index.js"');
    }
    const [, directory, name, path] =
      /^(.*\/node_modules\/((?:@[^/]+\/)?[^/]+))\/(.*)$/.exec(id) ?? [];
    if (INSTALLED_PACKAGES.includes(name)) {
      const manifest = JSON.stringify(`${name}/package.json`);
      return withDirectory(
        code,
        `require("node:path").dirname(${HIDDEN_REQUIRE}.resolve(${manifest}))`,
      );
    }
    if (!(name in FILES_OF_PACKAGES)) return undefined;
    for (const file of FILES_OF_PACKAGES[name]) {
      copies.set(join(FILES, name, file), join(directory, file));
    }
    const there = JSON.stringify(`./files/${name}/${dirname(path)}`);
    return withDirectory(code, `require("node:path").join(__dirname, ${there})`);
  },
};

const OTEL_API = "@opentelemetry/api";
/** Unless a preloaded module has registered a provider, the CLI need not load a second copy. */
const IS_UNTRACED_COMMAND =
  'module.isCommand && !(Symbol.for("opentelemetry.js.api.1") in globalThis)';
/**
 * Gives the SDK the application's copy of the OpenTelemetry API. The bundled one ignores a provider
 * that an older version has registered, so it is only the fallback.
 */
const applicationsTraces = {
  name: "applications-traces",
  transform(code, id) {
    if (!withSlashes(id).endsWith("/client/src/node/call-spans.ts")) return undefined;
    const load = `(() => { if (${IS_UNTRACED_COMMAND}) return bundled; try { return ${HIDDEN_REQUIRE}("${OTEL_API}"); } catch { return bundled; } })()`;
    const changed = code.replace(
      new RegExp(`^import (\\{[^}]*\\}) from "${OTEL_API}";`, "m"),
      (_, names) =>
        `import * as bundled from "${OTEL_API}"; const ${names.replace(/\btype \w+,?/g, "")} = ${load};`,
    );
    if (changed === code) throw new Error(`${id} no longer imports ${OTEL_API}`);
    return changed;
  },
};

function withDirectory(code, expression) {
  return code.replace(/\b__dirname\b/g, () => expression);
}

/**
 * Escapes all other characters than ASCII. Node reads such a file several times faster, and V8
 * stores its text in half the memory.
 */
function escapeNonAscii(code, path) {
  const escaped = /\\[^\0-\x7f]/.exec(code);
  if (escaped !== null) throw new Error(`${path}: remove the backslash of ${escaped[0]}`);
  const toEscape = (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`;
  return code.replace(/[^\0-\x7f]/g, toEscape);
}

/** The packages whose code runs between the crash of a leader and the next write. */
const FAILOVER_PACKAGES =
  /\/packages\/(raft|storage|transport|store\/(api|keyspaces|replica|replica-host|state-machine))\/src\//;

/**
 * Whether more than a third of a file's modules belong to these packages. The other files consist
 * mostly of libraries.
 */
function runsInFailover(moduleIds) {
  return (
    3 * moduleIds.filter((id) => FAILOVER_PACKAGES.test(withSlashes(id))).length > moduleIds.length
  );
}

const TOOLS = /\/packages\/testing\/[^/]+\/src\//;
const SERVING = /\/packages\/(ops\/cli|store\/(embedded|server))\/src\//;

const CLI_MAIN = /\/packages\/ops\/cli\/src\/main\.ts$/;
const CONFIG_PARSERS = /\/node_modules\/(yaml|zod)\//;

/** Throws if a file with a module that matches `from` loads one that matches `to` statically. */
function checkApart(chunks, from, to, problem) {
  const has = (pattern) => (chunk) => chunk.moduleIds.some((id) => pattern.test(withSlashes(id)));
  const loaded = new Set(chunks.filter(has(from)));
  for (const { imports } of loaded)
    for (const chunk of chunks) if (imports.includes(chunk.fileName)) loaded.add(chunk);
  const found = [...loaded].find(has(to));
  if (found !== undefined)
    throw new Error(`${problem} in ${found.fileName}: use import() for them`);
}

const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
const build = { version, commit: findCommit(root) };

const bundle = await rolldown({
  input: [
    "../ops/cli/src/main.ts",
    "src/index.ts",
    "src/keyv.ts",
    "src/unstorage.ts",
    "src/testing.ts",
    "../store/embedded/src/member-thread.ts",
  ].map(at),
  platform: "node",
  external: ["koffi"],
  // packages/shared/base/src/build.ts reads it.
  transform: { target: TARGET, define: { HOLDFAST_BUILD: JSON.stringify(build) } },
  plugins: [filesOfPackages, applicationsTraces],
  // The packages' index files form cycles of chunks, which rule out this optimization.
  experimental: { chunkOptimization: { avoidRedundantChunkLoads: false } },
});
const { output } = await bundle.write({
  dir: DIRECTORY,
  format: "cjs",
  cleanDir: true,
  // V8 keeps the text of each loaded file on its heap.
  comments: { jsdoc: false },
  dynamicImportInCjs: false,
  banner: bundlerCheck("holdfast"),
});
await bundle.close();
checkApart(output, SERVING, TOOLS, "a serving node would load the tools");
checkApart(output, CLI_MAIN, CONFIG_PARSERS, "every command would load yaml and zod");
if (copies.size === 0)
  throw new Error("the bundle lacks LevelDB's addon: no module of classic-level matched");
for (const [copy, source] of copies) cpSync(source, copy, { recursive: true });
const bundled = [...packagesOf(output), ...JSON.parse(readFileSync(CONSOLE_PACKAGES, "utf8"))];
writeFileSync(join(DIRECTORY, "THIRD-PARTY-LICENSES.txt"), licensesOf(bundled));
for (const { fileName, moduleIds } of output) {
  const path = join(DIRECTORY, fileName);
  const code = withHiddenBinaries(escapeNonAscii(readFileSync(path, "utf8"), path));
  writeFileSync(path, runsInFailover(moduleIds) ? COMPILE_AT_LOAD + code : code);
}
// The package consists of ES modules, the bundle of CommonJS modules.
writeFileSync(join(DIRECTORY, "package.json"), '{ "type": "commonjs" }\n');
// A thread loads this package, so it stays a file of its own.
for (const file of ["umd/index.js", "LICENSE"]) {
  cpSync(join(dependencyDirectory("bcryptjs", "store/auth"), file), join(FILES, "bcryptjs", file));
}
