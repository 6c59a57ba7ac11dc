import { fromByteString, RateLimiter, toByteString } from "@holdfast/base";
import { type Engine, MemoryEngine, StagedState } from "@holdfast/storage";
import { expect, onTestFinished, test } from "vitest";
import { openState } from "../src/apply/applied-state.ts";
import {
  OverloadedError,
  ReplicaStoppedError,
  RequestTimedOutError,
} from "../src/replica-errors.ts";
import {
  CLIENT_IDLE_MS,
  CLIENT_SNAPSHOTS_MAX,
  type ClientSnapshot,
  ClientSnapshots,
} from "../src/snapshot/client-snapshots.ts";
import { corruptSnapshots } from "./corrupt-snapshots.ts";
import { fingerprint, madeState, putEntries, stateParts } from "./made-state.ts";
import { ManualTime } from "./manual-time.ts";
import { MemoryDisk } from "./memory-disk.ts";

const FAR = 1_000_000;

async function createFixture(entries = 50) {
  const time = new ManualTime();
  const disk = new MemoryDisk();
  const state = await madeState(putEntries(entries), time, disk);
  const applied = { index: state.machine.applied.index };
  const failures: unknown[] = [];
  const snapshots = new ClientSnapshots({
    ...state,
    clock: time,
    eventLoop: time,
    pace: new RateLimiter(time, Number.POSITIVE_INFINITY),
    applied: () => applied.index,
    fail: (failure) => failures.push(failure),
  });
  onTestFinished(() => time.until(snapshots.stop()));
  return { time, disk, state, snapshots, applied, failures };
}

/** Copies a whole snapshot into another engine. */
async function copied(snapshot: ClientSnapshot, time: ManualTime): Promise<Engine> {
  const engine = new MemoryEngine();
  const staged = new StagedState({ engine, eventLoop: time });
  while (!staged.isComplete) await time.until(staged.take(await time.until(snapshot.next())));
  return engine;
}

test("a snapshot contains everything that was applied, and nothing that is written after it was opened", async () => {
  const { time, state, snapshots } = await createFixture();
  const before = await fingerprint(state, time);

  const snapshot = await time.until(snapshots.open(FAR));
  state.store.put("\0\0\x7flater", fromByteString("later"));
  state.store.markCommitPoint(state.machine.applied.index);
  await time.until(state.store.flush());
  const engine = await copied(snapshot, time);

  expect(snapshot.revision).toBe(state.machine.revision);
  const parts = { ...stateParts(time, new MemoryDisk()), openEngine: async () => engine };
  const copy = await openState("state.1", parts);
  expect(await fingerprint(copy, time)).toBe(before);
});

test("a snapshot waits until everything applied is durable", async () => {
  const { time, state, snapshots } = await createFixture();
  let isDurable = false;
  state.store.onDurable(() => {
    isDurable = true;
  });
  state.store.put("\0\0\x7fnew", fromByteString("new"));
  state.store.markCommitPoint(state.machine.applied.index);

  const snapshot = await time.until(snapshots.open(FAR));

  expect(isDurable).toBe(true);
  const engine = await copied(snapshot, time);
  expect(toByteString(engine.getSync("\0\0\x7fnew") ?? new Uint8Array(0))).toBe("new");
});

test("opening a snapshot fails if the state does not become durable in time", async () => {
  const { time, snapshots, applied } = await createFixture();
  applied.index += 1;

  const opening = snapshots.open(time.now() + 100);

  await expect(time.until(opening)).rejects.toBeInstanceOf(RequestTimedOutError);
});

test("the number of open snapshots is limited", async () => {
  const { time, snapshots } = await createFixture();
  const all = await Promise.all(
    Array.from({ length: CLIENT_SNAPSHOTS_MAX }, () => time.until(snapshots.open(FAR))),
  );

  await expect(snapshots.open(FAR)).rejects.toBeInstanceOf(OverloadedError);
  await time.until(all[0]?.close() ?? Promise.resolve());

  await expect(time.until(snapshots.open(FAR))).resolves.toMatchObject({ appliedIndex: 50 });
});

test("a snapshot is closed if nobody reads from it", async () => {
  const { time, snapshots } = await createFixture();
  const snapshot = await time.until(snapshots.open(FAR));

  await time.advance(CLIENT_IDLE_MS + 1);

  await expect(time.until(snapshot.next())).rejects.toBeInstanceOf(RequestTimedOutError);
});

test("when a state is closed, its snapshots end, including those that are still being opened", async () => {
  const { time, snapshots, applied } = await createFixture();
  const snapshot = await time.until(snapshots.open(FAR));
  applied.index += 1;
  const opening = snapshots.open(FAR).catch((failure: unknown) => failure);

  await time.until(snapshots.stop());

  await expect(time.until(snapshot.next())).rejects.toBeInstanceOf(ReplicaStoppedError);
  expect(await opening).toBeInstanceOf(ReplicaStoppedError);
  expect(time.timers).toBe(0);
});

test("corruption that a snapshot finds stops the member", async () => {
  const { time, state, snapshots, failures } = await createFixture();
  const corruption = corruptSnapshots(state.engine);
  const snapshot = await time.until(snapshots.open(FAR));

  await expect(time.until(snapshot.next())).rejects.toBe(corruption);

  expect(failures).toEqual([corruption]);
});
