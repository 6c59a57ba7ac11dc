// pack.mjs [DIRECTORY]
// Writes the packages for npm, `holdfast` and `@holdfast/client`, into a directory. The same commit gives the same bytes.
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { rolldown } from "rolldown";
import { dts } from "rolldown-plugin-dts";
import { licencesOf, packagesOf } from "./licences-of.mjs";
import { root } from "./source-files.mjs";

const read = (path) => JSON.parse(readFileSync(join(root, path), "utf8"));
const { engines, license } = read("package.json");

/**
 * Application code may pass objects of these packages to the SDK, register its own traces with them, or install a binary for its
 * platform beside them. The values are our packages that depend on them.
 */
const CLIENT_DEPENDENCIES = {
  "@grpc/grpc-js": "client",
  "@opentelemetry/api": "client",
  msgpackr: "protocol",
};

const FILE_EXPORTS = { "./proto/*": "./proto/*", "./package.json": "./package.json" };

const COMMAND_FILES = [
  "packages/cli/bin",
  "packages/cli/bundle",
  "cluster-configs",
  "docs",
  "proto",
];

/** Fills `directory` with the files of the package `holdfast`, at the same paths as in the repository: the command finds them there. */
async function writeCommand(directory) {
  for (const path of COMMAND_FILES.filter((path) => !path.startsWith("!"))) {
    cpSync(join(root, path), join(directory, path), { recursive: true });
  }
  const types = ["index", "testing"].map((name) => join(root, `packages/cli/dist/${name}.d.ts`));
  await bundleTypes(types, join(directory, "packages/cli/bundle"));
  const entry = (name) => ({
    types: `./packages/cli/bundle/${name}.d.ts`,
    default: `./packages/cli/bundle/${name}.js`,
  });
  const readme = readFileSync(join(root, "packages/cli/README.md"), "utf8");
  writeFileSync(join(directory, "README.md"), readme.replaceAll("](../../", "]("));
  const { version, type, bin, optionalDependencies } = read("packages/cli/package.json");
  return {
    name: "holdfast",
    version,
    description: read("package.json").description,
    type,
    bin: Object.fromEntries(
      Object.entries(bin).map(([name, path]) => [name, join("packages/cli", path)]),
    ),
    exports: { ".": entry("index"), "./testing": entry("testing"), ...FILE_EXPORTS },
    files: COMMAND_FILES,
    optionalDependencies,
  };
}

/** Fills `directory` with the files of the package `@holdfast/client`. */
async function writeClient(directory) {
  const from = join(root, "packages/client");
  const { name, version, description, type, sideEffects } = read("packages/client/package.json");
  const output = [
    ...(await bundle(join(from, "dist/index.js"), directory, [])),
    ...(await bundle(join(from, "dist/index.d.ts"), directory, [
      dts({ dtsInput: true, emitDtsOnly: true, tsconfig: false }),
    ])),
  ];
  writeFileSync(join(directory, "THIRD-PARTY-LICENSES.txt"), licencesOf(packagesOf(output)));
  cpSync(join(from, "README.md"), join(directory, "README.md"));
  const installed = Object.entries(CLIENT_DEPENDENCIES).map(([dependency, user]) => {
    const { version } = read(`packages/${user}/node_modules/${dependency}/package.json`);
    return [dependency, `^${version}`];
  });
  return {
    name,
    version,
    description,
    type,
    sideEffects,
    exports: { ".": { types: "./index.d.ts", default: "./index.js" } },
    files: ["index.js", "index.d.ts", "THIRD-PARTY-LICENSES.txt"],
    dependencies: Object.fromEntries(installed),
  };
}

function bundleTypes(input, directory) {
  return bundle(input, directory, [dts({ dtsInput: true, emitDtsOnly: true, tsconfig: false })]);
}

async function bundle(input, directory, plugins) {
  const external = [/^node:/, ...Object.keys(CLIENT_DEPENDENCIES)];
  const checks = { pluginTimings: false };
  const build = await rolldown({ cwd: root, input, platform: "node", external, plugins, checks });
  const { output } = await build.write({ dir: directory, format: "es" });
  await build.close();
  return output;
}

const target = resolve(process.argv[2] ?? join(root, "packed"));
const work = mkdtempSync(join(tmpdir(), "holdfast-pack-"));
mkdirSync(target, { recursive: true });
try {
  for (const write of [writeCommand, writeClient]) {
    const directory = join(work, write.name);
    mkdirSync(directory);
    const manifest = { ...(await write(directory)), license, engines };
    writeFileSync(join(directory, "package.json"), `${JSON.stringify(manifest, undefined, 2)}\n`);
    cpSync(join(root, "LICENSE"), join(directory, "LICENSE"));
    const args = ["pack", "--silent", "--pack-destination", target];
    const name = execFileSync("npm", args, { cwd: directory, encoding: "utf8" }).trim();
    console.log(join(target, name));
  }
} finally {
  rmSync(work, { recursive: true, force: true });
}
