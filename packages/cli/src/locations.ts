import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

// dist/ and the bundle are both one level below the package, so these paths are correct for both.

/** The program that starts a node. */
export const COMMAND_PATH: string = fileURLToPath(new URL("../bin/holdfast.mjs", import.meta.url));
/** The root directory of the repository. */
export const REPOSITORY: URL = new URL("../../../", import.meta.url);

/** Makes the names of pages, such as `docs/guides/security.md`, absolute paths unless they are valid from the working directory. */
export function withPathsOfPages(text: string, workingDirectory: string = process.cwd()): string {
  const root = resolve(fileURLToPath(REPOSITORY));
  if (workingDirectory === root) return text;
  return text.replaceAll(/\b(?:docs|cluster-configs)\/[\w/-]+\.md\b/g, (page) => join(root, page));
}
