// pack.mjs [DIRECTORY]
// Writes the packages for npm, `holdfast` and `@holdfast/client`, the Helm chart and its controller
// into a directory. The same commit gives the same bytes.

import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, posix, resolve } from "node:path";
import spawn from "cross-spawn";
import { rolldown } from "rolldown";
import { bundlerCheck } from "../build/bundler-check.mjs";
import { licensesOf, packagesOf } from "../build/licenses-of.mjs";
import { dependencyDirectory, root, withSlashes } from "../source-files.mjs";
import { bundleTypes } from "./bundle-types.mjs";

const read = (path) => JSON.parse(readFileSync(resolve(root, path), "utf8"));
const { engines, license } = read("package.json");

/**
 * Application code may pass objects of these packages to the SDK, register its own traces with
 * them, or install a binary for its platform beside them. The values are our packages that depend
 * on them.
 */
const CLIENT_DEPENDENCIES = {
  "@grpc/grpc-js": "client",
  "@opentelemetry/api": "client",
  msgpackr: "shared/protocol",
};

/** The SDK must share the application's copy, so it accepts every version that it can use. */
const OTEL_API = "@opentelemetry/api";
const OTEL_API_RANGE = "^1.0.0";

/** Entry points of the SDK that only packages of this repository use. */
const INTERNAL_ENTRIES = ["./api", "./connection-string", "./core", "./etcd-texts", "./tolerance"];

const COMMAND_FILES = [
  "packages/holdfast/bin",
  "packages/holdfast/bundle",
  "cluster-configs",
  "docs",
  "examples",
  "proto",
];

/**
 * Fills `directory` with the files of the package `holdfast`, at the same paths as in the
 * repository: the command finds them there.
 */
async function writeCommand(directory) {
  for (const path of COMMAND_FILES.filter((path) => !path.startsWith("!"))) {
    // Running an example leaves its data behind.
    const filter = (file) => !/\/(\.data|\.next|node_modules)$/.test(withSlashes(file));
    cpSync(join(root, path), join(directory, path), { recursive: true, dereference: true, filter });
  }
  const entries = await writeTypes("holdfast", directory, "./packages/holdfast/bundle");
  const readme = readFileSync(join(root, "packages/holdfast/npm-readme.md"), "utf8");
  writeFileSync(join(directory, "README.md"), readme.replaceAll("](../../", "]("));
  const { version, type, bin, optionalDependencies } = read("packages/holdfast/package.json");
  return {
    name: "holdfast",
    version,
    description: read("package.json").description,
    type,
    bin: Object.fromEntries(
      Object.entries(bin).map(([name, path]) => [name, posix.join("packages/holdfast", path)]),
    ),
    ...entries,
    files: COMMAND_FILES,
    optionalDependencies,
    peerDependencies: { [OTEL_API]: OTEL_API_RANGE },
    peerDependenciesMeta: { [OTEL_API]: { optional: true } },
  };
}

/** Fills `directory` with the files of the package `@holdfast/client`. */
async function writeClient(directory) {
  const from = join(root, "packages/client");
  const { name, version, description, sideEffects } = read("packages/client/package.json");
  const output = await bundle(
    entriesOf("client").map((entry) => join(from, `dist/${entry}.js`)),
    directory,
  );
  cpSync(join(root, "proto"), join(directory, "proto"), { recursive: true });
  writeFileSync(join(directory, "THIRD-PARTY-LICENSES.txt"), licensesOf(packagesOf(output)));
  cpSync(join(from, "npm-readme.md"), join(directory, "README.md"));
  const installed = Object.entries(CLIENT_DEPENDENCIES).map(([dependency, user]) => {
    const { version } = read(join(dependencyDirectory(dependency, user), "package.json"));
    return [dependency, dependency === OTEL_API ? OTEL_API_RANGE : `^${version}`];
  });
  return {
    name,
    version,
    description,
    // One copy then serves both `import` and `require`.
    type: "commonjs",
    sideEffects,
    ...(await writeTypes("client", directory, ".")),
    files: ["*.js", "*.d.ts", "proto", "THIRD-PARTY-LICENSES.txt"],
    dependencies: Object.fromEntries(installed),
  };
}

