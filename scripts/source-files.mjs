// Lists the hand-written source files for the check scripts.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** The repository's directory. */
export const root = fileURLToPath(new URL("..", import.meta.url));

const EXCLUDED_DIRECTORIES = new Set(["node_modules", "dist", "bundle", "generated", ".next"]);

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
