import { expect, test } from "vitest";
import { writeRecord } from "../src/archive/archive-records.ts";
import { appendOnlyStore, readHistory, withRestoredState } from "../src/index.ts";
import { HISTORY, TestArchive } from "./archive-fixture.ts";

/** Entries 6 to 13 in two merged objects, and in their source objects. */
async function start() {
  const archive = await TestArchive.create();
  await archive.snapshot(5);
  const sources: string[] = [];
  for (const first of [6, 8, 10, 12]) sources.push(await archive.log(first, first + 1));
  const older = await archive.log(6, 9, { kind: "log" });
  const newest = await archive.log(10, 13, { kind: "log" });
  const store = appendOnlyStore(archive.store);
  const history = () => readHistory(store, HISTORY);
  return {
    store,
    history,
    sources,
    merged: { older, newest },
    corrupt: (name: string) => store.write(name, [Buffer.from("corrupted")]),
    restore: async () =>
      withRestoredState(
        { ...archive.host, store },
        { history: await history(), point: {} },
        async ({ state }) => state.applied,
      ),
  };
}

test.for(["older", "newest"] as const)(
  "a restore that finds the %s merged object corrupted falls back to its source objects",
  async (which) => {
    const { merged, corrupt, restore } = await start();

    await corrupt(merged[which]);

    expect(await restore()).toBe(13);
  },
);

test("source objects take the place of a merged object that is marked as corrupted", async () => {
  const { store, merged, history } = await start();

  await writeRecord(store, `${merged.newest}.damaged`, {});

  expect((await history()).after(9).map(({ kind }) => kind)).toEqual(["recent", "recent"]);
});

test("a restore does not end early if the last source object is corrupted too", async () => {
  const { merged, sources, corrupt, restore } = await start();

  await corrupt(merged.newest);
  await corrupt(sources.at(-1) as string);

  await expect(restore()).rejects.toMatchObject({ file: sources.at(-1) });
});
