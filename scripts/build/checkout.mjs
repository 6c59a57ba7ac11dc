// Installs and builds the repository. It runs before any dependency is installed.
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../source-files.mjs";

const read = (path) => readFileSync(join(root, path), "utf8");
const has = (path) => existsSync(join(root, path));
const { packageManager, types } = JSON.parse(read("package.json"));

/** npm writes this file after it has removed the packages that the root manifest does not list. */
const NPM_STATE = "node_modules/.package-lock.json";
const NPM_LOCKFILE = "package-lock.json";
/** pnpm's copy of the lockfile that it has installed. */
const PNPM_STATE = "node_modules/.pnpm/lock.yaml";

/**
 * npm passes its options to scripts as variables, and pnpm obeys them too. Options such as
 * `--global`, `--omit` and `--force` are meant for the application that installs this package, so
 * only those that say how to download packages apply here.
 */
const OPTION = /^npm_config_/i;
const DOWNLOAD_OPTION =
  /registry|proxy|auth|ssl|cert|_(ca|cafile|key)$|fetch|offline|cache|store|config$/i;
const env = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !OPTION.test(name) || DOWNLOAD_OPTION.test(name)),
);

/** Whether the packages of the lockfile are installed. */
export function isInstalled() {
  if (has(NPM_STATE) || !has(NPM_LOCKFILE) || !has(PNPM_STATE)) return false;
  // The lockfile starts with a document about pnpm itself, which the copy lacks.
  return read("pnpm-lock.yaml").endsWith(read(PNPM_STATE));
}

/** Whether a build has reached its last step. */
export function isBuilt() {
  return has(types);
}

export function install() {
  // pnpm trusts its own state, so it would not restore what npm has removed.
  if (has(NPM_STATE)) rmSync(join(root, "node_modules"), { recursive: true });
  // Without a lockfile, a later `npm install` would take pnpm's links for packages under
  // development, and spend minutes on their development dependencies.
  if (!has(NPM_LOCKFILE))
    writeFileSync(join(root, NPM_LOCKFILE), '{ "lockfileVersion": 3, "packages": {} }\n');
  // Without `--ignore-scripts`, pnpm would run `prepare`, which leads back here.
  const flags = "--frozen-lockfile --prefer-offline --ignore-scripts";
  run(`npx --yes ${packageManager} install ${flags}`);
}

export function build() {
  run("npm run build");
}

function run(command) {
  // `npm pack --json` and `--silent` reserve the standard output for their result.
  const stdio = ["ignore", process.stderr, process.stderr];
  // On Windows, only a shell can start npm and npx.
  const { status, error } = spawnSync(command, { cwd: root, env, stdio, shell: true });
  if (error !== undefined) throw error;
  if (status !== 0) process.exit(status ?? 1);
}
