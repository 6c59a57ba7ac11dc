import { homedir } from "node:os";
import { delimiter, join } from "node:path";

/** A path in the user's cache, where the tests keep the programs that they download or build. */
export function cached(...path: readonly string[]): string {
  const { XDG_CACHE_HOME: cache = join(homedir(), ".cache") } = process.env;
  return join(cache, "holdfast", ...path);
}

/** Lets this process and its children find the programs of `npm run install:tools`. */
export function useCachedPrograms(): void {
  process.env["PATH"] += delimiter + cached("bin");
}
