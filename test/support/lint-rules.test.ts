import { spawnSync } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

const BIOME = createRequire(import.meta.url).resolve("@biomejs/biome/bin/biome");

/** The lines that a plugin of `scripts/lint` rejects. */
function rejectedBy(plugin: string, lines: readonly string[]): string[] {
  const cwd = mkdtempSync(join(tmpdir(), "holdfast-lint-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  copyFileSync(new URL(`../../scripts/lint/${plugin}`, import.meta.url), join(cwd, plugin));
  writeFileSync(join(cwd, "biome.json"), JSON.stringify({ plugins: [plugin] }));
  writeFileSync(join(cwd, "sample.ts"), lines.join("\n"));
  const options = ["--only=plugin", "--reporter=github", "--max-diagnostics=none"];
  const { stdout } = spawnSync(process.execPath, [BIOME, "lint", ...options, "sample.ts"], { cwd });
  return lines.filter((_, index) => stdout.includes(`,line=${index + 1},`));
}

test("the lint rejects matches on the text of a message, but not on codes and data", () => {
  const onText = [
    "error.message.includes(NAME);",
    "failure?.details.endsWith(SUFFIX);",
    "messageOf(error).startsWith(PREFIX);",
    "(await node.logs()).includes(LINE);",
    "PATTERN.test(error.message);",
    'error.message === "closed";',
    'reason.includes("no response in time");',
    'line.replace("the state", "");',
    "const QUOTA = /^the state takes/;",
  ];
  const others = [
    'error.code === "NO_LEADER";',
    'message.kind === "raft";',
    'error.message === "";',
    'name.endsWith(".wal");',
    'error.message.split("\\n");',
    "/^\\d+$/.test(text);",
  ];

  expect(rejectedBy("no-message-matching.grit", [...onText, ...others])).toEqual(onText);
});
