import { type LogFields, type MemberId, silentLogger } from "@holdfast/base";
import type { Alarm, AlarmOperation, CompactOperation } from "@holdfast/protocol/commands";
import { describe, expect, test } from "vitest";
import { ManualTime } from "../../test/manual-time.ts";
import { QUOTA_CHECK_MS, QuotaMonitor } from "./quota.ts";
import { quotaWarning } from "./state-size.ts";

const MIB = 1024 * 1024;
const QUOTA = 1000;
const SELF = 7 as MemberId;

/** A state that consists of numbers. A compaction of the engine reduces it to `liveBytes`. */
class Fixture {
  readonly time = new ManualTime();
  readonly done: string[] = [];
  readonly warned: LogFields[] = [];
  bytes = 0;
  liveBytes = 0;
  longKeyBytes = 0;
  pinnedBytes = 0;
  diskShare = 0;
  isLeader = true;
  fullVoter: MemberId | undefined;
  readonly diskSpace = {
    diskFullReason: undefined,
    roomBytes: Number.POSITIVE_INFINITY,
    usedShare: 0,
  };
  readonly watch: QuotaMonitor;
  /** Resolves when an open snapshot is closed, which keeps the engine from freeing space. */
  reading: Promise<void> | undefined;
  /** Resolves when the rows in the overlay have reached the engine. */
  flushing = Promise.resolve();
  /** Resolves when a compaction of the engine ends. */
  compacting = Promise.resolve();
  /** Resolves when the compaction of another keyspace ends. */
  neighbour = Promise.resolve();
  readonly files = { store: { whenDurable: () => this.flushing, flush: () => this.flushing } };
  automatic: Alarm[] = [];
  byClients: Alarm[] = [];
  readonly queues = { isUsed: false, removedBytes: 0 };
  readonly revisions = { revision: 1, compactRevision: -1, collected: -1 };

  constructor(quotaBytes = QUOTA) {
    this.watch = new QuotaMonitor({
      self: SELF,
      options: { quotaBytes },
      clock: this.time,
      logger: { ...silentLogger, warn: (fields) => this.warned.push(fields) },
      core: this,
      disks: this,
      diskSpace: this.diskSpace,
      budgets: { meanStateBytes: 0, replicaCount: 1 },
      size: () => this,
      state: this,
      abortSnapshots: () => 0,
      planCompaction: async (_, revision) =>
        revision > Math.max(0, this.revisions.compactRevision)
          ? { revision, freedShare: 1 - this.liveBytes / this.bytes }
          : undefined,
      session: {
        propose: (operation) =>
          Promise.resolve(this.#apply(operation as CompactOperation | AlarmOperation)),
      },
    });
    this.watch.start();
  }

  get machine() {
    const alarms = {
      all: () => [...this.automatic, ...this.byClients],
      automatic: () => this.automatic,
    };
    return {
      ...this.revisions,
      alarms,
      queues: this.queues,
      limits: { revisionBytes: 60 * MIB, items: 1 },
    };
  }

  measured({ share }: { readonly share: number }): void {
    this.diskShare = share;
  }

  quorumShare(): number {
    return this.fullVoter === undefined ? this.diskShare : 1;
  }

  async compact(onStart?: () => void) {
    this.done.push("freed space");
    await this.neighbour;
    onStart?.();
    await this.compacting;
    const freed = Math.max(0, this.bytes - this.liveBytes);
    this.bytes -= freed;
    this.pinnedBytes = this.reading === undefined ? 0 : this.pinnedBytes + freed;
    return { heldUntil: this.reading };
  }

  /** Writes or deletes keys, which takes `bytes` more on disk. */
  async write(bytes: number, liveBytes: number): Promise<void> {
    this.revisions.revision += 10;
    this.bytes += bytes;
    this.liveBytes = liveBytes;
    await this.checks(1);
  }

  /** Opens a snapshot. Returns a function that closes it. */
  openSnapshot(): () => void {
    let end: () => void = () => undefined;
    this.reading = new Promise((resolve) => {
      end = () => {
        this.reading = undefined;
        resolve();
      };
    });
    return end;
  }

  checks(count: number): Promise<void> {
    return this.time.advance(count * QUOTA_CHECK_MS);
  }

  #apply(operation: CompactOperation | AlarmOperation) {
    if (operation.kind === "compact") {
      const { revision } = operation;
      this.done.push(`compact ${revision}`);
      this.revisions.compactRevision = revision;
      this.revisions.collected = revision;
      return { kind: "compact", revision: this.revisions.revision } as const;
    }
    const { action, alarm } = operation;
    this.done.push(`${action} ${alarm.member}`);
    if (action === "leader-raise") this.automatic.push(alarm);
    else this.automatic = this.automatic.filter(({ member }) => member !== alarm.member);
    return { kind: "alarm", revision: this.revisions.revision, found: true } as const;
  }
}

