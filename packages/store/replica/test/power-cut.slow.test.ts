import { below, type MemberId, type Random, SeededRandom } from "@holdfast/base";
import type { HardState } from "@holdfast/raft";
import { LogFailedError, SNAPSHOT_LIMITS, StateFailedError } from "@holdfast/storage";
import { type Crash, CrashDisk, DiskError, type FalseSync } from "@holdfast/storage/faults";
import { beforeAll, expect, test } from "vitest";
import type { OpenState } from "../src/apply/applied-state.ts";
import { fingerprint, madeState, putEntries } from "./made-state.ts";
import { ManualTime } from "./manual-time.ts";
import { MemoryDisk } from "./memory-disk.ts";
import { StoreLife } from "./store-life.ts";

const ENTRIES = putEntries(120, { valueBytes: 150 });
const CRASHES = 5;
const SEEDS = 120;
/** The number of seeds that must suffice to detect a disk that only claims to sync. */
const FALSE_SYNC_SEEDS = 10;
const FIRST_SEED = Number(process.env["HOLDFAST_SEED"] ?? 1);
const SMALL = {
  segmentBytes: 8 * 1024,
  limits: { ...SNAPSHOT_LIMITS, chunkBytes: 2_048, batchBytes: 4_096 },
};

/** The fingerprint of the state after each log index. */
const fingerprints: string[] = [];
/** The states that a leader can offer, by their applied index. */
const leaders = new Map<number, OpenState>();

beforeAll(async () => {
  const time = new ManualTime();
  const life = await StoreLife.open(new MemoryDisk(), time);
  fingerprints.push(await fingerprint(life.current.files, time));
  for (const entry of ENTRIES) {
    await life.take([entry]);
    fingerprints.push(await fingerprint(life.current.files, time));
  }
  for (const index of [30, 60, 90]) {
    leaders.set(index, await madeState(ENTRIES.slice(0, index), time, new MemoryDisk()));
  }
}, 60_000);

/**
 * A store that crashes and restarts. It appends, applies, compacts, votes and installs snapshots.
 */
class StoreLives {
  readonly #random: Random;
  readonly #disk: CrashDisk;
  readonly #time = new ManualTime();
  /**
   * The last index that was acknowledged, and the last one that an unfinished write may have
   * reached.
   */
  #last = { acknowledged: 0, attempted: 0 };
  #hardStates: HardState[] = [{ term: 0, vote: undefined, commit: 0 }];
  #durable = 0;
  readonly report = { compactions: 0, installations: 0, replayed: 0, stops: 0 };

  constructor(seed: number, falseSyncs: readonly FalseSync[]) {
    this.#random = new SeededRandom(seed);
    this.#disk = new CrashDisk({ random: new SeededRandom(seed + 1e9), falseSyncs });
  }

