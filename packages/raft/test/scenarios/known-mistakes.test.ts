import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";

const scenarios = fileURLToPath(new URL(".", import.meta.url));
const root = fileURLToPath(new URL("../../../..", import.meta.url));

interface Row {
  readonly id: string;
  readonly name: string;
  readonly tests: string;
}

const rows = readRows(readFileSync(join(root, "docs/design/raft.md"), "utf8"));
const filesOf = ({ tests }: Row) => [...tests.matchAll(/`([^`]+)`/g)].map(([, path = ""]) => path);
const placeOf = (path: string) => join(/^(packages|test)\//.test(path) ? root : scenarios, path);

test("docs/design/raft.md lists each known Raft implementation mistake once", () => {
  expect(rows.length).toBeGreaterThan(100);
  const names = rows.map(({ name }) => name);
  expect(new Set(names).size).toBe(names.length);
});

test("each row names existing tests or a missing feature", () => {
  const unkept = rows.filter((row) =>
    filesOf(row).length > 0
      ? filesOf(row).some((path) => !existsSync(placeOf(path)))
      : !/^not built: F\d\d$/.test(row.tests),
  );
  expect(unkept).toEqual([]);
});

test("docs/design/raft.md names every scenario and marks failing ones as open", () => {
  const named = new Set(rows.flatMap(filesOf));
  const folders = readdirSync(scenarios, { withFileTypes: true }).filter((one) =>
    one.isDirectory(),
  );
  const all = folders.flatMap(({ name }) =>
    readdirSync(join(scenarios, name)).map((file) => `${name}/${file}`),
  );
  expect(all.filter((path) => !named.has(path))).toEqual([]);

  const isOpen = (path: string) =>
    path.endsWith(".txt") && readFileSync(placeOf(path), "utf8").startsWith("# NOT YET SO");
  const wrong = rows.filter((row) => filesOf(row).some(isOpen) !== row.tests.startsWith("open: "));
  expect(wrong).toEqual([]);
});

function readRows(page: string): readonly Row[] {
  const lines = page.split("\n").filter((line) => /^\| (G\d|F\d|—)/.test(line));
  return lines.map((line) => {
    const [, id = "", name = "", tests = ""] = line.split("|").map((cell) => cell.trim());
    return { id, name, tests };
  });
}
