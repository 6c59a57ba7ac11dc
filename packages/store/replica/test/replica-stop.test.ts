import type { Engine } from "@holdfast/storage";
import { describe, expect, test } from "vitest";
import { replicaOn } from "./lone-replica.ts";
import { ManualTime } from "./manual-time.ts";
import { MemoryDisk } from "./memory-disk.ts";

/** A disk that can delay the opening of states. */
class SlowDisk extends MemoryDisk {
  letOpen: (() => void) | undefined;

  override async openEngine(directory: string): Promise<Engine> {
    await new Promise<void>((resolve) => {
      this.letOpen = resolve;
    });
    return super.openEngine(directory);
  }
}

test("a stopped replica has no timer and no open engine", async () => {
  const time = new ManualTime();
  const disk = new MemoryDisk();
  const { replica, network } = await replicaOn(disk, time);
  await replica.start(network);
  await time.advance(5_000);
  expect(replica.status().role).toBe("leader");

  await time.until(replica.stop());

  expect([...disk.open.values()]).toEqual([0]);
  expect(time.timers).toBe(0);
});

test("a replica that is stopped while it opens its state has no timer and no open engine either", async () => {
  const time = new ManualTime();
  const disk = new SlowDisk();
  const { replica, network } = await replicaOn(disk, time);
  await replica.start(network);
  for (let ms = 0; ms < 5_000 && disk.letOpen === undefined; ms++) await time.advance(1);

  const stopping = replica.stop();
  disk.letOpen?.();
  await time.until(stopping);

  expect([...disk.open.values()]).toEqual([0]);
  expect(time.timers).toBe(0);
});

describe("a replica that is still opening its state", () => {
  /** Restarts a replica. Returns the term that it had reached before. */
  async function restarted() {
    const time = new ManualTime();
    const disk = new SlowDisk();
    const first = await replicaOn(disk, time);
    await first.replica.start(first.network);
    for (let ms = 0; ms < 5_000 && disk.letOpen === undefined; ms++) await time.advance(1);
    disk.letOpen?.();
    await time.advance(5_000);
    const { term } = first.replica.status();
    await time.until(first.replica.stop());
    await time.until(first.log.close());
    const { replica, network } = await replicaOn(disk, time);
    const starting = replica.start(network);
    await time.advance(100);
    return { time, disk, replica, starting, term };
  }

  /** The status and identity of such a replica. */
  async function opening() {
    const { time, disk, replica, starting, term } = await restarted();
    const reported = { status: replica.status(), identity: replica.identity() };
    const stopping = replica.stop();
    disk.letOpen?.();
    await time.until(Promise.all([starting, stopping]));
    return { term, ...reported };
  }

  test("delays `untilStarted` until the state is open, or until the deadline", async () => {
    const { time, disk, replica, starting } = await restarted();
    const outcomes: string[] = [];
    const ask = (name: string, ms: number): void => {
      replica.untilStarted({ deadline: time.now() + ms }).then(
        () => outcomes.push(`${name}: ${replica.status().membership.profiles.length} member`),
        (failure: Error) => outcomes.push(`${name}: ${failure.name}`),
      );
    };
    ask("impatient", 50);
    ask("patient", 5_000);
    await time.advance(100);
    expect(outcomes).toEqual(["impatient: NoLeaderError"]);

    disk.letOpen?.();
    await time.until(starting);
    await time.advance(1);
    expect(outcomes).toEqual(["impatient: NoLeaderError", "patient: 1 member"]);
    await time.until(replica.stop());
  });

  test("reports the term of its log, not 0", async () => {
    const { term, status } = await opening();

    expect(term).toBeGreaterThan(0);
    expect(status).toMatchObject({ memberId: undefined, term });
  });

  test("belongs to a cluster, and does not report the first membership of its log as committed", async () => {
    const { identity } = await opening();

    expect(identity.clusterId).toBeGreaterThan(0);
    expect(identity.membership?.voters).toHaveLength(1);
    expect(identity.membershipCommitted).toBe(false);
  });
});

test("while a founder opens its first state, the other founders learn from it that they are members", async () => {
  const time = new ManualTime();
  const disk = new SlowDisk();
  const { replica, network } = await replicaOn(disk, time);
  await replica.start(network);
  for (let ms = 0; ms < 5_000 && disk.letOpen === undefined; ms++) await time.advance(1);

  const { membership, membershipCommitted } = replica.identity();

  expect(membership?.voters).toHaveLength(1);
  expect(membershipCommitted).toBe(true);
  const stopping = replica.stop();
  disk.letOpen?.();
  await time.until(stopping);
});

test("a stop during the initialization resolves after everything has ended", async () => {
  const time = new ManualTime();
  const disk = new SlowDisk();
  const { replica, network, log } = await replicaOn(disk, time);
  let letWrite: (() => void) | undefined;
  const append = log.append.bind(log);
  log.append = async (writes) => {
    await new Promise<void>((resolve) => {
      letWrite = resolve;
    });
    await append(writes);
  };
  await replica.start(network);
  for (let ms = 0; ms < 5_000 && letWrite === undefined; ms++) await time.advance(1);

  let isStopped = false;
  const stopping = replica.stop().then(() => {
    isStopped = true;
  });
  await time.advance(10);
  expect(isStopped).toBe(false);
  letWrite?.();
  await time.until(stopping);
  await time.advance(10);

  expect(disk.letOpen).toBeUndefined();
  expect(time.timers).toBe(0);
});
