import { requireTool, type SkippableTest } from "../support/require-tool.ts";

/** Skips the test if a tool is missing; see `requireTool`. */
export function requireEach(tools: readonly string[], test: SkippableTest): void {
  for (const tool of tools) requireTool(tool, test);
}

/** Whether all tools are installed. For hooks that start something for tests with these tools. */
export function areInstalled(tools: readonly string[]): boolean {
  let missing = 0;
  requireEach(tools, { skip: () => missing++ });
  return missing === 0;
}
