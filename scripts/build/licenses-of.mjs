// Collects the licenses of the packages in a bundle, because their texts must accompany copies of
// the code.
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join, relative } from "node:path";
import { root, withSlashes } from "../source-files.mjs";

/**
 * The build of the console lists its packages here, because the command contains the console as
 * compressed files.
 */
export const CONSOLE_PACKAGES = join(root, "packages/ops/console/src/generated/packages.json");

const PACKAGE = /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+(?=\/)/;
/** Also those of C++ libraries inside a package, but not of packages inside it. */
const LICENSE_FILE = /^(?!.*node_modules\/).*(?<![^/])(licen[cs]e|copying|notice)[^/]*$/i;
const COPYRIGHT_HEADER = /^\/\/ Copyright.*(?:\n\/\/.*)*/gm;

/**
 * Returns the directories of the installed packages from which `output` of rolldown or Vite
 * contains modules.
 */
export function packagesOf(output) {
  const modules = output.flatMap(({ modules = {} }) => Object.keys(modules));
  const directories = new Set(modules.flatMap((id) => PACKAGE.exec(withSlashes(id)) ?? []));
  return [...directories].map((directory) => relative(root, directory));
}

/**
 * Returns the names, versions and licenses of the packages in these directories, which are relative
 * to the root.
 */
export function licensesOf(directories) {
  return [...new Set(directories)]
    .map((directory) => licenseOf(join(root, directory)))
    .sort()
    .join("\n\n");
}

function licenseOf(directory) {
  const read = (file) => readFileSync(join(directory, file), "utf8").trim();
  const { name, version, license, author } = JSON.parse(read("package.json"));
  const files = readdirSync(directory, { recursive: true }).map(withSlashes).sort();
  const readAll = (pattern) =>
    files
      .filter((file) => pattern.test(file) && statSync(join(directory, file)).isFile())
      .map(read);
  const texts = readAll(LICENSE_FILE);
  if (texts.length === 0) {
    // Without a file for its license, a package has only its manifest and the headers of its
    // sources.
    const headers = readAll(/\.js$/).flatMap((code) => code.match(COPYRIGHT_HEADER) ?? []);
    const holder = author?.name ?? author ?? `the authors of ${name}`;
    texts.push(
      `Copyright ${holder}. Licensed under ${license}: https://spdx.org/licenses/`,
      ...new Set(headers),
    );
  }
  return [`## ${name} ${version} (${license})`, ...texts].join("\n\n");
}
