import { existsSync } from "node:fs";
import { isAbsolute, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { repositoryUrl } from "@holdfast/base/node";
import { expect, test } from "vitest";
import { resolveDocPaths } from "./locations.ts";

test("the pages in a text can be opened from every directory", () => {
  const text = "log in; see docs/guides/security.md#log-in";

  const [, page = ""] = /see (.*)#log-in$/.exec(resolveDocPaths(text, "/")) ?? [];

  expect(isAbsolute(page)).toBe(true);
  expect(existsSync(page)).toBe(true);
  expect(resolveDocPaths(text, resolve(fileURLToPath(repositoryUrl(""))))).toBe(text);
});
