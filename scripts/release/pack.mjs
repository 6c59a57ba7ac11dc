// pack.mjs [DIRECTORY]
// Writes the packages for npm, `holdfast` and `@holdfast/client`, the Helm chart and its controller
// into a directory. The same commit gives the same bytes.

import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { spawnSync } from "cross-spawn";
import { rolldown } from "rolldown";
import { writeTypes } from "../build/bundle-types.mjs";
import { bundlerCheck, TARGET } from "../build/bundler-check.mjs";
import { licensesOf, packagesOf } from "../build/licenses-of.mjs";
import { dependencyDirectory, root } from "../source-files.mjs";

const read = (path) => JSON.parse(readFileSync(resolve(root, path), "utf8"));
const { engines, license, version: chartVersion } = read("package.json");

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
const CLIENT_ENTRIES = Object.keys(read("packages/client/package.json").exports)
  .filter((path) => !INTERNAL_ENTRIES.includes(path))
  .map((path) => path.slice("./".length) || "index");

/**
 * Fills `directory` with the files of the package `holdfast`: those that npm takes from a clone
 * when it installs from Git.
 */
function writeCommand(directory) {
  for (const { path } of npmPack(root, "--dry-run").files)
    cpSync(join(root, path), join(directory, path));
  // Only a clone needs these, and npm would ask each user of the tarball to approve `prepare`.
  return { ...read("package.json"), scripts: undefined, packageManager: undefined };
}

/** Fills `directory` with the files of the package `@holdfast/client`. */
async function writeClient(directory) {
  const from = join(root, "packages/client");
  const { name, version, description, sideEffects } = read("packages/client/package.json");
  const output = await bundle(
    CLIENT_ENTRIES.map((entry) => join(from, `src/${entry}.ts`)),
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
    ...(await writeClientTypes(directory)),
    files: ["*.js", "*.d.ts", "proto", "THIRD-PARTY-LICENSES.txt"],
    dependencies: Object.fromEntries(installed),
  };
}

/** Fills `directory` with the chart's controller, which only the container image installs. */
async function writeController(directory) {
  const input = join(root, "packages/ops/kubernetes-controller/src/main.ts");
  // All of these are optional.
  const external = ["koffi", "msgpackr-extract"];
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
  return { name: "holdfast-chart", version: chartVersion };
}

/** Writes the SDK's types beside its code. Returns the fields of the manifest that name both. */
async function writeClientTypes(directory) {
  await writeTypes("client", CLIENT_ENTRIES, directory);
  const entry = (name) => ({ types: `./${name}.d.ts`, default: `./${name}.js` });
  const others = CLIENT_ENTRIES.filter((name) => name !== "index");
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
  const transform = { target: TARGET };
  const build = await rolldown({ cwd: root, input, platform: "node", external, checks, transform });
  const { output } = await build.write({
    dir: directory,
    format: "cjs",
    banner: bundlerCheck("@holdfast/client"),
  });
  await build.close();
  return output;
}

/** Runs `npm pack` in `directory`, and returns its report. */
function npmPack(directory, ...flags) {
  const args = ["pack", "--json", "--silent", "--ignore-scripts", ...flags];
  const { status, stdout, stderr, error } = spawnSync("npm", args, {
    cwd: directory,
    encoding: "utf8",
  });
  if (status !== 0) throw new Error(`npm pack failed: ${error ?? stdout + stderr}`);
  return Object.values(JSON.parse(stdout))[0];
}

const target = resolve(process.argv[2] ?? join(root, "packed"));
const work = mkdtempSync(join(tmpdir(), "holdfast-pack-"));
// The image installs every version that is in `packed/`, and any of them may win.
if (process.argv[2] === undefined) rmSync(target, { recursive: true, force: true });
mkdirSync(target, { recursive: true });
try {
  for (const write of [writeCommand, writeClient, writeController, writeChart]) {
    const directory = join(work, write.name);
    mkdirSync(directory);
    const manifest = { ...(await write(directory)), license, engines };
    writeFileSync(join(directory, "package.json"), `${JSON.stringify(manifest, undefined, 2)}\n`);
    cpSync(join(root, "LICENSE"), join(directory, "LICENSE"));
    console.log(join(target, npmPack(directory, "--pack-destination", target).filename));
  }
} finally {
  rmSync(work, { recursive: true, force: true });
}
