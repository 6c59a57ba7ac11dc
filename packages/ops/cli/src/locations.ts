import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { repositoryUrl } from "@holdfast/base/node";

/** The program that starts a node. The path is valid only from the bundle, and from its copies. */
export const COMMAND_PATH: string = fileURLToPath(new URL("../bin/holdfast.mjs", import.meta.url));

/**
 * Makes the names of pages, such as `docs/guides/security.md`, absolute paths unless they are valid
 * from the working directory.
 */
export function resolveDocPaths(text: string, workingDirectory: string = process.cwd()): string {
  const root = resolve(fileURLToPath(repositoryUrl("")));
  if (workingDirectory === root) return text;
  return text.replaceAll(/\b(?:docs|cluster-configs)\/[\w/-]+\.md\b/g, (page) => join(root, page));
}
