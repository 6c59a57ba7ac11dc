import { spawnSync } from "node:child_process";
import { toolOf } from "./tools.ts";

/** The part of vitest's test context that skips a test. */
export interface SkippableTest {
  skip(note?: string): void;
}

/** Long enough for busy machines. */
const PROBE_MS_MAX = 60_000;

/**
 * Skips the test if a tool is missing. In CI and in the release run, a skipped test is a failure.
 */
export function requireTool(name: string, test: SkippableTest): void {
  if (!isInstalled(name)) test.skip(whyMissing(name));
}

/** Names a tool, and says how to get it. */
export function whyMissing(name: string): string {
  const { debian, conda, build, needs } = toolOf(name);
  const install = debian || conda || build ? `npm run install:tools -- ${name}` : undefined;
  const steps = [install, needs && `it needs ${needs}`].filter(Boolean);
  return `needs ${name}: ${steps.join("; ") || `install ${name}`}`;
}

/** Many tests ask for the same tool, and each probe starts a process. */
const working = new Set<string>();

/** Whether a tool works. For hooks, which cannot skip tests. */
export function isInstalled(name: string): boolean {
  if (working.has(name)) return true;
  const [command, ...args] = toolOf(name).probe;
  const { status } = spawnSync(command, args, { stdio: "ignore", timeout: PROBE_MS_MAX });
  if (status === 0) working.add(name);
  return status === 0;
}
