import { type ClusterId, SeededRandom, type StoreId } from "@holdfast/base";
import { CrashDisk } from "@holdfast/storage/faults";
import { expect, test } from "vitest";
import { KeyspaceFiles, type Store } from "./keyspace-files.ts";

const STORE: Store = { keyspace: 7 as ClusterId, storeId: "1".repeat(32) as StoreId };

test("a store that a killed process has created survives a power cut once it is in use", async () => {
  let used = 0;
  for (let seed = 0; seed < 80; seed++) {
    const disk = new CrashDisk({ random: new SeededRandom(seed) });
    const boot = (): KeyspaceFiles => new KeyspaceFiles(disk.boot().files);
    disk.crashAt(seed % 8, "kill");
    await boot()
      .create(STORE)
      .catch(() => undefined);
    disk.crash("kill");
    const files = boot();
    if (!(await files.isNew(STORE))) continue;

    await files.syncNames();
    await files.recordMember(STORE);
    disk.crash("power cut");

    expect(await boot().stores()).toEqual([STORE]);
    used++;
  }
  expect(used).toBeGreaterThan(20);
});
