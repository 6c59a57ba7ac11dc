// Finds the commit of a build, even without a repository: in a source archive, or in a container's
// build.
import { execFileSync } from "node:child_process";
import { readFileSync, realpathSync } from "node:fs";

const DIGITS = 12;
/** `git archive` replaces the placeholder in this file by the commit (.gitattributes). */
const ARCHIVED = new URL("archived-commit.txt", import.meta.url);

/**
 * Returns the first of these that is known: the variable HOLDFAST_COMMIT, the commit checked out in
 * `root`, the commit of the source archive. Otherwise "unknown".
 */
export function findCommit(root, env = process.env) {
  return env.HOLDFAST_COMMIT || checkedOut(root) || archived() || "unknown";
}

function checkedOut(root) {
  const git = (...args) =>
    execFileSync("git", args, {
      cwd: root,
      encoding: "utf8",
      stdio: ["ignore", "pipe", "ignore"],
      env: { ...process.env, GIT_OPTIONAL_LOCKS: "0" },
    }).trim();
  try {
    // The sources may be inside another project's repository.
    if (realpathSync(git("rev-parse", "--show-toplevel")) !== realpathSync(root)) return undefined;
    return git("describe", "--always", "--dirty", "--exclude=*", `--abbrev=${DIGITS}`);
  } catch {
    return undefined;
  }
}

function archived() {
  const [commit] = /^[0-9a-f]{40}/.exec(readFileSync(ARCHIVED, "utf8")) ?? [];
  return commit?.slice(0, DIGITS);
}
