import type { CompactOperation } from "@holdfast/protocol/commands";
import { MemoryFiles, RevisionTimes } from "@holdfast/storage";
import { describe, expect, test } from "vitest";
import { ManualTime } from "../../test/manual-time.ts";
import { testContext } from "../../test/test-context.ts";
import type { CompactionRule } from "../replica-options.ts";
import {
  AutoCompaction,
  RECORDS_MAX,
  REVISION_CHECK_MS,
  RevisionSampler,
} from "./auto-compaction.ts";

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;

/** A state that gets one revision per minute. */
class Fixture {
  readonly time = new ManualTime();
  readonly compacted: { readonly minute: number; readonly revision: number }[] = [];
  revision = 1;
  compactRevision = -1;
  isLeader = true;
  fails = false;

  readonly compaction: AutoCompaction;

  constructor(rule: CompactionRule, files = new MemoryFiles(), wallStart = 0) {
    this.compaction = new AutoCompaction(
      testContext({
        options: { compaction: rule },
        clock: this.time,
        wallClock: () => wallStart + this.time.now(),
      }),
      this,
      { machine: this },
      {
        propose: (operation) => {
          if (this.fails) return Promise.reject(new Error("no leader"));
          const { kind, revision } = operation as CompactOperation;
          this.compactRevision = revision;
          this.compacted.push({ minute: this.time.now() / MINUTE, revision });
          return Promise.resolve({ kind, revision: this.revision });
        },
      },
      new RevisionTimes(files),
    );
    this.compaction.start();
  }

  async minutes(count: number): Promise<void> {
    for (let minute = 0; minute < count; minute++) {
      await this.time.advance(MINUTE);
      this.revision++;
    }
  }
}

describe("periodic compaction", () => {
  test("of less than an hour runs once per period, up to the revision of one period ago", async () => {
    const fixture = new Fixture({ mode: "periodic", retentionMs: 10 * MINUTE });

    await fixture.minutes(31);

    expect(fixture.compacted).toEqual([
      { minute: 10, revision: 1 },
      { minute: 20, revision: 10 },
      { minute: 30, revision: 20 },
    ]);
  });

  test("of many hours runs every hour, first after the whole period", async () => {
    const fixture = new Fixture({ mode: "periodic", retentionMs: 3 * HOUR });

    await fixture.minutes(5 * 60 + 1);

    expect(fixture.compacted).toEqual([
      { minute: 180, revision: 1 },
      { minute: 240, revision: 60 },
      { minute: 300, revision: 120 },
    ]);
  });

  test("continues on a new leader, which has recorded revisions as a follower", async () => {
    const fixture = new Fixture({ mode: "periodic", retentionMs: HOUR });
    fixture.isLeader = false;
    await fixture.minutes(90);
    expect(fixture.compacted).toEqual([]);

    fixture.isLeader = true;
    await fixture.minutes(6);

    expect(fixture.compacted).toEqual([{ minute: 96, revision: 36 }]);
  });

  test("is repeated at the next check if it fails", async () => {
    const fixture = new Fixture({ mode: "periodic", retentionMs: HOUR });
    fixture.fails = true;
    await fixture.minutes(60);
    fixture.fails = false;

    await fixture.minutes(7);

    expect(fixture.compacted).toEqual([{ minute: 66, revision: 6 }]);
  });

  test("of a year has a limited number of records, which cover the whole year", () => {
    const time = new ManualTime();
    const history = new RevisionSampler(testContext({ clock: time }), 366 * 24 * HOUR);
    let revision = 1;
    for (let moment = 0; moment <= RECORDS_MAX + 500; moment++) {
      history.record(revision++);
      time.stall(history.recordEveryMs);
    }

    expect(history.recordEveryMs).toBeGreaterThan(8 * HOUR);
    expect(history.onePeriodAgo()).toBe(501);
  });
});

describe("compaction by revisions", () => {
  test("runs every five minutes and keeps the configured number", async () => {
    const fixture = new Fixture({ mode: "revision", revisions: 100 });
    fixture.revision = 90;

    await fixture.minutes(16);

    expect(fixture.compacted).toEqual([{ minute: 15, revision: 4 }]);
    expect(REVISION_CHECK_MS).toBe(5 * MINUTE);
  });

  test("does not compact what is compacted already", async () => {
    const fixture = new Fixture({ mode: "revision", revisions: 10 });
    fixture.compactRevision = 5000;
    fixture.revision = 200;

    await fixture.minutes(30);

    expect(fixture.compacted).toEqual([]);
  });
});

test("a shorter period uses the revisions that were recorded for the longer one", async () => {
  const fixture = new Fixture({ mode: "periodic", retentionMs: 10 * HOUR });
  await fixture.minutes(5 * 60);
  expect(fixture.compacted).toEqual([]);

  fixture.compaction.changeRule({ mode: "periodic", retentionMs: HOUR });
  await fixture.minutes(7);

  expect(fixture.compacted).toEqual([{ minute: 306, revision: 246 }]);
  expect(fixture.time.timers).toBe(1);
});

test("without a rule nothing is compacted", async () => {
  const fixture = new Fixture({ mode: "off" });

  await fixture.minutes(48 * 60);

  expect(fixture.compacted).toEqual([]);
  expect(fixture.time.timers).toBe(0);
});

test("a program that runs for a moment each minute compacts the history of an hour ago", async () => {
  const files = new MemoryFiles();
  for (let minute = 0; minute <= 200; minute++) {
    const run = new Fixture({ mode: "periodic", retentionMs: HOUR }, files, minute * MINUTE);
    run.revision = 1 + minute;
    await run.compaction.compactIfDue();
    await run.compaction.stop();

    expect(run.compactRevision).toBeLessThanOrEqual(Math.max(-1, run.revision - 60));
    if (minute > 70) expect(run.compactRevision).toBeGreaterThan(run.revision - 70);
  }
  expect((await new RevisionTimes(files).read()).length).toBeLessThan(30);
});

test.each([720, -720])(
  "a start with a clock that is off by %i hours compacts nothing",
  async (off) => {
    const files = new MemoryFiles();
    const rule = { mode: "periodic", retentionMs: HOUR } as const;
    const first = new Fixture(rule, files, 1000 * HOUR);
    await first.minutes(30);
    await first.compaction.stop();

    for (const hours of [1000.5 + off, 1000.5]) {
      const run = new Fixture(rule, files, hours * HOUR);
      run.revision = first.revision;
      await run.compaction.compactIfDue();
      await run.compaction.stop();

      expect(run.compacted).toEqual([]);
    }
  },
);
