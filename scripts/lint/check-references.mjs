// Checks that references in comments and documents resolve: to pages, headings, decisions, rules of
// docs/design/raft.md, invariants, and the paths in code spans. rumdl checks Markdown links.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import { repositoryFiles, root } from "../source-files.mjs";

const decisions = new Set(
  readdirSync(join(root, "docs/design/decisions")).map((file) => Number.parseInt(file, 10)),
);
const rules = idsOf("docs/design/raft.md", /^\| ([GF]\d+(?:\/F\d+)?) \|/gm);
const invariants = idsOf("docs/design/testing.md", /\bI\d+(?:–I\d+)?/g);

/** Every file and directory of the repository. */
const entries = [
  ...new Set(
    repositoryFiles().flatMap((path) =>
      path.split("/").map((_, at, names) => names.slice(0, at + 1).join("/")),
    ),
  ),
];
const SOURCE_FILE = /[\w*]\.(tsx?|mjs|md|proto|txt|sh|go|grit)$/;
const IN_A_PACKAGE = /\/(src|test)(\/|$)/;
/** What the build and the benchmark write. */
const OUTPUT = /(^|\/)(node_modules|bundle|generated|tables\.md)(\/|$)/;

const FAILURES_PAGE = "docs/guides/troubleshoot.md";
const failureRows = new Set(rowsOf(FAILURES_PAGE, "failure"));

