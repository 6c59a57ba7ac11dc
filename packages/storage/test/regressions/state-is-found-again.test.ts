import { SeededRandom } from "@holdfast/base";
import { expect, test } from "vitest";
import { type Boot, CrashDisk } from "../../src/faults/crash-disk.ts";
import { StateDirectories } from "../../src/snapshot/state-directories.ts";

async function openState({ files, openEngine }: Boot) {
  await new StateDirectories(files).keepOnly("state.1");
  return openEngine("state.1");
}

// Found by packages/store/replica/test/install-crash.slow.test.ts (power cut at change 1, seed 2):
// the batches of the first state were synced, but the name of its directory was not.
test.each([
  { how: "in the run that created it", kills: 0 },
  { how: "in the next run", kills: 1 },
])("durable writes to the first state survive a power cut, $how", async (given) => {
  for (let seed = 1; seed <= 20; seed++) {
    const disk = new CrashDisk({ random: new SeededRandom(seed) });
    // Killed before it synced the new directory.
    for (let at = 0; at < given.kills; at++) {
      disk.crashAt(1, "kill");
      await openState(disk.boot()).catch(() => undefined);
    }
    const engine = await openState(disk.boot());
    await engine.writeDurably([{ key: "a", value: Uint8Array.of(1) }]);
    disk.crash("power cut");

    const again = await openState(disk.boot());

    expect([seed, again.getSync("a")?.[0]]).toEqual([seed, 1]);
  }
});
