import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { IS_BUNDLED } from "@holdfast/base";
import { repositoryUrl } from "@holdfast/base/node";

/** The program with which `up` starts a node. If `up` runs from source, so do its nodes. */
export const COMMAND_PATH: string = fileURLToPath(
  new URL(IS_BUNDLED ? "../bin/holdfast.mjs" : "main.ts", import.meta.url),
);

/**
 * Makes the names of pages, such as `docs/guides/security.md`, absolute paths unless they are valid
 * from the working directory.
 */
export function resolveDocPaths(text: string, workingDirectory: string = process.cwd()): string {
  const root = resolve(fileURLToPath(repositoryUrl("")));
  if (workingDirectory === root) return text;
  return text.replaceAll(/\b(?:docs|cluster-configs)\/[\w/-]+\.md\b/g, (page) => join(root, page));
}