const files = repositoryFiles()
  .filter((path) => /\.(tsx?|mjs|md|proto|txt|yaml|sh|service)$/.test(path))
  .filter((path) => !/(^|\/)(generated|golden|vectors)\//.test(path));

const dangling = files.flatMap((path) =>
  readFileSync(join(root, path), "utf8")
    .split("\n")
    .flatMap((line, index) =>
      problemsOf(path, line).map((problem) => `${path}:${index + 1}: ${problem}`),
    ),
);
if (dangling.length > 0) {
  console.error(
    `check-references: ${dangling.length} references do not resolve\n  ${dangling.join("\n  ")}`,
  );
  process.exit(1);
}
console.log(`check-references: ${files.length} files, every reference resolves`);

function problemsOf(path, line) {
  return [
    ...missing(
      line,
      /\b[Dd]ecisions? (\d+(?: and \d+)?)/g,
      (id) => decisions.has(Number(id)),
      "decision",
    ),
    ...missing(
      line,
      /docs\/design\/raft\.md ((?:[GF]\d+(?:, |\b))+)/g,
      (id) => rules.has(id),
      "docs/design/raft.md has no rule",
    ),
    ...missing(
      line,
      /\((I\d+(?:, I\d+)*)\)/g,
      (id) => invariants.has(id),
      "docs/design/testing.md has no invariant",
    ),
    ...(path.endsWith(".md") ? brokenSpans(path, line) : brokenPaths(line)),
    ...(path === FAILURES_PAGE && failureRows.has(line) ? missingTest(path, line) : []),
  ];
}

function missing(line, pattern, exists, what) {
  return [...line.matchAll(pattern)]
    .flatMap(([, ids]) => ids.split(/, | and /))
    .filter((id) => id !== "")
    .filter((id) => !exists(id))
    .map((id) => `${what} ${id}`);
}

/** Returns whether `FILE` or `FILE#HEADING` exists, relative to the repository's root. */
function resolves(target) {
  const [file, anchor] = target.split("#");
  if (!existsSync(join(root, file))) return false;
  if (anchor === undefined) return true;
  const headings = readFileSync(join(root, file), "utf8").match(/(?<=^#+ ).+/gm) ?? [];
  return headings.some(
    (text) =>
      text
        .toLowerCase()
        .replace(/[^\w -]/g, "")
        .replaceAll(" ", "-") === anchor,
  );
}

/**
 * Returns a problem if a row of the table of failures does not link to a test, as
 * `[test](FILE "PART OF ITS TITLE")`.
 */
function missingTest(path, line) {
  const [, target, title] = /\]\((\S+\.test\.ts) "([^"]+)"\) \|$/.exec(line) ?? [];
  if (target === undefined) return ["the row names no test"];
  const file = join(root, dirname(path), target);
  if (existsSync(file) && readFileSync(file, "utf8").includes(title)) return [];
  return [`${target} has no test "${title}"`];
}

/**
 * Returns the missing pages that a comment or a message names, relative to the repository's root.
 */
function brokenPaths(line) {
  if (!/(\/\/|\*|#|docs\/)/.test(line)) return [];
  return [...line.matchAll(/(?<![\w/.-])(\w[\w./-]*\.md(?:#[\w-]+)?)\b/g)]
    .map(([, target]) => target)
    .filter((target) => !resolves(target));
}

/** Returns the paths in a line's code spans that match nothing in the repository. */
function brokenSpans(page, line) {
  // The changelog names files of earlier releases.
  if (page === "CHANGELOG.md") return [];
  // rumdl checks the target of a link, whose text may be an abbreviation.
  return [...line.replace(/\[`[^`]+`\]\(/g, "").matchAll(/`([^`]+)`/g)]
    .flatMap(([, span]) => span.split(" "))
    .filter(isRepositoryPath)
    .flatMap(withoutBraces)
    .filter((pattern) => !matchesEntry(page, pattern))
    .map((pattern) => `no file or directory matches ${pattern}`);
}

/** Tells paths of the repository from keys, package names and the files of a data directory. */
function isRepositoryPath(word) {
  if (!/^[\w.*{][\w.*{},/-]*$/.test(word) || OUTPUT.test(word)) return false;
  const isFromRoot = word.includes("/") && entries.includes(word.split("/")[0]);
  return isFromRoot || SOURCE_FILE.test(word) || IN_A_PACKAGE.test(word);
}

/** Expands `a/{b,c}` to `a/b` and `a/c`. */
function withoutBraces(pattern) {
  const [braces, choices] = /\{([^{}]*)\}/.exec(pattern) ?? [];
  if (braces === undefined) return [pattern];
  return choices.split(",").flatMap((choice) => withoutBraces(pattern.replace(braces, choice)));
}

/**
 * A path that names a package starts at the root, at `packages` or at the page. Any other path may
 * start in any directory, as `put.ts` does. `*` and `**` are wildcards.
 */
function matchesEntry(page, pattern) {
  const starts = IN_A_PACKAGE.test(pattern) ? [".", "packages"] : ["**"];
  return [...starts, posix.dirname(page)].some((start) => {
    const source = posix
      .join(start, pattern)
      .replace(/\/$/, "")
      .replace(
        /\*\*\/|\*|[.{}]/g,
        (found) => ({ "**/": "(.+/)?", "*": "[^/]*" })[found] ?? `\\${found}`,
      );
    const expression = new RegExp(`^${source}$`);
    return entries.some((entry) => expression.test(entry));
  });
}

/** Returns the rows of the table whose first column has this title. */
function rowsOf(page, title) {
  const table = readFileSync(join(root, page), "utf8")
    .split("\n\n")
    .find((block) => block.startsWith(`| ${title} |`));
  if (table === undefined) throw new Error(`${page} has no table with the column "${title}"`);
  return table.trim().split("\n").slice(2);
}

/** Returns the ids that a page defines. "I3–I5" includes I4. */
function idsOf(page, pattern) {
  const ids = new Set();
  for (const [whole, group] of readFileSync(join(root, page), "utf8").matchAll(pattern)) {
    const parts = (group ?? whole).split(/[–/]/);
    const numbers = parts.map((part) => Number(part.slice(1)));
    for (const part of parts) ids.add(part);
    if (whole.includes("–")) {
      for (let number = numbers[0]; number < numbers[1]; number += 1) ids.add(`I${number}`);
    }
  }
  return ids;
}
