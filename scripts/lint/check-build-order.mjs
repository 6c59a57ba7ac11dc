// Checks that each TypeScript project references every project that it imports, directly or not.
// The compiler builds projects in parallel, so a missing reference fails only some clean builds.
import { basename, dirname, join, matchesGlob } from "node:path/posix";
import { importsOf, packageDirectories, readJson, sourceFiles } from "../source-files.mjs";

const projects = withReferences("packages/tsconfig.json", "test/tsconfig.json");
const projectOfFile = new Map(
  [...projects].flatMap((project) => filesOf(project).map((path) => [path, project])),
);
const directories = new Map(packageDirectories().map((path) => [basename(path), path]));

const problems = new Set();
for (const [path, project] of projectOfFile) {
  for (const [target, name] of importsOf(path)) {
    const needed = projectOfFile.get(sourceOf(target, name));
    if (needed !== undefined && !withReferences(project).has(needed))
      problems.add(`${project} must reference ${needed}, because it imports ${target}`);
  }
}

if (problems.size > 0) {
  console.error(`check-build-order: ${problems.size} problems\n  ${[...problems].join("\n  ")}`);
  process.exit(1);
}
console.log(`check-build-order: ${projects.size} projects reference what they import`);

/** The given projects, and all that the compiler builds before them. */
function withReferences(...given) {
  const found = new Set(given);
  for (const project of found) {
    for (const { path } of readJson(project).references ?? [])
      found.add(join(dirname(project), path, path.endsWith(".json") ? "" : "tsconfig.json"));
  }
  return found;
}

function filesOf(project) {
  const directory = dirname(project);
  const { include = [], exclude = [] } = readJson(project);
  const matches = (path, patterns) =>
    patterns.some((pattern) => matchesGlob(path, `${join(directory, pattern)}{,/**}`));
  return sourceFiles(directory).filter((path) => matches(path, include) && !matches(path, exclude));
}

/** The source file of an entry point such as `@holdfast/base/node`. */
function sourceOf(target, name) {
  const directory = directories.get(name);
  const { exports } = readJson(`${directory}/package.json`);
  const entryPoint = target.replace(`@holdfast/${name}`, ".");
  return join(directory, exports[entryPoint]?.["@holdfast/source"] ?? "");
}
