import { writeFileSync } from "node:fs";
import { mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { silentLogger } from "@holdfast/base";
import { SystemRandom } from "@holdfast/base/node";
import { parseClusterConfig } from "@holdfast/config";
import { DataDirectory } from "@holdfast/storage";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { restoreCluster } from "../src/restore/restore-cluster.ts";
import { DirectoryNotEmptyError } from "../src/restore/staged-directory.ts";
import { readSnapshotFile } from "../src/snapshot-file/read-snapshot-file.ts";

/** A snapshot of format version 1, at revision 6. */
const GOLDEN = new URL("golden/snapshot-1.hex", import.meta.url);

let directory: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), "holdfast-restore-"));
  onTestFinished(() => rm(directory, { recursive: true }));
  const golden = (await readFile(GOLDEN, "utf8")).replace(/\s/g, "");
  await writeFile(at("backup.db"), Buffer.from(golden, "hex"));
});

function at(name: string): string {
  return join(directory, name);
}

/** Restores nodes to these directories. Calls `reading` while the file is read. */
function restore(places: readonly string[], reading: () => void = () => undefined) {
  const nodes = places.map(
    (data, node) =>
      `  - { id: n${node}, client: "127.0.0.1:${3000 + node}", peer: "127.0.0.1:${4000 + node}", data: ${data} }`,
  );
  const text = ["cluster: restored", "nodes:", ...nodes].join("\n");
  return restoreCluster({
    read: (rows) => readSnapshotFile(at("backup.db"), { rows, progress: reading }),
    config: parseClusterConfig(text, "cluster.yaml"),
    startAfter: (revision) => revision,
    random: new SystemRandom(),
    logger: silentLogger,
  });
}

test.each([
  ["with a slash at its end", "node/", "node"],
  ["behind a symbolic link", "link", "elsewhere"],
  ["that exists and is empty", "elsewhere", "elsewhere"],
  ["whose parents are missing", "var/lib/node", "var/lib/node"],
  ["on a new file system", "volume", "volume"],
])("a node is restored to a directory %s", async (_what, name, place) => {
  await mkdir(at("elsewhere"));
  await mkdir(at("volume/lost+found"), { recursive: true });
  if (name === "link") await symlink(at("elsewhere"), at("link"), "junction");

  await expect(restore([`${directory}/${name}`])).resolves.toMatchObject({ revision: 6 });

  expect(await readdir(at(place))).toEqual(expect.arrayContaining(["state.1", "store", "wal"]));
  expect(await readdir(at(place))).not.toContain("restoring");
});

test("files that appear in a directory during a restore are kept, and no node is restored", async () => {
  let steps = 0;
  const restoring = restore([at("n0"), at("n1"), at("n2")], () => {
    if (steps++ > 0) return;
    writeFileSync(at("n1/precious"), "data");
  });

  await expect(restoring).rejects.toBeInstanceOf(DirectoryNotEmptyError);

  expect(steps).toBeGreaterThan(1);
  expect((await readdir(directory)).sort()).toEqual(["backup.db", "n1"]);
  expect(await readFile(at("n1/precious"), "utf8")).toBe("data");
});

test("a file at the path of a directory is not changed", async () => {
  await writeFile(at("n0"), "data");

  await expect(restore([at("n0")])).rejects.toMatchObject({ code: "FILES_UNUSABLE" });

  expect(await readFile(at("n0"), "utf8")).toBe("data");
});

test("no node starts from the files of an interrupted restore, and the next restore replaces them", async () => {
  await mkdir(at("n0/restoring/wal"), { recursive: true });
  await writeFile(at("n0/restoring/wal/half"), "");
  const open = () =>
    DataDirectory.open({ path: at("n0"), name: "n0", cluster: "restored" }, new SystemRandom());

  const failure = String(await open().catch(String));

  expect(failure.replaceAll(at("n0"), "DIRECTORY")).toMatchInlineSnapshot(
    `"WrongDirectoryError: a restore to DIRECTORY has not completed: wait for it. If it was interrupted, restore all nodes again into new directories"`,
  );

  await restore([at("n0")]);
  await (await open()).close();
  expect(await readdir(at("n0/wal"))).not.toContain("half");
});
