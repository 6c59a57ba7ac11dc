import {
  chmod,
  mkdir,
  mkdtemp,
  rm,
  stat,
  statfs,
  symlink,
  truncate,
  writeFile,
} from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  type ClusterId,
  corruptionIn,
  messageOf,
  SeededRandom,
  silentLogger,
} from "@holdfast/base";
import { SystemClock } from "@holdfast/base/node";
import { expect, onTestFinished, test } from "vitest";
import { DataDirectory } from "../src/directory/data-directory.ts";
import { DirectoryStorage } from "../src/directory/directory-storage.ts";
import { replaceCorruptStore } from "../src/directory/replace-corrupt-store.ts";
import type { NodePlace } from "../src/directory/store-identity.ts";

const random = new SeededRandom(1);

async function freshPlace(): Promise<NodePlace> {
  const root = await mkdtemp(join(tmpdir(), "holdfast-data-"));
  onTestFinished(() => rm(root, { recursive: true, force: true }));
  return { path: join(root, "below", "n1"), name: "n1", cluster: "shop" };
}

async function rejection(place: NodePlace): Promise<unknown> {
  return DataDirectory.open(place, random).then(
    () => "it was not rejected",
    (failure: unknown) => failure,
  );
}

test("the directory of another cluster or node is rejected", async () => {
  const place = await freshPlace();
  await (await DataDirectory.open(place, random)).close();

  for (const other of [{ cluster: "test" }, { name: "n2" }]) {
    expect(await rejection({ ...place, ...other })).toMatchObject({ code: "WRONG_DIRECTORY" });
  }
  await (await DataDirectory.open(place, random)).close();
});

test("new directories are accessible to their user only, and an existing one loses the access of other users", async ({
  skip,
}) => {
  skip(process.platform === "win32", "needs POSIX file modes");
  const place = await freshPlace();
  await (await DataDirectory.open(place, random)).close();
  expect((await stat(place.path)).mode & 0o777).toBe(0o700);

  await chmod(place.path, 0o755);
  await (await DataDirectory.open(place, random)).close();

  expect((await stat(place.path)).mode & 0o777).toBe(0o750);
});

test("nodes that start at the same time can create the same parent directories", async () => {
  for (let round = 0; round < 30; round++) {
    const { path, ...place } = await freshPlace();
    const nodes = ["a", "b", "c", "d"].map((name) =>
      DataDirectory.open({ ...place, path: join(path, "deeper", name) }, random),
    );
    const opened = await Promise.all(nodes);
    expect(opened).toHaveLength(4);
    await Promise.all(opened.map((directory) => directory.close()));
  }
});

test("a directory that cannot be created is rejected with its path and the reason", async () => {
  const { path, ...names } = await freshPlace();
  const root = join(path, "..");
  await mkdir(root);
  await writeFile(join(root, "file"), "x");
  const places = [join(root, "file", "n1")];
  // Windows reserves symbolic links for administrators.
  if (process.platform !== "win32") {
    await symlink(join(root, "nowhere", "at", "all"), join(root, "link"));
    places.push(join(root, "link"));
  }
  if (process.platform === "linux") places.push("/proc/holdfast/n1", "/proc/1/x/y");

  for (const place of places) {
    const failure = await rejection({ ...names, path: place });
    expect(failure).toMatchObject({ code: "FILES_UNUSABLE" });
  }
  const failure = await rejection({ ...names, path: join(root, "file", "n1") });
  expect(messageOf(failure).replace(/^.*?file\S*/, "PATH")).toMatchInlineSnapshot(
    `"PATH cannot be used: expected a directory, found a file. Set the node's data directory to a path where this user can create directories"`,
  );
});

async function liveStore(place: NodePlace): Promise<string> {
  const directory = await DataDirectory.open(place, random);
  await directory.recordMember(7 as ClusterId);
  await mkdir(join(place.path, "wal"));
  await writeFile(join(place.path, "wal", "1"), "log");
  await mkdir(join(place.path, "state.1"));
  await directory.close();
  return directory.storeId;
}

const replaceStore = (place: NodePlace, isIntact = false) =>
  replaceCorruptStore(place, { why: "rot", committed: 9, isIntact }, random, silentLogger);

test("a corrupted store is replaced by one with a new identity, and kept until that one votes", async () => {
  const place = await freshPlace();
  const former = await liveStore(place);

  await replaceStore(place);

  const directory = await DataDirectory.open(place, random);
  expect(directory.storeId).not.toBe(former);
  expect(directory.rebuild).toEqual({ why: "rot", committed: 9, isKept: false, isReady: true });
  expect(() => directory.checkLog(false)).not.toThrow();
  expect((await stat(join(place.path, "damaged", "wal", "1"))).size).toBe(3);
  await directory.finishRebuild();
  await directory.close();
  const later = await DataDirectory.open(place, random);
  expect(later.rebuild).toBeUndefined();
  await expect(stat(join(place.path, "damaged"))).rejects.toThrow("ENOENT");
  await later.close();
});

test("a store that is corrupted during a rebuild does not replace the first corrupted store", async () => {
  const place = await freshPlace();
  await liveStore(place);
  await replaceStore(place);
  await mkdir(join(place.path, "wal"));
  await writeFile(join(place.path, "wal", "1"), "never voted");

  await replaceStore(place);

  expect((await stat(join(place.path, "damaged", "wal", "1"))).size).toBe(3);
});

test("an intact store that differs from the other members is kept after the rebuild, and after the next one", async () => {
  const place = await freshPlace();
  await liveStore(place);
  await replaceStore(place, true);
  const directory = await DataDirectory.open(place, random);
  await directory.finishRebuild();
  expect(directory.rebuild).toBeUndefined();
  await directory.close();
  expect((await stat(join(place.path, "damaged", "wal", "1"))).size).toBe(3);
  await mkdir(join(place.path, "wal"));
  await writeFile(join(place.path, "wal", "1"), "it voted");

  await replaceStore(place);

  expect((await stat(join(place.path, "damaged", "wal", "1"))).size).toBe(8);
  expect((await stat(join(place.path, "kept", "wal", "1"))).size).toBe(3);
});

test("without space for two stores, the node keeps one that may be the last copy", async () => {
  const place = await freshPlace();
  await liveStore(place);
  // A file with a hole uses no space.
  const { bavail, bsize } = await statfs(place.path);
  await truncate(join(place.path, "wal", "1"), 2 * bavail * bsize);

  await replaceStore(place, true);

  expect((await stat(join(place.path, "damaged", "wal", "1"))).size).toBe(2 * bavail * bsize);
});

test("a corrupted store is removed if a second one would leave no working room", async () => {
  const place = await freshPlace();
  await liveStore(place);
  const { bavail, bsize } = await statfs(place.path);
  const deps = { place, random, clock: new SystemClock(), logger: silentLogger };
  const storage = await DirectoryStorage.open({ ...deps, reserveBytes: 2 * bavail * bsize });
  onTestFinished(() => storage.close());

  await storage.replaceDefault({ why: "rot", committed: 9, isIntact: false });

  await expect(stat(join(place.path, "damaged", "wal", "1"))).rejects.toThrow("ENOENT");
});

test("a store without an identity is corrupted and can be replaced", async () => {
  const place = await freshPlace();
  await liveStore(place);
  await rm(join(place.path, "store"), { recursive: true });
  expect(corruptionIn(await rejection(place))).toMatchObject({ code: "IDENTITY_LOST" });

  await replaceStore(place);

  const directory = await DataDirectory.open(place, random);
  expect(directory.rebuild?.isReady).toBe(true);
  await directory.close();
});
