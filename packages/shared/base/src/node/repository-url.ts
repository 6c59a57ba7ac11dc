import { IS_BUNDLED } from "../build.ts";

/** The bundle is in `packages/holdfast/bundle`, and this file in `src/node`. */
const ROOT = IS_BUNDLED ? "../../../" : "../../../../../";

/**
 * Resolves a path relative to the root of the repository, or of the installed `holdfast` package,
 * which has the same layout.
 */
export function repositoryUrl(path: string): URL {
  return new URL(ROOT + path, import.meta.url);
}
