import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { pathToFileURL } from "node:url";
import { stripVTControlCharacters } from "node:util";
import { processTerminal, run } from "@holdfast/cli";
import { startCluster, temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { masked } from "../support/masked.ts";
import { writeClusterFile } from "./cluster-file.ts";

const DAY_MS = 86_400_000;

test("save and restore show their progress only if standard error is a terminal", async () => {
  await using directory = await temporaryDirectory();
  const at = (name: string): string => join(directory.path, name);
  await mkdir(at("backup"));
  const target = pathToFileURL(at("backup")).href;
  const backup = { target, snapshotEveryMs: DAY_MS, retentionMs: DAY_MS, drillEveryMs: DAY_MS };
  await using cluster = await startCluster({ nodes: 1, backup });
  const { path } = await writeClusterFile(directory.path, { nodes: 1 });
  const stderrOf = async (line: string, isTTY: boolean): Promise<string> => {
    const err = Object.assign(new PassThrough(), { isTTY });
    const env = { HOLDFAST_ENDPOINTS: cluster.endpoints.join() };
    const terminal = { ...processTerminal(), out: new PassThrough(), err, env };
    expect(await run(line.split(" "), terminal), line).toBe(0);
    return String(err.read(err.readableLength) ?? "");
  };
  const dryRun = `backup restore-cluster ${target} --config ${path} --dry-run`;
  await stderrOf("put a 1", false);
  await expect.poll(() => stderrOf(dryRun, false), { timeout: 20_000 }).toBe("");

  const shown: string[] = [];
  for (const line of [
    `snapshot save ${at("saved.db")}`,
    `backup restore-cluster ${at("saved.db")} --config ${path} --dry-run`,
    `backup restore-keys ${at("saved.db")} --prefix a`,
    dryRun,
  ]) {
    shown.push(await stderrOf(line, true));
    expect(await stderrOf(line, false)).toBe("");
  }
  shown.push(
    await stderrOf(`etcdutl snapshot restore ${at("saved.db")} --data-dir ${at("member")}`, true),
  );
  // A file has a known size, so its last report has that amount twice.
  for (const text of shown.toSpliced(3, 1)) expect(text).toMatch(/(\d\S* KiB)\D+\1/);
  const phases = (text: string) =>
    [
      ...new Set(
        masked(stripVTControlCharacters(text.replaceAll("\u001b", "\n\u001b"))).match(
          /[a-z][\w ]+(?=: \d)/g,
        ),
      ),
    ].join(", ");
  expect(shown.map(phases)).toMatchInlineSnapshot(`
    [
      "saving from ADDRESS, checking",
      "reading",
      "reading",
      "reading the backup, restoring",
      "reading",
    ]
  `);
});
