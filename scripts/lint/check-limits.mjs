// Checks docs/reference/limits.md against the source. Each row of a table of limits starts with
// `[description](FILE "NAME")`, and that file must define the name with the documented default.
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { root } from "../source-files.mjs";

const PAGE = "docs/reference/limits.md";
const UNITS = { "": 1, B: 1, ms: 1, s: 1000, KiB: 1024, MiB: 1024 * 1024 };

const rows = readFileSync(join(root, PAGE), "utf8")
  .split("\n\n")
  .filter((block) => block.startsWith("| limit | default |"))
  .flatMap((table) => table.trim().split("\n").slice(2));
const complaints = rows.length === 0 ? [`${PAGE} names no limit`] : rows.flatMap(complaintsOf);
if (complaints.length > 0) {
  console.error(`check-limits: ${complaints.length} problems\n  ${complaints.join("\n  ")}`);
  process.exit(1);
}

function complaintsOf(row) {
  const [, limit = "", shown = ""] = row.split("|").map((cell) => cell.trim());
  const [, target, name] = /\]\((\S+) "(\w+)"\)$/.exec(limit) ?? [];
  if (target === undefined) return [`"${limit}" does not link to its definition`];
  const file = join(dirname(PAGE), target);
  if (!existsSync(join(root, file))) return [`${file} does not exist`];
  const source = readFileSync(join(root, file), "utf8");
  const found = [...source.matchAll(assignmentOf(name))].map(([, value]) => evaluated(value));
  if (found.includes(shownValue(shown))) return [];
  return [`${file}: ${name} is ${found.join(", ") || "not defined"}, ${PAGE} says ${shown}`];
}

/** Matches `name: 5 * MIB` in an object, or `const name: number = 5`. */
function assignmentOf(name) {
  return new RegExp(`\\b${name}(?:: number)?(?: =|:) ([\\d_.]+(?: [*+] [\\w.]+)*|MIB\\b)`, "g");
}

function evaluated(expression) {
  const factors = (expression ?? "")
    .replaceAll("_", "")
    .replace(/\bMIB\b|\bMEBIBYTE\b/g, "1048576")
    .replace(/\bKIB\b/g, "1024");
  if (!/^[\d .*+]+$/.test(factors)) return Number.NaN;
  return factors
    .split("+")
    .map((term) => term.split("*").reduce((product, factor) => product * Number(factor), 1))
    .reduce((sum, term) => sum + term, 0);
}

function shownValue(shown) {
  const [, digits = "", unit = ""] = /^([\d.,]+) ?(\w*)$/.exec(shown) ?? [];
  return Number(digits.replaceAll(",", "")) * (UNITS[unit] ?? Number.NaN);
}
