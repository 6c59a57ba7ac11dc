// Checks that packages import only lower packages, and that package.json lists exactly the imported
// ones. Also checks that each package has a short README and its tests in the right place, and that
// the SDK's folders form layers.
import { existsSync, readFileSync } from "node:fs";
import { basename, join, posix } from "node:path";
import { importsOf, packageDirectories, readJson, root, sourceFiles } from "../source-files.mjs";

// The packages from the lowest to the highest, and what the source of each may import.
const MAY_IMPORT = {
  base: [],
  certificates: ["base"],
  checker: ["base"],
  raft: ["base"],
  protocol: ["base"],
  "state-machine": ["base", "protocol"],
  storage: ["base", "raft"],
  "grpc-http2": ["base"],
  transport: ["base", "certificates", "raft", "protocol", "storage", "grpc-http2"],
  replica: ["base", "raft", "protocol", "state-machine", "storage", "transport"],
  api: ["base", "raft", "protocol", "state-machine", "storage", "replica"],
  keyspaces: ["base", "raft", "storage", "transport", "replica"],
  config: ["base"],
  backup: [
    "base",
    "raft",
    "state-machine",
    "storage",
    "protocol",
    "replica",
    "keyspaces",
    "transport",
    "config",
  ],
  auth: ["base", "state-machine", "storage", "protocol", "grpc-http2", "replica", "api", "config"],
  "replica-host": [
    "base",
    "raft",
    "protocol",
    "state-machine",
    "storage",
    "transport",
    "replica",
    "api",
    "keyspaces",
    "backup",
  ],
  client: ["protocol"],
  sim: [
    "replica-host",
    "base",
    "checker",
    "raft",
    "state-machine",
    "storage",
    "protocol",
    "replica",
    "api",
    "keyspaces",
    "transport",
    "backup",
    "client",
  ],
  health: ["base", "client"],
  console: ["base", "raft", "client", "health"],
  server: [
    "replica-host",
    "base",
    "certificates",
    "raft",
    "state-machine",
    "storage",
    "protocol",
    "grpc-http2",
    "replica",
    "api",
    "keyspaces",
    "transport",
    "backup",
    "auth",
    "config",
    "console",
  ],
  embedded: ["base", "storage", "api", "replica-host", "config", "backup", "client", "server"],
  "kubernetes-controller": ["base", "certificates", "config", "client"],
  testkit: ["base", "config", "client"],
  chaos: ["base", "checker", "config", "client", "testkit"],
  cli: [
    "base",
    "certificates",
    "backup",
    "config",
    "client",
    "server",
    "storage",
    "health",
    "chaos",
  ],
  holdfast: ["client", "embedded", "testkit"],
};

// The SDK's folders from the lowest layer to the highest. A folder may import only lower layers.
const SDK = "packages/client/src";
const SDK_LAYERS = [
  ["core/base"],
  ["core/calls"],
  ["core/cluster", "core/functions"],
  ["core/connection"],
  ["core/keys"],
  ["core/watches"],
  ["core/leases"],
  ["core/transactions"],
  ["core/locks", "core/collections"],
  ["core/queues"],
  ["core"],
  ["node"],
  ["grpc"],
  ["."],
];

// Only tests and the simulator may import these: disks that lose data, fuzzing, and sample
// commands.
const FOR_TESTS = ["@holdfast/storage/faults", "@holdfast/base/fuzz", "@holdfast/protocol/samples"];

// These packages must not depend on `store/`, not even through another package.
const CORE = ["raft", "storage", "transport", "client"];

// These packages run without Node's modules.
const PURE = ["state-machine", "replica", "api", "keyspaces", "replica-host"];

// The only entry points of these packages that run without Node's modules too.
const PURE_ENTRY_POINTS = ["@holdfast/protocol/commands", "@holdfast/transport/interface"];

const VAGUE_NAME = /\b(utils?|helpers?|common|types|misc|manager)(\.test)?\.ts$/;

const rows = Object.keys(MAY_IMPORT);
const directories = new Map(packageDirectories().map((path) => [basename(path), path]));
const problems = [...directories]
  .filter(([name]) => !rows.includes(name))
  .map(([, path]) => `${path} has no row in scripts/lint/check-layers.mjs`);

