import { type ByteString, below, type Random, SeededRandom, toByteString } from "@holdfast/base";
import { CrashDisk, CrashedError } from "../../src/faults/index.ts";
import type * as storage from "../../src/index.ts";
import {
  ALL,
  DIRECTORY,
  noise,
  openValues,
  rest,
  SMALL_LIMITS,
  valueBytesIn,
} from "./value-fixture.ts";

type Rows = ReadonlyMap<ByteString, string>;

const BOOTS = 8;
const KEYS = 40;
/** A process crashes within this many changes of its disk. */
const CHANGES_MAX = 120;

/**
 * Writes, reads and collects on a simulated disk that crashes during random changes.
 *
 * @throws Error if a read is wrong, a durable row is lost, or garbage stays.
 */
export async function runWithCrashes(build: typeof storage, seed: number): Promise<void> {
  const run = new CrashRun(build, new SeededRandom(seed));
  for (let left = BOOTS; left > 0; left--) await run.untilCrash();
  await run.untilRest();
}

class CrashRun {
  readonly #build: typeof storage;
  readonly #random: Random;
  readonly #disk: CrashDisk;
  /** The rows of the last durable batch, and of the batch that is being written. */
  #possible: readonly Rows[] = [new Map()];

  constructor(build: typeof storage, random: Random) {
    this.#build = build;
    this.#random = random;
    this.#disk = new CrashDisk({ random });
  }

  async untilCrash(): Promise<void> {
    const random = this.#random;
    this.#disk.crashAt(below(random, CHANGES_MAX), below(random, 4) === 0 ? "kill" : "power cut");
    try {
      const { engine, clock } = await this.#boot();
      const views: { snapshot: storage.EngineSnapshot; rows: Rows }[] = [];
      for (;;) {
        await this.#write(engine);
        // The collection runs beside the next steps.
        if (below(random, 2) === 0) clock.advance(SMALL_LIMITS.collectionDelayMs);
        if (below(random, 4) === 0) views.push({ snapshot: engine.snapshot(), rows: this.#rows });
        const [view] = views.splice(below(random, 6), 1);
        if (view === undefined) continue;
        // A view may expire during its read.
        await Promise.all([matching(view.snapshot, [view.rows]), view.snapshot.close()]);
      }
    } catch (error) {
      if (!(error instanceof CrashedError)) throw error;
    }
  }

  async untilRest(): Promise<void> {
    const store = await this.#boot();
    await rest(store);
    await matching(store.engine, this.#possible);
    const liveBytes = [...this.#rows.values()].reduce((sum, { length }) => sum + length, 0);
    const bytes = await valueBytesIn(store.files);
    if (bytes > 1.5 * liveBytes + SMALL_LIMITS.garbageBytes)
      throw new Error(`${liveBytes} live bytes take ${bytes}`);
  }

  get #rows(): Rows {
    return this.#possible[0] as Rows;
  }

  async #boot() {
    const { files, openEngine } = this.#disk.boot();
    const store = await openValues(await openEngine(DIRECTORY), files, { build: this.#build });
    this.#possible = [await matching(store.engine, this.#possible)];
    return { ...store, files };
  }

  async #write(engine: storage.Engine): Promise<void> {
    const random = this.#random;
    const rows = new Map(this.#rows);
    const changes = Array.from({ length: 1 + below(random, 8) }, () => {
      const key = `${below(random, 8) === 0 ? "other" : "v"}${below(random, KEYS)}`;
      const value = valueFor(random);
      if (value === undefined) rows.delete(key);
      else rows.set(key, toByteString(value));
      return { key, value };
    });
    this.#possible = [this.#rows, rows];
    await engine.writeDurably(changes);
    this.#possible = [rows];
  }
}

function valueFor(random: Random): Uint8Array | undefined {
  const kind = below(random, 10);
  if (kind < 3) return undefined;
  if (kind === 3) return Buffer.alloc(below(random, 3_000), noise(random, 20));
  return noise(random, below(random, [100, 1_500, 5_000][kind % 3] ?? 0));
}

/** Returns the first of the `possible` rows that the engine has. */
async function matching(reads: storage.EngineReads, possible: readonly Rows[]): Promise<Rows> {
  const found = await reads.scan(ALL);
  const rows = possible.find(
    (one) =>
      one.size === found.length &&
      found.every(({ key, value }) => one.get(key) === toByteString(value)),
  );
  if (rows === undefined) throw new Error("the engine has rows that were never written together");
  return rows;
}
