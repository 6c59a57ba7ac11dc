import { type MemberId, SeededRandom, type StoreId } from "@holdfast/base";
import { NO_ENTRY, NO_HARD_STATE, NO_MEMBERSHIP, Raft, resolveRaftOptions } from "@holdfast/raft";
import { expect, test } from "vitest";
import { ManualTime } from "../../test/manual-time.ts";
import { testContext } from "../../test/test-context.ts";
import { CoreLoop } from "./core-loop.ts";
import { GROUP_WAIT_MS_MAX } from "./group-commit.ts";

const SELF = 1 as MemberId;

/**
 * The only voter of a cluster, as its leader. From then on its disk ends a write only when the test
 * says so.
 */
async function leader() {
  const time = new ManualTime();
  const addresses = { peerAddress: "", clientAddress: "" };
  const profiles = [{ id: SELF, name: "n1", storeId: "1" as StoreId, ...addresses }];
  const membership = { ...NO_MEMBERSHIP, voters: [SELF], profiles };
  const log = { compacted: NO_ENTRY, termRuns: [], lastIndex: 0, commit: 0 };
  const raft = new Raft({
    id: SELF,
    options: resolveRaftOptions(),
    random: new SeededRandom(1),
    membershipCodec: { encode: () => new Uint8Array(), decode: () => membership },
    restored: { hardState: NO_HARD_STATE, log, membership, memberships: [] },
    now: time.now(),
  });
  /** The number of entries in each write. */
  const writes: number[] = [];
  let seq = 0;
  let isLeading = false;
  const endWrite = (): void => core.enqueue({ kind: "persisted", seq });
  const core = new CoreLoop(
    testContext({
      self: SELF,
      clock: time,
      eventLoop: time,
      fail: (failure) => expect.unreachable(String(failure)),
    }),
    raft,
    ({ persist }) => {
      if (persist === undefined) return;
      seq = persist.seq;
      if (isLeading) writes.push(persist.entries.length);
      else endWrite();
    },
  );
  core.start();
  await time.advance(5_000);
  isLeading = true;
  const propose = async (): Promise<void> => {
    core.enqueue({ kind: "propose", proposals: [{ token: 0, payload: Uint8Array.of(1) }] });
    await time.runDeferred();
  };
  return { time, writes, propose, endWrite };
}

test("proposals that arrive during a write share the next one", async () => {
  const { time, writes, propose, endWrite } = await leader();

  for (let count = 0; count < 4; count++) await propose();
  expect(writes).toEqual([1]);
  endWrite();
  await time.runDeferred();

  expect(writes).toEqual([1, 3]);
});

test("a stalled disk delays proposals only up to the limit", async () => {
  const { time, writes, propose } = await leader();
  await propose();
  await propose();

  await time.advance(GROUP_WAIT_MS_MAX - 1);
  expect(writes).toEqual([1]);
  await time.advance(1);

  expect(writes).toEqual([1, 1]);
});