for (const [row, name] of rows.entries()) {
  const directory = directories.get(name);
  const { dependencies, devDependencies } = readJson(`${directory}/package.json`);
  const allowed = MAY_IMPORT[name];
  const inSource = new Set();
  const inTests = new Set();
  for (const path of sourceFiles(directory)) {
    if (VAGUE_NAME.test(path)) problems.push(`${path}: name the file after what it contains`);
    if (isMisplacedTest(path))
      problems.push(`${path}: name the test after the file beside it, or move it to test/`);
    const isTest = path.endsWith(".test.ts") || path.startsWith(`${directory}/test/`);
    if (!isTest) problems.push(...escapingImports(path, directory));
    for (const [target, imported] of importsOf(path)) {
      if (imported === name) continue;
      (isTest ? inTests : inSource).add(imported);
      if (isTest || (allowed.includes(imported) && mayImport(name, target))) continue;
      problems.push(`${path}: ${name} must not import ${target}`);
    }
  }
  const lower = [...rows.slice(0, row), "testkit"];
  const declared = packagesIn(dependencies);
  problems.push(
    ...readmeProblems(`${directory}/README.md`),
    ...beyond(allowed, lower, (one) => `the row of ${name} names ${one}, which is not lower`),
    ...beyond(inTests, lower, (one) => `tests in ${directory} import ${one}, which is not lower`),
    ...beyond(inSource, declared, (one) => `${directory}/package.json does not list ${one}`),
    ...beyond(declared, inSource, (one) => `${directory}/package.json lists ${one}, not imported`),
    ...beyond(
      inTests,
      [...declared, ...packagesIn(devDependencies)],
      (one) => `${directory}/package.json does not list ${one}, which tests import`,
    ),
  );
}

for (const name of CORE) {
  for (const one of dependenciesOf(name))
    if (directories.get(one).startsWith("packages/store/"))
      problems.push(`the core package ${name} must not depend on ${directories.get(one)}`);
}

// The CLI in `ops/` loads `testing/chaos`, so a dependency in the other direction would be a cycle.
for (const [name, directory] of directories) {
  if (!directory.startsWith("packages/testing/")) continue;
  const { devDependencies } = readJson(`${directory}/package.json`);
  const used = [name, ...packagesIn(devDependencies)].flatMap((one) => [...dependenciesOf(one)]);
  for (const one of new Set(used))
    if (directories.get(one).startsWith("packages/ops/"))
      problems.push(`${directory} must not depend on ${directories.get(one)}`);
}

problems.push(...sourceFiles(SDK).flatMap(sdkProblems));

if (problems.length > 0) {
  console.error(`check-layers: ${problems.length} problems\n  ${problems.join("\n  ")}`);
  process.exit(1);
}
console.log(`check-layers: ${rows.length} packages import only lower ones`);

/** Imports of types count too. Tests may import any layer. */
function sdkProblems(path) {
  if (path.endsWith(".test.ts")) return [];
  const folder = posix.dirname(posix.relative(SDK, path));
  const layerOf = (name) => SDK_LAYERS.findIndex((layer) => layer.includes(name));
  if (layerOf(folder) < 0) return [`${path}: ${folder} has no layer in SDK_LAYERS`];
  if (importsOf(path).some(([, name]) => name === "client"))
    return [`${path} must not import its own package`];
  return relativeImportsOf(path)
    .filter((target) => {
      const imported = posix.dirname(posix.join(folder, target));
      return imported !== folder && layerOf(imported) >= layerOf(folder);
    })
    .map((target) => `${path} must not import ${target}, which is not in a lower layer`);
}

/** A relative path into another package would bypass the layers. */
function escapingImports(path, directory) {
  return relativeImportsOf(path)
    .filter((target) => !posix.join(posix.dirname(path), target).startsWith(`${directory}/`))
    .map((target) => `${path} must import ${target} by the name of its package`);
}

function relativeImportsOf(path) {
  const code = readFileSync(join(root, path), "utf8");
  return Array.from(code.matchAll(/\b(?:from|import)\b[\s(]*"(\.[^"]+)"/g), ([, target]) => target);
}

/** The packages that a package depends on, directly or not. Excludes development dependencies. */
function dependenciesOf(name) {
  const found = new Set([name]);
  for (const one of found) {
    const { dependencies } = readJson(`${directories.get(one)}/package.json`);
    for (const next of packagesIn(dependencies)) found.add(next);
  }
  return found;
}

/** A test in src/ has the name of the one file that it tests. All other tests are in test/. */
function isMisplacedTest(path) {
  const [, tested] = /^(packages\/.+?\/src\/.+?)(\.slow|\.release)?\.test\.ts$/.exec(path) ?? [];
  return (
    tested !== undefined && ![".ts", ".tsx"].some((end) => existsSync(join(root, tested + end)))
  );
}

function readmeProblems(path) {
  const text = existsSync(join(root, path)) ? readFileSync(join(root, path), "utf8") : "";
  const withoutExample = text.replace(/^## Example\n.*?(?=^## )/ms, "");
  const lines = withoutExample.trimEnd().split("\n").length;
  if (lines >= 10 && lines <= 25) return [];
  return [`${path} needs 10 to 25 lines: the job, the imports, the invariants, the first file`];
}

function mayImport(name, target) {
  if (PURE.includes(name) && /^@holdfast\/(protocol|transport)\b/.test(target)) {
    return PURE_ENTRY_POINTS.includes(target);
  }
  if (target === "@holdfast/protocol/runtime") return name === "client";
  return name === "sim" || !FOR_TESTS.includes(target);
}

function packagesIn(dependencies = {}) {
  return Object.keys(dependencies).flatMap((name) => /^@holdfast\/(.+)/.exec(name)?.[1] ?? []);
}

function beyond(names, expected, describe) {
  const known = new Set(expected);
  return [...names].filter((name) => !known.has(name)).map(describe);
}
