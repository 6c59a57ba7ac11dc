import type { MemberId } from "@holdfast/base";
import type { Outcome } from "@holdfast/raft";
import { expect, test } from "vitest";
import { ManualTime } from "../../test/manual-time.ts";
import { testContext } from "../../test/test-context.ts";
import { ReadIndex } from "./read-index.ts";

const LEADER = 1 as MemberId;

/** Requests to the core, with a core that the test plays. */
function createFixture({ leader = true, applied = 0, pendingReadsMax = 100 } = {}) {
  const time = new ManualTime();
  const requests: ((outcome: Outcome) => void)[] = [];
  const state = { applied };
  const core = {
    leader: leader ? LEADER : undefined,
    request: (_input: unknown, settle: (outcome: Outcome) => void) => {
      requests.push(settle);
    },
  };
  const readIndex = new ReadIndex(
    testContext({ clock: time, eventLoop: time, options: { pendingReadsMax } }),
    core,
    state,
  );
  /** The core returns a read index for a request. */
  const ready = (request: number, index: number): void =>
    requests[request]?.({ kind: "read-ready", token: request, index });
  const fail = (request: number): void =>
    requests[request]?.({ kind: "read-failed", token: request });
  return { time, requests, core, state, readIndex, ready, fail };
}

test("all reads of an event-loop iteration share one request", async () => {
  const { time, requests, readIndex, ready } = createFixture();
  const reads = [1, 2, 3].map(() => readIndex.wait({ deadline: 1000 }));
  await time.runDeferred();
  expect(requests).toHaveLength(1);

  ready(0, 0);

  await expect(Promise.all(reads)).resolves.toHaveLength(3);
});

test("a read waits until its index is applied here", async () => {
  const { time, state, readIndex, ready } = createFixture({ applied: 4 });
  let isDone = false;
  const read = readIndex.wait({ deadline: 1000 }).then(() => {
    isDone = true;
  });
  await time.runDeferred();
  ready(0, 6);
  readIndex.appliedTo(5);
  await time.runDeferred();
  expect(isDone).toBe(false);

  state.applied = 6;
  readIndex.appliedTo(6);
  await read;
});

test("a failed request is repeated", async () => {
  const { time, requests, readIndex, ready, fail } = createFixture();
  const read = readIndex.wait({ deadline: 5000 });
  await time.runDeferred();
  fail(0);
  await time.advance(200);
  expect(requests).toHaveLength(2);

  ready(1, 0);
  await read;
});

test("without a leader a read waits until one is known, or until its deadline", async () => {
  const { time, requests, core, readIndex, ready } = createFixture({ leader: false });
  const lost = readIndex.wait({ deadline: 300 }).catch((failure: unknown) => failure);
  const kept = readIndex.wait({ deadline: 5000 });
  await time.advance(500);
  expect(await lost).toMatchObject({ code: "REQUEST_TIMED_OUT", outcome: "not-applied" });
  expect(requests).toEqual([]);

  core.leader = LEADER;
  readIndex.leaderKnown();
  await time.runDeferred();
  ready(0, 0);
  await kept;
});

test("a read ends at its deadline if its index is never applied", async () => {
  const { time, readIndex, ready } = createFixture();
  const read = readIndex.wait({ deadline: 300 }).catch((failure: unknown) => failure);
  await time.runDeferred();
  ready(0, 99);

  await time.advance(1000);

  expect(await read).toMatchObject({ code: "REQUEST_TIMED_OUT" });
});

test("reads above the limit are rejected, and cancelled reads do not count", async () => {
  const { time, readIndex, ready } = createFixture({ pendingReadsMax: 1 });
  const abort = new AbortController();
  const first = readIndex
    .wait({ deadline: 1000, signal: abort.signal })
    .catch((failure: unknown) => failure);
  await expect(readIndex.wait({ deadline: 1000 })).rejects.toMatchObject({ code: "OVERLOADED" });

  abort.abort();
  expect(await first).toMatchObject({ code: "ABORTED", outcome: "not-applied" });

  const second = readIndex.wait({ deadline: 1000 });
  await time.runDeferred();
  ready(0, 0);
  await second;
});

test("a read that requires a leader is rejected at once without one", async () => {
  const { readIndex } = createFixture({ leader: false });

  await expect(readIndex.wait({ deadline: 1000, requireLeader: true })).rejects.toMatchObject({
    code: "NO_LEADER",
  });
});

test("a read asks a new leader again, whose log may end before the first index", async () => {
  const { time, requests, readIndex, ready } = createFixture({ applied: 4 });
  const read = readIndex.wait({ deadline: 1000 });
  await time.runDeferred();
  ready(0, 9);

  readIndex.leaderKnown();
  await time.runDeferred();

  expect(requests).toHaveLength(2);
  ready(1, 4);
  await read;
});

test("reads that time out together count as one timeout", async () => {
  const { time, readIndex } = createFixture();
  const reads = Promise.allSettled([1, 2].map(() => readIndex.wait({ deadline: 1000 })));
  await time.advance(500);
  expect(readIndex.timeouts).toBe(0);

  await time.advance(2000);
  await reads;

  expect(readIndex.timeouts).toBe(1);
});
