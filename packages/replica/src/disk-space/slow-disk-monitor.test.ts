import type { MemberId } from "@holdfast/base";
import type { RaftStatus } from "@holdfast/raft";
import { expect, test } from "vitest";
import { ManualTime } from "../../test/manual-time.ts";
import { testContext } from "../../test/test-context.ts";
import {
  SLOW_FOR_MS,
  SLOW_WRITE_MS,
  SLOW_WRITES_MIN,
  SlowDiskMonitor,
} from "./slow-disk-monitor.ts";

function createFixture({ isLeader = true } = {}) {
  const time = new ManualTime();
  const state = { transfers: 0, isOthersFaster: true };
  const watch = new SlowDiskMonitor(
    testContext({ clock: time, electionTimeoutMs: 1000 }),
    {
      isLeader,
      status: () => ({ durable: 10, commit: state.isOthersFaster ? 12 : 10 }) as RaftStatus,
    },
    {
      request: () => {
        state.transfers += 1;
        return Promise.resolve(2 as MemberId);
      },
    },
  );
  /** Writes without a pause. */
  const write = async (count: number, tookMs: number) => {
    for (let done = 0; done < count; done++) {
      await time.advance(tookMs);
      watch.written(tookMs);
    }
  };
  return { state, write };
}

test("a leader whose disk is slower than the others transfers its leadership", async () => {
  const { state, write } = createFixture();

  await write(SLOW_FOR_MS / 200 - 1, 200);
  expect(state.transfers).toBe(0);
  await write(1, 200);

  expect(state.transfers).toBe(1);
});

test("a few very slow writes are not enough", async () => {
  const { state, write } = createFixture();

  await write(SLOW_WRITES_MIN - 1, SLOW_FOR_MS);

  expect(state.transfers).toBe(0);
});

test("a leader keeps leading if one write is fast", async () => {
  const { state, write } = createFixture();

  for (let times = 0; times < 10; times++) {
    await write(SLOW_FOR_MS / 200 - 1, 200);
    await write(1, SLOW_WRITE_MS - 1);
  }

  expect(state.transfers).toBe(0);
});

test("a leader keeps leading if the other disks are slow too, and a follower has nothing to transfer", async () => {
  const leader = createFixture();
  leader.state.isOthersFaster = false;
  const follower = createFixture({ isLeader: false });

  await leader.write(100, 200);
  await follower.write(100, 200);

  expect([leader.state.transfers, follower.state.transfers]).toEqual([0, 0]);
});
