import { chmod, mkdir, mkdtemp, rm, stat, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type ClusterId, damageIn, SeededRandom, silentLogger } from "@holdfast/base";
import { expect, onTestFinished, test } from "vitest";
import { DataDirectory, type DataDirectoryParts } from "../src/directory/data-directory.ts";
import { replaceDamagedStore } from "../src/directory/replace-damaged-store.ts";

const random = new SeededRandom(1);

async function freshParts(): Promise<DataDirectoryParts> {
  const root = await mkdtemp(join(tmpdir(), "holdfast-data-"));
  onTestFinished(() => rm(root, { recursive: true, force: true }));
  return { path: join(root, "below", "n1"), name: "n1", cluster: "shop", random };
}

async function refusal(parts: DataDirectoryParts): Promise<unknown> {
  return DataDirectory.open(parts).then(
    () => "it was not refused",
    (failure: unknown) => failure,
  );
}

test("the directory of another cluster or node is refused", async () => {
  const parts = await freshParts();
  await (await DataDirectory.open(parts)).close();

  for (const other of [{ cluster: "test" }, { name: "n2" }]) {
    expect(await refusal({ ...parts, ...other })).toMatchObject({ code: "WRONG_DIRECTORY" });
  }
  await (await DataDirectory.open(parts)).close();
});

test("new directories are accessible to their user only, and an existing one loses the access of other users", async () => {
  const parts = await freshParts();
  await (await DataDirectory.open(parts)).close();
  expect((await stat(parts.path)).mode & 0o777).toBe(0o700);

  await chmod(parts.path, 0o755);
  await (await DataDirectory.open(parts)).close();

  expect((await stat(parts.path)).mode & 0o777).toBe(0o750);
});

test("nodes that start at the same time can create the same parent directories", async () => {
  for (let round = 0; round < 30; round++) {
    const { path, ...parts } = await freshParts();
    const nodes = ["a", "b", "c", "d"].map((name) =>
      DataDirectory.open({ ...parts, path: join(path, "deeper", name) }),
    );
    const opened = await Promise.all(nodes);
    expect(opened).toHaveLength(4);
    await Promise.all(opened.map((directory) => directory.close()));
  }
});

test("a directory that cannot be created is refused with its path and the reason", async () => {
  const { path, ...parts } = await freshParts();
  const root = join(path, "..");
  await mkdir(root);
  await writeFile(join(root, "file"), "x");
  await symlink(join(root, "nowhere", "at", "all"), join(root, "link"));
  const places = [join(root, "file", "n1"), join(root, "link"), "/proc/holdfast/n1", "/proc/1/x/y"];

  for (const place of places) {
    const failure = await refusal({ ...parts, path: place });
    expect(failure).toMatchObject({ code: "FILES_UNUSABLE" });
    expect(String(failure)).toMatch(
      / cannot be used: .*\. Set the node's data directory to a path/,
    );
  }
});

async function liveStore(parts: DataDirectoryParts): Promise<string> {
  const directory = await DataDirectory.open(parts);
  await directory.recordMember(7 as ClusterId);
  await mkdir(join(parts.path, "wal"));
  await writeFile(join(parts.path, "wal", "1"), "log");
  await mkdir(join(parts.path, "state.1"));
  await directory.close();
  return directory.storeId;
}

const replaceStore = (parts: DataDirectoryParts, isIntact = false) =>
  replaceDamagedStore({ ...parts, why: "rot", committed: 9, isIntact, logger: silentLogger });

test("a damaged store is replaced by one with a new identity, and kept until that one votes", async () => {
  const parts = await freshParts();
  const former = await liveStore(parts);

  await replaceStore(parts);

  const directory = await DataDirectory.open(parts);
  expect(directory.storeId).not.toBe(former);
  expect(directory.rebuild).toEqual({ why: "rot", committed: 9, isKept: false, isReady: true });
  expect(() => directory.checkLog(false)).not.toThrow();
  expect((await stat(join(parts.path, "damaged", "wal", "1"))).size).toBe(3);
  await directory.finishRebuild();
  await directory.close();
  const later = await DataDirectory.open(parts);
  expect(later.rebuild).toBeUndefined();
  await expect(stat(join(parts.path, "damaged"))).rejects.toThrow("ENOENT");
  await later.close();
});

test("a store that is damaged during a rebuild does not replace the first damaged store", async () => {
  const parts = await freshParts();
  await liveStore(parts);
  await replaceStore(parts);
  await mkdir(join(parts.path, "wal"));
  await writeFile(join(parts.path, "wal", "1"), "never voted");

  await replaceStore(parts);

  expect((await stat(join(parts.path, "damaged", "wal", "1"))).size).toBe(3);
});

test("an intact store that differs from the other members is kept after the rebuild, until the next one", async () => {
  const parts = await freshParts();
  await liveStore(parts);
  await replaceStore(parts, true);
  const directory = await DataDirectory.open(parts);
  await directory.finishRebuild();
  expect(directory.rebuild).toBeUndefined();
  await directory.close();
  expect((await stat(join(parts.path, "damaged", "wal", "1"))).size).toBe(3);
  await mkdir(join(parts.path, "wal"));
  await writeFile(join(parts.path, "wal", "1"), "it voted");

  await replaceStore(parts);

  expect((await stat(join(parts.path, "damaged", "wal", "1"))).size).toBe(8);
});

test("a store without an identity is damaged and can be replaced", async () => {
  const parts = await freshParts();
  await liveStore(parts);
  await rm(join(parts.path, "store"), { recursive: true });
  expect(damageIn(await refusal(parts))).toMatchObject({ code: "IDENTITY_LOST" });

  await replaceStore(parts);

  const directory = await DataDirectory.open(parts);
  expect(directory.rebuild?.isReady).toBe(true);
  await directory.close();
});
