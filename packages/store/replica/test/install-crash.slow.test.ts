import { SeededRandom } from "@holdfast/base";
import { SNAPSHOT_LIMITS } from "@holdfast/storage";
import { type Crash, CrashDisk, type FalseSync } from "@holdfast/storage/faults";
import { expect, test } from "vitest";
import type { OpenState } from "../src/apply/applied-state.ts";
import { fingerprint, madeState, putEntries } from "./made-state.ts";
import { ManualTime } from "./manual-time.ts";
import { MemoryDisk } from "./memory-disk.ts";
import { StoreLife } from "./store-life.ts";

const ENTRIES = putEntries(40, { valueBytes: 300 });
/** The last entry that this store has applied. */
const OLD = 8;
/** The last entry that the leader has applied. */
const NEW = 30;
/** The entries that follow the snapshot in the same write to the log. */
const FOLLOWING = ENTRIES.slice(NEW, NEW + 3);

/** Small limits, so that a snapshot has many chunks, and its write begins a segment. */
const SMALL = {
  segmentBytes: 6 * 1024,
  limits: { ...SNAPSHOT_LIMITS, chunkBytes: 512, batchBytes: 1_024 },
};

interface Leader {
  readonly state: OpenState;
  /** Fingerprints of the states that a store may have. */
  readonly old: string;
  readonly new: string;
  readonly final: string;
}

async function newLeader(time: ManualTime): Promise<Leader> {
  const made = (count: number) => madeState(ENTRIES.slice(0, count), time, new MemoryDisk());
  const shown = async (count: number) => fingerprint(await made(count), time);
  return {
    state: await made(NEW),
    old: await shown(OLD),
    new: await shown(NEW),
    final: await shown(ENTRIES.length),
  };
}

interface Installation {
  readonly disk: CrashDisk;
  /**
   * The number of changes of the disk, from the first chunk to the removal of the replaced state.
   */
  readonly changes: number;
  /** Whether the log had reported the write with the new state as durable. */
  readonly acknowledged: boolean;
}

/** Runs an installation that crashes at the change `at` of the disk. */
async function install(
  leader: Leader,
  time: ManualTime,
  given: {
    readonly seed: number;
    readonly at: number;
    readonly crash: Crash;
    readonly falseSyncs?: readonly FalseSync[];
  },
): Promise<Installation> {
  const disk = new CrashDisk({ ...given, random: new SeededRandom(given.seed) });
  let acknowledged = false;
  const life = await StoreLife.open(disk.boot(), time, {
    ...SMALL,
    at: (event) => {
      acknowledged ||= event === "frame durable";
    },
  });
  await life.take(ENTRIES.slice(0, OLD));
  const before = disk.operations;
  disk.crashAt(given.at, given.crash);
  try {
    await life.stage(leader.state.engine.snapshot());
    await life.install(leader.state.machine.applied, FOLLOWING);
    await time.advance(100);
  } catch (error) {
    if (disk.isUp) throw error;
  }
  const changes = disk.operations - before;
  if (disk.isUp) disk.crash(given.crash);
  return { disk, changes, acknowledged };
}

/**
 * Restarts until a start succeeds. Each attempt crashes one change of the disk later than the
 * previous one.
 */
async function start(disk: CrashDisk, time: ManualTime, crash: Crash): Promise<StoreLife> {
  for (let at = 0; ; at++) {
    disk.crashAt(at, crash);
    try {
      const life = await StoreLife.open(disk.boot(), time, SMALL);
      disk.crashAt(Number.POSITIVE_INFINITY, crash);
      if (disk.isUp) return life;
    } catch (error) {
      if (disk.isUp) throw error;
    }
  }
}

/**
 * Crashes an installation at each change of the disk, and checks the next start. Returns the first
 * failure.
 */
async function firstBroken(given: {
  readonly crash: Crash;
  readonly seeds: readonly number[];
  readonly falseSyncs?: readonly FalseSync[];
  readonly found?: (state: "old" | "new") => void;
}): Promise<string | undefined> {
  const time = new ManualTime();
  const leader = await newLeader(time);
  for (const seed of given.seeds) {
    let changes = 1;
    for (let at = 0; at <= changes; at++) {
      const installation = await install(leader, time, { ...given, seed, at });
      // The last installation does not crash, so its number of changes is final.
      changes = Math.max(changes, installation.changes);
      try {
        const state = await check(leader, time, { ...installation, crash: given.crash });
        given.found?.(state);
      } catch (error) {
        return `${given.crash} at change ${at}, seed ${seed}: ${error}`;
      }
    }
  }
  return undefined;
}

async function check(
  leader: Leader,
  time: ManualTime,
  given: Installation & { readonly crash: Crash },
): Promise<"old" | "new"> {
  const life = await start(given.disk, time, given.crash);
  const state = await fingerprint(life.current.files, time);
  const isNew = state === leader.new;
  if (!isNew) expect(state).toBe(leader.old);
  if (given.acknowledged) expect(isNew).toBe(true);
  expect(life.log.lastIndex(1)).toBe(isNew ? NEW + FOLLOWING.length : OLD);

  await life.take(ENTRIES.slice(life.log.lastIndex(1)));
  expect(await fingerprint(life.current.files, time)).toBe(leader.final);
  await life.stop();
  return isNew ? "new" : "old";
}

test.each<{ readonly crash: Crash; readonly seeds: readonly number[] }>([
  { crash: "kill", seeds: [1] },
  { crash: "power cut", seeds: [1, 2, 3, 4] },
])(
  "a $crash at any change of the disk leaves the whole old state or the whole new one",
  {
    timeout: 60_000,
  },
  async (given) => {
    const count = { old: 0, new: 0 };

    expect(await firstBroken({ ...given, found: (state) => count[state]++ })).toBeUndefined();

    expect(count.old).toBeGreaterThan(8 * given.seeds.length);
    expect(count.new).toBeGreaterThan(given.seeds.length);
  },
);

test.each<{ readonly falseSyncs: readonly FalseSync[] }>([
  { falseSyncs: ["writes"] },
  { falseSyncs: ["directories"] },
  { falseSyncs: ["batches"] },
])(
  "a disk that does not really sync $falseSyncs is detected",
  { timeout: 60_000 },
  async ({ falseSyncs }) => {
    expect(await firstBroken({ crash: "power cut", seeds: [1, 2, 3, 4], falseSyncs })).toMatch(
      /seed/,
    );
  },
);
