import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  type ClusterId,
  FIRST_GROUP,
  type StoreId,
  silentLogger,
  toByteString,
} from "@holdfast/base";
import { SystemClock, SystemRandom } from "@holdfast/base/node";
import { expect, onTestFinished, test } from "vitest";
import {
  readIdentity,
  type StoreIdentity,
  writeIdentity,
} from "../../src/directory/store-identity.ts";
import { DataDirectory, MemoryEngine, StoreDisk } from "../../src/index.ts";

const IDENTITY: Required<Omit<StoreIdentity, "restoreId" | "formerAddresses" | "isCopy">> = {
  name: "n1",
  storeId: "a".repeat(32) as StoreId,
  cluster: "shop",
  born: true,
  clusterId: 0x1f_1234_5678_9abc as ClusterId,
  rebuild: { why: "/ü is damaged", committed: 7, isKept: true, isReady: false },
  restoredFrom: "abc.0",
  backupDirectory: { target: "file:///backups", isMountPoint: true },
};

test("the store identity format never changes", async () => {
  const engine = new MemoryEngine();

  await writeIdentity(engine, IDENTITY);

  await expect(toByteString(engine.getSync("identity") ?? new Uint8Array())).toMatchFileSnapshot(
    "identity-1.txt",
  );
  expect(readIdentity(engine)).toMatchObject(IDENTITY);
});

test("the identity of a store from a first-start restore never changes", async () => {
  const engine = new MemoryEngine();
  const { name, storeId, cluster } = IDENTITY;

  await writeIdentity(engine, { name, storeId, cluster, restoreId: "1f" });

  expect(toByteString(engine.getSync("identity") ?? new Uint8Array())).toMatch(
    /,"restoreId":"1f"}$/,
  );
});

test("the file names in a data directory never change", async () => {
  const path = await mkdtemp(join(tmpdir(), "holdfast-golden-"));
  onTestFinished(() => rm(path, { recursive: true }));

  const directory = await DataDirectory.open(
    { path, name: "n1", cluster: "shop" },
    new SystemRandom(),
  );
  const disk = await StoreDisk.open({
    path,
    reserveBytes: 0,
    clock: new SystemClock(),
    logger: silentLogger,
  });
  const engine = await disk.openEngine(disk.log.head(FIRST_GROUP).stateDirectory);
  await disk.log.append([
    { group: FIRST_GROUP, hardState: { term: 1, vote: undefined, commit: 0 } },
  ]);
  for (const open of [engine, disk, directory]) await open.close();

  await expect(`${(await readdir(path)).sort().join("\n")}\n`).toMatchFileSnapshot(
    "directory-1.txt",
  );
});
