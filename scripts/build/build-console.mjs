// Builds the web console and writes its files, compressed, into a module that the server imports.
// So every way to bundle or install the server includes them. Does nothing if no source file of the
// console has changed.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { isAbsolute, join, relative } from "node:path";
import { gzipSync } from "node:zlib";
import { root, withSlashes } from "../source-files.mjs";
import { CONSOLE_PACKAGES, packagesOf } from "./licenses-of.mjs";

const SOURCE = join(root, "packages/ops/console/src");
const GENERATED = join(SOURCE, "generated");
const INPUTS = join(GENERATED, "inputs.json");
/** The size limit of all files together, compressed, in bytes. */
const COMPRESSED_BYTES_MAX = 300_000;

/** Files that the build reads although no module imports them. */
const ALWAYS_READ = [
  "scripts/build/build-console.mjs",
  "packages/ops/console/src/index.html",
  "packages/ops/console/src/styles.css",
  "packages/ops/console/src/source.css",
  "packages/ops/console/src/lab/lab.css",
  "packages/ops/console/src/simulator/simulator.css",
  "packages/ops/console/src/pages/data.css",
  "packages/ops/console/src/pages/topology.css",
  "packages/ops/console/src/pages/keyspaces.css",
  "packages/ops/console/src/pages/queues.css",
  "pnpm-lock.yaml",
];

if (!isUpToDate()) await buildConsole();

async function buildConsole() {
  // An installation from Git inherits the application's NODE_ENV. With any other value, Vite makes
  // a development build, which contains the paths of this machine.
  process.env.NODE_ENV = "production";
  const { build } = await import("vite");
  const { output } = await build({
    configFile: false,
    logLevel: "warn",
    root: SOURCE,
    base: "/console/",
    resolve: {
      // The other build compiles functions, which the content security policy forbids.
      alias: { "msgpackr/unpack": "msgpackr/unpack-no-eval" },
    },
    oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
    // The content security policy allows no `data:` scripts, and the page needs no polyfill.
    build: {
      write: false,
      target: "es2025",
      assetsInlineLimit: 0,
      modulePreload: false,
      rolldownOptions: { checks: { pluginTimings: false } },
    },
  });
  const files = output.map((file) => {
    const content = file.type === "chunk" ? file.code : file.source;
    return [file.fileName, gzipSync(content, { level: 9 })];
  });
  const bytes = files.reduce((sum, [, { length }]) => sum + length, 0);
  if (bytes > COMPRESSED_BYTES_MAX) {
    throw new Error(`the console has ${bytes} bytes; the limit is ${COMPRESSED_BYTES_MAX}`);
  }
  mkdirSync(GENERATED, { recursive: true });
  const lines = files.map(([name, body]) => `  "${name}": "${body.toString("base64")}",\n`);
  writeFileSync(
    join(GENERATED, "files.ts"),
    `/** The files of the console, compressed with gzip, as base64. */\nexport const FILES: Readonly<Record<string, string>> = {\n${lines.join("")}};\n`,
  );
  writeFileSync(CONSOLE_PACKAGES, JSON.stringify(packagesOf(output)));
  const modules = output
    .flatMap(({ moduleIds = [] }) => moduleIds)
    .filter((id) => isAbsolute(id) && !withSlashes(id).includes("/node_modules/"))
    .map((id) => relative(root, id.split("?")[0]))
    .filter((path) => existsSync(join(root, path)));
  const inputs = [...new Set([...ALWAYS_READ, ...modules])].sort();
  writeFileSync(INPUTS, JSON.stringify(Object.fromEntries(inputs.map(withHash)), null, 2));
  console.log(`console: ${files.length} files, ${Math.round(bytes / 1000)} kB compressed`);
}

function isUpToDate() {
  if (!existsSync(INPUTS) || !existsSync(join(GENERATED, "files.ts"))) return false;
  const inputs = Object.entries(JSON.parse(readFileSync(INPUTS, "utf8")));
  return inputs.every(([path, hash]) => existsSync(join(root, path)) && withHash(path)[1] === hash);
}

function withHash(path) {
  const content = readFileSync(join(root, path));
  return [path, createHash("sha256").update(content).digest("base64")];
}
