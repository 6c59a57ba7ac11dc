import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { pathToFileURL } from "node:url";
import { processTerminal, run } from "@holdfast/cli";
import { startCluster, temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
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
    return String(err.read() ?? "");
  };
  const dryRun = `backup restore-cluster ${target} --config ${path} --dry-run`;
  await stderrOf("put a 1", false);
  await expect.poll(() => stderrOf(dryRun, false), { timeout: 20_000 }).toBe("");

  for (const [line, progress] of [
    [`snapshot save ${at("saved.db")}`, /saving from \S+: (\S+ K?i?B) of \1.*checking: \1 of \1/],
    [
      `backup restore-cluster ${at("saved.db")} --config ${path} --dry-run`,
      /reading: (\S+ KiB) of \1/,
    ],
    [`backup restore-keys ${at("saved.db")} --prefix a`, /reading: (\S+ KiB) of \1/],
    [dryRun, /reading the backup: \S+ KiB.*restoring: \S+ KiB/],
  ] as const) {
    expect(await stderrOf(line, true)).toMatch(progress);
    expect(await stderrOf(line, false)).toBe("");
  }
  const etcdutl = `etcdutl snapshot restore ${at("saved.db")} --data-dir ${at("member")}`;
  expect(await stderrOf(etcdutl, true)).toMatch(/reading: (\S+ KiB) of \1/);
});
