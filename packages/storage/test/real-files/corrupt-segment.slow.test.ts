import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { nodeFiles } from "../../src/files/node-files.ts";
import { LogCorruptError } from "../../src/wal/wal-errors.ts";
import { append, entries, hardState, openLog, readAll, SECTOR } from "../log-fixture.ts";
import { WatchedFiles } from "../watched-files.ts";

const NEWEST = "wal/0000000000000002.wal";
const SEALED = "wal/0000000000000001.wal";
/** The number of entries in each write. The last two frames have one sector and two. */
const COUNTS = [3, 20, 12, 1, 25, 2, 12, 4, 9];
const LAST_FRAMES = 2;
/** Copies of the log, so that several cases can run at the same time. */
const COPIES = 12;
const TIMEOUT = { timeout: 60_000 };

/** The last readable index, or "rejected" if the error has the expected code and names the file. */
type Outcome = number | "rejected";

let root: string;
let whole: Uint8Array;
let sealed: Uint8Array;
/** The ends of the newest segment's frames, and the last entry in each. */
const ends: number[] = [];
const upTo: number[] = [];
let acknowledged = 0;

beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), "holdfast-corrupt-"));
  const watched = new WatchedFiles(nodeFiles(join(root, "0")), (change) => {
    if (change.kind !== "write" || change.path !== NEWEST) return;
    ends.push(change.offset + change.bytes.length);
    upTo.push(acknowledged);
  });
  const { log } = await openLog(watched);
  for (const count of COUNTS) {
    const last = acknowledged + count;
    const made = entries({ from: acknowledged + 1, to: last, size: 70 });
    const frames = ends.length;
    await log.append([append(...made), hardState(3, 2, acknowledged)]);
    acknowledged = last;
    // If this write began the segment, there is also a head without entries.
    if (ends.length > frames) upTo[upTo.length - 1] = acknowledged;
  }
  await log.close();
  whole = Uint8Array.from(readFileSync(join(root, "0", NEWEST)));
  sealed = Uint8Array.from(readFileSync(join(root, "0", SEALED)));
  for (let copy = 1; copy < COPIES; copy++) {
    cpSync(join(root, "0"), join(root, String(copy)), { recursive: true });
  }
});

afterAll(() => rm(root, { recursive: true, force: true }));

/** The start of the frame `fromLast`: 1 is the last one, and 0 the end of the log. */
function beginOf(fromLast: number): number {
  return ends.at(-fromLast - 1) ?? 0;
}

function flipped(bytes: Uint8Array, ...places: readonly number[]): Uint8Array {
  const changed = bytes.slice();
  for (const at of places) changed[at] = (changed[at] ?? 0) ^ (1 << (at % 7));
  return changed;
}

function range(from: number, to: number, step = 1): readonly number[] {
  return Array.from({ length: Math.ceil((to - from) / step) }, (_, at) => from + at * step);
}

/** Corrupts the log at each position and returns the results. */
async function outcomes(
  places: readonly number[],
  corrupted: (at: number) => Uint8Array,
  path = NEWEST,
): Promise<ReadonlyMap<number, Outcome>> {
  const found = new Map<number, Outcome>();
  const left = [...places];
  const workers = Array.from({ length: COPIES }, async (_, copy) => {
    const directory = join(root, String(copy));
    for (let at = left.shift(); at !== undefined; at = left.shift()) {
      writeFileSync(join(directory, path), corrupted(at));
      found.set(at, await outcome(directory));
    }
    writeFileSync(join(directory, path), path === NEWEST ? whole : sealed);
  });
  await Promise.all(workers);
  return found;
}

async function outcome(directory: string): Promise<Outcome> {
  try {
    const { log } = await openLog(nodeFiles(directory));
    try {
      const read = await readAll(log);
      expect(log.head(1).hardState.vote).toBe(2);
      return read.length;
    } finally {
      await log.close();
    }
  } catch (error) {
    if (!(error instanceof LogCorruptError)) throw error;
    expect(error.damage.file).toContain(directory);
    return "rejected";
  }
}

/** The positions with an unexpected result. */
function others(found: ReadonlyMap<number, Outcome>, ...expected: readonly Outcome[]) {
  return [...found].filter(([, one]) => !expected.includes(one));
}

