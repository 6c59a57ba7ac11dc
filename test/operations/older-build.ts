import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, rename, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

const run = promisify(execFile);

/** The directory of the builds, which are kept between runs. Each commit has a subdirectory. */
const BUILDS = join(tmpdir(), "holdfast-builds");
const COMMAND_PATH = "packages/cli/bin/holdfast.mjs";

/**
 * Returns the path of the `holdfast` command of an older commit. Builds it from the git history if
 * necessary.
 *
 * @throws Error if the commit is missing or cannot be built
 */
export async function olderBuild(commit: string): Promise<string> {
  const directory = join(BUILDS, commit);
  if (!existsSync(directory)) await build(commit, directory);
  return join(directory, COMMAND_PATH);
}

/**
 * Builds a commit. If several processes build the same one, the first that finishes provides the
 * build, and the others delete theirs.
 */
async function build(commit: string, directory: string): Promise<void> {
  await mkdir(BUILDS, { recursive: true });
  const temporary = await mkdtemp(join(BUILDS, `${commit}-`));
  try {
    await run("sh", ["-c", `git archive "$0" | tar -x -C "$1"`, commit, temporary]);
    await run(
      "npx",
      ["--yes", "pnpm@10.34.9", "install", "--frozen-lockfile", "--prefer-offline"],
      {
        cwd: temporary,
      },
    );
    await run("npm", ["run", "build"], { cwd: temporary });
    await rename(temporary, directory);
  } catch (failure) {
    if (!existsSync(directory)) throw failure;
  } finally {
    await rm(temporary, { recursive: true, force: true });
  }
}
