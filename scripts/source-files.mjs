// Lists the hand-written source files for the check scripts.
import { execFileSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";
import { fileURLToPath } from "node:url";

/** The repository's directory. */
export const root = fileURLToPath(new URL("..", import.meta.url));

const EXCLUDED_DIRECTORIES = new Set(["node_modules", "dist", "bundle", "generated", ".next"]);

/** The directories of the workspace's packages, relative to the root. Some are in a group. */
export function packageDirectories(directory = "packages") {
  if (existsSync(join(root, directory, "package.json"))) return [directory];
  return readdirSync(join(root, directory), { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !EXCLUDED_DIRECTORIES.has(entry.name))
    .flatMap(({ name }) => packageDirectories(`${directory}/${name}`));
}

/** The paths of all source files under `directory`, relative to the root, in order. */
export function sourceFiles(directory) {
  return readdirSync(join(root, directory), { withFileTypes: true })
    .flatMap((entry) => {
      const path = `${directory}/${entry.name}`;
      if (entry.isDirectory()) return EXCLUDED_DIRECTORIES.has(entry.name) ? [] : sourceFiles(path);
      return /\.(ts|tsx|mts|mjs|js)$/.test(entry.name) ? [path] : [];
    })
    .sort();
}

/** The paths of all files that Git tracks or would add, relative to the root. */
export function repositoryFiles() {
  const flags = ["--cached", "--others", "--exclude-standard"];
  return execFileSync("git", ["ls-files", ...flags], { cwd: root, encoding: "utf8" })
    .split("\n")
    .filter((path) => path !== "" && existsSync(join(root, path)));
}

/**
 * The packages of this repository that a file imports: the whole text of the import, and the name
 * of the package.
 */
export function importsOf(path) {
  // Comments may contain examples of imports.
  const code = readFileSync(join(root, path), "utf8").replace(
    /^\s*(\/\*[\s\S]*?\*\/|\/\/.*$)/gm,
    "",
  );
  const imports = code.matchAll(/\b(?:from|import)\b[\s(]*"(@holdfast\/([\w-]+)[^"]*)"/g);
  return Array.from(imports, ([, target, name]) => [target, name]);
}

/** Reads a file whose path is relative to the root. */
export function readJson(path) {
  return JSON.parse(readFileSync(join(root, path), "utf8"));
}

/** Bundlers and `readdir` return backslashes on Windows. */
export function withSlashes(path) {
  return path.replaceAll(sep, "/");
}

/**
 * The directory of a dependency of `packages/<user>`, wherever the package manager has put it.
 * `require.resolve` would need the dependency to export its manifest.
 */
export function dependencyDirectory(name, user = "..") {
  const places = [join(root, "packages", user), root].map((at) => join(at, "node_modules", name));
  return places.find(existsSync) ?? places[0];
}
