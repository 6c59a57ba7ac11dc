import { requireTool } from "./require-tool.ts";

/**
 * Whether a tool is installed. For hooks, which cannot skip tests.
 *
 * @throws Error if the tool is missing although the environment requires it
 */
export function isInstalled(tool: string): boolean {
  let found = true;
  requireTool(tool, {
    skip: () => {
      found = false;
    },
  });
  return found;
}
