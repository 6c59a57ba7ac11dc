import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type ClusterId, FIRST_GROUP, messageOf, OLDEST_LEVEL, silentLogger } from "@holdfast/base";
import { NO_MEMBERSHIP } from "@holdfast/raft";
import { nodeFiles, WriteAheadLog } from "@holdfast/storage";
import { encodeMembership } from "@holdfast/transport";
import { expect, onTestFinished, test } from "vitest";
import { checkDirectory } from "./check-directory.ts";

const BELOW = OLDEST_LEVEL - 1;
const SECTOR_BYTES = 512;

/** Returns a directory whose WAL has these cluster versions, each in another segment. */
async function directoryWith(versions: readonly number[]): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), "holdfast-check-"));
  onTestFinished(() => rm(path, { recursive: true }));
  await writeFile(join(path, "format-1"), "");
  const files = nodeFiles(path);
  const settings = { directory: "wal", segmentBytes: 8 * SECTOR_BYTES, logger: silentLogger };
  const { log } = await WriteAheadLog.open({ files, ...settings });
  const append = (kind: "commands" | "membership", payload: Uint8Array) => {
    const index = log.lastIndex(FIRST_GROUP) + 1;
    return log.append([{ group: FIRST_GROUP, entries: [{ index, term: 1, kind, payload }] }]);
  };
  for (const [at, clusterVersion] of versions.entries()) {
    const membership = encodeMembership({ ...NO_MEMBERSHIP, clusterVersion });
    const initialize = { clusterId: 7 as ClusterId, membership };
    if (at === 0) await log.append([{ group: FIRST_GROUP, initialize }]);
    else await append("membership", membership);
    for (let sector = 0; sector < 8; sector++) await append("commands", new Uint8Array(100));
  }
  await log.close();
  return path;
}

test.for([
  { of: "a node that has not joined", versions: [] },
  { of: "an upgraded member", versions: [1, BELOW, OLDEST_LEVEL] },
  { of: "a new member that is receiving the old log", versions: [OLDEST_LEVEL, 1, BELOW] },
])("the directory of $of is accepted", async ({ versions }) => {
  await expect(checkDirectory(await directoryWith(versions))).resolves.toBeUndefined();
});

test("a directory that has not seen the version of the previous release is rejected", async () => {
  const path = await directoryWith([1, BELOW]);

  const failure = await checkDirectory(path).catch((thrown: unknown) => thrown);

  expect(failure).toMatchObject({ code: "EARLIER_BUILD" });
  expect(messageOf(failure).replace(path, "PATH")).toMatchInlineSnapshot(
    `"the directory PATH was left untouched: it is at cluster version 3, but this build requires 4 or higher. Run Holdfast 0.4.0 on every node, including this one, and remove the members that are lost. Upgrade again after each node has logged "cluster version in effect" with clusterVersion 4, or an embedded store has been open for a few seconds"`,
  );
});

test("a lost sector does not make an upgraded directory look old", async () => {
  const path = await directoryWith([BELOW, OLDEST_LEVEL]);
  const segments = (await readdir(join(path, "wal"))).filter((name) => /^\d/.test(name));
  expect(segments.length).toBeGreaterThan(1);

  for (const file of segments.map((name) => join(path, "wal", name))) {
    const intact = await readFile(file);
    for (let at = 0; at < intact.length; at += SECTOR_BYTES) {
      await writeFile(file, Buffer.from(intact).fill(0, at, at + SECTOR_BYTES));
      await expect(checkDirectory(path), `${file} at ${at}`).resolves.toBeUndefined();
    }
    await writeFile(file, intact);
  }
});

test("a store without the format file is rejected", async () => {
  const path = await directoryWith([OLDEST_LEVEL]);
  await rm(join(path, "format-1"));

  await expect(checkDirectory(path)).rejects.toMatchObject({ code: "WRONG_DIRECTORY" });
});