describe("near the quota", () => {
  test("history is compacted first, except for the revisions since the previous check", async () => {
    const fixture = new Fixture();
    await fixture.write(850, 300);
    expect(fixture.done).toEqual([]);

    await fixture.write(70, 310);
    await fixture.checks(1);

    // The previous check had seen revision 11. Revision 21 is the newest.
    expect(fixture.done).toEqual(["compact 11", "freed space"]);
    expect(fixture.bytes).toBe(310);
    await fixture.checks(100);
    expect(fixture.done).toHaveLength(2);
  });

  test("the alarm is raised once, when live data alone reaches the quota", async () => {
    const fixture = new Fixture();
    await fixture.write(950, 950);
    await fixture.checks(20);
    expect(fixture.automatic).toEqual([]);

    await fixture.write(60, 1010);
    await fixture.checks(20);

    expect(fixture.automatic).toEqual([{ member: BigInt(SELF), kind: "nospace" }]);
    expect(fixture.done.filter((one) => one.startsWith("leader-raise"))).toHaveLength(1);
  });

  test("members warn once at 80 % and once at 90 %, and again after the size was lower", async () => {
    const fixture = new Fixture();
    fixture.isLeader = false;
    for (const bytes of [790, 810, 850, 910, 950, 700, 820]) {
      fixture.bytes = bytes;
      fixture.liveBytes = bytes;
      await fixture.checks(2);
    }

    expect(fixture.warned.map((line) => line["stateBytes"])).toEqual([810, 910, 820]);
    expect(quotaWarning(799, QUOTA)).toBeUndefined();
    expect(quotaWarning(5000, -1)).toBeUndefined();
  });
});

test("long keys raise the alarm without waiting for a check, until their memory is free", async () => {
  const fixture = new Fixture();
  const alarmsAt = (mib: number): number => {
    fixture.longKeyBytes = mib * MIB;
    fixture.watch.flushed();
    return fixture.automatic.length;
  };

  expect([9, 10, 9].map(alarmsAt)).toEqual([0, 1, 1]);
  await fixture.checks(5);
  expect(alarmsAt(8)).toBe(1);
  await fixture.checks(2);
  expect(fixture.automatic).toEqual([]);
});

test("a compaction that long keys force does not blame the quota", async () => {
  const fixture = new Fixture();
  await fixture.write(QUOTA / 50, 0);
  fixture.longKeyBytes = 9.2 * MIB;

  await fixture.checks(3);

  expect(fixture.warned).toMatchObject([{ code: "compacted-for-long-keys" }]);
});

test.each([
  { mib: 80, alarms: 0 },
  { mib: 100, alarms: 1 },
])(
  "$mib of 64 MiB raise $alarms alarms while history is being reclaimed",
  async ({ mib, alarms }) => {
    const fixture = new Fixture(64 * MIB);
    fixture.compacting = new Promise(() => undefined);
    await fixture.write(60 * MIB, 25 * MIB);
    await fixture.checks(10);

    await fixture.write((mib - 60) * MIB, 25 * MIB);

    expect(fixture.automatic).toHaveLength(alarms);
  },
);

test("no further history is compacted while the engine fails to free space", async () => {
  const fixture = new Fixture();
  fixture.compacting = Promise.reject(new Error("too many open files"));
  fixture.compacting.catch(() => undefined);
  await fixture.write(920, 300);

  for (let left = 20; left > 0; left--) await fixture.write(1, 300);

  expect(fixture.done.filter((one) => one.startsWith("compact"))).toHaveLength(1);
});

describe("a full state", () => {
  async function full(): Promise<Fixture> {
    const fixture = new Fixture();
    await fixture.write(1200, 1200);
    await fixture.checks(10);
    expect(fixture.automatic).toHaveLength(1);
    fixture.done.length = 0;
    return fixture;
  }

  test("accepts writes again after keys were deleted, because the leader compacts the history", async () => {
    const fixture = await full();

    await fixture.write(20, 100);
    await fixture.checks(10);

    expect(fixture.done).toEqual([
      expect.stringMatching(/^compact/),
      "freed space",
      "leader-clear 7",
    ]);
    expect(fixture.automatic).toEqual([]);
  });

  test("frees pinned files when their snapshot is closed, without further deletions", async () => {
    const fixture = new Fixture();
    fixture.diskSpace.usedShare = 0.85;
    const close = fixture.openSnapshot();
    await fixture.write(920, 300);
    await fixture.checks(100);
    expect(fixture.done).toEqual(["compact 11", "freed space"]);
    expect(fixture.pinnedBytes).toBe(620);

    close();
    await fixture.checks(100);

    expect(fixture.done).toEqual(["compact 11", "freed space", "freed space"]);
    expect(fixture.pinnedBytes).toBe(0);
  });

  test("keeps the alarm as it is between 85 % and 100 %", async () => {
    const fixture = await full();
    fixture.bytes = 860;
    fixture.liveBytes = 860;
    await fixture.checks(20);
    expect(fixture.automatic).toHaveLength(1);

    fixture.bytes = 849;
    await fixture.checks(2);
    expect(fixture.automatic).toHaveLength(0);

    fixture.bytes = 990;
    await fixture.checks(20);
    expect(fixture.automatic).toHaveLength(0);
  });

  test("gets no second alarm if a client has raised one, and the client's alarm remains", async () => {
    const fixture = new Fixture();
    fixture.byClients = [{ member: BigInt(SELF), kind: "nospace" }];
    await fixture.write(1200, 1200);
    await fixture.checks(10);
    fixture.bytes = 10;
    await fixture.checks(10);

    expect(fixture.done.filter((one) => /raise|clear/.test(one))).toEqual([]);
  });

  test("loses the alarm of a former leader when there is space again", async () => {
    const fixture = await full();
    fixture.automatic = [{ member: 3n, kind: "nospace" }];
    fixture.bytes = 10;
    fixture.isLeader = false;
    await fixture.checks(10);
    expect(fixture.done).toEqual([]);

    fixture.isLeader = true;
    await fixture.checks(2);

    expect(fixture.done).toEqual(["leader-clear 3"]);
  });
});

