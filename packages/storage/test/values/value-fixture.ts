import { below, type Random, Semaphore, silentLogger } from "@holdfast/base";
import * as storage from "../../src/index.ts";
import { ManualClock, realEventLoop } from "../manual-time.ts";

export const DIRECTORY = "state.1";
/** Rows with this prefix can be in value files. */
export const PREFIX = "v";
export const ALL = { from: "", to: "\xff".repeat(16), limit: Number.POSITIVE_INFINITY };

export const SMALL_LIMITS: storage.ValueLimits = {
  valueBytesMin: 64,
  fileBytes: 8_000,
  stepBytes: 3_000,
  garbageBytes: 4_000,
  collectionDelayMs: 1_000,
};

export interface OpenValues {
  readonly engine: storage.ValueEngine;
  readonly clock: ManualClock;
}

/** Opens the value files in {@link DIRECTORY}. With `prefix: null`, as before feature level 3. */
export async function openValues(
  rows: storage.Engine,
  files: storage.Files,
  given: Partial<storage.ValueLimits> & { readonly build?: typeof storage } = {},
  prefix: string | null = PREFIX,
): Promise<OpenValues> {
  const clock = new ManualClock();
  await files.makeDirectory(DIRECTORY);
  await files.syncDirectory("");
  const engine = await (given.build ?? storage).ValueEngine.open(rows, {
    ...{ files, directory: DIRECTORY, path: DIRECTORY, clock, logger: silentLogger },
    eventLoop: realEventLoop,
    gate: new Semaphore(2),
    limits: { ...SMALL_LIMITS, ...given },
  });
  if (prefix !== null) engine.separateValues(prefix);
  return { engine, clock };
}

/** Lets the time of several collections pass. Only for files and rows in memory. */
export async function rest({ clock }: OpenValues): Promise<void> {
  for (let left = 3; left > 0; left--) {
    clock.advance(SMALL_LIMITS.collectionDelayMs);
    await realEventLoop.next();
  }
}

/** Bytes that do not compress. */
export function noise(random: Random, length: number): Uint8Array {
  return Uint8Array.from({ length }, () => below(random, 256));
}

/** The size of all value files. */
export async function valueBytesIn(files: storage.Files): Promise<number> {
  let bytes = 0;
  for (const name of await files.list(DIRECTORY)) {
    if (!name.endsWith(".values")) continue;
    const file = await files.open(`${DIRECTORY}/${name}`, { create: false, durableWrites: false });
    bytes += await file.size();
    await file.close();
  }
  return bytes;
}