/** Fills `directory` with the chart's controller, which only the container image installs. */
async function writeController(directory) {
  const input = join(root, "packages/ops/kubernetes-controller/dist/main.js");
  // All of these are optional.
  const external = ["@node-rs/crc32", "koffi", "msgpackr-extract"];
  const build = await rolldown({ cwd: root, input, platform: "node", external });
  const banner = "#!/usr/bin/env node";
  const { output } = await build.write({ dir: directory, format: "cjs", banner });
  await build.close();
  writeFileSync(join(directory, "THIRD-PARTY-LICENSES.txt"), licensesOf(packagesOf(output)));
  const { version, description } = read("packages/ops/kubernetes-controller/package.json");
  return { name: "holdfast-controller", version, description, bin: "main.js" };
}

/**
 * Fills `directory` with the chart. Helm reads an archive of npm too, so the build needs no Helm.
 */
function writeChart(directory) {
  // Without a filter, some releases of Node copy the links inside a directory as links.
  cpSync(join(root, "cluster-configs/helm/holdfast"), directory, {
    recursive: true,
    dereference: true,
    filter: () => true,
  });
  return { name: "holdfast-chart", version: read("packages/holdfast/package.json").version };
}

/** The names of the public entry points of a package of the workspace. */
function entriesOf(source) {
  return Object.keys(read(`packages/${source}/package.json`).exports)
    .filter((path) => !INTERNAL_ENTRIES.includes(path))
    .map((path) => path.slice("./".length) || "index");
}

/**
 * Writes the types of a package's entry points beside their code in `folder`. Returns the fields of
 * the manifest that name both.
 */
async function writeTypes(source, directory, folder) {
  const names = entriesOf(source);
  const files = await bundleTypes(names.map((name) => `packages/${source}/dist/${name}.d.ts`));
  for (const { fileName, code } of files) writeFileSync(join(directory, folder, fileName), code);
  const entry = (name) => ({ types: `${folder}/${name}.d.ts`, default: `${folder}/${name}.js` });
  const others = names.filter((name) => name !== "index");
  return {
    exports: {
      ".": entry("index"),
      ...Object.fromEntries(others.map((name) => [`./${name}`, entry(name)])),
      "./proto/*": "./proto/*",
      "./package.json": "./package.json",
    },
    // For tools that ignore `exports`.
    main: entry("index").default,
    types: entry("index").types,
    typesVersions: { "*": Object.fromEntries(others.map((name) => [name, [entry(name).types]])) },
  };
}

async function bundle(input, directory) {
  const external = [/^node:/, ...Object.keys(CLIENT_DEPENDENCIES)];
  const checks = { pluginTimings: false };
  const build = await rolldown({ cwd: root, input, platform: "node", external, checks });
  const { output } = await build.write({
    dir: directory,
    format: "cjs",
    banner: bundlerCheck("@holdfast/client"),
  });
  await build.close();
  return output;
}

const target = resolve(process.argv[2] ?? join(root, "packed"));
const work = mkdtempSync(join(tmpdir(), "holdfast-pack-"));
mkdirSync(target, { recursive: true });
try {
  for (const write of [writeCommand, writeClient, writeController, writeChart]) {
    const directory = join(work, write.name);
    mkdirSync(directory);
    const manifest = { ...(await write(directory)), license, engines };
    writeFileSync(join(directory, "package.json"), `${JSON.stringify(manifest, undefined, 2)}\n`);
    cpSync(join(root, "LICENSE"), join(directory, "LICENSE"));
    const args = ["pack", "--silent", "--pack-destination", target];
    const { status, stdout, stderr, error } = spawn.sync("npm", args, {
      cwd: directory,
      encoding: "utf8",
    });
    if (status !== 0) throw new Error(`npm pack failed: ${error ?? stderr}`);
    console.log(join(target, stdout.trim()));
  }
} finally {
  rmSync(work, { recursive: true, force: true });
}
