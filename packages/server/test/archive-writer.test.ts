import { type ClusterId, type LogIndex, silentLogger } from "@holdfast/base";
import { SystemClock } from "@holdfast/base/node";
import type { BackupConfig } from "@holdfast/config";
import { LogCompactedError } from "@holdfast/storage";
import { expect, test } from "vitest";
import { ArchiveContents } from "../src/backup/archive-objects.ts";
import { ArchiveWriter } from "../src/backup/archive-writer.ts";
import { CLUSTER, entriesOf, openState, revisionAt, TestArchive } from "./archive-fixture.ts";
import { MEMBER } from "./single-replica.ts";

const FOR_EVER = Number.MAX_SAFE_INTEGER;

/** A leader that has applied `applied` entries, and whose log begins after `compacted`. */
interface Leader {
  applied: LogIndex;
  compacted: LogIndex;
  /** Called when the state of a snapshot is frozen. The snapshot is saved when the promise resolves. */
  frozen?(): Promise<void>;
}

function startWriter({ store }: TestArchive, leader: Leader): ArchiveWriter & AsyncDisposable {
  const writer = new ArchiveWriter({
    store,
    clock: new SystemClock(),
    logger: silentLogger,
    config: () => ({ snapshotEveryMs: FOR_EVER, retentionMs: FOR_EVER }) as BackupConfig,
    replica: {
      archivePoint: () => ({
        clusterId: Number.parseInt(CLUSTER, 16) as ClusterId,
        memberId: MEMBER,
        index: leader.applied,
        revision: revisionAt(leader.applied),
      }),
      entries: async (from, to) => {
        if (from > leader.compacted) return entriesOf(from, to);
        throw new LogCompactedError({ from, compacted: leader.compacted });
      },
      openBackup: async () => {
        const state = await openState();
        await state.apply(entriesOf(1, leader.applied));
        await leader.frozen?.();
        const snapshot = await state.openBackup();
        const { appliedIndex, appliedTerm, revision, compactRevision, approximateBytes } = snapshot;
        const facts = { appliedIndex, appliedTerm, revision, compactRevision, approximateBytes };
        const close = () => snapshot.close().then(() => state.close());
        return { ...facts, next: () => snapshot.next(), close };
      },
    },
  });
  writer.start();
  return Object.assign(writer, { [Symbol.asyncDispose]: () => writer.stop() });
}

async function restorable({ store }: TestArchive): Promise<readonly LogIndex[][]> {
  const contents = await ArchiveContents.read(store);
  return contents.ranges().map(({ from, to }) => [from.last, to.last]);
}

test("if a gap begins while the leader saves a snapshot, it saves another one at once", async () => {
  const archive = await TestArchive.create();
  const leader: Leader = {
    applied: 3,
    compacted: 0,
    frozen: async () => {
      Object.assign(leader, { applied: 9, compacted: 6, frozen: undefined });
      // The writer archives a later entry only after it has found the gap.
      const entries = expect.poll(async () => {
        const { objects } = await archive.contents();
        leader.applied++;
        return objects.length;
      });
      await entries.toBeGreaterThan(0);
    },
  };

  await using _ = startWriter(archive, leader);

  await expect.poll(async () => (await restorable(archive)).length).toBe(2);
});

test("a merged object has the entries of all its parts, although the last part ends earlier", async () => {
  const archive = await TestArchive.create();
  await archive.snapshot(3);
  await archive.log(4, 12);
  await archive.log(6, 8);

  await using _ = startWriter(archive, { applied: 12, compacted: 0 });

  const kinds = async () => (await archive.contents()).objects.map(({ kind }) => kind);
  await expect.poll(kinds).toEqual(["snapshots", "log"]);
  expect(await restorable(archive)).toEqual([[3, 12]]);
});