test("the test WAL has two segments, and its last two frames have one sector and two", () => {
  expect(upTo.at(-1)).toBe(acknowledged);
  expect(ends.length).toBeGreaterThan(LAST_FRAMES + 1);
  expect((beginOf(0) - beginOf(1)) / SECTOR).toBe(2);
  expect((beginOf(1) - beginOf(2)) / SECTOR).toBe(1);
  expect(whole.length).toBeGreaterThan(beginOf(0) + SECTOR);
});

test(
  "a file cut at any byte of its last frames is rejected, because no crash shortens it",
  TIMEOUT,
  async () => {
    const sizes = range(beginOf(LAST_FRAMES), beginOf(0));

    const found = await outcomes(sizes, (size) => whole.subarray(0, size));

    expect(others(found, "rejected")).toEqual([]);
  },
);

test(
  "if the last frame is incomplete from any byte on, all earlier ones remain, or the log is rejected",
  TIMEOUT,
  async () => {
    const before = upTo.at(-2) ?? 0;

    const found = await outcomes(range(beginOf(1), beginOf(0)), (at) => whole.slice().fill(0, at));

    // A cut in the zeros at the end corrupts no frame.
    expect(others(found, before, acknowledged, "rejected")).toEqual([]);
    // Sectors are written completely, so a crash can only cut between them. None of these cases may
    // be rejected.
    const crashes = [...found].filter(([at]) => at % SECTOR === 0);
    expect(crashes.map(([, one]) => one)).toEqual([before, before]);
  },
);

describe("a flipped byte", () => {
  const isMarker = (at: number): boolean => at % SECTOR === 0;

  test("anywhere in the last frames is rejected", TIMEOUT, async () => {
    const places = range(beginOf(LAST_FRAMES), beginOf(0)).filter((at) => !isMarker(at));

    expect(others(await outcomes(places, (at) => flipped(whole, at)), "rejected")).toEqual([]);
  });

  test("in earlier frames is rejected", TIMEOUT, async () => {
    const places = range(1, beginOf(LAST_FRAMES), 13).filter((at) => !isMarker(at));

    expect(others(await outcomes(places, (at) => flipped(whole, at)), "rejected")).toEqual([]);
  });

  test("after the end loses nothing", TIMEOUT, async () => {
    const places = range(beginOf(0), whole.length, 61);

    expect(others(await outcomes(places, (at) => flipped(whole, at)), acknowledged)).toEqual([]);
  });

  test("in the segment before is rejected", TIMEOUT, async () => {
    const places = range(1, 6 * SECTOR, 17).filter((at) => !isMarker(at));
    const found = await outcomes(places, (at) => flipped(sealed, at), SEALED);

    expect(others(found, "rejected")).toEqual([]);
  });
});

// Markers show which sectors were written.
describe("a flipped marker", () => {
  const markers = (fromLast: number, toLast: number): readonly number[] =>
    range(beginOf(fromLast), beginOf(toLast), SECTOR);

  test("alone loses nothing, because all other bytes are verified", TIMEOUT, async () => {
    const found = await outcomes(range(0, beginOf(0), SECTOR), (at) => flipped(whole, at));

    expect(others(found, acknowledged)).toEqual([]);
  });

  test("with another byte of its sector is rejected if later frames follow", TIMEOUT, async () => {
    const found = await outcomes(range(0, beginOf(1), SECTOR), (at) => flipped(whole, at, at + 77));

    expect(others(found, "rejected")).toEqual([]);
  });

  test(
    "with another byte of its sector looks like an incomplete write in the last frame",
    TIMEOUT,
    async () => {
      // No log of this kind can distinguish this case from a crash: see
      // docs/reference/formats/write-ahead-log.md.
      const found = await outcomes(markers(1, 0), (at) => flipped(whole, at, at + 77));

      expect(others(found, upTo.at(-2) ?? 0)).toEqual([]);
    },
  );

  test("after the end loses nothing if it becomes this segment's marker", TIMEOUT, async () => {
    const marked = (at: number): Uint8Array => {
      const bytes = whole.slice();
      bytes[at] = whole[0] ?? 0;
      return bytes;
    };
    const behind = range(beginOf(0) + SECTOR, whole.length, SECTOR);
    expect(others(await outcomes(behind, marked), acknowledged)).toEqual([]);

    // At the start of the next frame, the marker looks like a corrupted header.
    expect(others(await outcomes([beginOf(0)], marked), "rejected")).toEqual([]);
  });
});
