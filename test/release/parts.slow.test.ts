import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { TOOLS } from "../support/tools.ts";
import { commandOf, GATE, PARTS, partOf, ROOT, releaseFiles } from "./parts.ts";

const GATE_MINUTES_MAX = 120;

// Without a file as its argument, Vitest would run all files.
test("each file has exactly one part, and each part has files or a command", () => {
  const used = new Set(releaseFiles().values());

  expect(PARTS.filter((part) => !used.has(part) && part.command === undefined)).toEqual([]);
  expect(new Set(PARTS.map(({ name }) => name)).size).toBe(PARTS.length);
});

test("a file without a part, or with two, is an error", () => {
  const parts = [
    { name: "disks", files: ["test/disk-*"] },
    { name: "full", files: ["test/*-full.*"] },
  ];

  expect(partOf("test/disk-slow.release.test.ts", parts).name).toBe("disks");
  expect(() => partOf("test/disk-full.release.test.ts", parts)).toThrow("disks and full");
  expect(() => partOf("test/links.release.test.ts", parts)).toThrow("none");
});

test("the command of a part selects its own release files, and no others", () => {
  const files = [...releaseFiles()];
  for (const part of PARTS.filter(({ files }) => files !== undefined)) {
    // Vitest selects the files whose paths contain an argument.
    const filters = commandOf(part).replace(/^.*(vitest\.config\.ts|test-chart\.sh) /, "");
    const selected = files.filter(([file]) => filters.split(" ").some((one) => file.includes(one)));

    expect(selected, part.name).toEqual(files.filter(([, owner]) => owner === part));
  }
});

test("the estimates of the gate fit into two hours, and cover the recorded durations", () => {
  const { release: recorded } = JSON.parse(readFileSync(join(ROOT, "test/seconds.json"), "utf8"));
  const files = [...releaseFiles()];
  const sum = (numbers: readonly number[]) => numbers.reduce((a, b) => a + b, 0);

  for (const part of GATE) {
    const own = files.filter(([, owner]) => owner === part);
    const seconds = sum(own.map(([file]) => recorded[file] ?? 0));
    expect(part.estimatedMinutes, part.name).toBeGreaterThan(seconds / 60);
  }
  const minutes = sum(GATE.map(({ estimatedMinutes = 0 }) => estimatedMinutes));
  expect(minutes).toBeLessThanOrEqual(GATE_MINUTES_MAX);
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