test("the engine is compacted only when it has the deletions of the garbage collection", async () => {
  const fixture = new Fixture();
  let flushed = (): void => undefined;
  fixture.flushing = new Promise((resolve) => {
    flushed = resolve;
  });
  await fixture.write(950, 100);

  await fixture.checks(10);
  expect([fixture.revisions.collected > 0, fixture.bytes]).toEqual([true, 950]);
  flushed();
  await fixture.checks(1);

  expect(fixture.bytes).toBe(100);
});

test.each([
  { what: "a slow compaction", slow: "compacting", bytes: 850, isRepeated: false },
  { what: "a slow compaction of a full state", slow: "compacting", bytes: 1200, isRepeated: true },
  { what: "a long wait for another keyspace", slow: "neighbour", bytes: 850, isRepeated: true },
  { what: "a long wait for the overlay", slow: "flushing", bytes: 850, isRepeated: true },
] as const)(
  "after $what, the engine is compacted again within 5 s: $isRepeated",
  async ({ slow, bytes, isRepeated }) => {
    const fixture = new Fixture();
    const compactions = (): number => fixture.done.filter((one) => one === "freed space").length;
    fixture[slow] = new Promise((resolve) => fixture.time.timer(3_000, resolve));
    fixture.revisions.collected = 0;
    await fixture.write(bytes, bytes);
    await fixture.checks(6);
    const before = compactions();
    expect(before).toBeGreaterThan(0);

    fixture.revisions.collected++;
    await fixture.checks(10);

    expect(compactions() > before).toBe(isRepeated);
  },
);

test("without a quota nothing is compacted, and an alarm from an earlier quota ends", async () => {
  const fixture = new Fixture(-1);
  fixture.automatic = [{ member: 3n, kind: "nospace" }];

  await fixture.write(1e12, 1e12);
  await fixture.checks(10);

  expect(fixture.done).toEqual(["leader-clear 3"]);
});

test("full disks raise the alarm until they have space, also close to the quota", async () => {
  const fixture = new Fixture();
  await fixture.write(870, 870);
  fixture.fullVoter = 3 as MemberId;
  await fixture.checks(10);
  expect(fixture.done).toEqual(["leader-raise 3", "compact 11", "freed space"]);

  fixture.fullVoter = undefined;
  await fixture.checks(1);

  expect(fixture.automatic).toEqual([]);
});

test("the leader compacts the history before the state has used up its disk", async () => {
  const fixture = new Fixture(-1);
  await fixture.write(950, 300);
  fixture.diskSpace.roomBytes = 50;

  await fixture.checks(2);

  expect([fixture.bytes, fixture.automatic]).toEqual([300, []]);
});

test("a defragmentation ends only when an open snapshot no longer holds the space", async () => {
  const fixture = new Fixture();
  await fixture.write(500, 100);
  const close = fixture.openSnapshot();
  let bytesAtEnd: number | undefined;
  void fixture.watch.reclaimer.reclaimAll().then(() => {
    bytesAtEnd = fixture.bytes + fixture.pinnedBytes;
  });
  await fixture.checks(10);
  expect(bytesAtEnd).toBeUndefined();

  close();
  await fixture.checks(1);

  expect(bytesAtEnd).toBe(100);
});

test("the space of ended jobs is freed without a compaction, and the alarm clears", async () => {
  const fixture = new Fixture();
  fixture.queues.isUsed = true;
  fixture.bytes = fixture.liveBytes = 2 * QUOTA + 64 * MIB;
  await fixture.checks(20);
  expect(fixture.automatic).toHaveLength(1);
  const passes = () => fixture.done.filter((step) => step === "freed space").length;
  const before = passes();
  await fixture.checks(20);
  expect(passes()).toBe(before);

  fixture.queues.removedBytes = fixture.bytes;
  fixture.liveBytes = 0;
  await fixture.checks(20);

  expect(fixture).toMatchObject({ bytes: 0, automatic: [] });
});
