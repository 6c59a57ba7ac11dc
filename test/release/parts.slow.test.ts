import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { TOOLS } from "../support/tools.ts";
import { PARTS, ROOT, releaseFiles } from "./parts.ts";

// Without a file as its argument, Vitest would run all files.
test("each file has a part, and each part has files or a command", () => {
  const used = new Set(releaseFiles().values());

  expect(used).not.toContain(undefined);
  expect(PARTS.filter((part) => !used.has(part) && part.command === undefined)).toEqual([]);
});

test("each part installs the tools that its files ask for", () => {
  const providedBy = (name: string): readonly string[] =>
    name === "pinned-etcd" ? [name, "etcd", "etcdctl"] : [name];
  const missing = [...releaseFiles()].flatMap(([file, { tools = [] }]) =>
    [...readFileSync(join(ROOT, file), "utf8").matchAll(/requireTool\("([\w-]+)"/g)]
      .map(([, name = ""]) => name)
      .filter((name) => TOOLS[name]?.debian ?? TOOLS[name]?.conda ?? TOOLS[name]?.build)
      .filter((name) => !tools.flatMap(providedBy).includes(name))
      .map((name) => `${file}: ${name}`),
  );

  expect([...new Set(missing)]).toEqual([]);
});
