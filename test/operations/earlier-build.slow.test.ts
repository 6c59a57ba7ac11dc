import { mkdir, readdir, readFile, stat, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { writeClusterFile } from "../cli/cluster-file.ts";
import { holdfast } from "../support/run-command.ts";

/** A snapshot file that an earlier build wrote. */
const SNAPSHOT = new URL("earlier-snapshot.hex", import.meta.url);
const OBJECT = `abc/snapshots/${"0000000000000001-".repeat(3)}00000000-1234abcd-2026-12-24T150300.123Z`;

test.each([
  ["DATA/store/CURRENT", "serve --config CONFIG --node n3"],
  ["DATA/wal/0000000000000001.wal", "up CONFIG"],
  ["ROOT/old.db", "snapshot status ROOT/old.db"],
  ["ROOT/old.db", "snapshot restore ROOT/old.db --config CONFIG"],
  [`ROOT/old/${OBJECT}`, "backup status file://ROOT/old"],
  [`ROOT/old/${OBJECT}`, "snapshot restore file://ROOT/old --config CONFIG"],
])("%s of an earlier build is rejected and stays unchanged: %s", async (file, command) => {
  await using root = await temporaryDirectory();
  const { path, config } = await writeClusterFile(root.path, { nodes: 3 });
  const places = { ROOT: root.path, CONFIG: path, DATA: config.nodes[2]?.data };
  const filled = (text: string): string =>
    text.replace(/ROOT|CONFIG|DATA/, (name) => places[name as keyof typeof places] ?? "");
  await mkdir(dirname(filled(file)), { recursive: true });
  await writeFile(filled(file), (await readFile(SNAPSHOT, "utf8")).replace(/\s/g, ""), "hex");
  const before = await filesIn(root.path);

  const { code, stdout, stderr } = await holdfast(command.split(" ").map(filled));

  expect(stdout + stderr).toMatch(/EARLIER_BUILD.*upgrade\.md#data-of-an-earlier-build/s);
  expect(code).toBeGreaterThan(0);
  expect(await filesIn(root.path)).toEqual(before);
});

/** Lists everything below a directory, with the time of the last change of its content or mode. */
async function filesIn(directory: string): Promise<readonly string[]> {
  const names = (await readdir(directory, { recursive: true })).sort();
  return Promise.all(
    names.map(async (name) => `${name} ${(await stat(join(directory, name))).ctimeMs}`),
  );
}