  async untilCrash(): Promise<void> {
    const crash: Crash = below(this.#random, 3) === 0 ? "kill" : "power cut";
    this.#disk.crashAt(below(this.#random, 50), crash);
    if (below(this.#random, 3) === 0) this.#disk.failAt(below(this.#random, 50));
    try {
      const life = await StoreLife.open(this.#disk.boot(), this.#time, SMALL);
      await this.#check(life);
      while (this.#disk.isUp) {
        await this.#act(life);
        this.#durable = Math.max(this.#durable, life.durable);
        // A replica whose disk has failed stops, and so does its process.
        if (life.failures.length > 0) throw life.failures[0];
      }
    } catch (error) {
      if (isAssertion(error) || (this.#disk.isUp && !isDiskFailure(error))) throw error;
      if (this.#disk.isUp) this.report.stops++;
    }
    if (this.#disk.isUp) this.#disk.crash(crash);
    // Let the unfinished operations fail before the next start.
    await this.#time.advance(100);
  }

  async #check({ log, current }: StoreLife): Promise<void> {
    const last = log.lastIndex(1);
    const { hardState } = log.head(1);
    expect(last).toBeGreaterThanOrEqual(this.#last.acknowledged);
    expect(last).toBeLessThanOrEqual(this.#last.attempted);
    expect(this.#hardStates).toContainEqual(hardState);
    expect(current.applied).toBeGreaterThanOrEqual(this.#durable);
    const found = await fingerprint(current.files, this.#time);
    expect(found).toBe(fingerprints[current.applied]);
    this.report.replayed += last - current.applied;
    this.#durable = current.applied;
    this.#last = { acknowledged: last, attempted: last };
    this.#hardStates = [hardState];
  }

  async #act(life: StoreLife): Promise<void> {
    const action = below(this.#random, 20);
    if (action < 7) await this.#append(life);
    else if (action < 12) await life.apply(below(this.#random, this.#last.acknowledged + 1));
    else if (action < 14) await this.#time.advance(60);
    else if (action < 15) await life.flush();
    else if (action < 17) await this.#compact(life);
    else if (action < 19) await this.#vote(life);
    else await this.#install(life);
  }

  async #append(life: StoreLife): Promise<void> {
    const { acknowledged: from } = this.#last;
    const entries = ENTRIES.slice(from, from + 1 + below(this.#random, 6));
    if (entries.length === 0) return;
    await this.#write(from + entries.length, () => life.append(entries));
  }

  async #write(last: number, write: () => Promise<void>): Promise<void> {
    this.#last = { ...this.#last, attempted: last };
    const [{ term, vote } = { term: 0, vote: undefined }] = this.#hardStates;
    // The log starts with term 0, and the first entry raises it to 1.
    this.#hardStates.push({ term: Math.max(1, term), vote, commit: 0 });
    await write();
    this.#last = { acknowledged: last, attempted: last };
    this.#hardStates = this.#hardStates.slice(-1);
  }

  async #compact(life: StoreLife): Promise<void> {
    const { compacted } = life.log.head(1);
    const entries = Math.max(life.durable, this.#durable) - compacted.index;
    if (entries <= 0) return;
    const index = compacted.index + 1 + below(this.#random, entries);
    await this.#write(this.#last.acknowledged, () => life.compact({ index, term: 1 }));
    this.report.compactions++;
  }

  async #vote(life: StoreLife): Promise<void> {
    const term = life.log.head(1).hardState.term + 1;
    const hardState = { term, vote: (1 + below(this.#random, 5)) as MemberId, commit: 0 };
    this.#hardStates = [...this.#hardStates, hardState];
    await life.vote(hardState);
    this.#hardStates = [hardState];
  }

  async #install(life: StoreLife): Promise<void> {
    const [index, leader] =
      [...leaders].find(([applied]) => applied > this.#last.acknowledged) ?? [];
    if (leader === undefined || index === undefined) return;
    await life.stage(leader.engine.snapshot());
    await this.#write(index, () => life.install(leader.machine.applied));
    if (life.current.applied === index) this.report.installations++;
  }
}

function isAssertion(failure: unknown): boolean {
  return failure instanceof Error && failure.name === "AssertionError";
}

function isDiskFailure(failure: unknown): boolean {
  return [LogFailedError, StateFailedError, DiskError].some((kind) => failure instanceof kind);
}

async function firstFailure(given: {
  readonly seeds: number;
  readonly falseSyncs?: readonly FalseSync[];
  readonly onReport?: (report: StoreLives["report"]) => void;
}): Promise<string | undefined> {
  for (let seed = FIRST_SEED; seed < FIRST_SEED + given.seeds; seed++) {
    const lives = new StoreLives(seed, given.falseSyncs ?? []);
    try {
      for (let crash = 0; crash < CRASHES; crash++) await lives.untilCrash();
      given.onReport?.(lives.report);
    } catch (error) {
      return `HOLDFAST_SEED=${seed}: ${error}`;
    }
  }
  return undefined;
}

test("after each crash and power cut, a store starts with everything that it acknowledged, and replays the entries that its state lacks", {
  timeout: 60_000,
}, async () => {
  const sum = { compactions: 0, installations: 0, replayed: 0, stops: 0 };
  const onReport = (report: StoreLives["report"]): void => {
    for (const name of Object.keys(sum) as (keyof typeof sum)[]) sum[name] += report[name];
  };

  expect(await firstFailure({ seeds: SEEDS, onReport })).toBeUndefined();

  // The runs prove nothing unless these events happened.
  expect(sum.compactions).toBeGreaterThan(SEEDS);
  expect(sum.installations).toBeGreaterThan(SEEDS / 4);
  expect(sum.stops).toBeGreaterThan(SEEDS / 4);
  expect(sum.replayed).toBeGreaterThan(SEEDS * 5);
});

test.each<{ readonly falseSyncs: readonly FalseSync[] }>([
  { falseSyncs: ["writes", "files", "directories", "batches"] },
  { falseSyncs: ["writes"] },
  { falseSyncs: ["files"] },
  { falseSyncs: ["directories"] },
  { falseSyncs: ["batches"] },
])(
  "the checks detect a disk that only claims to sync $falseSyncs",
  { timeout: 60_000 },
  async ({ falseSyncs }) => {
    expect(await firstFailure({ seeds: FALSE_SYNC_SEEDS, falseSyncs })).toMatch(/^HOLDFAST_SEED=/);
  },
);
