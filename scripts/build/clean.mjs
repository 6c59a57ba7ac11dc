// Removes what the build made: generated code, the bundle, caches, and each dist/ of a clone that
// has built an earlier version. Installed packages and nodes' data stay.
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { packageDirectories, root } from "../source-files.mjs";

const built = packageDirectories()
  .map((directory) => `${directory}/dist`)
  .concat(
    "packages/ops/console/src/generated",
    "packages/shared/protocol/src/generated",
    "packages/holdfast/bundle",
    "node_modules/.cache",
  )
  .filter((path) => existsSync(join(root, path)));

for (const path of built) rmSync(join(root, path), { recursive: true, force: true });
console.log(
  built.length === 0 ? "nothing to remove" : `removed ${built.length} directories of built files`,
);
