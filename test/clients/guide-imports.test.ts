// The `holdfast` package contains these pages, and their reader may have installed nothing else.
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";

const ROOT = new URL("../../", import.meta.url);
const read = (path: string) => readFileSync(new URL(path, ROOT), "utf8");

const GUIDES = readdirSync(new URL("docs/guides", ROOT)).map((name) => `docs/guides/${name}`);
const ENTRY_POINTS = Object.keys(JSON.parse(read("package.json")).exports).map((path) =>
  path.replace(".", "holdfast"),
);

test("the README, the tutorial and the guides import only what `holdfast` exports", () => {
  const imports = ["README.md", "docs/tutorial.md", ...GUIDES].flatMap((page) =>
    [...read(page).matchAll(/from "(@?holdfast.*?)"/g)].map(([, name = ""]) => ({ page, name })),
  );

  expect(imports).not.toEqual([]);
  expect(imports.filter(({ name }) => !ENTRY_POINTS.includes(name))).toEqual([]);
});

test("each guide with a program says what to install", () => {
  const withPrograms = GUIDES.filter((page) => /^```[jt]s$/m.test(read(page)));

  expect(withPrograms).not.toEqual([]);
  expect(withPrograms.filter((page) => !/npm install|sdk\.md#install/.test(read(page)))).toEqual(
    [],
  );
});
